// Compares a game of gossip with simulated games of the same size.

import type { Result, Verdict } from '../challenge.ts'
import type { GossipParts, Tally } from './rules.ts'

export const sumOf = (tallies: readonly Tally[]): Tally =>
  tallies.reduce(
    (sum, { players, residue, calls }) => ({
      players: sum.players + players,
      residue: sum.residue + residue,
      calls: sum.calls + calls,
    }),
    { players: 0, residue: 0, calls: 0 },
  )

export const messagesEachOf = ({ calls, players }: Tally): number => calls / (players || 1)

export const residueShareOf = ({ residue, players }: Tally): number => residue / (players || 1)

export function verdictOf(result: Result<GossipParts['outcome']>): Verdict {
  const { t, game, outcome, first } = result
  const decimal = (value: number) =>
    value.toLocaleString(t.language, { minimumFractionDigits: 1, maximumFractionDigits: 1 })
  const percent = (share: number) => share.toLocaleString(t.language, { style: 'percent' })
  const played = sumOf(outcome.groups)
  const { predictions } = outcome
  const rowOf = (label: string, tally: Tally) => [label, percent(residueShareOf(tally)), decimal(messagesEachOf(tally))]
  const rowsOf = (number: number, { groups, samples }: GossipParts['outcome']) => [
    rowOf(t('Game {number}', { number }), sumOf(groups)),
    rowOf(t('Mean of {runs} simulated games', { runs: samples.length }), sumOf(samples)),
  ]
  const values = { ...played, each: decimal(messagesEachOf(played)) }
  return {
    headline:
      played.residue === 0
        ? t('Everyone heard, with {each} messages per player', values)
        : t('{residue} of {players} never heard, after {each} messages per player', values),
    caption: captionOf(result),
    sections: [
      {
        heading: t('Residue and messages'),
        text: predictions.made === 0 ? '' : t('{right} of {made} predictions were right.', predictions),
        table: {
          columns: [t('Game'), t('Never heard'), t('Messages per player')],
          rows: [...(first === null ? [] : rowsOf(1, first)), ...rowsOf(game, outcome)],
        },
      },
    ],
  }
}

function captionOf({ t, game, outcome, first }: Result<GossipParts['outcome']>): string {
  const oddsIn = ({ samples }: GossipParts['outcome']) =>
    (samples.filter(({ residue }) => residue > 0).length / (samples.length || 1)).toLocaleString(t.language, {
      style: 'percent',
    })
  const hasResidue = sumOf(outcome.groups).residue > 0
  const odds = oddsIn(outcome)
  if (game === 1)
    return hasResidue
      ? t(
          'No player could tell when to stop. Those who never hear are the residue, and {odds} of simulated games leave one.',
          { odds },
        )
      : t(
          'You reached everyone, but no player could know that when they stopped. Of the simulated games, {odds} leave a residue.',
          { odds },
        )
  if (hasResidue)
    return t(
      'Pulling helps only those who ask. When all of the uninformed keep asking, {odds} of simulated games leave a residue.',
      { odds },
    )
  if (first !== null && sumOf(first.groups).residue === 0)
    return t(
      'You reached everyone both times. In simulated games, pushing alone leaves a residue {pushOdds} of the time, and with pulling {odds}.',
      { odds, pushOdds: oddsIn(first) },
    )
  return t(
    'Only the uninformed know that they are missing something, so asking finds the last few. Of the simulated games, {odds} leave a residue.',
    { odds },
  )
}
