// Explains the state of a vote in terms of PBFT's guarantees: what holds with up to f traitors, and what fails with more.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Translator } from '../../locales/translator.ts'
import type { CurrentVote } from '../../services/voting/current-vote.ts'
import { committeeMax } from '../../services/voting/election.ts'
import { areTraitorsSilent, quorumOverlapOf, traitorsMaxOf } from '../../services/voting/two-faced-replica.ts'
import { namesOf } from './current-vote-view.ts'

interface CaptionContext {
  readonly t: Translator
  readonly language: string
  readonly isPresent: (member: PeerId) => boolean
}

/** Whether the vote has ended, or the traitors have made sure that it cannot end well. */
export const isOver = (vote: CurrentVote): boolean =>
  vote.phase === 'closed' || vote.provenTraitors.length > 0 || areTraitorsSilent(vote.committee, vote.election.traitors)

export function startCaption(voterCount: number, t: Translator): string {
  const n = Math.min(voterCount, committeeMax)
  if (n === 1) return t('A vote needs at least one more peer.')
  return t(
    'Pick an option to start a vote. PBFT needs 3f + 1 replicas to tolerate f traitors, so with n = {n}, f = {f}.',
    { n, f: traitorsMaxOf(n) },
  )
}

export function voteCaption(vote: CurrentVote, { t, language, isPresent }: CaptionContext): string {
  const { committee, quorum, traitorsMax: f, election } = vote
  const traitors = committee.filter(id => election.traitors.includes(id))
  const n = committee.length
  const names = namesOf(vote, traitors, language)
  if (vote.provenTraitors.length > 0)
    return t(
      'Safety is violated. With n = {n} replicas, PBFT tolerates f = {f}. Two quorums of {quorum} overlapped only in traitors ({names}), so conflicting ballots were both committed.',
      { n, f, quorum, names: names || namesOf(vote, vote.provenTraitors, language) },
    )
  if (vote.phase !== 'closed' && areTraitorsSilent(committee, traitors))
    return t(
      'Liveness is lost. With n = {n} replicas, PBFT tolerates f = {f}. The traitors ({names}) stay silent, so no ballot can reach a quorum of {quorum}. Violating safety takes {overlap} traitors.',
      { n, f, quorum, names, overlap: quorumOverlapOf(n) },
    )
  if (traitors.length > f)
    return t(
      'The traitors ({names}) outnumber f = {f}, so PBFT guarantees nothing. They are sending conflicting ballots to different replicas.',
      { names, f },
    )
  if (vote.phase === 'closed' && traitors.length > 0)
    return t(
      'The result holds. {names} sent conflicting ballots, but only one version could reach a quorum of {quorum}. PBFT tolerates f = {f} here. Now try f + 1 traitors.',
      { names, quorum, f },
    )
  if (vote.phase === 'closed')
    return t(
      'Each ballot went through PRE-PREPARE, PREPARE and COMMIT, and a quorum of {quorum} of the {n} replicas signed the result. Now make a peer a traitor and vote again.',
      { quorum, n },
    )
  const present = committee.filter(isPresent).length
  if (present < quorum)
    return t('The vote is stalled: a quorum takes {quorum} replicas, and only {present} can be reached.', {
      quorum,
      present,
    })
  return t(
    'The primary proposes each ballot in a PRE-PREPARE. It counts once a quorum of {quorum} of the {n} replicas has prepared and committed it.',
    { quorum, n },
  )
}
