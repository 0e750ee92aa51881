// Decides who should vote, who should lead and when to upgrade. The leader asks for the next step whenever its last one has finished.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message, Request } from '../../engine/core/protocol.ts'
import { areSameVoters } from '../../protocols/raft/configuration.ts'
import { type MembershipConfiguration, membersMax, type Raft } from '../../protocols/raft/schemas.ts'

/** A replica that the leader can reach, or the leader itself. */
export interface Candidate {
  readonly node: PeerId
  readonly priority: number
  /** The version of its reducer. */
  readonly version: number
  readonly isLeaving: boolean
  /** Whether its log is known to match the leader's. */
  readonly isReplicating: boolean
}

export const priorities = { never: 0, inMemory: 1, persistent: 2, preferred: 3 } as const

export const isPreferred = ({ priority }: Pick<Candidate, 'priority'>): boolean => priority === priorities.preferred

export const wantsToVote = ({ priority, isLeaving }: Pick<Candidate, 'priority' | 'isLeaving'>): boolean =>
  priority > priorities.never && !isLeaving

/**
 * Returns null if nothing needs to change. The leader never removes itself, which would leave the group waiting for an
 * election timeout. It makes its successor a voter and transfers leadership, and the successor removes it.
 */
export function nextLeaderStep(
  leader: PeerId,
  { incoming, learners }: MembershipConfiguration,
  stateVersion: number,
  candidates: readonly Candidate[],
): Request<Raft> | { readonly type: 'upgrade'; readonly version: number } | null {
  // Among equal priorities, we keep the current leader and voters.
  const seniority = ({ node }: Candidate) => Number(node === leader) + Number(incoming.includes(node))
  const eligible = candidates
    .filter(candidate => wantsToVote(candidate) && (candidate.isReplicating || incoming.includes(candidate.node)))
    .sort((left, right) => right.priority - left.priority || seniority(right) - seniority(left))
  // Tabs often close together. If they voted next to an always-on peer, they would take its majority with them.
  // Otherwise the votes go to the newest version, because the state is upgraded only once all voters can follow.
  const isNewest = ({ version }: Candidate) => eligible.every(other => other.version <= version)
  const ranked = eligible.filter(eligible.some(isPreferred) ? isPreferred : isNewest)
  // An even number of voters tolerates no more failures than one voter fewer.
  const wanted = ranked.slice(0, ranked.length >= 5 ? 5 : ranked.length >= 3 ? 3 : 1)
  const [best] = wanted
  if (best !== undefined && best.node !== leader && best.isReplicating && incoming.includes(best.node))
    return { type: 'transferLeadership', to: best.node }

  const voters = [...new Set([leader, ...wanted.map(({ node }) => node)])]
  const others = candidates.flatMap(({ node }) => (voters.includes(node) ? [] : [node])).slice(0, membersMax)
  if (!areSameVoters(voters, incoming) || !areSameVoters(others, learners))
    return { type: 'reconfigure', voters, learners: others }
  // An always-on peer cannot be asked to reload, so the upgrade waits for it even if it does not vote.
  const awaited = candidates.filter(candidate => voters.includes(candidate.node) || isPreferred(candidate))
  const version = Math.min(...awaited.map(({ version }) => version))
  return version > stateVersion ? { type: 'upgrade', version } : null
}

const learnerMessages = ['appendEntriesAccepted', 'appendEntriesRejected', 'installSnapshotReply', 'requestReadIndex']

/** What we accept from a peer that may not vote. After a restored backup its term can be ahead, but it must not use up all terms. */
export const isLearnerMessage = (message: Message<Raft>, ownTerm: number): boolean =>
  learnerMessages.includes(message.type) && (!('term' in message) || message.term <= ownTerm + 2 ** 24)
