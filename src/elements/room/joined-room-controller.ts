// This controller sets an element's room property to the room of a <swarm-room> in the same document or shadow root.

import type { LitElement, ReactiveController } from 'lit'
import type { Room } from '../../network/room/room.ts'

export class JoinedRoomController<Property extends string> implements ReactiveController {
  readonly #host: LitElement
  readonly #values: Record<Property, Room | null>
  readonly #property: Property
  #connection = new AbortController()

  constructor(host: LitElement & Record<NoInfer<Property>, Room | null>, property: Property) {
    this.#host = host
    this.#values = host
    this.#property = property
    host.addController(this)
  }

  hostConnected(): void {
    this.#connection = new AbortController()
    const root = this.#host.getRootNode() as Document // or a shadow root, which gets the same events
    root.addEventListener('swarm-joined', this.#followRoom, { signal: this.#connection.signal })
    this.#host.requestUpdate(this.#property)
  }

  hostDisconnected(): void {
    this.#connection.abort()
  }

  /** Ignores rooms from other roots, such as a lab's room, which must not receive files meant for this one. */
  readonly #followRoom = (event: HTMLElementEventMap['swarm-joined']): void => {
    const source = event.composedPath()[0] as HTMLElement
    if (source.getRootNode() !== this.#host.getRootNode()) return
    const { room } = event.detail
    this.#values[this.#property] ??= room
    const forgetRoom = () => {
      if (this.#values[this.#property] === room) this.#values[this.#property] = null
    }
    source.addEventListener('swarm-left', forgetRoom, { once: true })
  }
}
