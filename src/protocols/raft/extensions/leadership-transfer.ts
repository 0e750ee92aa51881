// Leadership transfer (thesis §3.10): the leader stops accepting commands, brings another server up to date, and sends
// it TimeoutNow. That server then wins an ordinary election, so a transfer is as safe as a timeout that fires early.

import type { Context, PeerId, RequestId } from '../../../protocol.ts'
import { isVoter } from '../configuration.ts'
import type { Leader, RaftContext, RaftNode } from '../figure-2.ts'
import { lastIndex } from '../log.ts'
import { failureReasons, type Raft, type RaftLog, type RaftMessage } from '../schemas.ts'
import { canStartElection } from './membership.ts'
import { electionRangeMs } from './timeouts.ts'

export interface Transfer {
  readonly requestId: RequestId<'transferLeadership'>
  readonly transferee: PeerId
  isTimeoutNowSent: boolean
}

export const transferDecisions = {
  /** The transferee needs our entire log, or the election restriction could make it lose. */
  isReadyForTransfer: (matchIndex: number, log: RaftLog): boolean => matchIndex >= lastIndex(log),

  /** A transfer blocks all commands, so the leader aborts it after one election timeout. */
  startTransferTimer: (ctx: Context<Raft>, timeoutMs: number): void =>
    ctx.setTimer({ type: 'transferTimeout' }, timeoutMs),
}

export function handleTransferLeadership(
  node: RaftNode,
  { to: transferee }: { readonly to: PeerId },
  requestId: RequestId<'transferLeadership'>,
  ctx: RaftContext,
): void {
  const { role } = node
  if (role.type !== 'leader') return ctx.refuse(requestId, failureReasons.notLeader)
  if (role.leadershipTransfer !== null) return ctx.refuse(requestId, failureReasons.transferring)
  if (transferee === ctx.self || !isVoter(node.configuration, transferee) || !role.followers.has(transferee))
    return ctx.refuse(requestId, failureReasons.notVoter)
  // The change might remove the transferee, and a change that is not in the log yet would be lost.
  if (ctx.decisions.isMembershipChanging(node, role)) return ctx.refuse(requestId, failureReasons.changeUnderWay)
  role.leadershipTransfer = { requestId, transferee, isTimeoutNowSent: false }
  ctx.decisions.startTransferTimer(ctx, electionRangeMs(node, ctx)[1])
  sendTimeoutNowIfReady(node, role, ctx)
}

/** The log must stop growing during a transfer, or the transferee might never catch up. */
export const reasonToRefuse = (role: Leader): string | null =>
  role.leadershipTransfer === null ? null : failureReasons.transferring

export function sendTimeoutNowIfReady(node: RaftNode, role: Leader, ctx: RaftContext): void {
  const transfer = role.leadershipTransfer
  if (transfer === null || transfer.isTimeoutNowSent) return
  const matchIndex = role.followers.get(transfer.transferee)?.matchIndex ?? 0
  if (!ctx.decisions.isReadyForTransfer(matchIndex, node.log)) return
  transfer.isTimeoutNowSent = true
  role.isLeaseRevoked = true
  ctx.send(transfer.transferee, { type: 'timeoutNow', term: node.term })
}

/** Skips PreVote, and flags the election so that voters take part even though they have a live leader. */
export function handleTimeoutNow(
  node: RaftNode,
  { term }: RaftMessage<'timeoutNow'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  if (ctx.options.figure2.recognizeLeader(node, term, from, ctx) && canStartElection(node, ctx))
    ctx.options.figure2.startElection(node, ctx, { isLeadershipTransfer: true })
}

/** The transfer has succeeded once the transferee asks for our vote. */
export function completeIfTransferee(
  { role, term }: RaftNode,
  request: RaftMessage<'requestVote'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  if (!request.isLeadershipTransfer || request.term <= term) return
  if (role.type !== 'leader' || role.leadershipTransfer?.transferee !== from) return
  ctx.respond(role.leadershipTransfer.requestId, undefined)
  role.leadershipTransfer = null
}

/** Aborts the transfer. If TimeoutNow was already sent, it may still arrive, so the outcome is unknown. */
export function handleTransferTimeout({ role }: RaftNode, _timer: unknown, ctx: RaftContext): void {
  if (role.type !== 'leader' || role.leadershipTransfer === null) return
  const { requestId, isTimeoutNowSent } = role.leadershipTransfer
  role.leadershipTransfer = null
  if (isTimeoutNowSent) ctx.abandon(requestId, failureReasons.notTransferred)
  else ctx.refuse(requestId, failureReasons.notTransferred)
}

export function onStepDown({ leadershipTransfer }: Leader, ctx: RaftContext): void {
  if (leadershipTransfer !== null) ctx.abandon(leadershipTransfer.requestId, failureReasons.leadershipLost)
}
