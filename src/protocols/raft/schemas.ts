// Schema of Raft: messages, timers, client requests, events and durable state.
// Ongaro & Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, figures 2 and 13; thesis = Ongaro's, 2014.

import {
  bool,
  bytesOf,
  empty,
  type Infer,
  intRangeBetween,
  list,
  type Message,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  uint,
  variantOf,
  wireValue,
} from '../../protocol.ts'
import { clientCommand, clientRecord } from '../shared/replicated-logs/exactly-once.ts'

/**
 * The highest term that we accept, which keeps terms within safe integers. A Byzantine server could block all elections
 * by sending it; see "Limitations" in the README.
 */
export const termMax = 2 ** 48
export const membersMax = 128
const snapshotChunkBytesMax = 32_768

/** Marks a command that its client never retries. It cannot be a real session ID, because log indexes start at 1. */
export const noSession = 0

const members = list(peer, membersMax)

/** Voters and learners. If `outgoing` is not empty, this is the joint configuration C_old,new (§6). */
export const membershipConfiguration = record({ incoming: members, outgoing: members, learners: members })
export type MembershipConfiguration = Infer<typeof membershipConfiguration>

const entryContent = variantOf({
  /** The first entry of a new leader. Committing it also commits the entries of earlier terms (§8). */
  noOp: {},
  /** Opens a client session, whose id is the index of this entry (thesis §6.3). */
  openSession: {},
  command: { session: uint, ...clientCommand },
  configuration: { configuration: membershipConfiguration },
})
export type EntryContent = Infer<typeof entryContent>

/** A log entry, with the term in which a leader created it. Its index is its position in the log. */
export const logEntry = record({ term: uint, content: entryContent })
export type LogEntry = Infer<typeof logEntry>

const raftSession = record({
  /** The index of the entry that opened the session. */
  id: uint,
  /** The index of the last command in this session. The session with the lowest one expires first. */
  lastUsedIndex: uint,
  ...clientRecord,
})
export type RaftSession = Infer<typeof raftSession>

/** The state after applying the log up to `index`. Replaces those entries (§7). */
export const raftSnapshot = record({
  index: uint,
  term: uint,
  configuration: membershipConfiguration,
  /** Sorted by id. */
  sessions: list(raftSession),
  machine: wireValue,
})
export type RaftSnapshot = Infer<typeof raftSnapshot>

/** The entries after `compactedIndex`. Those up to it are in a snapshot. */
const raftLog = record({ compactedIndex: uint, compactedTerm: uint, entries: list(logEntry) })
export type RaftLog = Infer<typeof raftLog>

/** The candidate's last log entry, which voters compare with their own (§5.4.1). */
const lastLogEntry = { lastLogIndex: uint, lastLogTerm: uint }

export const schema = {
  messages: {
    /** Asks whether the receiver would vote for the sender in this term (thesis §9.6). */
    requestPreVote: { term: uint, ...lastLogEntry },
    preVote: { term: uint, voteGranted: bool },
    /** `isLeadershipTransfer`: the leader requested this election, so voters must not ignore it (thesis §4.2.3). */
    requestVote: { term: uint, ...lastLogEntry, isLeadershipTransfer: bool },
    vote: { term: uint, voteGranted: bool },
    /**
     * `round` numbers the leader's heartbeats. Replies from a quorum confirm its leadership at the start of that round
     * (thesis §6.4).
     */
    appendEntries: {
      term: uint,
      round: uint,
      prevLogIndex: uint,
      prevLogTerm: uint,
      entries: list(logEntry),
      leaderCommit: uint,
    },
    appendEntriesAccepted: { term: uint, round: uint, matchIndex: uint },
    /**
     * `conflictTerm`: the term of the follower's entry at `prevLogIndex`, null if there is none. `conflictIndex`: the first
     * index of that term in its log, or else the index after its last entry.
     */
    appendEntriesRejected: {
      term: uint,
      round: uint,
      prevLogIndex: uint,
      conflictTerm: nullable(uint),
      conflictIndex: uint,
    },
    /** One chunk of an encoded snapshot (§7, figure 13). */
    installSnapshot: {
      term: uint,
      round: uint,
      lastIncludedIndex: uint,
      offset: uint,
      bytes: bytesOf(snapshotChunkBytesMax),
      done: bool,
    },
    /** `offset`: the number of bytes received so far. */
    installSnapshotReply: { term: uint, round: uint, lastIncludedIndex: uint, offset: uint },
    /** Tells the receiver to start an election immediately (leadership transfer, thesis §3.10). */
    timeoutNow: { term: uint },
    /**
     * A follower asks the leader for a read index (thesis §6.4). Request IDs are never reused, so a reply from before a
     * crash cannot confirm a later read.
     */
    requestReadIndex: { requestId: uint },
    readIndex: { requestId: uint, index: uint },
  },
  timers: {
    /** The minimum election timeout. Restarted by messages from the leader; vote requests are ignored until it fires. */
    minElectionTimeout: {},
    /** The random remainder of the election timeout. */
    electionTimeout: {},
    heartbeat: {},
    /** The leader checks that a quorum has replied since the last check (thesis §6.2). */
    checkQuorum: {},
    /** Aborts a leadership transfer. */
    transferTimeout: {},
    /** Limits one round of catching up new servers (thesis §4.2.1). */
    catchUpTimeout: {},
    /** Fails a follower's read if its ReadIndex request or the reply was lost. */
    readTimeout: { requestId: uint },
  },
  requests: {
    openSession: { request: {}, response: uint },
    /** Answered once the command is applied. A retry in the same session is not applied again. */
    propose: {
      request: { session: uint, ...clientCommand },
      response: wireValue,
    },
    /** A linearizable read, without a log entry. */
    read: { request: { query: wireValue }, response: wireValue },
    getLeader: { request: {}, response: nullable(peer) },
    /** Answered once the new configuration is committed. */
    reconfigure: { request: { voters: members, learners: members }, response: empty },
    /** Answered once the transferee is a candidate. */
    transferLeadership: { request: { to: peer }, response: empty },
    /** Changes this server's election timeout, for example to follow measured round trips. */
    setElectionTimeout: { request: { electionTimeoutMs: intRangeBetween(1, 60_000) }, response: empty },
  },
  events: {
    becameLeader: { term: uint },
    steppedDown: { term: uint },
    committed: { index: uint },
    configurationChanged: { configuration: membershipConfiguration },
    compacted: { index: uint },
    /** The server installed a snapshot from its leader. */
    restored: { index: uint },
  },
  durable: record({ term: uint, votedFor: nullable(peer), snapshot: raftSnapshot, log: raftLog }),
} as const satisfies ProtocolSchema

export type Raft = typeof schema
export type RaftMessage<Type extends Message<Raft>['type']> = Extract<Message<Raft>, { type: Type }>
export type AppendEntries = RaftMessage<'appendEntries'>
export type MessageWithTerm = Extract<Message<Raft>, { term: number }>

/** Why a request is refused or abandoned. */
export const failureReasons = {
  notLeader: 'not the leader',
  leadershipLost: 'leadership was lost',
  transferring: 'a leadership transfer is in progress',
  tooManyEntries: 'too many uncommitted entries',
  tooManyReads: 'too many pending reads',
  readTimedOut: 'the leader did not confirm the read in time',
  tooLarge: 'the command is too large',
  fixedTimeout: 'leases require a fixed election timeout',
  notQuery: 'not a query',
  unknownSession: 'unknown session',
  answerForgotten: 'the answer is no longer cached',
  newTerm: 'no entry of this term is committed yet',
  changeUnderWay: 'a membership change is in progress',
  notCaughtUp: 'the new servers did not catch up',
  noVoters: 'a configuration needs at least one voter',
  tooManyMembers: 'too many members',
  notVoter: 'the transferee must be another voter',
  notTransferred: 'the transferee did not take over in time',
} as const
