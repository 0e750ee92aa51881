// The connection graph of a large room: the union of four pseudorandom rings, which is an expander with high probability
// (Law and Siu, "Distributed Construction of Random Expander Networks", 2003). Every peer computes it from the membership
// alone. A member's place on a ring depends only on its ID, so a newcomer splits one edge of each ring and moves no other.

import type { PeerId } from '../../engine/core/ids.ts'
import { fullMeshNeighborsMax } from '../transport/network-adapter.ts'

const ringCount = 4
/** A member has fewer neighbors if it meets the same one on several rings. */
export const largeRoomNeighborsMax = 2 * ringCount

interface HashedPeer {
  readonly peer: PeerId
  readonly hash: number
}

/** Takes linear time. `members` may or may not include `self`. */
export function neighborsOf(self: PeerId, members: Iterable<PeerId>): ReadonlySet<PeerId> {
  const others = new Set(members)
  others.delete(self)
  if (others.size <= fullMeshNeighborsMax) return others
  const neighbors = new Set<PeerId>()
  let own = hashed(self)
  let ring = [...others].map(hashed)
  for (let count = 0; count < ringCount; count++) {
    const clockwise = clockwiseFrom(own)
    neighbors.add(ring.reduce((first, next) => (clockwise(next, first) < 0 ? next : first)).peer)
    neighbors.add(ring.reduce((last, next) => (clockwise(next, last) > 0 ? next : last)).peer)
    own = onNextRing(own)
    ring = ring.map(onNextRing)
  }
  return neighbors
}

/** The members in the order of the first ring. */
export const ringOf = (members: readonly PeerId[]): HashedPeer[] => members.map(hashed).sort(byHash)

const hashed = (peer: PeerId): HashedPeer => ({ peer, hash: hashOf(peer) })

const onNextRing = ({ peer, hash }: HashedPeer): HashedPeer => ({ peer, hash: mixBits(hash) })

const byHash = (one: HashedPeer, other: HashedPeer): number => one.hash - other.hash || (one.peer < other.peer ? -1 : 1)

/** Orders the members of a ring from the successor of `start` to its predecessor. */
function clockwiseFrom(start: HashedPeer): (one: HashedPeer, other: HashedPeer) => number {
  const lapOf = (member: HashedPeer) => (byHash(member, start) < 0 ? 1 : 0)
  return (one, other) => lapOf(one) - lapOf(other) || byHash(one, other)
}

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
