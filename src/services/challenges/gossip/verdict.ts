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

export function verdictOf({ t, game, outcome, first }: Result<GossipParts['outcome']>): Verdict {
  const decimal = (value: number) =>
    value.toLocaleString(t.language, { minimumFractionDigits: 1, maximumFractionDigits: 1 })
  const percent = (share: number) => share.toLocaleString(t.language, { style: 'percent' })
  const played = sumOf(outcome.groups)
  const { samples, predictions } = outcome
  const odds = percent(samples.filter(({ residue }) => residue > 0).length / (samples.length || 1))
  const rowOf = (label: string, tally: Tally) => [label, percent(residueShareOf(tally)), decimal(messagesEachOf(tally))]
  const rowsOf = (number: number, { groups, samples }: GossipParts['outcome']) => [
    rowOf(t('Game {number}', { number }), sumOf(groups)),
    rowOf(t('Mean of {runs} simulated games', { runs: samples.length }), sumOf(samples)),
  ]
  const values = { ...played, each: decimal(messagesEachOf(played)), odds }
  const pushCaption =
    played.residue > 0
      ? t(
          'No player could tell when to stop. Those who never hear are the residue, and {odds} of simulated games leave one.',
          values,
        )
      : t(
          'You reached everyone, but no player could know that when they stopped. Of the simulated games, {odds} leave a residue.',
          values,
        )
  const pullCaption =
    played.residue === 0
      ? t(
          'Only the uninformed know that they are missing something, so asking finds the last few. Of the simulated games, {odds} leave a residue.',
          values,
        )
      : t(
          'Pulling helps only those who ask. When all of the uninformed keep asking, {odds} of simulated games leave a residue.',
          values,
        )
  return {
    headline:
      played.residue === 0
        ? t('Everyone heard, with {each} messages per player', values)
        : t('{residue} of {players} never heard, after {each} messages per player', values),
    caption: game === 1 ? pushCaption : pullCaption,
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
