// CheckQuorum keeps a working leader in office and removes an isolated one. Servers ignore candidates while they are
// hearing from a leader (thesis §4.2.3), and a leader steps down when it stops hearing from a majority (thesis §6.2).

import type { Leader, RaftContext, RaftNode } from '../figure-2.ts'
import type { RaftMessage } from '../schemas.ts'
import { electionRangeMs } from './timeouts.ts'

export const checkQuorumDecisions = {
  /** A server that heard from a leader within the minimum election timeout sees no need for an election. */
  ignoresVoteRequests: ({ role }: RaftNode): boolean =>
    role.type === 'leader' || (role.type === 'follower' && role.hasRecentLeaderContact),

  /** Whether a majority has answered a new heartbeat round since the last check. */
  isQuorumActive: ({ confirmedRound, checkedRound }: Leader): boolean => confirmedRound > checkedRound,
}

/**
 * A disruptive RequestVote gets no reply, and its term is not adopted. An election that the leader asked for is exempt.
 */
export function isDisruptive(node: RaftNode, request: RaftMessage<'requestVote'>, ctx: RaftContext): boolean {
  if (!ctx.options.checkQuorum || request.isLeadershipTransfer) return false
  return request.term >= node.term && ctx.decisions.ignoresVoteRequests(node)
}

export function start(node: RaftNode, ctx: RaftContext): void {
  if (ctx.options.checkQuorum) ctx.setTimer({ type: 'checkQuorum' }, electionRangeMs(node, ctx)[1])
}

export function stop(ctx: RaftContext): void {
  ctx.cancelTimer({ type: 'checkQuorum' })
}

/** A leader without a majority cannot commit anything. Stepping down lets its clients retry elsewhere. */
export function handleCheckQuorum(node: RaftNode, _timer: unknown, ctx: RaftContext): void {
  const { role } = node
  if (role.type !== 'leader') return
  if (!ctx.decisions.isQuorumActive(role)) return ctx.options.figure2.becomeFollower(node, node.term, null, ctx)
  role.checkedRound = role.confirmedRound
  ctx.setTimer({ type: 'checkQuorum' }, electionRangeMs(node, ctx)[1])
}
