// Selects a peer's neighbors: those that the topology assigns, plus a substitute for each one that is unreachable.

import type { PeerId } from '../../engine/core/ids.ts'
import { neighborsOf } from './topology.ts'

/** Longer than a dial takes. A neighbor that connects later makes its substitute unnecessary. */
export const neighborTimeoutMs = 15_000

/** Computing the topology takes quadratic time, so its result is kept until the members change. */
function cachedTopology(): (self: PeerId, members: readonly PeerId[]) => ReadonlySet<PeerId> {
  let known: ReadonlySet<PeerId> = new Set()
  let neighbors = known
  return (self, members) => {
    if (members.length !== known.size || !members.every(peer => known.has(peer))) {
      known = new Set(members)
      neighbors = neighborsOf(self, members)
    }
    return neighbors
  }
}

export class NeighborSelection {
  neighbors: ReadonlySet<PeerId> = new Set()
  readonly #missingSinceMs = new Map<PeerId, number>()
  readonly #assigned = cachedTopology()
  readonly #substitutes = cachedTopology()

  /** Call this periodically, and whenever the known peers change. */
  select(self: PeerId, known: readonly PeerId[], connected: readonly PeerId[], nowMs: number): void {
    for (const peer of this.#missingSinceMs.keys())
      if (connected.includes(peer) || !known.includes(peer)) this.#missingSinceMs.delete(peer)
    const neighbors = this.#assigned(self, known)
    const isUnreachable = (peer: PeerId) => this.isUnreachable(peer, nowMs)
    const unreachableCount = [...neighbors].filter(isUnreachable).length
    const others = known.filter(peer => !neighbors.has(peer) && !isUnreachable(peer))
    const linked = others.filter(peer => connected.includes(peer))
    const untried = others.filter(peer => !connected.includes(peer))
    const substitutes = linked.length < unreachableCount ? [...linked, ...this.#substitutes(self, untried)] : linked
    this.neighbors = new Set([...neighbors, ...substitutes.slice(0, unreachableCount)])
    for (const peer of this.neighbors)
      if (!connected.includes(peer) && !this.#missingSinceMs.has(peer)) this.#missingSinceMs.set(peer, nowMs)
  }

  /** An unreachable neighbor gets a substitute, but is still dialed. */
  isUnreachable(peer: PeerId, nowMs: number): boolean {
    return nowMs - (this.#missingSinceMs.get(peer) ?? nowMs) >= neighborTimeoutMs
  }
}
