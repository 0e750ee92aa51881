// Consistent hashing: a name belongs to the next member on a ring, so that only a small part moves if members change.
// Karger et al., "Consistent Hashing and Random Trees", 1997. The positions are those of Ketama, the ring of memcached.

import { md5 } from '@noble/hashes/legacy.js'
import { utf8Encode } from '../engine/core/bytes.ts'

export const ringSize = 2 ** 32

export interface RingPoint<Member> {
  readonly position: number
  readonly member: Member
}

/** The position of a name on the ring, as in Ketama: the first four bytes of its MD5. */
export const positionOf = (name: string): number => md5Words(name)[0]!

/** The points of a member on the ring, as in Ketama: each of its numbered names gives four. */
export const pointsOf = <Member extends string>(member: Member, count: number): readonly RingPoint<Member>[] =>
  Array.from({ length: Math.ceil(count / 4) }, (_, number) => md5Words(`${member}-${number}`))
    .flat()
    .slice(0, count)
    .map(position => ({ position, member }))

/** Different members, clockwise from the position. */
export function membersAfter<Member>(points: readonly RingPoint<Member>[], position: number): readonly Member[] {
  const distances = new Map<Member, number>()
  for (const point of points) {
    const distance = (point.position - position + ringSize) % ringSize
    if (distance < (distances.get(point.member) ?? ringSize)) distances.set(point.member, distance)
  }
  return [...distances.keys()].sort((left, right) => distances.get(left)! - distances.get(right)!)
}

/** MD5 only spreads the names as other Ketama clients do. It protects nothing. */
function md5Words(name: string): readonly number[] {
  const hash = md5(utf8Encode(name))
  return [0, 4, 8, 12].map(
    at => (hash[at]! | (hash[at + 1]! << 8) | (hash[at + 2]! << 16) | (hash[at + 3]! << 24)) >>> 0,
  )
}
