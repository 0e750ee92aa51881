// Vote models in a room with in-memory links, and the scene that a page would draw from them.

import { afterEach, beforeEach, expect, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { english } from '../../../../../src/locales/translator.ts'
import { Subroom } from '../../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { PeerDirectory, type Scene } from '../../../../../src/services/activities/scene.ts'
import type { VoteReport } from '../../../../../src/services/activities/vote/report.ts'
import {
  BallotQueue,
  VoteModel,
  type VoteModelOptions,
} from '../../../../../src/services/activities/vote/vote-model.ts'
import type { RoomWithServices } from '../../../../../src/services/join-room.ts'
import { join, leaveRooms } from '../../../network/room/in-memory-rooms.ts'
import { zooOrSea } from '../../voting/in-memory-votes.ts'
import { sceneAmong } from '../scenes.ts'

export class Voters {
  readonly #network = new InMemoryNetwork()
  readonly #queue = new BallotQueue()
  readonly #closed = new AbortController()
  readonly #rooms = new Map<string, RoomWithServices>()
  readonly models = new Map<string, VoteModel>()

  /** Unless the options say otherwise, a peer votes for the first option on its own. */
  async open(
    names: string,
    { group = '', ...options }: Partial<VoteModelOptions> & { readonly group?: string } = {},
  ): Promise<void> {
    for (const name of names.split(' ')) {
      const room = join(this.#network, peerId(name), { name })
      const defaults = { question: '', presetChoice: 0, onChange() {} }
      this.#rooms.set(name, room)
      this.models.set(
        name,
        new VoteModel({
          ...defaults,
          room: new Subroom(room, group),
          signal: this.#closed.signal,
          queue: this.#queue,
          ...options,
        }),
      )
    }
    await vi.advanceTimersByTimeAsync(1000)
  }

  get(name: string): VoteModel {
    return this.models.get(name)!
  }

  /** Without `traitors`, they are the peers that want to be. */
  async hold(traitors?: readonly string[], chair = 'ann'): Promise<void> {
    const started = this.get(chair).start(zooOrSea, traitors?.map(peerId))
    await vi.advanceTimersByTimeAsync(15_000)
    expect(await started).toBe(true)
  }

  async leave(name: string): Promise<void> {
    void this.#rooms.get(name)!.leave()
    await vi.advanceTimersByTimeAsync(1000)
  }

  /** All peers are on one page, whose visitor is Ann. */
  get scene(): Scene<VoteReport> {
    const members = [...this.#rooms].map(([name, { self: id, signal }]) => {
      const isOnline = !signal.aborted
      return {
        id,
        name,
        color: 0,
        place: name === 'ann' ? 'you' : 'page',
        window: null,
        isOnline,
        widgets: [],
      } as const
    })
    return sceneAmong(
      new PeerDirectory(members, english, (id: PeerId) => id),
      new Map([...this.models.values()].map(({ id, report }) => [id, report])),
    )
  }

  close(): void {
    this.#closed.abort()
  }
}

/** Gives each test a fresh room and fake timers. */
export function useVoters(set: (voters: Voters) => void): void {
  let voters: Voters
  beforeEach(() => {
    vi.useFakeTimers()
    voters = new Voters()
    set(voters)
  })
  afterEach(async () => {
    voters.close()
    await leaveRooms()
  })
}
