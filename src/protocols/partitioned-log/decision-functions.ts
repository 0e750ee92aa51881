// The decisions that keep records from being lost, duplicated or reordered.

import type { PeerId } from '../../protocol.ts'
import type { PartitionLog, ReplicaEntry } from './schemas.ts'

export const partitionedLogDecisions = {
  /** A newly assigned consumer resumes from the committed offset. */
  firstOffset: ({ committedOffset }: PartitionLog): number => committedOffset,

  isSilent: (silentMs: number, sessionMs: number): boolean => silentMs > sessionMs,

  /** The generation fences off a consumer that has lost its partition without knowing it. */
  isReader: (generation: number, latest: number): boolean => generation === latest,

  /** Exactly-once: a result is written atomically with its offset, and only for the next uncommitted record. */
  isNext: (offset: number, committedOffset: number): boolean => offset === committedOffset,

  /** An earlier commit may arrive after a later one. */
  isProgress: (offset: number, committedOffset: number): boolean => offset > committedOffset,

  offsetToCommit: ({ offset }: { readonly offset: number; readonly records: readonly unknown[] }): number => offset,

  /** The high watermark is the end of the shortest log of an in-sync replica. */
  highWatermarkOf: (endOffsets: readonly number[]): number => Math.min(...endOffsets),

  hasEnoughInSync: (inSyncCount: number, inSyncMin: number): boolean => inSyncCount >= inSyncMin,

  /** Until the controller replies, it could elect a leader from either set, so we wait for both (KIP-497). */
  replicasToAwait: (inSync: readonly PeerId[], proposed: readonly PeerId[]): readonly PeerId[] => [
    ...inSync,
    ...proposed,
  ],

  isLagging: (lagMs: number, timeoutMs: number): boolean => lagMs > timeoutMs,

  /** An earlier leader may have acknowledged records beyond our high watermark (KAFKA-7128). */
  mayJoin: (
    endOffset: number,
    leader: { readonly highWatermark: number; readonly epochStartOffset: number },
  ): boolean => endOffset >= Math.max(leader.highWatermark, leader.epochStartOffset),

  /** Followers may have truncated their logs under another leader, so we forget their offsets. */
  endOffsetsInNewEpoch: (_known: Map<PeerId, number>): Map<PeerId, number> => new Map(),

  mayLead: (replica: PeerId, inSync: readonly PeerId[]): boolean => inSync.includes(replica),

  /** A follower in an old epoch could still hear from an intermediate leader and truncate what we send it (KIP-320). */
  mayFetch: (followerEpoch: number, leaderEpoch: number): boolean => followerEpoch === leaderEpoch,

  /** Logs of equal length can still diverge, so we also compare the epoch of the last entry (KIP-101). */
  isPrefix: (entries: readonly ReplicaEntry[], offset: number, lastEpoch: number): boolean =>
    offset === 0 || entries[offset - 1]?.epoch === lastEpoch,

  /** Records beyond the high watermark could still be truncated, so consumers must not see them. */
  readable: (entries: readonly ReplicaEntry[], highWatermark: number): readonly ReplicaEntry[] =>
    entries.slice(0, highWatermark),
}
export type PartitionedLogDecisions = typeof partitionedLogDecisions
