// The decisions on which leader-follower replication depends. Each mutant replaces one of them.

import type { Durable } from '../../protocol.ts'
import { compareEpochs } from './epoch.ts'
import type { WaitMode } from './options.ts'
import type { Epoch, LeaderFollower, LogEntry } from './schemas.ts'

export const leaderFollowerDecisions = {
  /** How many followers must store a write before the leader commits it. */
  copiesNeeded(waitFor: WaitMode, { isImportant }: LogEntry, followers: number): number {
    if (waitFor === 'all') return followers
    if (waitFor === 'inSync') return Math.max(1, followers) // Like min.insync.replicas = 2 in Kafka.
    return waitFor === 'one' || (waitFor === 'oneIfImportant' && isImportant) ? 1 : 0
  },

  /** An uncommitted write can still be lost in a failover, so reads must not return it. */
  readableEntries: ({ log, confirmedCount }: Durable<LeaderFollower>): readonly LogEntry[] =>
    log.slice(0, confirmedCount),

  /** Session guarantees: if the client has seen more than we have, its read waits until we catch up. */
  mustWait: (atLeast: number, readableCount: number): boolean => atLeast > readableCount,

  /** Failover promotes the most up-to-date follower. A later epoch beats a longer log. */
  isMoreUpToDate: (other: Progress, own: Progress): boolean =>
    compareEpochs(other.epoch, own.epoch) > 0 ||
    (compareEpochs(other.epoch, own.epoch) === 0 && other.count > own.count),

  /** The leader's entries replace ours from `start` on, which discards any writes that conflict with them. */
  logAfter: (own: readonly LogEntry[], start: number, copied: readonly LogEntry[]): readonly LogEntry[] => [
    ...own.slice(0, start),
    ...copied,
  ],

  /** In a chain, a write commits at the tail, because by then every server has stored it. */
  commitsOnArrival: (isTail: boolean): boolean => isTail,

  /** The other servers learn of a commit later, so they could miss a write that the tail has already returned. */
  servesReads: (isTail: boolean, knowsChain: boolean): boolean => isTail && knowsChain,

  /** A server that joins the chain lacks acknowledged writes until it has its predecessor's log. */
  isReadyAsTail: (isJoining: boolean, hasCaughtUp: boolean): boolean => !isJoining || hasCaughtUp,

  /** Entries that would leave a gap are ignored, which keeps our log a prefix of our predecessor's. */
  entriesToAppend: (ownCount: number, start: number, forwarded: readonly LogEntry[]): readonly LogEntry[] =>
    start > ownCount ? [] : forwarded.slice(ownCount - start),

  /** The paper's Sent list starts after the last write that the tail has acknowledged. */
  firstToResend: ({ confirmedCount }: Durable<LeaderFollower>): number => confirmedCount,
}
export type LeaderFollowerDecisions = typeof leaderFollowerDecisions

export interface Progress {
  readonly epoch: Epoch
  readonly count: number
}
