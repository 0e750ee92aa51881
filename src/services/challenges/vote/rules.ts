// The rules of the Byzantine vote challenge, and the data that its seats exchange.

import { schemasOf } from '../../../engine/core/codec.ts'
import {
  bool,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  record,
  text,
  variantOf,
} from '../../../engine/core/schema.ts'
import { deriveSeed, SeededRandom } from '../../../engine/core/seeded-random.ts'
import { type CommanderOrder, order, schema } from '../../../protocols/byzantine-generals/schemas.ts'
import type { Setup } from '../challenge.ts'

/** The smallest group that tolerates a traitor: 3f + 1 for f = 1. */
export const seats: readonly number[] = [0, 1, 2, 3]
/** With a vote for each player, the last traitor could be found by elimination. */
export const voteCount = 3
/** The rounds of one vote. The first two are those of OM(1). */
export const phases = ['cast', 'relay', 'accuse'] as const

/** The protocol's two values stand for the question's two choices. A missing ballot counts as the second. */
export const ballots = ['attack', 'retreat'] as const satisfies readonly CommanderOrder[]
export type Ballot = CommanderOrder

export const oppositeOf = (ballot: Ballot): Ballot => (ballot === 'attack' ? 'retreat' : 'attack')

export const labelOf = (ballot: Ballot, choices: readonly string[]): string => choices[ballots.indexOf(ballot)] ?? ''

export const choicesOf = ({ texts }: Setup): readonly string[] => texts.slice(1, 3)

const seat = intBetween(0, seats.length - 1)
const seatList = list(seat, seats.length)
const vote = intBetween(0, voteCount - 1)
/** The ballot that a player counts for each seat. */
const counted = list(order, seats.length)

const move = variantOf({
  /** A traitor casts one ballot for each loyal player in turn. */
  cast: { ballot: order },
  predict: { willAgree: bool },
  misreport: { about: nullable(seat) },
  deceive: { recipients: seatList },
  accuse: { seat },
})

const message = variantOf({
  protocol: { vote, message: schemasOf(schema).message },
  /** Tells the other traitor whose ballot we misreport. */
  plot: { vote, about: nullable(seat) },
})

/** A lie about the liar's own ballot is equivocation: `to` got a different ballot than the other two. */
const lie = record({ from: seat, to: seat, about: seat })
export type Lie = Infer<typeof lie>
/** A traitor tells at most three: one conflicting ballot, and a false report to two players. */
const liesMax = 3

const voteReport = record({
  counted,
  /** The seats from which a message did not arrive in its round. */
  missed: seatList,
  lies: list(lie, liesMax),
  willAgree: nullable(bool),
  accused: nullable(seat),
})
export type VoteReport = Infer<typeof voteReport>

/** One entry for each vote that the node has decided. */
const report = list(voteReport, voteCount)

const player = record({ role: enumOf('loyal', 'traitor', 'away'), counted, accused: nullable(seat) })
export type Player = Infer<typeof player>

const voteOutcome = record({
  players: list(player, seats.length),
  lies: list(lie, 2 * liesMax),
  /** Whether a loyal player missed a message, which is a fault in addition to the traitors. */
  hasSilence: bool,
})
export type VoteOutcome = Infer<typeof voteOutcome>

const count = intBetween(0, 100_000)

const outcome = record({
  choices: list(text, ballots.length),
  groups: list(list(voteOutcome, voteCount)),
  predictions: record({ made: count, right: count }),
})

export const schemas = { move, message, report, outcome }

export interface VoteParts {
  readonly move: Infer<typeof move>
  readonly message: Infer<typeof message>
  readonly report: Infer<typeof report>
  readonly outcome: Infer<typeof outcome>
  readonly sample: never
}

/** People get the role before bots do. In the second game, it passes from pair to pair, so everyone has it. */
export function traitorsOf({ seed, game, people }: Setup, vote: number): number[] {
  const random = new SeededRandom(deriveSeed(seed, 'traitors'))
  const ranked = [...random.shuffle(seats.slice(0, people)), ...random.shuffle(seats.slice(people))]
  const order = [...random.shuffle(ranked.slice(0, voteCount)), ...ranked.slice(voteCount)]
  return order.slice(vote, vote + game)
}

/** Null unless at least two loyal players took part. */
export function isAgreed({ players }: VoteOutcome): boolean | null {
  const counts = players.flatMap(({ role, counted }) => (role === 'loyal' ? counted.join() : []))
  return counts.length < 2 ? null : new Set(counts).size === 1
}
