// What each peer of `<swarm-dht>` tells the others about itself: the keys that it stores and its latest lookup. Views use this to
// draw the whole table. Lookups never read it.

import { bool, enumOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../engine/core/schema.ts'
import { dhtWidgetOptions } from '../node/protocol-options.ts'

export const keyBytesMax = 64
export const valueBytesMax = 256
export const listedKeysMax = 32
export const callsMax = 32
export const replicaCount = dhtWidgetOptions.bucketSize

const key = textOf(keyBytesMax)

const call = record({
  type: enumOf('FIND_VALUE', 'STORE'),
  to: peer,
  /** For FIND_VALUE: 1 for a contact from the caller's own buckets, and one more for each referral. */
  hop: uint,
  /** Null if the call was not answered. */
  tookMs: nullable(uint),
  /** Whether the receiver had the value or, after STORE, has it now. */
  hasValue: bool,
  referrals: list(peer, replicaCount),
})
export type DhtCall = Infer<typeof call>

const operation = record({
  type: enumOf('get', 'put'),
  key,
  /** The value that was stored or found. */
  value: nullable(textOf(valueBytesMax)),
  hasFailed: bool,
  /** Orders the operations of different peers. It follows the wall clock. */
  sequence: uint,
  tookMs: uint,
  calls: list(call, callsMax),
})
export type DhtOperation = Infer<typeof operation>

export const dhtStatus = record({ keys: list(key, listedKeysMax), operation: nullable(operation) })
export type DhtStatus = Infer<typeof dhtStatus>
