// Linearizable reads that bypass the log (§8; thesis §6.4). A leader cannot simply read its own state, because it may
// have been deposed without knowing it. With ReadIndex, it notes its commit index and then confirms its leadership with
// a round of heartbeats. With a lease, it relies on a recent round instead, which is safe only if clock drift is
// bounded.

import { jointQuorumValue } from '../../../algorithms.ts'
import type { Milliseconds, PeerId, RequestId, WireValue } from '../../../protocol.ts'
import { commandError } from '../../shared/replicated-logs/command-error.ts'
import type { Follower, FollowerProgress, Leader, RaftContext, RaftNode } from '../figure-2.ts'
import type { RaftOptions } from '../options.ts'
import { failureReasons, type RaftMessage } from '../schemas.ts'
import { electionRangeMs } from './timeouts.ts'

export interface LeaderState {
  readonly pendingReads: LeaderRead[]
  /** The latest heartbeat round that we started. */
  round: number
  /** The latest round that a majority answered, and its value at the last CheckQuorum. */
  confirmedRound: number
  checkedRound: number
  /** When each unconfirmed round started. Only leases need this. */
  readonly unconfirmedRounds: { readonly round: number; readonly sentAtMs: Milliseconds }[]
  /** When the latest confirmed round started. */
  leaseStartMs: Milliseconds | null
  isLeaseRevoked: boolean
}

/** A read that is waiting for `index` to be applied and for `round` to be confirmed. */
interface LeaderRead {
  readonly index: number
  readonly round: number
  readonly requester:
    | { readonly type: 'client'; readonly requestId: RequestId<'read'>; readonly query: WireValue }
    | { readonly type: 'follower'; readonly peer: PeerId; readonly requestId: number }
}

export interface FollowerRead {
  readonly requestId: RequestId<'read'>
  readonly query: WireValue
  /** Null until the leader has sent it. */
  readIndex: number | null
}

export const newLeaderState = (): LeaderState => ({
  pendingReads: [],
  round: 1,
  confirmedRound: 0,
  checkedRound: 0,
  unconfirmedRounds: [],
  leaseStartMs: null,
  isLeaseRevoked: false,
})

export const readDecisions = {
  /** A new leader's commit index may lag behind its predecessor's, so reads also wait for its no-op to commit (§8). */
  readIndex: (commitIndex: number, noOpIndex: number): number => Math.max(commitIndex, noOpIndex),

  /**
   * If a majority answers a round that started after the read arrived, no newer leader existed when the read arrived.
   */
  isReadConfirmed: (round: number, confirmedRound: number): boolean => round <= confirmedRound,

  /** Rounds restart in each term, so echoing an old round could falsely confirm a reelected leader's new one. */
  answeredRound: ({ round, term }: RaftMessage<'appendEntries' | 'installSnapshot'>, currentTerm: number): number =>
    term === currentTerm ? round : 0,

  /** Followers ignore candidates for the minimum election timeout, but their clocks may run fast (thesis §6.4.1). */
  leaseDurationMs: ({ electionTimeoutMs, clockDriftPerMille }: RaftOptions): Milliseconds =>
    Math.floor((electionTimeoutMs[0] * (1000 - clockDriftPerMille)) / 1000),

  /** The lease ends when we send TimeoutNow, because the transferee can then be elected at any time (thesis §6.4.1). */
  mayUseLease: ({ noOpIndex, isLeaseRevoked }: Leader, commitIndex: number): boolean =>
    commitIndex >= noOpIndex && !isLeaseRevoked,
}

export function handleRead(
  node: RaftNode,
  { query }: { readonly query: WireValue },
  requestId: RequestId<'read'>,
  ctx: RaftContext,
): void {
  const { machine, pendingReadsMax } = ctx.options
  const refusal = commandError(query, machine) ?? (machine.isQuery(query) ? null : failureReasons.notQuery)
  if (refusal !== null) return ctx.refuse(requestId, refusal)
  const { role } = node
  if (role.type === 'leader') {
    if (holdsLease(node, role, ctx)) ctx.respond(requestId, queryMachine(node, query, ctx))
    else if (role.pendingReads.length >= pendingReadsMax) ctx.refuse(requestId, failureReasons.tooManyReads)
    else queueLeaderRead(node, role, { type: 'client', requestId, query }, ctx)
  } else if (role.type === 'follower' && role.leader !== null) {
    if (role.pendingReads.length >= pendingReadsMax) ctx.refuse(requestId, failureReasons.tooManyReads)
    else requestReadIndex(node, role, role.leader, query, requestId, ctx)
  } else {
    ctx.refuse(requestId, failureReasons.notLeader)
  }
}

const queryMachine = (node: RaftNode, query: WireValue, ctx: RaftContext): WireValue =>
  ctx.options.machine.apply(node.machine, query).response

// ---- Reads on the leader ----

/** A lease starts when we send a heartbeat that a majority later answers, as measured by our own clock. */
function holdsLease(node: RaftNode, role: Leader, ctx: RaftContext): boolean {
  if (ctx.options.readMode !== 'lease' || role.leaseStartMs === null) return false
  if (!ctx.options.checkQuorum) return false // Without it, followers may vote for a new leader at any time.
  if (!ctx.decisions.mayUseLease(role, node.commitIndex)) return false
  const ageMs = ctx.nowMs - role.leaseStartMs
  return ageMs >= 0 && ageMs < ctx.decisions.leaseDurationMs(ctx.options)
}

/** Queues a read for the next heartbeat round. One round confirms all the reads that arrived before it started. */
function queueLeaderRead(node: RaftNode, role: Leader, requester: LeaderRead['requester'], ctx: RaftContext): void {
  const index = ctx.decisions.readIndex(node.commitIndex, role.noOpIndex)
  role.pendingReads.push({ index, round: role.round + 1, requester })
  respondToLeaderReads(node, role, ctx)
  if (role.round === role.confirmedRound) ctx.options.figure2.broadcastHeartbeat(node, role, ctx)
}

export function respondToLeaderReads(node: RaftNode, role: Leader, ctx: RaftContext): void {
  if (role.pendingReads.length === 0) return
  for (const read of role.pendingReads.splice(0)) {
    const { index, round, requester } = read
    const isReady = index <= node.commitIndex && ctx.decisions.isReadConfirmed(round, role.confirmedRound)
    if (!isReady) role.pendingReads.push(read)
    else if (requester.type === 'client') ctx.respond(requester.requestId, queryMachine(node, requester.query, ctx))
    else ctx.send(requester.peer, { type: 'readIndex', requestId: requester.requestId, index })
  }
}

export function onStepDown({ pendingReads }: Leader, ctx: RaftContext): void {
  for (const { requester } of pendingReads) {
    if (requester.type === 'client') ctx.refuse(requester.requestId, failureReasons.leadershipLost)
  }
}

// ---- Heartbeat rounds ----

const unconfirmedRoundsMax = 64

/** Each AppendEntries carries the current round, and its reply echoes that round. */
export function startRound(role: Leader, ctx: RaftContext): void {
  role.round++
  if (ctx.options.readMode !== 'lease') return
  // If a majority stays silent, we drop the oldest rounds. That is safe, because it can only shorten the lease.
  if (role.unconfirmedRounds.length >= unconfirmedRoundsMax) role.unconfirmedRounds.shift()
  role.unconfirmedRounds.push({ round: role.round, sentAtMs: ctx.nowMs })
}

export function onRoundAnswered(
  node: RaftNode,
  role: Leader,
  progress: FollowerProgress,
  round: number,
  ctx: RaftContext,
): void {
  if (round <= progress.answeredRound) return
  progress.answeredRound = round
  if (round > role.confirmedRound) confirmRounds(node, role, ctx)
}

/** Finds the latest round that a majority has answered, renews the lease, and releases the reads that waited for it. */
export function confirmRounds(node: RaftNode, role: Leader, ctx: RaftContext): void {
  const roundOf = (voter: PeerId) => (voter === ctx.self ? role.round : role.followers.get(voter)?.answeredRound)
  const confirmed = Math.min(role.round, jointQuorumValue(node.configuration, roundOf))
  if (confirmed <= role.confirmedRound) return
  role.confirmedRound = confirmed
  while (role.unconfirmedRounds.length > 0 && role.unconfirmedRounds[0]!.round <= confirmed)
    role.leaseStartMs = role.unconfirmedRounds.shift()!.sentAtMs
  respondToLeaderReads(node, role, ctx)
  // Reads that arrived during this round need another one.
  if (role.round === confirmed && role.pendingReads.some(({ round }) => round > confirmed))
    ctx.options.figure2.broadcastHeartbeat(node, role, ctx)
}

// ---- Reads on a follower ----

/** A follower asks the leader for a read index and answers from its own state once it has applied the log that far. */
function requestReadIndex(
  node: RaftNode,
  role: Follower,
  leader: PeerId,
  query: WireValue,
  requestId: RequestId<'read'>,
  ctx: RaftContext,
): void {
  role.pendingReads.push({ requestId, query, readIndex: null })
  ctx.setTimer({ type: 'readTimeout', requestId }, electionRangeMs(node, ctx)[1])
  ctx.send(leader, { type: 'requestReadIndex', requestId })
}

export function handleRequestReadIndex(
  node: RaftNode,
  { requestId }: RaftMessage<'requestReadIndex'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  const { role } = node
  if (role.type !== 'leader' || role.pendingReads.length >= ctx.options.pendingReadsMax) return // It will time out.
  if (holdsLease(node, role, ctx)) ctx.send(from, { type: 'readIndex', requestId, index: node.commitIndex })
  else queueLeaderRead(node, role, { type: 'follower', peer: from, requestId }, ctx)
}

export function handleReadIndex(
  node: RaftNode,
  { requestId, index }: RaftMessage<'readIndex'>,
  _from: PeerId,
  ctx: RaftContext,
): void {
  if (node.role.type !== 'follower') return
  const read = node.role.pendingReads.find(read => read.requestId === requestId)
  if (read === undefined) return // We already refused it, after a timeout or a change of leader.
  read.readIndex = index
  respondToFollowerReads(node, ctx)
}

export function respondToFollowerReads(node: RaftNode, ctx: RaftContext): void {
  if (node.role.type !== 'follower') return
  const { pendingReads } = node.role
  for (let position = pendingReads.length - 1; position >= 0; position--) {
    const { readIndex, requestId, query } = pendingReads[position]!
    if (readIndex === null || readIndex > node.commitIndex) continue
    pendingReads.splice(position, 1)
    ctx.cancelTimer({ type: 'readTimeout', requestId })
    ctx.respond(requestId, queryMachine(node, query, ctx))
  }
}

export function handleReadTimeout(
  { role }: RaftNode,
  { requestId }: { readonly requestId: number },
  ctx: RaftContext,
): void {
  if (role.type !== 'follower') return
  const position = role.pendingReads.findIndex(read => read.requestId === requestId)
  if (position >= 0) ctx.refuse(role.pendingReads.splice(position, 1)[0]!.requestId, failureReasons.readTimedOut)
}

/** Runs when a follower loses its leader. A read has no effect, so the client can safely retry it on any server. */
export function refuseFollowerReads({ pendingReads }: Follower, ctx: RaftContext): void {
  for (const { requestId } of pendingReads.splice(0)) ctx.refuse(requestId, failureReasons.leadershipLost)
}
