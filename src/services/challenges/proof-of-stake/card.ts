// What a player of the proof-of-stake challenge sees. The others' choices appear only once the fork is over.

import type { Card, Choice as CardChoice, Feedback } from '../card.ts'
import type { NameContext } from '../challenge.ts'
import { branches, type Choice, coins, type ForkResult, firstToSeeA, gainOf, seatCount, seatsWhere } from './rules.ts'
import type { StakeSeat } from './seat.ts'

export function cardOf(seat: StakeSeat, context: NameContext): Card<Choice> {
  const { t } = context
  const { setup, seat: self } = seat.context
  const last = seat.report.at(-1)
  const gains = seat.report.flatMap(({ validators }) => validators[self] ?? []).map(gainOf)
  const total = gains.reduce((sum, gain) => sum + gain, 0)
  const score = t('Your total: {total} coins.', { total: signed(total) })
  const goal = t('You earn {reward} coins on each finalized branch that you attest to.', coins)
  const feedback = last === undefined ? null : feedbackOf(last, self, context)
  if (seat.isOver) return { goal, question: score, feedback }
  return {
    role: setup.game === 1 ? t('Slashing is off') : t('Slashing is on'),
    goal,
    question: t('The chain has forked. Which branch do you attest to?'),
    choices: choicesOf(seat, context),
    feedback,
    notes: last === undefined ? [t('You have {stake} coins staked.', coins)] : [offendersOf(last, context), score],
  }
}

export const signed = (value: number): string => (value > 0 ? `+${value}` : String(value).replace('-', '−'))

function choicesOf({ round, firstSeen, choice }: StakeSeat, { t }: NameContext): CardChoice<Choice>[] {
  const countOfA = firstToSeeA[round] ?? 0
  const singles = branches.map(branch => {
    const values = { count: branch === 'A' ? countOfA : seatCount - countOfA, all: seatCount }
    const hint =
      branch === firstSeen
        ? t('{count} of {all} saw it first, including you', values)
        : t('{count} of {all} saw it first', values)
    return { label: t('Branch {branch}', { branch }), hint, move: branch, isChosen: choice === branch }
  })
  return [...singles, { label: t('Both branches'), move: 'both', isChosen: choice === 'both' }]
}

function feedbackOf({ finalized, validators }: ForkResult, self: number, { t }: NameContext): Feedback {
  const { reward = 0, penalty = 0 } = validators[self] ?? {}
  const finality =
    finalized === null
      ? t('In the last fork, neither branch was finalized.')
      : finalized === 'both'
        ? t('In the last fork, both branches were finalized.')
        : t('In the last fork, branch {branch} was finalized.', { branch: finalized })
  const payment =
    penalty > 0
      ? t('You earned {reward} coins, but slashing took {penalty}.', { reward, penalty })
      : t('You earned {reward} coins.', { reward })
  return { text: `${finality} ${payment}`, tone: reward > penalty ? 'good' : penalty > 0 ? 'bad' : 'neutral' }
}

function offendersOf(fork: ForkResult, { t, nameOf }: NameContext): string {
  const offenders = seatsWhere(fork, ({ choice }) => choice === 'both')
  const offender = fork.validators.find(({ choice }) => choice === 'both')
  if (offender === undefined) return t('Nobody attested to both.')
  const names = offenders.map(nameOf).join(', ')
  return t('Attested to both ({gain} coins): {names}.', { names, gain: signed(gainOf(offender)) })
}
