// Majority quorums, and joint quorums for membership changes (Raft §6; Ongaro's thesis §4.3).

import type { PeerId } from './ids.ts'

/** Without duplicates. An empty set agrees to everything, so that half of a joint quorum may be empty. */
export type Voters = readonly PeerId[]

/** Two sets of voters; a majority of each must agree. */
export interface JointQuorum {
  readonly incoming: Voters
  /** The voters of the old configuration; empty when no change is in progress. */
  readonly outgoing: Voters
}

export type VoteResult = 'won' | 'lost' | 'pending'

/** Undefined if the voter has not voted yet. */
export type VoteOf = (voter: PeerId) => boolean | undefined

/** What a voter has acknowledged, such as a log index or a heartbeat round; undefined counts as 0. */
export type AcknowledgedBy = (voter: PeerId) => number | undefined

/** The least number that is more than half, so that any two majorities intersect. */
export function majority(voterCount: number): number {
  return Math.floor(voterCount / 2) + 1
}

/** The greatest value that a majority has reached; infinite without voters. */
export function quorumValue(voters: Voters, acknowledgedBy: AcknowledgedBy): number {
  if (voters.length === 0) return Number.POSITIVE_INFINITY
  // Called for every acknowledgement, with few voters: insertion sort takes less than half the time of sort().
  const ascending = new Array<number>(voters.length)
  for (let count = 0; count < voters.length; count++) {
    const value = acknowledgedBy(voters[count]!) ?? 0
    let slot = count
    for (; slot > 0 && ascending[slot - 1]! > value; slot--) ascending[slot] = ascending[slot - 1]!
    ascending[slot] = value
  }
  return ascending[voters.length - majority(voters.length)]!
}

/** The greatest value that both majorities have reached. */
export function jointQuorumValue({ incoming, outgoing }: JointQuorum, acknowledgedBy: AcknowledgedBy): number {
  return Math.min(quorumValue(incoming, acknowledgedBy), quorumValue(outgoing, acknowledgedBy))
}

/** Lost as soon as the missing votes cannot change the result. */
export function voteResult(voters: Voters, voteOf: VoteOf): VoteResult {
  if (voters.length === 0) return 'won'
  let granted = 0
  let open = 0
  for (const voter of voters) {
    const vote = voteOf(voter)
    if (vote === undefined) open++
    else if (vote) granted++
  }
  if (granted >= majority(voters.length)) return 'won'
  return granted + open >= majority(voters.length) ? 'pending' : 'lost'
}

/** Won if both halves are won, lost if one is lost. */
export function jointVoteResult({ incoming, outgoing }: JointQuorum, voteOf: VoteOf): VoteResult {
  const results = [voteResult(incoming, voteOf), voteResult(outgoing, voteOf)]
  if (results.includes('lost')) return 'lost'
  return results.includes('pending') ? 'pending' : 'won'
}
