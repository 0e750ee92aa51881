// The connection graph of a large room. Every peer computes the same graph from the membership alone: a ring guarantees
// connectivity, and pseudorandom edges keep the diameter small.

import type { PeerId } from '../../engine/core/ids.ts'
import { fullMeshNeighborsMax } from '../transport/network-adapter.ts'

/** The graph's degree. With 128 members, its diameter is at most four. */
export const largeRoomNeighborsMax = 8

/** `members` may or may not include `self`. */
export function neighborsOf(self: PeerId, members: Iterable<PeerId>): ReadonlySet<PeerId> {
  const everyone = [...new Set([self, ...members])]
  if (everyone.length <= fullMeshNeighborsMax + 1) return new Set(everyone.filter(peer => peer !== self))
  const hashedPeers = ringOf(everyone)
  const graph = new TopologyGraph(hashedPeers.length)
  for (let at = 0; at < hashedPeers.length; at++) graph.addEdge(at, (at + 1) % hashedPeers.length)
  // The heaviest edges fill most slots, so only a few of the others have to be sorted.
  for (const fraction of [(2 * largeRoomNeighborsMax) / hashedPeers.length, 1])
    for (const [left, right] of edgesByWeight(hashedPeers, graph.withFreeSlots(), fraction)) graph.addEdge(left, right)
  const neighbors = graph.neighborsOf(hashedPeers.findIndex(({ peer }) => peer === self))
  return new Set(neighbors.map(at => hashedPeers[at]!.peer))
}

/** The members in the order of the ring. */
export const ringOf = (members: readonly PeerId[]): HashedPeer[] =>
  members.map(peer => ({ peer, hash: hashOf(peer) })).sort(byHash)

interface HashedPeer {
  readonly peer: PeerId
  readonly hash: number
}

/** Edges are added heaviest first while both ends have a free slot, so a join or leave changes few other edges. */
class TopologyGraph {
  readonly #neighbors: readonly Set<number>[]

  constructor(size: number) {
    this.#neighbors = Array.from({ length: size }, () => new Set())
  }

  addEdge(left: number, right: number): void {
    const [ofLeft, ofRight] = [this.#neighbors[left]!, this.#neighbors[right]!]
    if (ofLeft.size >= largeRoomNeighborsMax || ofRight.size >= largeRoomNeighborsMax) return
    ofLeft.add(right)
    ofRight.add(left)
  }

  withFreeSlots(): number[] {
    return this.#neighbors.flatMap(({ size }, at) => (size < largeRoomNeighborsMax ? [at] : []))
  }

  neighborsOf(at: number): number[] {
    return [...this.#neighbors[at]!]
  }
}

/**
 * Yields the heaviest `fraction` of the edges between the `ends`, heaviest first. A weight depends only on the edge's two
 * ends (rendezvous hashing). Edges are packed into numbers, which sort ten times faster than objects.
 */
function* edgesByWeight(
  hashedPeers: readonly HashedPeer[],
  ends: readonly number[],
  fraction: number,
): Generator<readonly [left: number, right: number]> {
  const size = hashedPeers.length
  const keys: number[] = []
  for (const right of ends) {
    for (const left of ends) {
      if (left === right) break
      const rank = 0xffff_ffff - mixBits(hashedPeers[left]!.hash ^ hashedPeers[right]!.hash)
      if (rank < fraction * 2 ** 32) keys.push(rank * size ** 2 + left * size + right)
    }
  }
  for (const key of new Float64Array(keys).sort()) {
    const pair = key % size ** 2
    yield [Math.floor(pair / size), pair % size]
  }
}

const byHash = (one: HashedPeer, other: HashedPeer): number => one.hash - other.hash || (one.peer < other.peer ? -1 : 1)

/** FNV-1a with MurmurHash3's finalizer. It is evenly distributed, but not cryptographic. */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  return mixBits(hash)
}

function mixBits(bits: number): number {
  let hash = bits
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}
