// The steps of a game. All seats go through the same ones: an opening, rounds in which they choose and then act, and an ending.

import type { Challenge } from './challenge.ts'

export interface Round {
  /** How long people have to choose, if timers are on. */
  readonly seconds: number
  /** The steps that follow the choices, in which the nodes run. */
  readonly ticks: number
  /** The projector does not count who is still deciding, because that would give something away. */
  readonly isSecret?: boolean
}

/** Rounds and ticks count from zero. */
export type Step =
  | { readonly type: 'opening' | 'ending'; readonly tick: number }
  | { readonly type: 'choosing'; readonly round: number }
  | { readonly type: 'acting'; readonly round: number; readonly tick: number }
  | { readonly type: 'over' }

/** How far a game has come. */
export interface Position {
  /** An index into `stepsOf`. */
  readonly step: number
  /** How many rounds the game has. It drops when the game ends early. */
  readonly roundCount: number
}

type Schedule = Pick<Challenge, 'openingTicks' | 'rounds' | 'endingTicks'>

export const startOf = ({ rounds }: Schedule): Position => ({ step: 0, roundCount: rounds.length })

function stepsOf({ openingTicks, rounds, endingTicks }: Schedule, roundCount: number): Step[] {
  const ticks = (count: number) => Array.from({ length: count }, (_, tick) => tick)
  return [
    ...ticks(openingTicks).map(tick => ({ type: 'opening', tick }) as const),
    ...rounds
      .slice(0, roundCount)
      .flatMap((rules, round): Step[] => [
        { type: 'choosing', round },
        ...ticks(rules.ticks).map(tick => ({ type: 'acting', round, tick }) as const),
      ]),
    ...ticks(endingTicks).map(tick => ({ type: 'ending', tick }) as const),
    { type: 'over' },
  ]
}

export const stepAt = (schedule: Schedule, { step, roundCount }: Position): Step =>
  stepsOf(schedule, roundCount)[step] ?? { type: 'over' }

/** `isOver` is asked only between two rounds, and skips the remaining ones. */
export function positionAfter(schedule: Schedule, { step, roundCount }: Position, isOver: () => boolean): Position {
  const next = { step: step + 1, roundCount }
  const upcoming = stepAt(schedule, next)
  return upcoming.type === 'choosing' && upcoming.round > 0 && isOver() ? { ...next, roundCount: upcoming.round } : next
}
