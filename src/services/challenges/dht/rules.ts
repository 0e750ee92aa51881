// The rules of the DHT challenge, and the data that its seats exchange.

import { schemasOf } from '../../../engine/core/codec.ts'
import type { Message } from '../../../engine/core/protocol.ts'
import { bool, type Infer, intBetween, list, record, variantOf } from '../../../engine/core/schema.ts'
import { kademlia } from '../../../protocols/kademlia/protocol.ts'
import type { Kademlia } from '../../../protocols/kademlia/schemas.ts'
import { dhtChallengeOptions } from '../../node/protocol-options.ts'

export const protocol = kademlia(dhtChallengeOptions)
export const replicaCount = dhtChallengeOptions.bucketSize

/** Each round is one lookup. */
export const roundCount = 3
export const groupSizeMax = 32
/** Among fewer nodes, many lookups would end after one or two requests. */
export const nodeCount = 128
/** This many buttons fit on a phone. */
export const choiceCount = 4
/** A value earns this many points, and a request costs one. A lookup ends when it has nothing left to earn. */
export const requestsMax = 15

const requests = intBetween(0, requestsMax)
const count = intBetween(0, 1_000_000)

const move = variantOf({ ask: { seat: intBetween(0, nodeCount - 1) }, giveUp: {}, continue: {} })

/** `closest` counts the requests that went to the closest node that had not been asked yet. */
const lookup = record({ isFound: bool, requests, timeouts: requests, closest: requests })
export type LookupReport = Infer<typeof lookup>

const report = record({ lookups: list(lookup, roundCount) })

const tally = record({ lookups: count, found: count, requests: count, timeouts: count, closest: count })
export type Tally = Infer<typeof tally>

const outcome = record({
  /** Every lookup in which a player sent a request. */
  started: tally,
  /** The lookups in which a player found the value, and the same lookups as the protocol makes them. */
  players: tally,
  protocol: tally,
})

export const schemas = { move, message: schemasOf(protocol.schema).message, report, outcome }

export interface DhtParts {
  readonly move: Infer<typeof move>
  readonly message: Message<Kademlia>
  readonly report: Infer<typeof report>
  readonly outcome: Infer<typeof outcome>
  readonly sample: never
}
