// The connection graph of a large room. Every peer computes the same graph from the membership alone: a ring guarantees
// connectivity, and pseudorandom edges keep the diameter small.

import { utf8Encode } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { fullMeshNeighborsMax } from '../network-adapters/network-adapter.ts'

/** The graph's degree. With 128 members, its diameter is at most four. */
export const largeRoomNeighborsMax = 8

/** `members` may or may not include `self`. */
export function neighborsOf(self: PeerId, members: Iterable<PeerId>): ReadonlySet<PeerId> {
  const everyone = [...new Set([self, ...members])]
  if (everyone.length <= fullMeshNeighborsMax + 1) return new Set(everyone.filter(peer => peer !== self))
  const hashedPeers = everyone.map(peer => ({ peer, hash: hashOf(peer) })).sort(byHash)
  const graph = new TopologyGraph(hashedPeers.length)
  for (let at = 0; at < hashedPeers.length; at++) graph.addEdge(at, (at + 1) % hashedPeers.length)
  for (const [left, right] of edgesByWeight(hashedPeers)) graph.addEdge(left, right)
  const neighbors = graph.neighborsOf(hashedPeers.findIndex(({ peer }) => peer === self))
  return new Set(neighbors.map(at => hashedPeers[at]!.peer))
}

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

  neighborsOf(at: number): number[] {
    return [...this.#neighbors[at]!]
  }
}

/**
 * Yields edges heaviest first. A weight depends only on the edge's two ends (rendezvous hashing). Edges are packed into
 * numbers, which sort ten times faster than objects, since a room of 128 has 8,128 of them.
 */
function* edgesByWeight(hashedPeers: readonly HashedPeer[]): Generator<readonly [left: number, right: number]> {
  const size = hashedPeers.length
  const keys = new Float64Array((size * (size - 1)) / 2)
  let count = 0
  for (let left = 0; left < size; left++) {
    for (let right = left + 1; right < size; right++) {
      const weight = mixBits(hashedPeers[left]!.hash ^ hashedPeers[right]!.hash)
      keys[count++] = (0xffff_ffff - weight) * size ** 2 + left * size + right
    }
  }
  for (const key of keys.sort()) {
    const pair = key % size ** 2
    yield [Math.floor(pair / size), pair % size]
  }
}

const byHash = (one: HashedPeer, other: HashedPeer): number => one.hash - other.hash || (one.peer < other.peer ? -1 : 1)

/** FNV-1a with MurmurHash3's finalizer. It is evenly distributed, but not cryptographic. */
function hashOf(peer: PeerId): number {
  let hash = 0x811c9dc5
  for (const byte of utf8Encode(peer)) hash = Math.imul(hash ^ byte, 0x01000193)
  return mixBits(hash)
}

function mixBits(bits: number): number {
  let hash = bits
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b)
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35)
  return (hash ^ (hash >>> 16)) >>> 0
}
