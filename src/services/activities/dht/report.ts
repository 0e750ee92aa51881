// What a peer of the DHT activity tells an overview: its contacts, its replicas and its latest operation. Lookups never read it.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, enumOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../../engine/core/schema.ts'
import { binaryDigits, xorDistance } from '../../../protocols/kademlia/routing-table.ts'
import { idBits, idOf } from '../../../protocols/shared/distributed-hash-tables/hashed-id.ts'
import { keyBytesMax, replicasMax, valueBytesMax } from './definition.ts'

export const listedReplicasMax = 32
export const callsMax = 16

const key = textOf(keyBytesMax)

/** A routing table has at most one contact for each bit of an ID. */
const contacts = list(peer, idBits + 1)

const call = record({
  type: enumOf('FIND_VALUE', 'STORE'),
  to: peer,
  /** For FIND_VALUE: 1 for a contact from the caller's own buckets, and one more for each referral. */
  hop: uint,
  /** Null if the call was not answered. */
  tookMs: nullable(uint),
  /** Whether the receiver had the value or, after STORE, has it now. */
  hasValue: bool,
  referrals: list(peer, replicasMax),
})
export type DhtCall = Infer<typeof call>

const operation = record({
  type: enumOf('get', 'put'),
  key,
  /** The value that was stored or found. */
  value: nullable(textOf(valueBytesMax)),
  hasFailed: bool,
  /** The caller's routing table when the operation began. */
  contacts,
  /** Where a get found its value. That is the caller itself after zero hops. */
  source: nullable(record({ peer, hops: uint })),
  /** The reachable members that were closest to the key, which may include the caller. */
  closest: list(peer, replicasMax),
  /** Members that would have been among the closest, but were offline or had left. */
  missing: list(peer, replicasMax),
  /** On the caller's wall clock. It increases with each of the caller's operations. */
  endedAtMs: uint,
  tookMs: uint,
  calls: list(call, callsMax),
})
export type DhtOperation = Infer<typeof operation>

export const dhtReport = record({
  contacts,
  /** The newest keys that the peer stores, and the peer that sent each of them. */
  replicas: list(record({ key, from: peer }), listedReplicasMax),
  operation: nullable(operation),
})
export type DhtReport = Infer<typeof dhtReport>

/** All bits of a peer's ID or a key's hash. */
export const bitsOf = (name: string): string => binaryDigits(idOf(name))

/** Sorts peers by the XOR distance of their IDs to the key's hash, the closest first. */
export function byDistance(peers: readonly PeerId[], key: string): PeerId[] {
  const target = idOf(key)
  return peers.toSorted((left, right) => xorDistance(idOf(left), target) - xorDistance(idOf(right), target))
}
