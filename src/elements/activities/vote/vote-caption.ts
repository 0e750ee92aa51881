// Explains the state of a vote in terms of PBFT's guarantees: what holds with up to f traitors, and what fails with more.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import type { CurrentVote } from '../../../services/voting/current-vote.ts'
import { committeeMax } from '../../../services/voting/election.ts'
import { areTraitorsSilent, quorumOverlapOf, traitorsMaxOf } from '../../../services/voting/two-faced-replica.ts'
import { primaryOrderOf } from '../../../services/voting/vote-replica.ts'
import { nameOf, namesOf } from './current-vote-view.ts'
import type { PbftRound } from './pbft-rounds.ts'

interface CaptionContext {
  readonly t: Translator
  readonly language: string
  readonly isPresent: (member: PeerId) => boolean
  /** The visitor has yet to vote. */
  readonly needsBallot: boolean
  readonly rounds: readonly PbftRound[]
}

/** Whether the vote has ended, or the traitors have made sure that it cannot end well. */
export const isOver = (vote: CurrentVote): boolean =>
  vote.phase === 'closed' || vote.provenTraitors.length > 0 || areTraitorsSilent(vote.committee, vote.election.traitors)

export const awaitsOwnBallot = (vote: CurrentVote): boolean =>
  vote.isVoter && vote.phase === 'voting' && !vote.hasVoted && !isOver(vote)

export function startCaption(voterCount: number, t: Translator): string {
  const n = Math.min(voterCount, committeeMax)
  if (n === 1) return t('A vote needs at least one more peer.')
  return t(
    'Pick an option to start a vote. PBFT needs 3f + 1 replicas to tolerate f traitors, so with n = {n}, f = {f}.',
    { n, f: traitorsMaxOf(n) },
  )
}

export function voteCaption(
  vote: CurrentVote,
  { t, language, isPresent, needsBallot, rounds }: CaptionContext,
): string {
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
  const present = committee.filter(isPresent).length
  if (vote.phase !== 'closed' && present < quorum)
    return t('The vote is stalled: a quorum takes {quorum} replicas, and only {present} can be reached.', {
      quorum,
      present,
    })
  if (needsBallot)
    return t('{chair} has started a vote, and it is waiting for your ballot. Pick an option.', {
      chair: nameOf(vote, election.chair),
    })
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
  const { view, isChanging } = latestView(rounds, f)
  const primaryOf = (view: number) => primaryOrderOf(committee, election.traitors)[view % n]!
  const [previous, primary] = [Math.max(0, view - 1), view].map(view => nameOf(vote, primaryOf(view))) as [
    string,
    string,
  ]
  if (isChanging)
    return t(
      'A view change is under way. The replicas timed out waiting for ballots to be committed, so they are replacing the primary, {previous}, with {primary}.',
      { previous, primary },
    )
  const missing = vote.result.choices.filter(({ choice }) => choice === 'none').map(({ voter }) => voter.id)
  const absent = missing.filter(id => !isPresent(id))
  if (absent.length > 0)
    return t('The vote stays open until voting is ended, because it cannot reach {names}.', {
      names: namesOf(vote, absent, language),
    })
  if (traitors.includes(primaryOf(view)))
    return t(
      'The primary, {primary}, is a traitor and sends conflicting proposals. If none reaches a quorum of {quorum}, the ballots stay uncommitted until the replicas time out and replace it in a view change.',
      { primary, quorum },
    )
  if (view > 0)
    return t(
      'A view change has replaced {previous} with {primary} as the primary, which now proposes the ballots that are not committed yet.',
      { previous, primary },
    )
  return t(
    'The primary proposes each ballot in a PRE-PREPARE. It counts once a quorum of {quorum} of the {n} replicas has prepared and committed it.',
    { quorum, n },
  )
}

/** The other replicas join a view change only once f + 1 have asked for it (PBFT §4.5.2), so a lone timeout does not count. */
function latestView(rounds: readonly PbftRound[], f: number): { readonly view: number; readonly isChanging: boolean } {
  const hasBegun = ({ messages }: PbftRound) =>
    messages.some(({ phase }) => phase === 'NEW-VIEW' || phase === 'PRE-PREPARE')
  const isRequested = ({ messages }: PbftRound) => new Set(messages.map(({ from }) => from)).size > f
  const highest = (matching: readonly PbftRound[]) => Math.max(0, ...matching.map(({ view }) => view))
  const [begun, requested] = [highest(rounds.filter(hasBegun)), highest(rounds.filter(isRequested))]
  return { view: Math.max(begun, requested), isChanging: requested > begun }
}
