// Adds up the stake of a report's voters. The overview uses this too, so it must not load the protocol.

import type { Voter } from './stake-report.ts'

export const stakeOf = (voters: readonly Voter[]): number => voters.reduce((sum, { stake }) => sum + stake, 0)

/** Nodes follow the slot that a third of the stake has reached. With less, there are no more slots, and no inactivity leak. */
export const canAdvanceSlots = (some: readonly Voter[], all: readonly Voter[]): boolean =>
  stakeOf(some) > 0 && 3 * stakeOf(some) >= stakeOf(all)

/** What a card suggests, and what a tour or a simulated student stakes. */
export const usualStake = 100
