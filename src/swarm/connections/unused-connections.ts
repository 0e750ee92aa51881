// Limit of the direct connections that carry the current stream of no peer: new ones, and those that were replaced. Each takes one of
// the 500 peer connections of a page. Time is an input.

import type { Connection } from '@libp2p/interface'
import { evictable } from '../limits/eviction.ts'

/** The dialling peer has given up by then. */
export const unusedLifetimeMs = 10_000
/** Of all peers together, since ids cost nothing. A new connection is unused for one round trip, and a class may dial one member at once. */
export const unusedConnectionsMax = 64

export class UnusedConnections {
  readonly #unusedSinceMs = new WeakMap<Connection, number>()

  /** Closes those that were unused for too long, and above the limit the oldest of the peer with the most. */
  enforce(unused: readonly Connection[], nowMs: number): void {
    const sinceMs = (connection: Connection) => this.#unusedSinceMs.get(connection) ?? nowMs
    const kept = new Set(unused.toSorted((left, right) => sinceMs(left) - sinceMs(right)))
    const close = (connection: Connection) => {
      kept.delete(connection)
      connection.abort(new Error('it is not used'))
    }
    for (const connection of kept) {
      this.#unusedSinceMs.set(connection, sinceMs(connection))
      if (nowMs - sinceMs(connection) >= unusedLifetimeMs) close(connection)
    }
    while (kept.size > unusedConnectionsMax) {
      const [oldest] = kept
      close(evictable(kept, ({ remotePeer }): string | null => remotePeer.toString(), null)[0] ?? oldest!)
    }
  }
}
