// Explains a vote in terms of PBFT's guarantees: what holds with up to f traitors, and what fails with more.

import type { Translator } from '../../../locales/translator.ts'
import { toleranceOf } from '../../voting/tolerance.ts'
import type { CardContext } from '../scene.ts'
import type { Proposal } from './report.ts'
import { isForked, type Story, sendersOf, storyOf, type VoteSummary } from './summary.ts'

export function startCaption(voterCount: number, { t, peers }: CardContext): string {
  const offline = peers.members.filter(({ isOnline }) => !isOnline).map(({ id }) => id)
  if (offline.length > 0)
    return t('{names} {count, plural, one {is} other {are}} offline, and would miss a vote that starts now.', {
      names: peers.listOf(offline),
      count: offline.length,
    })
  if (voterCount < 2) return t('A vote needs at least one more peer.')
  return t(
    'Pick an option to start a vote. PBFT needs 3f + 1 replicas to tolerate f traitors, so with n = {n}, f = {f}.',
    { ...toleranceOf(voterCount) },
  )
}

/**
 * While the replay is playing, the caption sets the scene and leaves the outcome open. `ending` is a sentence that says how
 * to end a vote that is waiting for ballots, which depends on the page's controls.
 */
export function voteCaption(summary: VoteSummary, context: CardContext, isReplaying: boolean, ending: string): string {
  const { t, peers } = context
  const { vote, verdict, awaited, traitors, absent, f } = summary
  const { quorum } = vote
  const story = storyOf(summary)
  if (isReplaying) return progressCaption(summary, story, context)
  switch (verdict.type) {
    case 'holds':
      return agreementCaption(summary, story, context)
    case 'violated':
      return t(
        'PBFT tolerates f = {f} here, not {count}. Two quorums of {quorum} overlapped only in traitors, so each committed a different version. Safety is lost.',
        { f, quorum, count: verdict.signers.length },
      )
    case 'stalled':
      return verdict.cause === 'silent'
        ? t(
            'The {count} traitors are too few to split the honest replicas, but they block every quorum of {quorum} by staying silent. Liveness is lost; safety holds.',
            { count: traitors.length, quorum },
          )
        : t(
            'Without {names}, the honest replicas cannot form a quorum of {quorum}. PBFT waits instead of risking disagreement.',
            {
              names: peers.listOf(absent),
              quorum,
            },
          )
    case 'pending':
      if (vote.phase === 'opening')
        return t(
          'Voting has ended, and the voters are opening their ballots. The replicas wait 30 seconds for missing ones.',
        )
      return awaited.length > 0 ? waitingCaption(summary, context, ending) : progressCaption(summary, story, context)
  }
}

function waitingCaption({ vote, awaited }: VoteSummary, { t, peers }: CardContext, ending: string): string {
  if (awaited.some(id => peers.isYou(id) && vote.traitors.includes(id)))
    return t('You are a traitor. Pick an option: some replicas will get that ballot, and the others a conflicting one.')
  if (awaited.some(id => peers.isYou(id)))
    return peers.isYou(vote.chair)
      ? t('The vote is waiting for your ballot. Pick an option.')
      : t('{chair} has started a vote, and it is waiting for your ballot. Pick an option.', {
          chair: peers.nameOf(vote.chair),
        })
  const names = peers.listOf(awaited)
  const waiting = awaited.every(id => peers.get(id)?.place === 'tab' && peers.get(id)?.isOnline)
    ? t('The vote is waiting for {names}. Switch tabs to vote there.', { names })
    : t('The vote is waiting for {names}.', { names })
  return `${waiting} ${ending}`
}

function progressCaption({ vote, traitors }: VoteSummary, story: Story | null, { t, peers }: CardContext): string {
  const { quorum, replicas } = vote
  const primary = peers.nameOf(story?.primary ?? replicas[0]!)
  if (story?.round !== undefined && story.round.versions.length > 1)
    return t(
      'The primary, {primary}, equivocates: it proposes different ballots to different replicas. Each version needs a quorum of {quorum} to be committed.',
      { primary: peers.nameOf(story.round.primary), quorum },
    )
  if (story?.viewChange !== undefined)
    return t('The replicas timed out waiting for the primary, {primary}, so they ask to replace it in a view change.', {
      primary,
    })
  if (story === null && traitors.length > 0)
    return t(
      'The primary, {primary}, is a traitor. The other replicas accept a ballot only if a quorum of {quorum} confirms it.',
      {
        primary,
        quorum,
      },
    )
  return t(
    'The primary proposes each ballot in a PRE-PREPARE. It counts once a quorum of {quorum} of the {n} replicas has prepared and committed it.',
    { quorum, n: replicas.length },
  )
}

function agreementCaption({ vote, traitors }: VoteSummary, story: Story | null, { t, peers }: CardContext): string {
  const { quorum, replicas } = vote
  const { round, viewChange } = story ?? {}
  const isReplaced = viewChange !== undefined && sendersOf(viewChange, 'NEW-VIEW').length > 0
  const change = isReplaced && { previous: peers.nameOf(story!.primary), primary: peers.nameOf(viewChange.primary) }
  if (round !== undefined && round.versions.length > 1 && !isForked(round))
    return change
      ? t(
          '{previous} sent conflicting proposals, and the replicas timed out. A view change made {primary} the primary, and the vote went on.',
          change,
        )
      : t(
          'The primary, {primary}, sent conflicting proposals. Any two quorums of {quorum} share an honest replica, so at most one version could be committed.',
          { primary: peers.nameOf(round.primary), quorum },
        )
  if (change)
    return t(
      'The replicas timed out waiting for {previous}. A view change made {primary} the primary, and the vote went on.',
      change,
    )
  if (vote.traitors.length > 0 && traitors.length === 0)
    return t(
      'No traitor was drawn as one of the {n} replicas. A voter may sign two ballots, but only the first to be committed counts.',
      {
        n: replicas.length,
      },
    )
  return t(
    'Each ballot went through PRE-PREPARE, PREPARE and COMMIT, and a quorum of {quorum} of the {n} replicas signed the result.',
    { quorum, n: replicas.length },
  )
}

/** What a round is about, such as "Fox: Tabs". The proposal is unknown if the primary has not reported it. */
export function proposalText(proposal: Proposal | null, options: readonly string[], { t, peers }: CardContext): string {
  if (proposal === null) return t('A ballot')
  const name = peers.nameOf(proposal.voter)
  if (proposal.type === 'admit') return t('Admit {name}', { name })
  if (proposal.type === 'end') return t('End voting')
  return `${name}: ${options[proposal.choice ?? -1] ?? t('Secret ballot')}`
}

/** The leading option and the two highest counts, such as "Tabs" and "3–1". */
export function tallyOf(
  { options, counts }: { readonly options: readonly string[]; readonly counts: readonly number[] },
  t: Translator,
): { readonly leader: string; readonly score: string } {
  const [first = 0, second = 0] = counts.toSorted((left, right) => right - left)
  return { leader: first === second ? t('Tie') : (options[counts.indexOf(first)] ?? ''), score: `${first}–${second}` }
}
