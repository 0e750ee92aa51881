// Connections of a large room that are kept because messages are exchanged with the peer. When there are too many, idle ones are
// replaced; and for one that this peer opens, also those that others have opened.

import type { PeerId } from '../../core/ids.ts'

/** Enough for a lecturer to whom a large class writes. Eight of them may be neighbours in the topology. */
export const onDemandConnectionsMax = 64
/** A connection without traffic is closed after this time. */
export const onDemandIdleTimeoutMs = 60_000
/** One that was idle for this long can be replaced. */
export const replaceableIdleMs = 10_000

interface OnDemandConnection {
  readonly usedMs: number
  /** This peer has opened it, or asked for it. */
  readonly isLocallyInitiated: boolean
}

export class OnDemandConnections {
  readonly #connections = new Map<PeerId, OnDemandConnection>()

  get peers(): PeerId[] {
    return [...this.#connections.keys()]
  }

  has(peer: PeerId): boolean {
    return this.#connections.has(peer)
  }

  /** To be called with each message; false when there is no slot. */
  use(peer: PeerId, isLocallyInitiated: boolean, nowMs: number): boolean {
    const known = this.#connections.get(peer)
    if (known === undefined && !this.#findSlot(isLocallyInitiated, nowMs)) return false
    this.#connections.set(peer, {
      usedMs: nowMs,
      isLocallyInitiated: isLocallyInitiated || known?.isLocallyInitiated === true,
    })
    return true
  }

  delete(peer: PeerId): void {
    this.#connections.delete(peer)
  }

  deleteIdle(nowMs: number): void {
    for (const [peer, { usedMs }] of this.#connections)
      if (nowMs - usedMs >= onDemandIdleTimeoutMs) this.#connections.delete(peer)
  }

  #findSlot(isLocallyInitiated: boolean, nowMs: number): boolean {
    if (this.#connections.size < onDemandConnectionsMax) return true
    const [replaceable] = [...this.#connections]
      .filter(
        ([, other]) => nowMs - other.usedMs >= replaceableIdleMs || (isLocallyInitiated && !other.isLocallyInitiated),
      )
      .sort(([, left], [, right]) => left.usedMs - right.usedMs)
    return replaceable !== undefined && this.#connections.delete(replaceable[0])
  }
}
