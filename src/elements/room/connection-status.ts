// Whether the servers of a room respond, and which peers cannot be reached. Tracked from joining on, as an element may get its room
// long after that.

import type { Room } from '../../network/room/room.ts'
import { type ConnectionFailureSummary, ConnectionFailures, failureLifetimeMs } from './connection-failures.ts'

const statusByRoom = new WeakMap<Room, ConnectionStatus>()

export function trackConnectionStatus(room: Room, options: { readonly meetsAnywhere: boolean }): void {
  statusByRoom.set(room, new ConnectionStatus(room, options.meetsAnywhere))
}

/** Of a room that an element has joined. */
export const connectionStatusOf = (room: Room): ConnectionStatus => statusByRoom.get(room)!

/** Dispatches `change`. */
export class ConnectionStatus extends EventTarget {
  readonly meetsAnywhere: boolean
  readonly #room: Room
  readonly #failures = new ConnectionFailures()
  readonly #isJoinedByUrl = new Map<string, boolean>()
  #expiryTimer: ReturnType<typeof setTimeout> | undefined

  constructor(room: Room, meetsAnywhere: boolean) {
    super()
    this.#room = room
    this.meetsAnywhere = meetsAnywhere
    const changed = () => void this.dispatchEvent(new Event('change'))
    room.on('relay-change', ({ url, isJoined }) => void this.#isJoinedByUrl.set(url, isJoined))
    room.on('peer-leave', ({ id }) => this.#failures.remove(id))
    room.on('warning', ({ subject, failure }) => {
      if (failure === null) return
      this.#failures.add(subject, failure, performance.now())
      clearTimeout(this.#expiryTimer)
      this.#expiryTimer = setTimeout(changed, failureLifetimeMs + 1000) // clocks and timers are rounded
    })
    for (const event of ['relay-change', 'peer-leave', 'warning', 'peer-join'] as const) room.on(event, changed)
    room.onLeave(() => clearTimeout(this.#expiryTimer))
  }

  /** `unknown` until the first one has responded or failed. */
  get servers(): 'unknown' | 'joined' | 'failed' {
    if (this.#isJoinedByUrl.size === 0) return 'unknown'
    return [...this.#isJoinedByUrl.values()].includes(true) ? 'joined' : 'failed'
  }

  get failures(): ConnectionFailureSummary {
    return this.#failures.summary([...this.#room.peers.values()], performance.now())
  }
}
