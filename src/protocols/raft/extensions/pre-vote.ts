// PreVote (thesis §9.6): before it increments its term, a server asks whether it could win an election. Without this
// step, a partitioned server keeps raising its term and deposes a healthy leader when it reconnects.

import type { PeerId } from '../../../protocol.ts'
import { votersOf } from '../configuration.ts'
import type { RaftContext, RaftNode } from '../figure-2.ts'
import { lastIndex, lastTerm } from '../log.ts'
import { type RaftMessage, termMax } from '../schemas.ts'

export interface PreCandidate {
  readonly type: 'preCandidate'
  readonly votes: Set<PeerId>
}

/** Asks for votes in the next term, without entering that term. */
export function start(node: RaftNode, ctx: RaftContext): void {
  const votes = new Set([ctx.self])
  ctx.options.figure2.changeRole(node, { type: 'preCandidate', votes }, ctx)
  ctx.options.figure2.resetElectionTimer(node, ctx)
  const request = { term: node.term + 1, lastLogIndex: lastIndex(node.log), lastLogTerm: lastTerm(node.log) }
  for (const voter of votersOf(node.configuration)) {
    if (voter !== ctx.self) ctx.send(voter, { type: 'requestPreVote', ...request })
  }
  // If we are the only voter, we have already won.
  if (ctx.decisions.hasWonElection(node.configuration, votes)) ctx.options.figure2.startElection(node, ctx)
}

/** A pre-vote promises nothing, so we change no state and may grant one to several servers. */
export function handleRequestPreVote(
  node: RaftNode,
  request: RaftMessage<'requestPreVote'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  if (request.term > termMax) return
  const voteGranted =
    request.term > node.term && !ctx.decisions.ignoresVoteRequests(node) && ctx.decisions.isUpToDate(request, node.log)
  // A grant echoes the proposed term. A denial carries our own term, so that an outdated server can catch up.
  ctx.send(from, { type: 'preVote', term: voteGranted ? request.term : node.term, voteGranted })
}

export function handlePreVote(node: RaftNode, reply: RaftMessage<'preVote'>, from: PeerId, ctx: RaftContext): void {
  if (!reply.voteGranted) return ctx.options.figure2.adoptHigherTerm(node, reply, ctx)
  if (node.role.type !== 'preCandidate' || reply.term !== node.term + 1) return // It answers an earlier pre-vote.
  node.role.votes.add(from)
  if (ctx.decisions.hasWonElection(node.configuration, node.role.votes)) ctx.options.figure2.startElection(node, ctx)
}
