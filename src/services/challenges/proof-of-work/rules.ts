// The rules of the proof-of-work challenge, and the data that its seats exchange.

import { blockHeader } from '../../../algorithms/blockchain/block-header.ts'
import { schemasOf } from '../../../engine/core/codec.ts'
import { bool, enumOf, type Infer, intBetween, list, nullable, record, variantOf } from '../../../engine/core/schema.ts'
import { deriveSeed, SeededRandom } from '../../../engine/core/seeded-random.ts'
import { proofOfWork } from '../../../protocols/proof-of-work/protocol.ts'
import type { Setup } from '../challenge.ts'

export const roundCount = 12
/** The first tick of a round is for orders and for publishing. In the others, miners work until the next public block. */
export const ticksPerRound = 5
/** Mining goes on after the last round, or the last orders would carry no risk. */
export const endingTicks = 3 * ticksPerRound + 1
export const baselineRuns = 60

export const shopCount = 5
/** Half of the people are merchants, and the team's operator always has at least one device of its own. */
export const groupSizeMax = 2 * shopCount
export const deviceCount = 20
export const attackingDevices = { 1: 6, 2: 11 } as const

const teamShareOfOrders = 2 / 3

/** With a smaller loss, it would pay to ship every order at once and accept the thefts. */
export const points = { sale: 10, goods: 100 } as const
export const rewardAfter = (roundsWaited: number): number => Math.max(1, points.sale - roundsWaited)

/** Results group the orders by their confirmations when they were shipped. These are the upper bounds. */
export const waits = [1, 3, Infinity] as const

const seat = intBetween(0, groupSizeMax + 1)
const height = intBetween(0, 100_000)
const count = intBetween(0, 100_000)
const uint32 = intBetween(0, 0xffff_ffff)
/** The team acts at most once per round, and the ending counts as several. */
export const attacksMax = 2 * roundCount

export const plans = ['mine', 'publish', 'restart'] as const
const plan = enumOf(...plans)
export type Plan = Infer<typeof plan>

const move = variantOf({ ship: {}, wait: {}, vote: { plan } })

/** One private branch. `fork` is the height of the last block that it shares with the public chain. */
const attack = record({
  fork: height,
  publicBlocks: height,
  secretBlocks: height,
  /** The team's orders whose payments this branch can still take back. */
  targets: count,
  /** The targets that have shipped, and whose conflicting payment is in a block of the branch. */
  loot: count,
})
export type Attack = Infer<typeof attack>

export const leadOf = ({ secretBlocks, publicBlocks }: Attack): number => secretBlocks - publicBlocks

const teamStatus = record({
  attack,
  /** How the previous round ended an attack, if it did. */
  ended: nullable(record({ plan, attack })),
  votes: list(plan, shopCount),
  /** The loot of all published branches. */
  stolen: count,
})
export type TeamStatus = Infer<typeof teamStatus>

const message = variantOf({
  /** Only the schema of a running protocol includes the messages of its calls. */
  protocol: { message: schemasOf(proofOfWork().schema).message },
  /** The goods for this order have reached a customer who is on the team. */
  shipped: { shop: intBetween(0, shopCount - 1), order: intBetween(0, roundCount - 1) },
  /** From the operator to the team, like `mining.notify` in Stratum. Jobs are numbered because they may be reordered. */
  job: { number: uint32, header: blockHeader, status: teamStatus },
  solution: { time: uint32, nonce: uint32 },
  vote: { round: intBetween(0, roundCount - 1), plan },
})

const sale = record({ confirmations: height, isLost: bool })

const report = variantOf({
  honest: {
    height,
    sales: list(sale, shopCount * roundCount),
    /** The times that this node has switched to a branch of the team. */
    reorganizations: list(record({ fork: height, undoneBlocks: height }), attacksMax),
  },
  attacker: {},
  operator: { attacks: list(attack, attacksMax) },
})

const losses = record({ shipped: count, lost: count })
export type Losses = Infer<typeof losses>

const groupResult = record({
  /** The most successful attack. If it was adopted, `publicBlocks` is how many blocks the honest nodes abandoned. */
  attack: nullable(attack),
  isAdopted: bool,
  team: list(seat, shopCount),
  /** `losses` has an entry for each of `waits`. */
  merchants: list(record({ seat, losses: list(losses, waits.length) }), shopCount),
})
export type GroupResult = Infer<typeof groupResult>

const outcome = record({
  groups: list(groupResult),
  simulated: record({ runs: count, thefts: count, losses: list(losses, waits.length) }),
})

export const schemas = { move, message, report, outcome }

export interface WorkParts {
  readonly move: Infer<typeof move>
  readonly message: Infer<typeof message>
  readonly report: Infer<typeof report>
  readonly outcome: Infer<typeof outcome>
  readonly sample: GroupResult
}

/** Two bots run mining pools, which have all the devices that people leave. A node for each device would only cost time. */
export interface Roles {
  readonly merchants: readonly number[]
  readonly team: readonly number[]
  readonly honestPool: number
  /** Runs the nodes of the attacking team, and has the last seat. */
  readonly operator: number
}

const range = (length: number) => Array.from({ length }, (_, index) => index)

/** People swap roles between the games. A solo player stays a merchant, to see that waiting no longer helps. */
export function rolesOf({ game, people }: Setup): Roles {
  const team = people < 2 ? [] : range(people).filter(seat => seat % 2 === game % 2)
  return {
    merchants: range(people).filter(seat => !team.includes(seat)),
    team,
    honestPool: people,
    operator: people + 1,
  }
}

export function devicesOf(setup: Setup, seat: number): number {
  const { merchants, team, honestPool, operator } = rolesOf(setup)
  if (seat === operator) return attackingDevices[setup.game] - team.length
  return seat === honestPool ? deviceCount - attackingDevices[setup.game] - merchants.length : 1
}

export function shopsOf(setup: Setup, seat: number): number[] {
  const { merchants, honestPool } = rolesOf(setup)
  return range(shopCount).filter(shop => (merchants[shop] ?? honestPool) === seat)
}

/** Every order comes from a new customer, so a merchant never learns whom to trust. */
export const customerOf = (shop: number, order: number): string => `customer ${shop}.${order}`

export const isOnTeam = ({ seed }: Setup, customer: string): boolean =>
  new SeededRandom(deriveSeed(seed, customer)).chance(teamShareOfOrders)
