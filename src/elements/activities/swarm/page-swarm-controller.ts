// Gives an element the swarm that its `room` attribute names, and updates the element when that swarm changes.

import type { LitElement, ReactiveController } from 'lit'
import type { RoomWithServices } from '../../../services/join-room.ts'
import type { LocalizeController } from '../../shared/localize-controller.ts'
import type { PageSwarm } from './page-swarm.ts'

type Host = LitElement & { readonly room: string; readonly joinedRoom?: RoomWithServices | null }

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
    if (!this.#host.isConnected || room === this.#room) return
    this.hostDisconnected()
    this.#room = room
    this.#connection = new AbortController()
    void this.#acquire(this.#room, this.#connection.signal)
  }

  hostDisconnected(): void {
    this.swarm = this.#room = this.#error = null
    this.#changed()
    this.#connection.abort()
  }

  async #acquire(room: RoomWithServices | string, signal: AbortSignal): Promise<void> {
    try {
      const [{ acquirePageSwarm, acquireSwarmOfRoom }] = await Promise.all([
        import('./page-swarm.ts'),
        this.#language.loaded,
      ])
      const { t } = this.#language
      const { value: swarm, release } = await (typeof room === 'string'
        ? acquirePageSwarm(room, t)
        : acquireSwarmOfRoom(room, t))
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
