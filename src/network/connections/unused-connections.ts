// Closes connections that carry no member's stream, because they were never used or have been replaced. Each one holds
// a tunnel or one of the page's 500 peer connections.

import type { Connection } from '@libp2p/interface'
import { groupBy } from '../../engine/core/group-by.ts'
import { stepTimeoutMs } from '../base/async/handshake-deadline.ts'
import { roomMembersMax } from '../transport/network-adapter.ts'

/** The dialing peer has given up by then, unless the handshake was slow too. */
export const unusedLifetimeMs = 10_000
/** A new connection is unused for one round trip, and the half of a room with lower IDs may dial one member at once. */
export const unusedConnectionsMax = roomMembersMax / 2

export class UnusedConnections {
  /** Oldest first. */
  readonly #expiresMs = new Map<Connection, number>()
  /** A connection is first seen as it opens, when its age is the duration of its handshake. */
  readonly #seen = new WeakSet<Connection>()

  /** Closes expired connections and, above the limit, the oldest one of the peer that has the most. */
  enforce(unused: readonly Connection[], nowMs: number): void {
    const kept = this.#expiresMs
    for (const connection of unused) {
      const ageMs = Date.now() - connection.timeline.open
      if (!kept.has(connection))
        kept.set(connection, nowMs + stepTimeoutMs(unusedLifetimeMs, this.#seen.has(connection) ? 0 : ageMs))
      this.#seen.add(connection)
    }
    const close = (connection: Connection) => {
      kept.delete(connection)
      connection.abort(new Error('it is not used'))
    }
    for (const [connection, expiresMs] of kept) {
      if (!unused.includes(connection)) kept.delete(connection)
      else if (nowMs >= expiresMs) close(connection)
    }
    while (kept.size > unusedConnectionsMax) close(oldestOfGreediestPeer(kept.keys()))
  }
}

/** Evicting from the peer that has the most means that no peer needs its own limit, and none can lock the others out. */
function oldestOfGreediestPeer(oldestFirst: Iterable<Connection>): Connection {
  const byPeer = groupBy(oldestFirst, ({ remotePeer }) => remotePeer.toString())
  return [...byPeer.values()].sort((left, right) => right.length - left.length)[0]![0]!
}
