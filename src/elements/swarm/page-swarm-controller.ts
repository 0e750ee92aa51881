// Gives an element the swarm that its `room` attribute names, and updates the element when that swarm changes.

import type { LitElement, ReactiveController } from 'lit'
import type { LocalizeController } from '../localize-controller.ts'
import type { PageSwarm } from './page-swarm.ts'

type Host = LitElement & { readonly room: string }

export class PageSwarmController implements ReactiveController {
  swarm: PageSwarm | null = null
  readonly #host: Host
  readonly #language: LocalizeController
  readonly #changed: () => void
  #error: unknown = null
  #room: string | null = null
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
    if (!this.#host.isConnected || this.#host.room === this.#room) return
    this.hostDisconnected()
    this.#room = this.#host.room
    this.#connection = new AbortController()
    void this.#acquire(this.#room, this.#connection.signal)
  }

  hostDisconnected(): void {
    this.swarm = this.#room = this.#error = null
    this.#changed()
    this.#connection.abort()
  }

  async #acquire(room: string, signal: AbortSignal): Promise<void> {
    try {
      const [{ acquirePageSwarm }] = await Promise.all([import('./page-swarm.ts'), this.#language.loaded])
      const { value: swarm, release } = await acquirePageSwarm(room, this.#language.t)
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
