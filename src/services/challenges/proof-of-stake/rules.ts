// The rules of the proof-of-stake challenge, and the data that its seats exchange.

import { schemasOf } from '../../../engine/core/codec.ts'
import type { Message } from '../../../engine/core/protocol.ts'
import { enumOf, type Infer, intBetween, list, nullable, record } from '../../../engine/core/schema.ts'
import { deriveSeed, SeededRandom } from '../../../engine/core/seeded-random.ts'
import { proofOfStake } from '../../../protocols/proof-of-stake/protocol.ts'
import type { ProofOfStake } from '../../../protocols/proof-of-stake/schemas.ts'
import { slashingPenalty } from '../../../protocols/proof-of-stake/slashing.ts'
import { stakeChallengeOptions } from '../../node/protocol-options.ts'
import type { Setup } from '../challenge.ts'

/** Two thirds and one third are whole numbers of validators, and one person's attestation often decides. */
export const seatCount = 6
export const seats = Array.from({ length: seatCount }, (_, seat) => seat)

export const branches = ['A', 'B'] as const
export type Branch = (typeof branches)[number]

/** For each fork, how many validators receive branch A first. The tie leaves players with nothing to coordinate on. */
export const firstToSeeA = [4, 2, 3] as const

const { initialStakes, finalityReward } = stakeChallengeOptions(true, 0)
const [stake] = initialStakes
export const coins = { stake, reward: finalityReward, penaltyMin: slashingPenalty(stake, stake, seatCount * stake) }

const choice = enumOf(...branches, 'both')
export type Choice = Infer<typeof choice>

const validator = record({
  /** Null if none of its attestations arrived. */
  choice: nullable(choice),
  reward: intBetween(0, 1000),
  penalty: intBetween(0, stake),
})
export type ValidatorResult = Infer<typeof validator>

/** What one seat's nodes know about a fork once it is over. */
const fork = record({ finalized: nullable(choice), validators: list(validator, seatCount) })
export type ForkResult = Infer<typeof fork>

const report = list(fork, firstToSeeA.length)
const outcome = record({ groups: list(report) })

const message = record({
  round: intBetween(0, firstToSeeA.length - 1),
  branch: enumOf(...branches),
  content: schemasOf(proofOfStake().schema).message,
})

export const schemas = { move: choice, message, report, outcome }

export interface StakeParts {
  readonly move: Choice
  readonly message: { readonly round: number; readonly branch: Branch; readonly content: Message<ProofOfStake> }
  readonly report: Infer<typeof report>
  readonly outcome: Infer<typeof outcome>
  readonly sample: never
}

export const gainOf = ({ reward, penalty }: ValidatorResult): number => reward - penalty

export const seatsWhere = ({ validators }: ForkResult, holds: (validator: ValidatorResult) => boolean): number[] =>
  validators.flatMap((validator, seat) => (holds(validator) ? seat : []))

export function firstSeenBy({ seed }: Setup, round: number, seat: number): Branch {
  const order = new SeededRandom(deriveSeed(seed, 'arrival', round)).shuffle(seats)
  return order.indexOf(seat) < (firstToSeeA[round] ?? 0) ? 'A' : 'B'
}
