// Describes a replica's situation to the application: whether it can commit, why not, and who votes.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Incompatibility } from '../../network/base/versions/version-tracker.ts'
import { epochRules, greatest, recoveriesBefore } from './history/epoch-rules.ts'
import type { Member } from './members.ts'
import type { OutageStage } from './outage.ts'
import type { ReplicatedStateStatus } from './public-types.ts'
import { isPreferred, wantsToVote } from './voters.ts'

export interface Situation {
  readonly self: Member
  /** The reachable replicas of its epoch. */
  readonly others: readonly Member[]
  mayVote(peer: PeerId): boolean
  /** The leader's node, if this replica is in its group and has applied an entry from its term. */
  readonly leader: PeerId | null
  /** The voters of the latest committed configuration, which lags behind `self.voters` during a membership change. */
  readonly committedVoters: readonly PeerId[]
  readonly outage: OutageStage
  readonly incompatibilities: readonly Incompatibility[]
  readonly isPersistent: boolean
}

/** What to report while most voters are unreachable. */
const reasons = {
  brief: 'connecting',
  searching: 'connecting',
  offline: 'offline',
  lost: 'no-majority',
  confirmed: 'no-majority',
} as const

/** A newcomer that has only fetched a checkpoint has the same position as its source, but knows no voters. */
const knowsVoters = ({ voters }: Member) => Number(voters.incoming.length > 0)

const compareRecency = (left: Member, right: Member): number =>
  (left.history && right.history
    ? epochRules.compareRecency(left.history, right.history)
    : Number(left.history !== null) - Number(right.history !== null)) ||
  knowsVoters(left) - knowsVoters(right) ||
  (left.node > right.node ? 1 : -1)

/** Every peer picks the same one, so people who recover at the same time usually start a single new group. */
export const mostRecentOf = ({ self, others, mayVote }: Situation): Member =>
  greatest([self, ...others.filter(({ peer }) => mayVote(peer))], compareRecency)!

/** Calls do not wait for these to end. */
export const failsAtOnce = (reason: ReplicatedStateStatus['reason']) =>
  reason === 'no-majority' || reason === 'offline' || reason === 'storage-full' || reason === 'incompatible'

/** The voters that matter now, and those of them that are unreachable if that leaves no majority. */
export function votersIn(
  situation: Situation,
  isCounted = (_member: Member) => true,
): { voters: readonly PeerId[]; missing: PeerId[] } {
  const { self, others, leader } = situation
  const counted = [self, ...others].filter(isCounted)
  const missingFrom = (voters: readonly PeerId[]) => {
    const missing = voters.filter(voter => !counted.some(({ node }) => node === voter))
    return { voters, missing: missing.length >= voters.length / 2 ? missing : [] }
  }
  // Without a leader, our own configuration may be long out of date.
  const { incoming, outgoing } = (leader === null ? mostRecentOf(situation) : self).voters
  // During a membership change, either set of voters can be the one that blocks it.
  const leaving = missingFrom(outgoing)
  return leaving.missing.length > 0 ? leaving : missingFrom(incoming)
}

export function statusOf(situation: Situation): ReplicatedStateStatus {
  const { self, others, mayVote, leader, committedVoters, outage, incompatibilities, isPersistent } = situation
  const all = [self, ...others].sort((left, right) => (left.peer < right.peer ? -1 : 1))
  const { voters, missing } = votersIn(situation)
  const lacksMajority = missing.length > 0 || voters.length === 0
  const lacksWorkingMajority = votersIn(situation, ({ isStorageFull }) => !isStorageFull).missing.length > 0
  const leading = all.find(({ node, isStorageFull }) => node === leader && !isStorageFull)
  // A follower needs only the leader. A leader that has lost its majority does not step down at once.
  const isLed =
    !self.isStorageFull && leading !== undefined && !(leading === self && (lacksMajority || lacksWorkingMajority))
  const stranded = self.epoch > 0 ? reasons[outage] : 'connecting'
  // The missing voters may run another release, in which case they only seem to be gone.
  const isIncompatible = incompatibilities.length > 0 && outage !== 'brief'
  // Voters without space will resume, and a recovery could lose commands that only they have.
  const needsSpace = self.isStorageFull || (lacksWorkingMajority && !lacksMajority)
  const blocked = !lacksMajority ? 'connecting' : isIncompatible ? 'incompatible' : stranded
  const unled = needsSpace ? 'storage-full' : blocked
  const reason = !isLed ? unled : self.stateVersion < self.version ? 'upgrading' : null
  const reachable = all.filter(({ node }) => voters.includes(node))
  const messages = {
    connecting: 'Looking for a leader.',
    upgrading: `The state has version ${self.stateVersion}, and is waiting for its voters to run version ${self.version}.`,
    offline: 'This peer is not connected to the room.',
    'storage-full': `${self.isStorageFull ? 'This peer' : 'A voter'} has no storage space left. The state resumes once there is space.`,
    incompatible: mustUpdate(incompatibilities),
    'no-majority': noMajority(reachable.length, voters.length),
  }
  const alwaysOn = all.filter(member => isPreferred(member) && wantsToVote(member)).map(({ node }) => node)
  const { incoming, outgoing } = self.voters
  return {
    isAvailable: reason === null,
    reason,
    message: reason === null ? '' : messages[reason],
    canRecover: reason === 'no-majority' && outage === 'confirmed' && mayVote(self.peer),
    role: leading === self ? 'leader' : reachable.includes(self) ? 'voter' : 'learner',
    leader: leading?.peer ?? null,
    voters: reachable.map(({ peer }) => peer),
    voterCount: voters.length,
    learners: all.filter(member => member.slot === 0 && !reachable.includes(member)).map(({ peer }) => peer),
    isHeldByAlwaysOnPeers:
      isLed && [...committedVoters, ...incoming, ...outgoing].every(node => alwaysOn.includes(node)),
    recoveryCount: recoveriesBefore(self.epoch),
    isPersistent,
  }
}

function mustUpdate(incompatibilities: readonly Incompatibility[]): string {
  if (incompatibilities.some(({ mustUpdate }) => mustUpdate === 'self'))
    return 'The room runs a newer version of Tabswarm. Update this peer, or reload the page.'
  const other = incompatibilities[0]?.kind === 'relay' ? 'The relay' : 'Another peer'
  return `${other} runs an older version of Tabswarm, and must be updated before the voters can be reached.`
}

function noMajority(reachable: number, count: number): string {
  if (reachable === 0) return 'No voter is reachable.'
  return `Only ${reachable} of ${count} voters ${reachable === 1 ? 'is' : 'are'} reachable, which is not a majority.`
}
