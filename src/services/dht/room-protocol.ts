// The Kademlia options that a room's hash table ships with.

import { schemasOf } from '../../engine/core/codec.ts'
import { type KademliaInternalOptions, type KademliaOptions, kademlia } from '../../protocols/kademlia/protocol.ts'

export type TableOptions = KademliaOptions & KademliaInternalOptions

export const roomTableOptions = {
  ...kademlia.defaultOptions,
  knowsAllMembers: true,
  /** The number of members that store a value (Maymounkov and Mazières 2002, section 2.3). */
  bucketSize: 8,
  /** With buckets of eight, the first eight members could hide all later ones in half of the ID space. */
  contactsPerBucket: Infinity,
  parallelism: 3,
  /** A member that does not respond within this time plus a round trip is skipped. This allows for opening a connection first. */
  timeoutMs: 2500,
  refreshMs: 3_600_000,
  republishMs: 300_000,
  /** Each value goes to eight members, so republishing uses about 1 Mbit/s of this page's uplink. */
  republishRate: { perSecond: 16_000, burst: 128_000 },
  lifetimeMs: 24 * 3_600_000,
} satisfies TableOptions

export const messageSchema = schemasOf(kademlia().schema).message
