// The options of Raft, each with its schema and default.

import type { ReplicatedStateMachine } from '../../algorithms.ts'
import {
  bool,
  enumOf,
  intBetween,
  intRangeBetween,
  list,
  nullable,
  peer,
  protocolOptions,
  record,
  uint,
} from '../../protocol.ts'
import { membersMax } from './schemas.ts'

/** The default is also the highest value that a user may set. */
const limit = (max: number) => [intBetween(1, max), max] as const

export const options = protocolOptions({
  /** The voters of the initial configuration. Null: all servers with which the cluster starts. */
  initialVoters: [nullable(list(peer, membersMax)), null],
  /** The paper's recommendation (§9.3). */
  electionTimeoutMs: [intRangeBetween(1, 60_000), [150, 300]],
  /** Well below the election timeout (§5.6): two consecutive heartbeats may be lost. */
  heartbeatIntervalMs: [intBetween(1, 60_000), 40],
  preVote: [bool, true],
  checkQuorum: [bool, true],
  /** ReadIndex or lease reads (thesis §6.4). */
  readMode: [enumOf('index', 'lease'), 'index'],
  /** The maximum clock drift between servers, by which leases are shortened: twice that of the default fault schedule. */
  clockDriftPerMille: [intBetween(0, 999), 80],
  entriesPerAppendMax: limit(64),
  /** Half of the maximum message size. */
  appendBytesMax: limit(32_768),
  /** The encoded size of the command or configuration in an entry. */
  entryBytesMax: [intBetween(64, 16_384), 16_384],
  /** Entries sent to one follower and not yet acknowledged. */
  entriesInFlightMax: limit(256),
  /** The leader refuses commands while it has more uncommitted entries. */
  entriesUncommittedMax: limit(256),
  /**
   * The number of committed entries above which the log is compacted. Each save copies the list. In our measurements,
   * copying 64 entries takes less time than sending a message.
   */
  snapshotThreshold: limit(64),
  /** Entries before the snapshot that compaction keeps for followers that are slightly behind. */
  trailingEntries: [intBetween(0, 64), 32],
  snapshotChunkBytes: limit(16_384),
  sessionsMax: limit(128),
  responsesPerSessionMax: limit(16),
  pendingReadsMax: limit(256),
  /** Thesis §4.2.1. */
  catchUpRoundsMax: [intBetween(1, 100), 10],
  /** Starts each server, in name order, with this current term and log entries of these terms. */
  initialLogs: [nullable(list(record({ term: uint, log: list(uint) }))), null],
})
export type RaftOptions = typeof options.defaultOptions

/** Options for applications that run Raft. The lab does not offer them. */
export interface RaftApplication {
  /** The state machine to replicate; a key-value store by default. */
  readonly machine: ReplicatedStateMachine
  /** Tells followers about a commit at once, instead of with the next heartbeat. */
  readonly announcesCommits: boolean
  /** After a split vote, candidates retry in the order of their names. */
  readonly staggersCandidates: boolean
  /** A server that starts as the only voter does not wait for its election timeout. */
  readonly electsOnlyVoterAtOnce: boolean
}
