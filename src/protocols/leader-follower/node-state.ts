// A replica's state, and the operations on its log that both topologies share.

import type { CallContext, Durable, PeerId, RequestId } from '../../protocol.ts'
import type { LeaderFollowerDecisions } from './decision-functions.ts'
import type { LeaderFollowerOptions } from './options.ts'
import type { LeaderFollower } from './schemas.ts'

export interface LeaderFollowerNode {
  saved: Durable<LeaderFollower>
  /** On the leader: the length of each follower's log. */
  readonly copiedCounts: Map<PeerId, number>
  /** On the leader: when each follower last acknowledged. */
  readonly answeredMs: Map<PeerId, number>
  /** On the leader: the followers that have dropped out of the in-sync set. */
  readonly leftBehind: Set<PeerId>
  /** The write requests that are waiting to commit, by log position. */
  readonly writes: Map<number, RequestId<'write'>>
  readonly reads: { readonly requestId: RequestId<'read'>; readonly atLeast: number }[]
  /** Set while we poll the other nodes to find out whether we should take over. */
  failover: { missingResponses: number; isMostUpToDate: boolean } | null
  /** Whether this node manages a chain instead of storing a log. */
  readonly isMaster: boolean
  /** On a chain's master: how many heartbeats in a row each server has left unanswered. */
  readonly missedHeartbeats: Map<PeerId, number>
  /** In a chain: false after a restart, because the master may have removed this server in the meantime. */
  knowsChain: boolean
  /** On a server that is joining a chain: whether it has its predecessor's log. */
  hasCaughtUp: boolean
}

export type LeaderFollowerContext = CallContext<LeaderFollower, LeaderFollowerOptions, LeaderFollowerDecisions>

export function save(
  node: LeaderFollowerNode,
  changes: Partial<Durable<LeaderFollower>>,
  ctx: LeaderFollowerContext,
): void {
  node.saved = { ...node.saved, ...changes }
  ctx.save(node.saved)
}

/** Commits the first `count` writes, and answers the clients that were waiting for them. */
export function confirm(node: LeaderFollowerNode, count: number, ctx: LeaderFollowerContext): void {
  for (let number = node.saved.confirmedCount + 1; number <= count; number++) {
    const requestId = node.writes.get(number)
    if (requestId !== undefined) ctx.respond(requestId, number)
    node.writes.delete(number)
  }
  if (count > node.saved.confirmedCount) save(node, { confirmedCount: count }, ctx)
  respondToReads(node, ctx)
}

export function respondToReads(node: LeaderFollowerNode, ctx: LeaderFollowerContext): void {
  const authors = ctx.decisions.readableEntries(node.saved).map(({ author }) => author)
  for (const read of node.reads.splice(0))
    if (ctx.decisions.mustWait(read.atLeast, authors.length)) node.reads.push(read)
    else ctx.respond(read.requestId, authors)
}
