// The partitioning schemes that map a key to its owners: hash mod N, a hash ring, hash slots, Maglev and key ranges.

import { membersAfter, pointsOf, positionOf } from '../../algorithms.ts'
import { type PeerId, utf8Encode } from '../../protocol.ts'
import { type Layout, shardKeyOf } from './tables.ts'

export const partitionings = ['remainder', 'ring', 'slots', 'maglev', 'alphabet'] as const
type Partitioning = (typeof partitionings)[number]

export interface PartitioningOptions {
  readonly partitioning: Partitioning
  readonly virtualNodes: number
  readonly copies: number
  readonly layout?: Layout
}

/** Returns a key's owners in order of preference. */
export type Partitioner = (key: string, members: readonly PeerId[]) => readonly PeerId[]

/** Memoized, so that the properties do not rebuild the ring or table for every key. */
export const partitionerOf = memoized(createPartitioner)

function createPartitioner({
  partitioning,
  virtualNodes,
  copies,
  layout = 'keyValue',
}: PartitioningOptions): Partitioner {
  const from = (first: number, members: readonly PeerId[]) => [...members.slice(first), ...members.slice(0, first)]
  const ringOf = memoized((members: readonly PeerId[]) => members.flatMap(member => pointsOf(member, virtualNodes)))
  const tableOf = memoized((members: readonly PeerId[]) => maglevTable(members.map(maglevBackendOf), maglevTableSize))
  const orders: Readonly<Record<Partitioning, Partitioner>> = {
    remainder: (key, members) => from(positionOf(key) % members.length, members),
    ring: (key, members) => membersAfter(ringOf(members), positionOf(key)),
    slots: (key, members) => membersBySlot(BigInt(slotOf(key)), members),
    maglev: (key, members) => [...new Set(from(positionOf(key) % maglevTableSize, tableOf(members)))],
    alphabet: (key, members) => from(Math.floor(alphabeticalPlace(key) * members.length), members),
  }
  return (key, members) => orders[partitioning](shardKeyOf(key, layout), members).slice(0, copies)
}

/** As in Redis Cluster: CRC16 of the key, or of its part in braces, so that related keys can be kept together. */
export function slotOf(key: string): number {
  const open = key.indexOf('{')
  const close = key.indexOf('}', open + 1)
  return crc16(utf8Encode(open >= 0 && close > open + 1 ? key.slice(open + 1, close) : key)) % 16_384
}

/** Jump consistent hash (Lamping and Veach 2014): from n to n + 1 buckets, one key in n + 1 moves, and only to the new one. */
export function jumpHash(key: bigint, bucketCount: number): number {
  let state = key
  let [bucket, next] = [0, 0]
  while (next < bucketCount) {
    bucket = next
    state = BigInt.asUintN(64, state * 2_862_933_555_777_941_757n + 1n)
    next = Math.floor((bucket + 1) * (2 ** 31 / (Number(state >> 33n) + 1)))
  }
  return bucket
}

export interface MaglevBackend<Member> {
  readonly member: Member
  readonly offset: number
  readonly skip: number
}

/** Maglev (Eisenbud et al. 2016): members take turns claiming their most preferred free entry. `size` must be prime. */
export function maglevTable<Member>(backends: readonly MaglevBackend<Member>[], size: number): readonly Member[] {
  const table = Array<Member>(size)
  const places = backends.map(({ offset }) => offset)
  for (let filled = 0; filled < size; filled++) {
    const turn = filled % backends.length
    const { member, skip } = backends[turn]!
    while (table[places[turn]!] !== undefined) places[turn] = (places[turn]! + skip) % size
    table[places[turn]!] = member
  }
  return table
}

/** A prime that is much larger than the number of servers. */
const maglevTableSize = 251

const maglevBackendOf = (member: PeerId): MaglevBackend<PeerId> => ({
  member,
  offset: positionOf(`${member} offset`) % maglevTableSize,
  skip: 1 + (positionOf(`${member} skip`) % (maglevTableSize - 1)),
})

function memoized<Key extends object, Result>(compute: (key: Key) => Result): (key: Key) => Result {
  const results = new WeakMap<Key, Result>()
  return key => {
    if (!results.has(key)) results.set(key, compute(key))
    return results.get(key)!
  }
}

/** Each further replica is chosen among the remaining members, so a new server displaces at most one owner. */
function membersBySlot(slot: bigint, members: readonly PeerId[]): readonly PeerId[] {
  if (members.length === 0) return []
  const first = members[jumpHash(slot, members.length)]!
  const others = members.filter(member => member !== first)
  return [first, ...membersBySlot(slot, others)]
}

/** Returns the sorted keys in a range, ignoring case in the bounds check. */
export const namesBetween = (keys: Iterable<string>, first: string, last: string): readonly string[] =>
  [...keys].filter(key => key.toLowerCase() >= first.toLowerCase() && key.toLowerCase() <= last.toLowerCase()).sort()

/** Maps a key's first two letters to a number from 0 to 1. */
function alphabeticalPlace(name: string): number {
  const letter = (index: number) => Math.min(25, Math.max(0, (name.toLowerCase().charCodeAt(index) || 97) - 97))
  return (26 * letter(0) + letter(1)) / 26 ** 2
}

/** CRC-16/XMODEM. */
function crc16(bytes: Uint8Array): number {
  let crc = 0
  for (const byte of bytes) {
    crc ^= byte << 8
    for (let bit = 0; bit < 8; bit++) crc = crc & 0x8000 ? ((crc << 1) ^ 0x1021) & 0xffff : (crc << 1) & 0xffff
  }
  return crc
}
