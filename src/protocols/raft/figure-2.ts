// The Raft algorithm, in the order of Figure 2 of the paper: state, RequestVote, AppendEntries, and the rules for
// servers. Section numbers refer to Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm (extended
// version)", 2014, and "thesis" refers to Ongaro, "Consensus: Bridging Theory and Practice", 2014.
//
// Two conventions help on a first reading:
// - A call with a prefix, such as `snapshots.compactIfDue(...)`, is a hook into a file in extensions/. You can skip it.
// - `ctx.decisions.rule(...)` calls one of the safety rules at the top of its section. The indirection lets the lab
//   swap in a buggy version of a rule, to show what goes wrong without it.

import { type AcknowledgedBy, hasJointQuorum, jointQuorumValue } from '../../algorithms.ts'
import type { Context, Durable, IntRange, PeerId, RequestId, WireValue } from '../../protocol.ts'
import { commandError } from '../shared/replicated-logs/command-error.ts'
import { applyToMachine, type CommandResult } from '../shared/replicated-logs/exactly-once.ts'
import { configurationAt, isSingleVoter, membersOf, votersOf } from './configuration.ts'
import * as checkQuorum from './extensions/check-quorum.ts'
import * as flowControl from './extensions/flow-control.ts'
import * as transfer from './extensions/leadership-transfer.ts'
import * as membership from './extensions/membership.ts'
import * as preVote from './extensions/pre-vote.ts'
import * as reads from './extensions/reads.ts'
import * as sessions from './extensions/sessions.ts'
import * as snapshots from './extensions/snapshots.ts'
import * as timeouts from './extensions/timeouts.ts'
import { appendToLog, conflictHint, entriesFrom, entryAt, lastIndex, lastTerm, termAt, truncateFrom } from './log.ts'
import type { RaftApplication, RaftOptions } from './options.ts'
import type { RaftDecisions } from './protocol.ts'
import {
  type AppendEntries,
  type EntryContent,
  failureReasons,
  type LogEntry,
  type MembershipConfiguration,
  type MessageWithTerm,
  noSession,
  type Raft,
  type RaftLog,
  type RaftMessage,
  type RaftSession,
  type RaftSnapshot,
  termMax,
} from './schemas.ts'

export type RaftContext = Context<Raft, RaftInternalOptions & RaftOptions, RaftDecisions>
export type RaftInternalOptions = RaftApplication & { readonly figure2: typeof figure2 }
export type RaftRules = { readonly options: RaftApplication & RaftOptions; readonly decisions: RaftDecisions }

// ---- State ----

export interface RaftNode {
  // Persistent state on all servers. Only `persist` may change it.

  /** The paper's currentTerm: the latest term that this server has seen. */
  readonly term: number
  /** The candidate that received our vote in the current term. */
  readonly votedFor: PeerId | null
  readonly log: RaftLog

  // Volatile state on all servers.

  /** The highest entry known to be committed. We apply entries as soon as they commit, so this is also lastApplied. */
  commitIndex: number
  /** The state machine's state after applying the log up to `commitIndex`. */
  machine: WireValue
  role: Follower | Candidate | Leader | preVote.PreCandidate
  /** Whether the election timeout is past its minimum. See `resetElectionTimer`. */
  isRandomTimeoutRunning: boolean

  // Extensions.

  /** Persistent. The snapshot replaces the entries that were compacted out of the log (§7). */
  readonly snapshot: RaftSnapshot
  sessions: RaftSession[]
  /** The latest configuration in the log, committed or not, and its index (§6). */
  configuration: MembershipConfiguration
  configurationIndex: number
  /** Overrides the option of the same name on this server. */
  electionTimeoutMs?: IntRange
}

export type AppliedLog = Pick<RaftNode, 'log' | 'machine' | 'sessions'>

export interface Follower {
  readonly type: 'follower'
  /** The current leader, or null if we have not heard from one within the minimum election timeout. */
  leader: PeerId | null

  // Extensions.

  /** Whether a leader of any term has contacted us within the minimum election timeout and so may hold a lease. */
  hasRecentLeaderContact: boolean
  incomingSnapshot: snapshots.IncomingSnapshot | null
  readonly pendingReads: reads.FollowerRead[]
}

interface Candidate {
  readonly type: 'candidate'
  readonly votes: Set<PeerId>
}

/** Volatile state on leaders, reinitialized after each election. */
export interface Leader extends reads.LeaderState {
  readonly type: 'leader'
  /** The index of the first entry of our term. Every entry that an earlier leader committed comes before it. */
  readonly noOpIndex: number
  readonly followers: Map<PeerId, FollowerProgress>
  /** The clients that are waiting for their entries to be applied, in log order. */
  readonly pendingProposals: { readonly index: number; readonly requestId: RequestId }[]

  // Extensions.

  membershipChange: membership.Change | null
  leadershipTransfer: transfer.Transfer | null
}

/** One follower's slot in the paper's nextIndex[] and matchIndex[]. */
export interface FollowerProgress extends flowControl.FollowerState {
  readonly peer: PeerId
  /** The next entry to send. This is an optimistic guess, which rejections correct. */
  nextIndex: number
  /** The highest entry that the follower is known to store. Only this index counts toward a commit. */
  matchIndex: number
  /** Extension: the latest heartbeat round that the follower answered. */
  answeredRound: number
}

/**
 * A server starts as a follower. It does not need to save commitIndex, because the leader will send that index again.
 */
export function startServer(saved: Durable<Raft>, isRestart: boolean, ctx: RaftContext): RaftNode {
  const { term, votedFor, log, snapshot } = saved
  const { configuration, index: configurationIndex } = configurationAt(log, snapshot, lastIndex(log))
  const node: RaftNode = {
    term,
    votedFor,
    log,
    snapshot,
    commitIndex: snapshot.index,
    machine: snapshot.machine,
    sessions: [...snapshot.sessions],
    configuration,
    configurationIndex,
    role: newFollower(null, isRestart), // We may have granted a lease just before the crash.
    isRandomTimeoutRunning: false,
  }
  resetElectionTimer(node, ctx)
  return node
}

/**
 * Updates stable storage. The runtime finishes a step's save before it sends the step's messages, so a crash cannot
 * undo a vote or an entry that we have acknowledged.
 */
function persist(node: RaftNode, changes: Partial<Durable<Raft>>, ctx: RaftContext): void {
  Object.assign(node, changes)
  const { term, votedFor, snapshot, log } = node
  ctx.save({ term, votedFor, snapshot, log })
}

// ---- RequestVote RPC ----

const voteDecisions = {
  /** With one vote per server and term, two candidates cannot both collect a majority (§5.2). */
  mayVoteFor: (votedFor: PeerId | null, candidate: PeerId): boolean => votedFor === null || votedFor === candidate,

  /**
   * The election restriction (§5.4.1). A committed entry is stored on a majority, so every winner needs the vote of a
   * server that has it. That server refuses any candidate whose log is behind its own.
   */
  isUpToDate: ({ lastLogTerm, lastLogIndex }: RaftMessage<'requestVote' | 'requestPreVote'>, log: RaftLog): boolean =>
    lastLogTerm > lastTerm(log) || (lastLogTerm === lastTerm(log) && lastLogIndex >= lastIndex(log)),
}

export function handleRequestVote(
  node: RaftNode,
  request: RaftMessage<'requestVote'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  if (request.term > termMax || checkQuorum.isDisruptive(node, request, ctx)) return
  transfer.completeIfTransferee(node, request, from, ctx)
  adoptHigherTerm(node, request, ctx)

  // 1. Reply false if term < currentTerm (§5.1).
  // 2. Grant the vote if we have not voted for anyone else, and the candidate's log is up to date (§5.2, §5.4).
  const voteGranted =
    request.term === node.term &&
    ctx.decisions.mayVoteFor(node.votedFor, from) &&
    ctx.decisions.isUpToDate(request, node.log)
  if (voteGranted) {
    becomeFollower(node, request.term, null, ctx)
    persist(node, { votedFor: from }, ctx)
    // Only a granted vote resets the timer. Otherwise a candidate that cannot win could hold back those that can.
    resetElectionTimer(node, ctx)
  }
  ctx.send(from, { type: 'vote', term: node.term, voteGranted })
}

// ---- AppendEntries RPC ----

const appendDecisions = {
  /**
   * The consistency check (§5.3). Every append passes it, so by induction, two logs that agree on one entry's index
   * and term agree on all earlier entries too (Log Matching).
   */
  hasMatchingEntry: (log: RaftLog, prevLogIndex: number, prevLogTerm: number): boolean =>
    termAt(log, prevLogIndex) === prevLogTerm,

  /**
   * Finds the first entry with the same index as a new one but a different term (§5.3). Extra entries are not a
   * conflict: this request may have been delayed, and we may have acknowledged later entries since.
   */
  findConflict(log: RaftLog, prevLogIndex: number, entries: readonly LogEntry[]): number | null {
    const end = Math.min(prevLogIndex + entries.length, lastIndex(log))
    for (let index = prevLogIndex + 1; index <= end; index++) {
      if (termAt(log, index) !== entries[index - prevLogIndex - 1]!.term) return index
    }
    return null
  },

  /**
   * The request verifies our log only up to its last entry. Anything after that may be left over from an old leader.
   */
  followerCommitIndex: ({ commitIndex }: RaftNode, { leaderCommit, prevLogIndex, entries }: AppendEntries): number =>
    leaderCommit > commitIndex ? Math.min(leaderCommit, prevLogIndex + entries.length) : commitIndex,
}

export function handleAppendEntries(node: RaftNode, request: AppendEntries, from: PeerId, ctx: RaftContext): void {
  // 1. Reply false if term < currentTerm (§5.1). Our term in the reply makes the deposed leader step down.
  if (request.term < node.term) return rejectAppendEntries(node, request, from, ctx)
  if (!recognizeLeader(node, request.term, from, ctx)) return
  if ((request.entries.at(-1)?.term ?? 0) > request.term) return // No correct leader has entries from a future term.
  const { prevLogIndex, prevLogTerm, entries } = snapshots.skipCompactedEntries(request, node.log)

  // 2. Reply false if the log has no entry at prevLogIndex whose term matches prevLogTerm (§5.3).
  if (!ctx.decisions.hasMatchingEntry(node.log, prevLogIndex, prevLogTerm))
    return rejectAppendEntries(node, request, from, ctx)

  // 3. If an existing entry conflicts with a new one, delete it and all that follow it (§5.3). The leader has every
  // committed entry (Leader Completeness), so only a faulty one could ask us to delete any of those.
  const conflictIndex = ctx.decisions.findConflict(node.log, prevLogIndex, entries)
  if (conflictIndex !== null && conflictIndex <= node.commitIndex) return
  const keptLog = conflictIndex === null ? node.log : truncateFrom(node.log, conflictIndex)

  // 4. Append any new entries that are not already in the log.
  const newEntries = entries.slice(lastIndex(keptLog) - prevLogIndex)
  if (conflictIndex !== null || newEntries.length > 0) {
    persist(node, { log: appendToLog(keptLog, newEntries) }, ctx)
    membership.onFollowerAppend(node, conflictIndex, newEntries, ctx)
  }

  // 5. If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of the last new entry).
  const commitIndex = ctx.decisions.followerCommitIndex(node, request)
  if (commitIndex > node.commitIndex) {
    commitTo(node, commitIndex, ctx)
    reads.respondToFollowerReads(node, ctx)
  }

  // Messages are not paired with their replies as RPCs are, so the reply says how far our log now matches.
  const matchIndex = request.prevLogIndex + request.entries.length
  ctx.send(from, { type: 'appendEntriesAccepted', term: node.term, round: request.round, matchIndex })
}

function rejectAppendEntries({ term, log }: RaftNode, request: AppendEntries, leader: PeerId, ctx: RaftContext): void {
  const { prevLogIndex } = request
  const round = ctx.decisions.answeredRound(request, term) // See extensions/reads.ts.
  ctx.send(leader, { type: 'appendEntriesRejected', term, round, prevLogIndex, ...conflictHint(log, prevLogIndex) })
}

// ---- Rules for all servers ----

const termDecisions = {
  /** A higher term means that our information is out of date, whether it comes in a request or a response (§5.1). */
  mustStepDown: (currentTerm: number, { term }: MessageWithTerm): boolean => term > currentTerm,

  /** A vote lasts for its whole term. A candidate that steps down within a term must not vote a second time (§5.2). */
  clearsVote: (currentTerm: number, newTerm: number): boolean => newTerm > currentTerm,
}

/** If commitIndex > lastApplied, apply the next entry (§5.3). The leader then responds to that entry's client. */
function commitTo(node: RaftNode, commitIndex: number, ctx: RaftContext): void {
  const proposals = node.role.type === 'leader' ? node.role.pendingProposals : []
  while (node.commitIndex < commitIndex) {
    const index = ++node.commitIndex
    const result = applyEntry(node, index, ctx)
    if (proposals[0]?.index === index) respondToClient(proposals.shift()!.requestId, result, ctx)
  }
  ctx.emit({ type: 'committed', index: commitIndex })
  snapshots.compactIfDue(node, ctx)
}

/**
 * The state machine is deterministic, so servers that apply the same entries in the same order reach the same state.
 */
export function applyEntry(node: AppliedLog, index: number, ctx: RaftRules): CommandResult | null {
  const { content } = entryAt(node.log, index)
  if (content.type === 'openSession') return sessions.open(node, index, ctx)
  if (content.type !== 'command') return null
  if (content.session !== noSession) return sessions.applyCommandOnce(node, content, index, ctx)
  const { state, response } = applyToMachine(node.machine, content.command, ctx.options.machine)
  node.machine = state
  return { type: 'answered', response }
}

function respondToClient(requestId: RequestId, result: CommandResult | null, ctx: RaftContext): void {
  if (result?.type === 'answered') ctx.respond(requestId as RequestId<'propose'>, result.response)
  else if (result?.type === 'refused') ctx.refuse(requestId, result.reason)
  else ctx.abandon(requestId, failureReasons.answerForgotten)
}

/** If a request or response contains a term T > currentTerm, set currentTerm = T and convert to follower (§5.1). */
function adoptHigherTerm(node: RaftNode, message: MessageWithTerm, ctx: RaftContext): void {
  if (message.term <= termMax && ctx.decisions.mustStepDown(node.term, message))
    becomeFollower(node, message.term, null, ctx)
}

/** Converts to follower. `leader` is null if we do not know the term's leader yet. */
function becomeFollower(node: RaftNode, term: number, leader: PeerId | null, ctx: RaftContext): void {
  const votedFor = ctx.decisions.clearsVote(node.term, term) ? null : node.votedFor
  if (term !== node.term || votedFor !== node.votedFor) persist(node, { term, votedFor }, ctx)
  const { role } = node
  if (role.type === 'follower' && role.leader === leader) return
  const hasRecentLeaderContact = leader !== null || (role.type === 'follower' && role.hasRecentLeaderContact)
  changeRole(node, newFollower(leader, hasRecentLeaderContact), ctx)
  if (role.type === 'leader') resetElectionTimer(node, ctx) // In every other role, the timer is already running.
}

function changeRole(node: RaftNode, role: RaftNode['role'], ctx: RaftContext): void {
  const previous = node.role
  node.role = role
  if (previous.type === 'follower') reads.refuseFollowerReads(previous, ctx)
  else if (previous.type === 'leader') stopLeading(node, previous, ctx)
}

// ---- Rules for followers (§5.2) ----

function newFollower(leader: PeerId | null, hasRecentLeaderContact: boolean): Follower {
  return { type: 'follower', leader, hasRecentLeaderContact, incomingSnapshot: null, pendingReads: [] }
}

/**
 * Handles any message that only a leader sends. If its term is at least ours, the sender is the legitimate leader, so
 * we follow it (even as a candidate) and postpone the next election. Returns false if we must ignore the message.
 */
function recognizeLeader(node: RaftNode, term: number, from: PeerId, ctx: RaftContext): boolean {
  if (term < node.term || term > termMax) return false
  if (term === node.term && node.role.type === 'leader') return false // A term has one leader, so the sender is faulty.
  becomeFollower(node, term, from, ctx)
  resetElectionTimer(node, ctx)
  return true
}

/**
 * The election timeout is random, so that one server usually times out first and split votes are rare (§5.2). It runs
 * as two timers, the fixed minimum and then a random remainder, because the extensions need to know when the minimum
 * ends.
 */
function resetElectionTimer(node: RaftNode, ctx: RaftContext): void {
  ctx.setTimer({ type: 'minElectionTimeout' }, timeouts.electionRangeMs(node, ctx)[0])
  if (node.isRandomTimeoutRunning) ctx.cancelTimer({ type: 'electionTimeout' })
  node.isRandomTimeoutRunning = false
}

export function handleMinElectionTimeout(node: RaftNode, _timer: unknown, ctx: RaftContext): void {
  const { role } = node
  if (role.type === 'leader') return
  if (role.type === 'follower') {
    role.leader = null
    role.hasRecentLeaderContact = false
    reads.refuseFollowerReads(role, ctx)
  }
  if (!membership.canStartElection(node, ctx)) return
  const [minMs, maxMs] = timeouts.electionRangeMs(node, ctx)
  node.isRandomTimeoutRunning = true
  ctx.setTimer({ type: 'electionTimeout' }, ctx.random.between(0, maxMs - minMs))
}

/** If the election timeout elapses, a follower converts to candidate, and a candidate starts a new election. */
export function handleElectionTimeout(node: RaftNode, _timer: unknown, ctx: RaftContext): void {
  node.isRandomTimeoutRunning = false
  if (node.role.type === 'leader' || !membership.canStartElection(node, ctx)) return
  if (ctx.options.preVote) preVote.start(node, ctx)
  else startElection(node, ctx)
}

// ---- Rules for candidates (§5.2) ----

const candidateDecisions = {
  /**
   * Any two majorities overlap, so a term has at most one winner (Election Safety). During a membership change, a
   * joint quorum is a majority of the old servers and a majority of the new ones (§6). Otherwise it is a plain
   * majority.
   */
  hasWonElection: (configuration: MembershipConfiguration, votes: ReadonlySet<PeerId>): boolean =>
    hasJointQuorum(configuration, voter => votes.has(voter)),
}

/** Increment currentTerm, vote for ourselves, reset the election timer, and send RequestVote to all other servers. */
function startElection(node: RaftNode, ctx: RaftContext, { isLeadershipTransfer = false } = {}): void {
  persist(node, { term: node.term + 1, votedFor: ctx.self }, ctx)
  const votes = new Set([ctx.self])
  changeRole(node, { type: 'candidate', votes }, ctx)
  resetElectionTimer(node, ctx)
  const { term, log } = node
  const request = { term, lastLogIndex: lastIndex(log), lastLogTerm: lastTerm(log), isLeadershipTransfer }
  for (const voter of votersOf(node.configuration)) {
    if (voter !== ctx.self) ctx.send(voter, { type: 'requestVote', ...request })
  }
  if (ctx.decisions.hasWonElection(node.configuration, votes)) becomeLeader(node, ctx) // We are the only voter.
}

/** If votes are received from a majority, become leader. A losing candidate waits for the winner or for its timeout. */
export function handleVote(node: RaftNode, reply: RaftMessage<'vote'>, from: PeerId, ctx: RaftContext): void {
  adoptHigherTerm(node, reply, ctx)
  // A vote from an earlier election must not count, because the voter may have chosen someone else in this term.
  if (node.role.type !== 'candidate' || reply.term !== node.term || !reply.voteGranted) return
  node.role.votes.add(from)
  if (ctx.decisions.hasWonElection(node.configuration, node.role.votes)) becomeLeader(node, ctx)
}

// ---- Rules for leaders ----

const leaderDecisions = {
  /** A leader only appends, so an index and a term always identify the same entry (Leader Append-Only, §5.3). */
  leaderLogWith: ({ log, term }: RaftNode, content: EntryContent): RaftLog => appendToLog(log, [{ term, content }]),

  /** A reply from an earlier term proves nothing, because either log may have been overwritten since (§5.1). */
  isCurrentReply: (reply: MessageWithTerm, currentTerm: number): boolean => reply.term === currentTerm,

  /** The highest N such that a majority has matchIndex ≥ N. A membership change requires both majorities (§6). */
  quorumMatchIndex: (configuration: MembershipConfiguration, matchIndexOf: AcknowledgedBy): number =>
    jointQuorumValue(configuration, matchIndexOf),

  /**
   * An entry from an earlier term can still be overwritten after a majority stores it (§5.4.2, Figure 8). So a leader
   * counts replicas only for entries from its own term. Committing one of those commits everything before it.
   */
  canCommitByCounting: ({ log, term }: RaftNode, index: number): boolean => termAt(log, index) === term,
}

/**
 * Upon election, announce ourselves with AppendEntries (§5.2). That message carries a no-op entry, because we cannot
 * commit the entries that we inherited until we have committed one from our own term (§8).
 */
function becomeLeader(node: RaftNode, ctx: RaftContext): void {
  const nextIndex = lastIndex(node.log) + 1
  const role: Leader = {
    type: 'leader',
    noOpIndex: nextIndex,
    followers: new Map(),
    pendingProposals: [],
    ...reads.newLeaderState(),
    membershipChange: null,
    leadershipTransfer: null,
  }
  for (const peer of membersOf(node.configuration)) {
    if (peer !== ctx.self) role.followers.set(peer, newProgress(peer, nextIndex))
  }
  changeRole(node, role, ctx)
  node.isRandomTimeoutRunning = false
  ctx.cancelTimer({ type: 'minElectionTimeout' })
  ctx.cancelTimer({ type: 'electionTimeout' })
  ctx.setTimer({ type: 'heartbeat' }, ctx.options.heartbeatIntervalMs)
  checkQuorum.start(node, ctx)
  ctx.emit({ type: 'becameLeader', term: node.term })
  appendEntry(node, role, { type: 'noOp' }, ctx)
}

function newProgress(peer: PeerId, nextIndex: number): FollowerProgress {
  return { peer, nextIndex, matchIndex: 0, ...flowControl.newFollowerState(nextIndex), answeredRound: 0 }
}

/** Repeat the heartbeat during idle periods, to prevent election timeouts (§5.2). */
export function handleHeartbeat(node: RaftNode, _timer: unknown, ctx: RaftContext): void {
  if (node.role.type !== 'leader') return
  ctx.setTimer({ type: 'heartbeat' }, ctx.options.heartbeatIntervalMs)
  flowControl.detectLostAppends(node.role)
  broadcastHeartbeat(node, node.role, ctx)
}

/** A heartbeat is an AppendEntries with no entries. It also tells followers the latest commit index. */
function broadcastHeartbeat(node: RaftNode, role: Leader, ctx: RaftContext): void {
  reads.startRound(role, ctx)
  for (const progress of role.followers.values()) {
    if (flowControl.isProbeDue(progress)) sendNextEntries(node, role, progress, ctx)
    else ctx.send(progress.peer, heartbeatFor(node, role, progress))
  }
  reads.confirmRounds(node, role, ctx)
}

export function heartbeatFor(node: RaftNode, role: Leader, { matchIndex }: FollowerProgress): AppendEntries {
  return appendEntriesRequest(node, role, Math.max(matchIndex, node.log.compactedIndex), [])
}

/** If a command is received from a client, append it to the log, and respond after it is applied (§5.3). */
export function propose(node: RaftNode, content: EntryContent, requestId: RequestId, ctx: RaftContext): void {
  const { role } = node
  if (role.type !== 'leader') return ctx.refuse(requestId, failureReasons.notLeader)
  const refusal =
    transfer.reasonToRefuse(role) ??
    flowControl.reasonToRefuse(node, content, ctx) ??
    (content.type === 'command' ? commandError(content.command, ctx.options.machine) : null)
  if (refusal !== null) return ctx.refuse(requestId, refusal)
  role.pendingProposals.push({ index: lastIndex(node.log) + 1, requestId })
  appendEntry(node, role, content, ctx)
}

function appendEntry(node: RaftNode, role: Leader, content: EntryContent, ctx: RaftContext): void {
  persist(node, { log: ctx.decisions.leaderLogWith(node, content) }, ctx)
  if (content.type === 'configuration') membership.onLeaderAppend(node, role, content.configuration, ctx)
  for (const progress of role.followers.values()) sendMissingEntries(node, role, progress, ctx)
  // No reply is needed to reach a majority if we are the only voter. The same may be true if the voters have just
  // changed.
  if (isSingleVoter(node.configuration) || content.type === 'configuration') advanceCommitIndex(node, role, ctx)
}

/** If the last log index ≥ nextIndex for a follower, send AppendEntries with the entries starting at nextIndex. */
function sendMissingEntries(node: RaftNode, role: Leader, progress: FollowerProgress, ctx: RaftContext): void {
  while (
    flowControl.isProbeDue(progress) ||
    (lastIndex(node.log) >= progress.nextIndex && flowControl.hasRoom(progress, ctx))
  )
    sendNextEntries(node, role, progress, ctx)
}

function sendNextEntries(node: RaftNode, role: Leader, progress: FollowerProgress, ctx: RaftContext): void {
  if (snapshots.isNeeded(progress, node.log)) return snapshots.sendChunk(node, role, progress, ctx)
  const entries = entriesFrom(node.log, progress.nextIndex, flowControl.batchSize(node.log, progress, ctx))
  ctx.send(progress.peer, appendEntriesRequest(node, role, progress.nextIndex - 1, entries))
  flowControl.onSent(progress, entries.length)
}

function appendEntriesRequest(
  { term, log, commitIndex }: RaftNode,
  { round }: Leader,
  prevLogIndex: number,
  entries: readonly LogEntry[],
): AppendEntries {
  const prevLogTerm = termAt(log, prevLogIndex)!
  return { type: 'appendEntries', term, round, prevLogIndex, prevLogTerm, entries, leaderCommit: commitIndex }
}

/** If AppendEntries succeeds, update nextIndex and matchIndex for the follower (§5.3). */
export function handleAppendEntriesAccepted(
  node: RaftNode,
  reply: RaftMessage<'appendEntriesAccepted'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  handleFollowerReply(node, reply, from, ctx, (progress, role) => {
    if (reply.matchIndex > lastIndex(node.log)) return // No correct follower acknowledges entries that we lack.
    // Replies can arrive out of order, so neither index may move backward here.
    progress.matchIndex = Math.max(progress.matchIndex, reply.matchIndex)
    progress.nextIndex = Math.max(progress.nextIndex, progress.matchIndex + 1)
    flowControl.onAccepted(progress, reply.matchIndex)
    if (reply.matchIndex > node.commitIndex) advanceCommitIndex(node, role, ctx)
  })
}

/** If AppendEntries fails because of a log inconsistency, decrement nextIndex and retry (§5.3). */
export function handleAppendEntriesRejected(
  node: RaftNode,
  reply: RaftMessage<'appendEntriesRejected'>,
  from: PeerId,
  ctx: RaftContext,
): void {
  handleFollowerReply(node, reply, from, ctx, progress => {
    if (flowControl.isStaleRejection(progress, reply)) return
    // Back up by at least one entry, but never into the part of the log that is known to match.
    const nextIndex = Math.min(reply.prevLogIndex, flowControl.skipConflictingTerm(node.log, reply))
    progress.nextIndex = Math.max(progress.matchIndex + 1, nextIndex)
    flowControl.startProbing(progress)
  })
}

/**
 * Checks a reply's term, lets `update` record the follower's progress, and then sends whatever the follower still
 * lacks.
 */
function handleFollowerReply(
  node: RaftNode,
  reply: Extract<MessageWithTerm, { round: number }>,
  from: PeerId,
  ctx: RaftContext,
  update: (progress: FollowerProgress, role: Leader) => void,
): void {
  adoptHigherTerm(node, reply, ctx)
  const { role } = node
  if (role.type !== 'leader' || !ctx.decisions.isCurrentReply(reply, node.term)) return
  const progress = role.followers.get(from)
  if (progress === undefined || reply.round > role.round) return // We never sent the request that this answers.
  reads.onRoundAnswered(node, role, progress, reply.round, ctx)
  update(progress, role)
  // The update may have committed a membership change that removes us or this follower.
  if (node.role !== role) return
  if (role.followers.has(from)) sendMissingEntries(node, role, progress, ctx)
  membership.advanceCatchUp(node, role, ctx)
  transfer.sendTimeoutNowIfReady(node, role, ctx)
}

/**
 * If there is an N > commitIndex such that a majority has matchIndex ≥ N and log[N].term = currentTerm, set
 * commitIndex = N (§5.3, §5.4).
 */
function advanceCommitIndex(node: RaftNode, role: Leader, ctx: RaftContext): void {
  const ownIndex = lastIndex(node.log)
  const matchIndexOf = (voter: PeerId) => (voter === ctx.self ? ownIndex : role.followers.get(voter)?.matchIndex)
  const n = Math.min(ownIndex, ctx.decisions.quorumMatchIndex(node.configuration, matchIndexOf))
  if (n <= node.commitIndex || !ctx.decisions.canCommitByCounting(node, n)) return
  commitTo(node, n, ctx)
  reads.respondToLeaderReads(node, role, ctx)
  membership.onLeaderCommit(node, role, ctx)
}

/** The next leader may still commit our pending proposals, so their clients are told that the outcome is unknown. */
function stopLeading(node: RaftNode, role: Leader, ctx: RaftContext): void {
  for (const { requestId } of role.pendingProposals) ctx.abandon(requestId, failureReasons.leadershipLost)
  reads.onStepDown(role, ctx)
  membership.onStepDown(role, ctx)
  transfer.onStepDown(role, ctx)
  ctx.cancelTimer({ type: 'heartbeat' })
  checkQuorum.stop(ctx)
  ctx.emit({ type: 'steppedDown', term: node.term })
}

// ---- What the other files use ----

export const figure2Decisions = {
  ...voteDecisions,
  ...appendDecisions,
  ...termDecisions,
  ...candidateDecisions,
  ...leaderDecisions,
}

/** This file imports the extensions, so they cannot import it. They call these as `ctx.options.figure2.name(...)`. */
export const figure2 = {
  persist,
  adoptHigherTerm,
  becomeFollower,
  changeRole,
  recognizeLeader,
  resetElectionTimer,
  handleElectionTimeout,
  startElection,
  newProgress,
  broadcastHeartbeat,
  appendEntry,
  sendMissingEntries,
  handleFollowerReply,
}
