// The decisions that keep notes from being lost, done twice, or mixed up.

import type { PartitionLog } from './schemas.ts'

export const partitionedLogDecisions = {
  /** A new reader goes on where the one before has said that all is done. */
  firstOffset: ({ committedOffset }: PartitionLog): number => committedOffset,

  isSilent: (silentMs: number, sessionMs: number): boolean => silentMs > sessionMs,

  /** Who has lost a partition may not know it yet. */
  isReader: (generation: number, latest: number): boolean => generation === latest,

  /** An address that is written together with its offset is written once. */
  isNext: (offset: number, committedOffset: number): boolean => offset === committedOffset,

  /** An earlier commit may arrive after a later one. */
  isProgress: (offset: number, committedOffset: number): boolean => offset > committedOffset,

  offsetToCommit: ({ offset }: { readonly offset: number; readonly notes: readonly unknown[] }): number => offset,
}
export type PartitionedLogDecisions = typeof partitionedLogDecisions
