// Says whether conflicting branches were finalized, what each choice paid, and who lost stake.

import type { Translator } from '../../../locales/translator.ts'
import type { TextSection } from '../../activities/text-view.ts'
import type { GameNumber, Result, Verdict } from '../challenge.ts'
import { signed } from './card.ts'
import { type Choice, type ForkResult, firstToSeeA, gainOf, type StakeParts, type ValidatorResult } from './rules.ts'

type Outcome = StakeParts['outcome']

/** In the order of a bar's segments. */
export const choices = ['A', 'both', 'B'] as const

interface Tally {
  readonly forks: number
  /** The forks in which both branches were finalized. */
  readonly conflicts: number
  readonly attesters: Readonly<Record<Choice, number>>
  readonly slashings: number
  /** The mean gains per fork, or null if nobody chose so. */
  readonly gainOfOne: number | null
  readonly gainOfBoth: number | null
}

export function tallyOf(forks: readonly ForkResult[]): Tally {
  const validators = forks.flatMap(fork => fork.validators)
  const choosing = (choice: Choice) => validators.filter(validator => validator.choice === choice)
  return {
    forks: forks.length,
    conflicts: forks.filter(({ finalized }) => finalized === 'both').length,
    attesters: { A: choosing('A').length, both: choosing('both').length, B: choosing('B').length },
    slashings: validators.filter(({ penalty }) => penalty > 0).length,
    gainOfOne: meanGainOf([...choosing('A'), ...choosing('B')]),
    gainOfBoth: meanGainOf(choosing('both')),
  }
}

const meanGainOf = (validators: readonly ValidatorResult[]): number | null =>
  validators.length === 0 ? null : Math.round(validators.reduce((sum, one) => sum + gainOf(one), 0) / validators.length)

/** For each round that was played, the forks of all groups. */
export const roundsOf = ({ groups }: Outcome): ForkResult[][] =>
  firstToSeeA.map((_, round) => groups.flatMap(forks => forks[round] ?? [])).filter(forks => forks.length > 0)

export const gamesOf = ({ game, outcome, first }: Result<Outcome>): { game: GameNumber; outcome: Outcome }[] => [
  ...(first === null ? [] : [{ game: 1, outcome: first } as const]),
  { game, outcome },
]

export const titleOf = (game: GameNumber, t: Translator): string =>
  game === 1 ? t('Without slashing') : t('With slashing')

export const labelOf = (choice: Choice | null, t: Translator): string =>
  choice === null ? t('Neither', {}, 'branch') : choice === 'both' ? t('Both', {}, 'branch') : choice

/** What was finalized, most common first. With several groups, each entry says in how many. */
export function finalityOf(forks: readonly ForkResult[], t: Translator): string[] {
  return (['both', 'A', 'B', null] as const)
    .map(choice => ({ label: labelOf(choice, t), count: forks.filter(fork => fork.finalized === choice).length }))
    .filter(({ count }) => count > 0)
    .sort((left, right) => right.count - left.count)
    .map(({ label, count }) => (forks.length === 1 ? label : `${label} ${count}/${forks.length}`))
}

export function gainsOf({ gainOfOne, gainOfBoth }: Tally, t: Translator): string {
  const textOf = (gain: number | null) => (gain === null ? '–' : signed(gain))
  return t('Mean gain: one branch {one}, both {both}', { one: textOf(gainOfOne), both: textOf(gainOfBoth) })
}

/** Names the validators of the chosen group. */
export function lossesOf({ t, nameOf, outcome, group }: Result<Outcome>): string {
  const slashed = (outcome.groups[group] ?? []).flatMap(({ validators }) =>
    validators.flatMap(({ penalty }, seat) => (penalty > 0 ? seat : [])),
  )
  const names = [...new Set(slashed)].map(nameOf).join(', ') || t('Nobody')
  return outcome.groups.length > 1
    ? t('Slashed in group {number}: {names}', { number: group + 1, names })
    : t('Slashed: {names}', { names })
}

export function verdictOf(result: Result<Outcome>): Verdict {
  const { t, game, outcome } = result
  const tally = tallyOf(outcome.groups.flat())
  const values = { conflicts: tally.conflicts, forks: tally.forks }
  return {
    headline:
      tally.conflicts > 0
        ? t('Both branches were finalized in {conflicts} of {forks, plural, one {# fork} other {# forks}}', values)
        : t('No conflicting branches were finalized'),
    caption: game === 1 ? freeCaptionOf(tally, t) : slashingCaptionOf(tally, t),
    sections: [
      ...gamesOf(result).map(played => sectionOf(played.game, played.outcome, t)),
      ...(game === 2 ? [{ heading: t('Lost stake'), text: lossesOf(result) }] : []),
    ],
  }
}

const freeCaptionOf = ({ conflicts }: Tally, t: Translator): string =>
  conflicts > 0
    ? t(
        'Attesting to both branches is free and never pays less, so finality fails. This is the nothing-at-stake problem.',
      )
    : t(
        'Finality held, against the odds. Attesting to both branches is free and never pays less: validators have nothing at stake.',
      )

function slashingCaptionOf({ conflicts, slashings }: Tally, t: Translator): string {
  if (conflicts > 0)
    return t(
      'Against the odds, a third of the stake attested to both. Slashing cannot prevent that, but it destroys the offenders’ stake.',
    )
  return slashings > 0
    ? t(
        'Two conflicting attestations are proof that any node can verify. The penalty exceeds the reward, so attesting to both is a loss.',
      )
    : t(
        'Nobody risked their stake. The penalty exceeds the reward, so one branch is the best choice, even if it may not be finalized.',
      )
}

function sectionOf(game: GameNumber, outcome: Outcome, t: Translator): TextSection {
  const rows = roundsOf(outcome).map((forks, round) => {
    const { attesters } = tallyOf(forks)
    return [String(round + 1), ...choices.map(choice => String(attesters[choice])), finalityOf(forks, t).join(', ')]
  })
  return {
    heading: titleOf(game, t),
    text: gainsOf(tallyOf(outcome.groups.flat()), t),
    table: {
      columns: [t('Fork', {}, 'chain'), ...choices.map(choice => labelOf(choice, t)), t('Finalized', {}, 'branch')],
      rows,
    },
  }
}
