// Tracks the latest connection failure for each peer, for as long as it is relevant.

import type { RoomPeer } from '../../network/room/room.ts'
import type { DirectConnectionFailure } from '../../network/transport/webrtc/negotiation.ts'

/** An unreachable peer is redialed within 40 seconds, so an older failure means that it has left. */
export const failureLifetimeMs = 60_000
const failuresMax = 256

export interface ConnectionFailureSummary {
  /** The number of peers that were discovered but that this tab cannot reach. */
  readonly unreachedCount: number
  /** The cause of the latest failure, or null if there is no current one. */
  readonly cause: DirectConnectionFailure | null
}

export class ConnectionFailures {
  readonly #latest = new Map<string, { readonly cause: DirectConnectionFailure; readonly atMs: number }>()

  add(peer: string, cause: DirectConnectionFailure, nowMs: number): void {
    this.#latest.delete(peer) // moves the entry to the end
    this.#latest.set(peer, { cause, atMs: nowMs })
    if (this.#latest.size > failuresMax) this.#latest.delete(this.#latest.keys().next().value!)
  }

  remove(peer: string): void {
    this.#latest.delete(peer)
  }

  /** `isMissing` rules out devices that are absent from `peers` only because the room's roster hides them. */
  summary(peers: readonly RoomPeer[], nowMs: number, isMissing = (_peer: string) => true): ConnectionFailureSummary {
    const routes = new Map<string, string>(peers.map(({ id, route }) => [id, route]))
    const current = [...this.#latest].filter(([peer, { atMs }]) => {
      const route = routes.get(peer)
      if (route === undefined && !isMissing(peer)) return false
      if (route === undefined || route === 'others') return atMs >= nowMs - failureLifetimeMs
      // A tunneled peer is redialed rarely, and its last failure explains the tunnel for as long as that lasts.
      return route !== 'direct' && route !== 'turn'
    })
    return {
      unreachedCount: current.filter(([peer]) => !routes.has(peer)).length,
      cause: current.at(-1)?.[1].cause ?? null,
    }
  }
}
