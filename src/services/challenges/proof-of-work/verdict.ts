// Says who lost goods, and compares the losses for each number of confirmations with simulated games.

import type { TextSection } from '../../activities/text-view.ts'
import type { NameContext, Result, Verdict } from '../challenge.ts'
import { attackingDevices, deviceCount, type GroupResult, type Losses, type WorkParts, waits } from './rules.ts'

type WorkResult = Result<WorkParts['outcome']>

/** A result that is less likely than this went against the odds. */
const surprisingChance = 1 / 3

const noLosses: Losses = { shipped: 0, lost: 0 }

export const totalOf = (all: readonly Losses[]): Losses =>
  all.reduce((sum, { shipped, lost }) => ({ shipped: sum.shipped + shipped, lost: sum.lost + lost }), noLosses)

export const lossesByWaitOf = (groups: readonly GroupResult[]): Losses[] =>
  waits.map((_, index) =>
    totalOf(groups.flatMap(({ merchants }) => merchants.map(({ losses }) => losses[index] ?? noLosses))),
  )

export const lostShareOf = ({ shipped, lost }: Losses): number => lost / (shipped || 1)

/** A few simulated games cannot show that a loss is impossible, so this never says 0%. */
export const percentOf = (share: number, { t }: NameContext): string =>
  `${share < 0.01 ? '<' : ''}${Math.max(share, 0.01).toLocaleString(t.language, { style: 'percent' })}`

export const waitLabels = waits.map((high, index) => {
  const low = (waits[index - 1] ?? -1) + 1
  return high === Infinity ? `${low}+` : `${low}–${high}`
})

/** The games to compare. Each has a row for each of `waits`. */
export function comparisonOf(result: WorkResult) {
  const { t, game, outcome, first } = result
  const columnOf = (number: 1 | 2, { groups, simulated }: WorkParts['outcome']) => ({
    number,
    title: t('Against {share}', { share: percentOf(attackingDevices[number] / deviceCount, result) }),
    rows: lossesByWaitOf(groups).map((played, index) => ({
      played: played.shipped === 0 ? '–' : t('{lost} of {shipped}', played),
      odds: lostShareOf(simulated.losses[index] ?? noLosses),
    })),
  })
  return [...(first === null ? [] : [columnOf(1, first)]), columnOf(game, outcome)]
}

export function verdictOf(result: WorkResult): Verdict {
  const { t, outcome, group } = result
  const total = totalOf(lossesByWaitOf(outcome.groups))
  const shown = outcome.groups[group]
  return {
    headline:
      total.lost > 0
        ? t('The double spend succeeded: {lost} of {shipped} orders lost', total)
        : t('No merchant lost any goods'),
    caption: captionOf(result, total.lost > 0),
    sections: [
      ...(shown ? [groupSectionOf(shown, result)] : []),
      ...comparisonOf(result).map(({ title, rows }) => ({
        heading: title,
        table: {
          columns: [t('Confirmations'), t('Orders lost'), t('In simulated games')],
          rows: rows.map(({ played, odds }, index) => [waitLabels[index] ?? '', played, percentOf(odds, result)]),
        },
      })),
    ],
  }
}

function captionOf(result: WorkResult, hasTheft: boolean): string {
  const { t, game, outcome } = result
  const { runs, thefts } = outcome.simulated
  const share = thefts / (runs || 1)
  const values = { odds: percentOf(share, result), runs }
  const lesson =
    game === 1
      ? t('Each confirmation makes it harder for a minority to catch up.')
      : t('A majority catches up in the end, so waiting cannot make a payment safe.')
  const chanceOfNoTheft = (1 - share) ** outcome.groups.length
  const odds =
    (hasTheft ? 1 - chanceOfNoTheft : chanceOfNoTheft) >= surprisingChance
      ? t('The attackers stole goods in {odds} of {runs} simulated games.', values)
      : t('This game went against the odds: the attackers stole goods in {odds} of {runs} simulated games.', values)
  return `${lesson} ${odds}`
}

export function teamOf({ team }: GroupResult, { t, nameOf }: NameContext): string {
  return t('Attackers: {names}', { names: [...team.map(nameOf), t('bots')].join(', ') })
}

function groupSectionOf(group: GroupResult, result: WorkResult): TextSection {
  const { t, nameOf } = result
  const { attack, isAdopted, merchants } = group
  const race =
    attack === null
      ? ''
      : isAdopted
        ? t(
            'The best attack forked after block #{fork}. It won {secretBlocks} blocks to {publicBlocks}, and the honest nodes switched to it.',
            attack,
          )
        : t(
            'The best attack forked after block #{fork}. It ended at {secretBlocks} blocks to {publicBlocks}, and no honest node switched to it.',
            attack,
          )
  return {
    heading: t('The attack'),
    text: `${race} ${teamOf(group, result)}.`.trim(),
    table: {
      columns: [t('Merchant'), t('Orders lost')],
      rows: merchants.map(({ seat, losses }) => [nameOf(seat), t('{lost} of {shipped}', totalOf(losses))]),
    },
  }
}
