// The decisions that make leader and followers correct. A mutant replaces one of them.

import { compareEpochs } from './epoch.ts'
import type { WaitMode } from './options.ts'
import type { Epoch, Essay } from './schemas.ts'

export const leaderFollowerDecisions = {
  /** Asynchronous, semi-synchronous and synchronous replication, or a choice for each write. */
  copiesNeeded(waitFor: WaitMode, { isImportant }: Essay, followers: number): number {
    if (waitFor === 'all') return followers
    if (waitFor === 'inSync') return Math.max(1, followers) // of those who keep up, and never the leader alone
    return waitFor === 'one' || (waitFor === 'oneIfImportant' && isImportant) ? 1 : 0
  },

  /** What is not saved yet may still be lost, so nobody may see it. */
  readableCount: (confirmedCount: number, _count: number): number => confirmedCount,

  /** A reader who has seen more must wait for this server to catch up. */
  mustWait: (atLeast: number, readableCount: number): boolean => atLeast > readableCount,

  /** Among the followers that can be reached, the one with most essays takes over. */
  isMoreUpToDate: (other: Progress, own: Progress): boolean =>
    compareEpochs(other.epoch, own.epoch) > 0 ||
    (compareEpochs(other.epoch, own.epoch) === 0 && other.count > own.count),

  /** Two leaders have written different essays at the same place: those of the older one are deleted. */
  essaysAfter: (own: readonly Essay[], start: number, copied: readonly Essay[]): readonly Essay[] => [
    ...own.slice(0, start),
    ...copied,
  ],
}
export type LeaderFollowerDecisions = typeof leaderFollowerDecisions

export interface Progress {
  readonly epoch: Epoch
  readonly count: number
}
