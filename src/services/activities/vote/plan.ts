// Plans the suggested series of votes: honest, then with more and more traitors until agreement fails, then honest again.

import type { PeerId } from '../../../engine/core/ids.ts'
import { committeeMax } from '../../voting/limits.ts'
import type { Scene } from '../scene.ts'
import type { VoteReport } from './report.ts'
import { hasAttackFailed, type VoteSummary } from './summary.ts'

export interface PlannedVote {
  readonly label: string
  readonly traitors: readonly PeerId[]
  readonly alternative?: PlannedVote
}

/** Tabs wins 3–1 among the first four peers. */
export const presetChoiceOf = (number: number): number => (number > 0 && number % 2 === 0 ? 1 : 0)

/** The ballot that a peer casts in a suggested vote. Null if it belongs to a person on another device. */
export function plannedChoiceOf(id: PeerId, { peers, reports }: Scene<VoteReport>): number | null {
  const member = peers.get(id)
  if (member?.place === 'you') return 0
  return reports.get(id)?.presetChoice ?? (member?.place === 'tab' ? presetChoiceOf(member.number ?? 0) : null)
}

/** Call this when no vote is open. */
export function planVote(scene: Scene<VoteReport>, last: VoteSummary | null): PlannedVote {
  const { t, peers, reports } = scene
  const voters = peers.members.filter(({ id, isOnline }) => isOnline && reports.has(id)).map(({ id }) => id)
  const traitors = voters.filter(id => reports.get(id)!.isTraitor)
  if (last === null) return { label: t('Hold a vote'), traitors }
  const hasNewRoles = voters.some(id => traitors.includes(id) !== last.vote.traitors.includes(id))
  const hasLostVoters = last.verdict.type === 'stalled' && last.verdict.cause === 'absent'
  if (hasNewRoles || hasLostVoters) return { label: t('Vote again'), traitors }

  // Another person is never recruited. Traitors with the same choice move the count the most, which makes a split obvious.
  const choiceOf = (id: PeerId | undefined) => (id === undefined ? null : plannedChoiceOf(id, scene))
  const rankOf = (id: PeerId) => {
    if (peers.isYou(id)) return 2
    return traitors.length === 0 || choiceOf(id) === choiceOf(traitors[0]) ? 0 : 1
  }
  const candidates = voters
    .filter(id => !traitors.includes(id) && choiceOf(id) !== null)
    .sort((left, right) => rankOf(left) - rankOf(right))
  const [first] = candidates
  if (traitors.length === 0 && first !== undefined) {
    const label = peers.isYou(first)
      ? t('Vote as a traitor')
      : t('Make {name} a traitor', { name: peers.nameOf(first) })
    return { label, traitors: [first] }
  }
  // Disagreement takes two honest replicas. In a large vote, only some of the traitors are drawn as replicas.
  const added = candidates.slice(
    0,
    Math.max(0, Math.min(Math.ceil(voters.length / committeeMax), voters.length - traitors.length - 2)),
  )
  const honest = { label: t('Make everyone honest'), traitors: [] }
  if (added.length === 0 && hasAttackFailed(last))
    return { label: t('Let them try again'), traitors, alternative: honest }
  if (last.verdict.type === 'violated' || added.length === 0) return honest
  const label =
    added.length > 1
      ? t('Add more traitors')
      : traitors.length === 1
        ? t('Add a second traitor')
        : t('Add another traitor')
  return { label, traitors: [...traitors, ...added] }
}
