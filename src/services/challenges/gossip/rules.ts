// The rules of the gossip challenge, and the data that its seats exchange.

import { schemasOf } from '../../../engine/core/codec.ts'
import type { Message } from '../../../engine/core/protocol.ts'
import { bool, type Infer, intBetween, list, nullable, record, variantOf } from '../../../engine/core/schema.ts'
import { deriveSeed, SeededRandom } from '../../../engine/core/seeded-random.ts'
import { type Gossip, schema } from '../../../protocols/gossip/schemas.ts'
import type { Setup } from '../challenge.ts'

export const roundCount = 12
export const groupSizeMax = 32
export const baselineRuns = 200
/** Among fewer nodes, everyone would be almost everyone's neighbor. */
const seatsMin = 24
/** Each ring gives a node two neighbors. */
const ringCount = 3

/** A call costs one point. A call therefore pays if it has at least one chance in two of being news. */
export const points = { news: 2, hearing: 3, everyone: 5 } as const

/** The upper bounds of the residues that a player can predict. */
export const predictions = [0, 2, 5, Infinity] as const

export const predictionFor = (residue: number): number => predictions.findIndex(high => residue <= high)

const seat = intBetween(0, groupSizeMax - 1)
const count = intBetween(0, 100_000)

const move = variantOf({
  call: { seat },
  stop: {},
  wait: {},
  predict: { index: intBetween(0, predictions.length - 1) },
})

const report = record({
  hasHeard: bool,
  /** Whether it is going to make another call. */
  isSpreading: bool,
  calls: intBetween(0, roundCount),
  prediction: nullable(intBetween(0, predictions.length - 1)),
})

const tally = record({ players: count, residue: count, calls: count })
export type Tally = Infer<typeof tally>

const outcome = record({
  groups: list(tally),
  samples: list(tally, baselineRuns),
  predictions: record({ made: count, right: count }),
})

export const schemas = { move, message: schemasOf(schema).message, report, outcome }

export interface GossipParts {
  readonly move: Infer<typeof move>
  readonly message: Message<Gossip>
  readonly report: Infer<typeof report>
  readonly outcome: Infer<typeof outcome>
  readonly sample: Tally
}

export const seatCountOf = ({ people }: Setup): number => Math.max(seatsMin, people)

/** A person starts the first game, and a bot the second, so that someone who plays alone gets both to tell and to ask. */
export function starterOf(setup: Setup): number {
  const { game, seed, people } = setup
  if (game === 2 && people < seatCountOf(setup)) return Math.floor((people + seatCountOf(setup)) / 2)
  return new SeededRandom(deriveSeed(seed, 'starter')).between(0, Math.max(0, people - 1))
}

/** The network is a union of rings, so it is connected and every link goes both ways. The first puts people next to each other. */
export function neighborsOf(setup: Setup, self: number): number[] {
  const random = new SeededRandom(deriveSeed(setup.seed, 'network'))
  const seats = Array.from({ length: seatCountOf(setup) }, (_, index) => index)
  const neighbors = [seats, ...Array.from({ length: ringCount - 1 }, () => random.shuffle(seats))].flatMap(ring => {
    const index = ring.indexOf(self)
    return [ring.at(index - 1), ring[(index + 1) % ring.length]].filter(other => other !== undefined)
  })
  return [...new Set(neighbors)].sort((left, right) => left - right)
}
