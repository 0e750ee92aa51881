// When one tab of a live lab switches between "Browser tabs" and "Other devices", the browser's other tabs in that room
// follow it. Only tabs of the same browser can hear the announcement, so no other participant can move them.

import { enumOf, type Infer, record, textOf } from '../../engine/core/schema.ts'

const destination = record({ place: enumOf('tabs', 'devices'), room: textOf(1024) })
export type Destination = Infer<typeof destination>

export class RoomMoves {
  readonly #channel: BroadcastChannel | null

  constructor(
    { protocol, place, room }: Destination & { readonly protocol: string },
    follow: (to: Destination) => void,
  ) {
    const name = `tabswarm moves ${protocol} ${place} ${room}`
    this.#channel = typeof BroadcastChannel === 'undefined' ? null : new BroadcastChannel(name)
    this.#channel?.addEventListener('message', ({ data }) => follow(destination.check(data, 'destination')))
  }

  announce(to: Destination): void {
    this.#channel?.postMessage(to)
  }

  close(): void {
    this.#channel?.close()
  }
}
