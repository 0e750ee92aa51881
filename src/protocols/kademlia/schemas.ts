// The calls, timers, requests and events of Kademlia.

import {
  bool,
  bytesOf,
  empty,
  type Infer,
  int,
  intBetween,
  list,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  uint,
} from '../../protocol.ts'
import { idMax } from '../shared/distributed-hash-tables/hashed-id.ts'
import { key, keyValueRequests, value } from '../shared/distributed-hash-tables/versioned-values.ts'

/** The paper's k, which is enough for millions of nodes (§2.2). */
export const bucketSizeMax = 20
export const lifetimeMsMax = 7 * 24 * 3_600_000

/** The receiver's closest contacts to the target. IDs are derived from names, so they are not sent. */
const closestPeers = list(peer, bucketSizeMax)

export const signature = bytesOf(64)
/** `signature` is null unless values are signed. */
const signedVersion = record({ value, sequence: uint, signature: nullable(signature) })
export type SignedVersion = Infer<typeof signedVersion>
/** Strips the local fields from a stored value. */
export const versionOf = ({ value, sequence, signature }: SignedVersion): SignedVersion => ({
  value,
  sequence,
  signature,
})

export const schema = {
  messages: {},
  /** The paper's four RPCs (§2.3). */
  calls: {
    ping: { request: {}, response: empty },
    /** `lifetimeMs` is the remaining lifetime. The response says whether the receiver now holds the value. */
    store: { request: { key, version: signedVersion, lifetimeMs: intBetween(1, lifetimeMsMax) }, response: bool },
    findNode: { request: { target: intBetween(0, idMax) }, response: closestPeers },
    findValue: { request: { key }, response: record({ copy: nullable(signedVersion), closestPeers }) },
  },
  timers: {
    /** Refreshes our neighborhood or a random bucket. */
    refresh: {},
    /** Stores a value on the nodes that are now closest to its key. */
    republish: { key },
    expire: { key },
    /** Only with `knowsAllMembers`. */
    handOver: {},
  },
  requests: {
    /** `put` completes once another node has a replica. */
    ...keyValueRequests,
    /** Only with `knowsAllMembers`. Completes once the node has handed its values over. */
    leave: { request: {}, response: empty },
    /** Only with `areGetsSteered`. The `get` for this key sends its next FIND_VALUE to this node of its shortlist. */
    query: { request: { key, peer }, response: empty },
  },
  events: {
    /** The node has stored a new key. */
    stored: { key },
    expired: { key },
    /** A lookup found the value on a node `hops` referrals away. */
    found: { key, value, hops: uint },
    /** A contact has become stale. */
    lostContact: { peer },
  },
  /** Only with `savedCharactersMax`. Otherwise a restarted node rejoins and receives its values through republishing. */
  durable: record({ values: list(record({ key, version: signedVersion, expiresAtMs: int })) }),
  earlierDurables: [() => ({ values: [] })],
} as const satisfies ProtocolSchema

export type Kademlia = typeof schema
