// Four peers that each run an activity's session on a page of their own, and can restart with their identity and disk.

import { afterEach, beforeEach, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import { Subroom } from '../../../../src/network/app/subroom/subroom.ts'
import { sleep } from '../../../../src/network/base/async/sleep.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { type ActivityDefinition, defaultSettingsOf } from '../../../../src/services/activities/definition.ts'
import type { ActivityHost } from '../../../../src/services/activities/host.ts'
import { PeerDirectory } from '../../../../src/services/activities/scene.ts'
import type { AnySession, SessionOptions } from '../../../../src/services/activities/session.ts'
import type { SwarmMember } from '../../../../src/services/page/swarm-members.ts'
import { fencedStorage } from '../../../../src/storage/fenced-storage.ts'
import { join, leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { beforeWrites, memoryDisk } from '../../storage/test-storage.ts'
import { until } from './swarm-pages.ts'

export const names = ['Elk', 'Fox', 'Owl', 'Yak'] as const
export type Name = (typeof names)[number]

export type SessionClass<Session> = new (host: ActivityHost, options: SessionOptions<any>) => Session

const everyPage = new Set<{ close(): void }>()

export function closePagesBetweenTests(): void {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(async () => {
    for (const page of everyPage) page.close()
    everyPage.clear()
    await vi.advanceTimersByTimeAsync(5000)
    await leaveRooms()
  })
}

export async function pass(ms: number): Promise<void> {
  const endMs = Date.now() + ms
  await until(() => Date.now() >= endMs)
}

export class MovingPeers<Session extends AnySession> {
  readonly network = new InMemoryNetwork()
  /** How long a write takes to reach the browser's storage. A write that is on its way outlives its page. */
  writeMs = 0
  readonly #storage = memoryDisk()
  readonly #pages = new Map<Name, { readonly session: Session; close(): void }>()
  readonly #definition: ActivityDefinition
  readonly #Session: SessionClass<Session>

  constructor(definition: ActivityDefinition, Session: SessionClass<Session>) {
    this.#definition = definition
    this.#Session = Session
  }

  get sessions(): Session[] {
    return [...this.#pages.values()].map(({ session }) => session)
  }

  get models(): Session['actor'][] {
    return this.sessions.map(({ actor }) => actor)
  }

  session(name: Name): Session {
    const page = this.#pages.get(name)
    if (page === undefined) throw new Error(`${name} is not running.`)
    return page.session
  }

  model(name: Name): Session['actor'] {
    return this.session(name).actor
  }

  /** Resolves once every page has every running peer's report. */
  async open(...opened: readonly Name[]): Promise<void> {
    for (const name of opened) await this.#openPage(name)
    await until(() => this.sessions.every(({ isReady, snapshot }) => isReady && snapshot?.scene.silent.length === 0))
  }

  close(...closed: readonly Name[]): void {
    for (const name of closed) {
      this.#pages.get(name)?.close()
      this.#pages.delete(name)
    }
    for (const session of this.sessions) session.refresh()
  }

  async move(moved: readonly Name[], gapMs = 1000): Promise<void> {
    this.close(...moved)
    await pass(gapMs)
    await this.open(...moved)
  }

  async #openPage(name: Name): Promise<void> {
    const id = peerId(name)
    const slow = beforeWrites(this.#storage, table => table !== 'fences' && this.writeMs > 0 && sleep(this.writeMs))
    const room = join(this.network, id, { name, storage: await fencedStorage(slow, name, () => {}) })
    const subroom = new Subroom(room, '')
    const memberOf = (other: Name): SwarmMember => {
      const place = other === name ? 'you' : 'tab'
      return { id: peerId(other), name: other, color: 0, place, window: null, isOnline: true, widgets: [] }
    }
    const host: ActivityHost = {
      peers: [{ id, name, room, subroom, number: names.indexOf(name), isVisitor: true, isOnline: true }],
      isStarting: false,
      directory: t => new PeerDirectory(names.filter(one => this.#pages.has(one)).map(memberOf), t, (id: PeerId) => id),
      subscribe: () => () => {},
    }
    const session = new this.#Session(host, { settings: defaultSettingsOf(this.#definition, 'page'), t: english })
    session.setShowsOverview(true)
    // The room goes first, because a tab that closes says no goodbyes.
    const close = () => {
      void room.leave()
      session.close()
    }
    this.#pages.set(name, { session, close })
    everyPage.add({ close })
  }
}
