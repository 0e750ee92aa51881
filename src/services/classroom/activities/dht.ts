// The DHT in a class. Every student owns a key, and the projector replays one student's operation after another.

import { type DhtReport, dhtReport } from '../../activities/dht/report.ts'
import { DhtSession } from '../../activities/dht/session.ts'
import type { Focus, Story } from '../../activities/dht/story.ts'
import type { Scene } from '../../activities/scene.ts'
import type { Snapshot } from '../../activities/session.ts'
import { dhtKeyOf } from '../class-activity.ts'

/** Operations arrive faster than they can be replayed, so the finished picture stays this long. */
const lingerMs = 2500

interface Totals {
  readonly lookups: number
  readonly found: number
  readonly hops: number
}

type ClassStory = Story & { readonly totals: Totals }

export class ClassDhtSession extends DhtSession {
  static readonly loadReportSchema = async () => dhtReport

  declare snapshot: Snapshot<DhtReport, ClassStory> | null
  #totals: Totals = { lookups: 0, found: 0, hops: 0 }
  #shown: Focus | null = null
  #next: Focus | null = null
  #stage: 'free' | 'playing' | 'lingering' = 'free'

  protected override advance(scene: Scene<DhtReport>): ClassStory {
    if (this.#stage === 'playing' && !this.replay.isPlaying) this.#linger()
    const story = super.advance(scene)
    if (this.#stage === 'free' && this.replay.isPlaying) this.#stage = 'playing'
    return { ...story, totals: this.#totals }
  }

  protected override chooseSubject(newOperations: readonly Focus[], { peers }: Scene<DhtReport>): Focus | string {
    for (const focus of newOperations) {
      const { type, source } = focus.operation
      if (type === 'get' || this.#next?.operation.type !== 'get') this.#next = focus
      if (type === 'put') continue
      const { lookups, found, hops } = this.#totals
      this.#totals = { lookups: lookups + 1, found: found + Number(source !== null), hops: hops + (source?.hops ?? 0) }
    }
    if (this.#stage === 'free' && this.#next !== null) {
      this.#shown = this.#next
      this.#next = null
    }
    return this.#shown ?? dhtKeyOf(peers.members[0]!.id)
  }

  #linger(): void {
    this.#stage = 'lingering'
    setTimeout(() => {
      this.#stage = 'free'
      this.refresh()
    }, lingerMs)
  }
}
