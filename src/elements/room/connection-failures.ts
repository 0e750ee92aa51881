// Why this tab cannot connect with some peers: the latest failure of each, as long as it matters.

import type { RoomPeer } from '../../network/room/room.ts'
import type { DirectConnectionFailure } from '../../network/webrtc/negotiation.ts'

/** An unreachable peer is redialed within 40 seconds, so an older failure means that it has left. */
export const failureLifetimeMs = 60_000
const failuresMax = 256

export interface ConnectionFailureSummary {
  /** Peers that were found, but are not in the room for this tab. */
  readonly unreachedCount: number
  /** Of the latest failure; null if all peers are connected directly. */
  readonly cause: DirectConnectionFailure | null
}

export class ConnectionFailures {
  readonly #latest = new Map<string, { readonly cause: DirectConnectionFailure; readonly atMs: number }>()

  add(peer: string, cause: DirectConnectionFailure, nowMs: number): void {
    this.#latest.delete(peer) // the latest is last
    this.#latest.set(peer, { cause, atMs: nowMs })
    if (this.#latest.size > failuresMax) this.#latest.delete(this.#latest.keys().next().value!)
  }

  remove(peer: string): void {
    this.#latest.delete(peer)
  }

  summary(peers: readonly RoomPeer[], nowMs: number): ConnectionFailureSummary {
    const routes = new Map<string, string>(peers.map(({ id, route }) => [id, route]))
    const current = [...this.#latest].filter(([peer, { atMs }]) => {
      const route = routes.get(peer)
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
