// Selects a peer's neighbors: those that the topology assigns, plus a substitute for each one that is unreachable.

import type { PeerId } from '../../engine/core/ids.ts'
import { neighborsOf } from './topology.ts'

/** Longer than a dial takes. A neighbor that connects later makes its substitute unnecessary. */
export const neighborTimeoutMs = 15_000

export class NeighborSelection {
  neighbors: ReadonlySet<PeerId> = new Set()
  readonly #missingSinceMs = new Map<PeerId, number>()

  /** Call this periodically, and whenever the known peers change. */
  select(self: PeerId, known: readonly PeerId[], connected: readonly PeerId[], nowMs: number): void {
    for (const peer of this.#missingSinceMs.keys())
      if (connected.includes(peer) || !known.includes(peer)) this.#missingSinceMs.delete(peer)
    this.neighbors = neighborsOf(self, known)
    const isUnreachable = (peer: PeerId) => this.isUnreachable(peer, nowMs)
    const unreachableCount = [...this.neighbors].filter(isUnreachable).length
    if (unreachableCount > 0) {
      const others = known.filter(peer => !this.neighbors.has(peer) && !isUnreachable(peer))
      const linked = others.filter(peer => connected.includes(peer))
      const untried = others.filter(peer => !connected.includes(peer))
      const substitutes = [...linked, ...neighborsOf(self, untried)].slice(0, unreachableCount)
      this.neighbors = new Set([...this.neighbors, ...substitutes])
    }
    for (const peer of this.neighbors)
      if (!connected.includes(peer) && !this.#missingSinceMs.has(peer)) this.#missingSinceMs.set(peer, nowMs)
  }

  /** An unreachable neighbor gets a substitute, but is still dialed. */
  isUnreachable(peer: PeerId, nowMs: number): boolean {
    return nowMs - (this.#missingSinceMs.get(peer) ?? nowMs) >= neighborTimeoutMs
  }
}
