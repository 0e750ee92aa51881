// Explains a vote in terms of PBFT's guarantees: what holds with up to f traitors, and what fails with more.

import { msg } from '../../../engine/core/text.ts'
import type { Translator } from '../../../locales/translator.ts'
import { toleranceOf } from '../../voting/tolerance.ts'
import type { CardContext, Scene } from '../scene.ts'
import { isCounted, progressOf } from './quorums.ts'
import type { Proposal } from './report.ts'
import {
  ballotCountOf,
  hasAttackFailed,
  isForked,
  needsAbsentReplicas,
  type Round,
  type SentMessage,
  type Story,
  sendersOf,
  storyOf,
  type VoteSummary,
} from './summary.ts'

type Context = CardContext & Pick<Scene<unknown>, 'isFigure'>

export function startCaption(voterCount: number, { t, peers, isFigure }: Context): string {
  if (isFigure)
    return t('PBFT needs 3f + 1 replicas to tolerate f traitors, so with n = {n}, f = {f}.', {
      ...toleranceOf(peers.members.length),
    })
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
export function voteCaption(summary: VoteSummary, context: Context, isReplaying: boolean, ending: string): string {
  const { t, peers } = context
  const { vote, verdict, awaited, traitors, absent, f } = summary
  const { quorum } = vote
  const story = storyOf(summary)
  if (isReplaying) return progressCaption(summary, story, context)
  const crashed = absent.filter(id => !traitors.includes(id))
  if (needsAbsentReplicas(summary) && traitors.length > 0 && crashed.length > 0 && !awaited.some(id => peers.isYou(id)))
    return t(
      'Without {names}, and with {count, plural, one {a traitor} other {# traitors}}, {faulty} replicas are faulty. PBFT tolerates only f = {f}, so the vote can stall until enough are back.',
      { names: peers.listOf(crashed), count: traitors.length, faulty: traitors.length + crashed.length, f },
    )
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
  return awaited.every(id => peers.get(id)?.place === 'tab' && peers.get(id)?.isOnline)
    ? t('The vote is waiting for {names}. Switch tabs to vote there, or do it from here.', { names })
    : `${t('The vote is waiting for {names}.', { names })} ${ending}`.trim()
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

function agreementCaption(summary: VoteSummary, story: Story | null, { t, peers, isFigure }: Context): string {
  const { vote, traitors, honest, absent, views } = summary
  const { quorum, replicas } = vote
  if (hasAttackFailed(summary))
    return t(
      'PBFT guarantees nothing with more than f = {f} traitors, but they failed to split the honest replicas this time. Their attack depends on timing.',
      { f: summary.f },
    )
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
  const missed = absent.filter(id => vote.voters.some(voter => voter.id === id && !voter.hasBallot))
  if (isFigure && missed.length > 0 && !change)
    return t('The vote went on without {names}, because the other replicas still formed a quorum of {quorum}.', {
      names: peers.listOf(missed),
      quorum,
    })
  const late = honest.filter(
    id => round && views.get(id)?.phase === 'closed' && !progressOf(summary, round, id)?.COMMIT.isComplete,
  )
  if (change && late.length > 0)
    return t(
      'A view change made {primary} the primary instead of {previous}. {names} {count, plural, one {has} other {have}} no quorum in this round, but caught up later.',
      { ...change, names: peers.listOf(late), count: late.length },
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

/** Says that a vote did without a message. Null if none was missed, or if traitors or a view change matter more. */
export function missCaption(
  summary: VoteSummary,
  round: Round,
  misses: readonly SentMessage[],
  { t, peers }: CardContext,
): string | null {
  if (summary.verdict.type !== 'holds' || round.versions.length > 1 || round.view > 0) return null
  const hadQuorum = ({ phase, to }: SentMessage) =>
    isCounted(phase) && progressOf(summary, round, to)?.[phase].isComplete
  const miss = misses.find(one => one.phase === 'PRE-PREPARE' || hadQuorum(one)) ?? misses[0]
  if (miss === undefined) return null
  const values = { phase: miss.phase, sender: peers.nameOf(miss.from), name: peers.nameOf(miss.to) }
  return hadQuorum(miss)
    ? t('{sender}’s {phase} never reached {name}, but {name} still gathered a quorum from the others.', values)
    : t(
        '{sender}’s {phase} never reached {name}. The others still formed a quorum, and {name} caught up from the state that they signed.',
        values,
      )
}

export const phaseMeanings = {
  'PRE-PREPARE': msg('The primary proposes a ballot.'),
  PREPARE: msg('Each backup tells the others which proposal it received.'),
  COMMIT: msg('Each replica that saw a quorum for its proposal says so.'),
  'VIEW-CHANGE': msg('The replicas time out and ask for another primary.'),
  'NEW-VIEW': msg('The next primary takes over.'),
}

export function verdictText(
  { vote, verdict, honest, absent }: VoteSummary,
  { t, peers }: CardContext,
): { readonly title: string; readonly reason: string } {
  const { quorum } = vote
  switch (verdict.type) {
    case 'pending': {
      const counts = { count: ballotCountOf(vote), all: vote.voters.length }
      return { title: t('Voting…'), reason: t('Ballots committed: {count} of {all}.', counts) }
    }
    case 'holds': {
      const reason =
        verdict.count === honest.length
          ? t(
              '{count, plural, =0 {No honest replica took part.} one {The only honest replica has a result.} other {All # honest replicas have the same result.}}',
              { count: verdict.count },
            )
          : t('Signed by a quorum of {quorum}. Some replicas are away.', { quorum })
      return { title: t('Agreement holds'), reason }
    }
    case 'stalled': {
      const available = honest.filter(id => !absent.includes(id)).length
      const reason = t('A quorum takes {quorum} replicas. Honest and online: {available}.', { quorum, available })
      return { title: t('No decision'), reason }
    }
    case 'violated': {
      const reason = verdict.isSplit
        ? t('Honest replicas committed different ballots.')
        : t('{names} signed conflicting results.', { names: peers.listOf(verdict.signers) })
      return { title: t('Agreement violated'), reason }
    }
  }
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
