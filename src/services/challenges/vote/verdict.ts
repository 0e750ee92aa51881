// Says whether agreement held across the class, and who lied to whom in one group.

import type { Translator } from '../../../locales/translator.ts'
import type { TextSection } from '../../activities/text-view.ts'
import type { Result, Verdict } from '../challenge.ts'
import { isAgreed, type Lie, labelOf, type Player, type VoteOutcome, type VoteParts } from './rules.ts'

type Outcome = VoteParts['outcome']

export function totalsOf({ groups }: Outcome) {
  const votes = groups.flat().filter(vote => isAgreed(vote) !== null)
  const broken = votes.filter(vote => !isAgreed(vote))
  const hits = votes.flatMap(({ players }) =>
    players.flatMap(({ accused }) => (accused === null ? [] : players[accused]?.role === 'traitor')),
  )
  return {
    votes: votes.length,
    agreed: votes.length - broken.length,
    broken: broken.length,
    brokenWithSilence: broken.filter(({ hasSilence }) => hasSilence).length,
    accusations: hits.length,
    hits: hits.filter(Boolean).length,
  }
}

export function verdictOf(result: Result<Outcome>): Verdict {
  const { t, game, outcome, first, group } = result
  const totals = totalsOf(outcome)
  const { predictions } = outcome
  const rowOf = (number: number, played: Outcome) => {
    const { agreed, votes, hits, accusations } = totalsOf(played)
    return [t('Game {number}', { number }), `${agreed} / ${votes}`, `${hits} / ${accusations}`]
  }
  return {
    headline:
      totals.votes === 0
        ? t('No vote had two loyal players to compare')
        : t('Agreement held in {agreed} of {votes, plural, one {# vote} other {# votes}}', totals),
    caption: captionOf(result),
    sections: [
      {
        heading: t('Agreement and accusations'),
        text: predictions.made === 0 ? '' : t('{right} of {made} predictions were right.', predictions),
        table: {
          columns: [t('Game'), t('Votes with agreement'), t('Correct accusations')],
          rows: [...(first === null ? [] : [rowOf(1, first)]), rowOf(game, outcome)],
        },
      },
      ...(outcome.groups[group] ?? []).map((vote, index) => sectionOf(vote, index + 1, result)),
    ],
  }
}

function captionOf({ t, game, outcome }: Result<Outcome>): string {
  const totals = totalsOf(outcome)
  if (totals.votes === 0) return t('Too many players were away. Four players tolerate only one fault.')
  if (totals.broken > 0 && totals.broken === totals.brokenWithSilence)
    return t(
      'Agreement failed only where a player was away. A silent player is one more fault, and four players tolerate only one.',
    )
  if (game === 2)
    return totals.broken > 0
      ? t(
          'Two traitors who back the same story outvote the truth, two to one. Tolerating two takes 3f + 1 = 7 players.',
        )
      : t(
          'The traitors’ lies never added up to a split, so agreement held by luck. Guaranteeing it takes 3f + 1 = 7 players.',
        )
  if (totals.broken > 0) return t('One traitor cannot cause this. A second device must have broken the protocol.')
  return totals.accusations === 0
    ? t('The majority outvotes one liar, so agreement does not depend on finding the traitor.')
    : t(
        'Correct accusations: {hits} of {accusations}. The majority outvotes one liar, so agreement does not depend on finding the traitor.',
        totals,
      )
}

export function agreementTextOf(vote: VoteOutcome, t: Translator): string {
  const agreed = isAgreed(vote)
  return agreed === null ? t('No result') : agreed ? t('Agreement') : t('Disagreement')
}

export const roleTextOf = (role: Player['role'], t: Translator): string =>
  role === 'traitor' ? t('Traitor') : role === 'away' ? t('Away') : t('Loyal')

function sectionOf(vote: VoteOutcome, number: number, { t, nameOf, outcome }: Result<Outcome>): TextSection {
  const lieText = (lie: Lie) => {
    const names = { from: nameOf(lie.from), to: nameOf(lie.to), about: nameOf(lie.about) }
    return lie.about === lie.from
      ? t('{from} → {to}: a different ballot than the others got', names)
      : t('{from} → {to}: a false report (voter: {about})', names)
  }
  return {
    heading: `${t('Vote {number}', { number })}: ${agreementTextOf(vote, t)}`,
    steps: vote.lies.map(lieText),
    table: {
      columns: [t('Player'), t('Role'), t('Ballots counted'), t('Accused')],
      rows: vote.players.map(({ role, counted, accused }, seat) => [
        nameOf(seat),
        roleTextOf(role, t),
        counted.map(ballot => labelOf(ballot, outcome.choices)).join(', '),
        accused === null ? '' : nameOf(accused),
      ]),
    },
  }
}
