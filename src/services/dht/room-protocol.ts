// Adapts the Kademlia protocol to a room: the routing table is filled from the member list, and republishing is paced.

import { schemasOf } from '../../engine/core/codec.ts'
import type { Protocol } from '../../engine/core/protocol.ts'
import { TokenBucket } from '../../network/limits/rate-limiter.ts'
import { kademliaDecisions } from '../../protocols/kademlia/decision-functions.ts'
import { type KademliaNode, kademlia } from '../../protocols/kademlia/protocol.ts'
import { recordSeen } from '../../protocols/kademlia/routing-table.ts'
import type { Kademlia } from '../../protocols/kademlia/schemas.ts'

/** Number of members that store a value (Maymounkov and Mazières 2002, section 2.3). */
export const replicationFactor = 8
/** A member that does not respond within this time plus a round trip is skipped. This allows for opening a connection first. */
export const callTimeoutMs = 2500
export const valueLifetimeMs = 24 * 3_600_000
/** In characters of encoded values. Each goes to eight members, so republishing uses about 1 Mbit/s of this page's uplink. */
export const republishRate = { perSecond: 16_000, capacity: 128_000 } as const
/** Scaling the delay by the number of stored values keeps retries below twenty per second. */
const retryMsPerValue = 50

export interface TableSettings {
  readonly replicationFactor: number
  readonly contactsPerBucket: number
  /** How many members a lookup queries at a time. */
  readonly parallelism: number
  readonly republishMs: number
}

export const defaultTableSettings: TableSettings = {
  replicationFactor,
  // With buckets of eight, the first eight members could hide all later ones in half of the ID space.
  contactsPerBucket: Infinity,
  parallelism: 3,
  republishMs: 300_000,
}

/** Create one per node, because it holds that node's token bucket. */
export function roomProtocol({ replicationFactor, ...settings }: TableSettings): Protocol<Kademlia, KademliaNode> {
  const inner = kademlia({
    ...settings,
    bucketSize: replicationFactor,
    timeoutMs: callTimeoutMs,
    refreshMs: 3_600_000,
    lifetimeMs: valueLifetimeMs,
    knowsAllMembers: true, // A lookup after a lost contact would find nobody new, and its timeouts would trigger more lookups.
  })
  const republishLimit = new TokenBucket({ ...republishRate, nowMs: 0 })
  return {
    ...inner,
    onTimer: {
      ...inner.onTimer,
      republish(node, timer, ctx) {
        if (republishLimit.take(lengthOf(node, timer.key), ctx.nowMs)) inner.onTimer.republish(node, timer, ctx)
        else ctx.setTimer(timer, retryMsPerValue * node.values.size)
      },
    },
    onPeers(node, peers) {
      node.buckets.clear()
      for (const peer of peers) recordSeen(node, peer, settings.contactsPerBucket, kademliaDecisions)
    },
  }
}

export const messageSchema = schemasOf(kademlia().schema).message

const lengthOf = (node: KademliaNode, key: string): number => node.values.get(key)?.value.length ?? 0
