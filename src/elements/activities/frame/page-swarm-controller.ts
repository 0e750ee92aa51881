// Gives an element the swarm that its `room` attribute names, and updates the element when that swarm changes.

import type { LitElement, ReactiveController } from 'lit'
import type { Translator } from '../../../locales/translator.ts'
import type { RoomWithServices } from '../../../services/join-room.ts'
import { onPageLinkChange, pageLinkFor } from '../../../services/page/page-link.ts'
import type { CountedReference } from '../../../services/page/reference-counted.ts'
import type { PageSwarm } from '../../../services/page/swarm.ts'
import { openPageRoom } from '../../room/room-from-attributes.ts'
import { animalsIn } from '../../shared/animal-names.ts'
import type { LocalizeController } from '../../shared/localize-controller.ts'

type Host = LitElement & {
  readonly room: string
  readonly peers?: number | null
  readonly joinedRoom?: RoomWithServices | null
  /** A challenge needs no swarm. One that is already running stays, for the visitor's other tabs. */
  readonly challenge?: boolean
}

/** An empty `room` selects the swarm in the page's link, or else the visitor's own. */
export async function acquireSwarm(
  room: RoomWithServices | string,
  t: Translator,
  peerCount?: number,
): Promise<CountedReference<PageSwarm>> {
  const { acquirePageSwarm, acquireSwarmOfRoom } = await import('../../../services/page/swarm.ts')
  if (typeof room !== 'string') return await acquireSwarmOfRoom(room, animalsIn(t))
  const link = room === '' ? pageLinkFor('swarm') : null
  const key = link === null ? room : link.room + (link.key ?? '')
  return await acquirePageSwarm(key, () => openPageRoom({ purpose: 'swarm', room }), animalsIn(t), peerCount)
}

export class PageSwarmController implements ReactiveController {
  swarm: PageSwarm | null = null
  readonly #host: Host
  readonly #language: LocalizeController
  readonly #changed: () => void
  #error: unknown = null
  #room: RoomWithServices | string | null = null
  #connection = new AbortController()

  /** `changed` runs at once on every change, which matters for work that must not wait for the next render. */
  constructor(host: Host, language: LocalizeController, changed = () => {}) {
    this.#host = host
    this.#language = language
    this.#changed = () => {
      changed()
      host.requestUpdate()
    }
    host.addController(this)
  }

  get error(): unknown {
    return this.#error ?? this.swarm?.error ?? null
  }

  hostConnected(): void {
    this.#host.requestUpdate()
  }

  hostUpdate(): void {
    const room = this.#host.joinedRoom ?? this.#host.room
    if (!this.#host.isConnected || room === this.#room || this.#host.challenge) return
    this.hostDisconnected()
    this.#room = room
    this.#connection = new AbortController()
    if (room === '') onPageLinkChange(() => this.#reconnect(), this.#connection.signal)
    void this.#acquire(this.#room, this.#connection.signal)
  }

  #reconnect(): void {
    this.#room = null
    this.#host.requestUpdate()
  }

  hostDisconnected(): void {
    this.swarm = this.#room = this.#error = null
    this.#changed()
    this.#connection.abort()
  }

  async #acquire(room: RoomWithServices | string, signal: AbortSignal): Promise<void> {
    try {
      void import('../../../services/join-room.ts').catch(() => {}) // This only starts the download. Joining reports errors.
      await this.#language.loaded
      const { value: swarm, release } = await acquireSwarm(room, this.#language.t, this.#host.peers ?? undefined)
      if (signal.aborted) return release()
      signal.addEventListener('abort', swarm.subscribe(this.#changed))
      signal.addEventListener('abort', release)
      this.swarm = swarm
    } catch (error) {
      if (signal.aborted) return
      console.error(error)
      this.#error = error
    }
    this.#changed()
  }
}
