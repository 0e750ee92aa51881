// The messages, timers, requests and events of global snapshots, and what a node saves.

import type { Vocabulary } from '../../core/protocol.ts'
import {
  bool,
  empty,
  type Infer,
  intBetween,
  list,
  mapOf,
  nullable,
  peer,
  record,
  setOf,
  uint,
  variantOf,
} from '../../core/schema.ts'

export const coins = intBetween(0, 1_000_000)
/** So few that the sum of all purses is exact. */
const purse = intBetween(0, 2 ** 40)

/** The number of the message on its channel, and that of the latest count in which its sender took part. */
const sent = { number: uint, round: uint }
const items = {
  payment: { ...sent, coins },
  /** The call to count, called marker by Chandy and Lamport. */
  marker: sent,
  /** What the sender had, and what was on its way to it. It also confirms, so that counts do not fill the channel. */
  report: { ...sent, coins: purse, receivedCount: uint },
}
export const channelItem = variantOf(items)
export type ChannelItem = Infer<typeof channelItem>

/** Not received yet, as far as the sender knows. */
export const unconfirmedMax = 32

export const channel = record({
  sentCount: uint,
  unconfirmed: list(channelItem, unconfirmedMax),
  /** All up to this number have been received, and these beyond. */
  receivedCount: uint,
  receivedBeyond: setOf(uint),
})
export type Channel = Infer<typeof channel>

/** One's own part of a count, until the call has come in on every channel. */
const part = record({ coins: purse, onTheWay: purse, markers: mapOf(peer, uint) })

/** What a node has saved on its own, without asking anybody: its purse, and the numbers of the latest messages sent and received. */
const copy = record({ coins: purse, sent: mapOf(peer, uint), received: mapOf(peer, uint) })
export type Copy = Infer<typeof copy>
export const copiesMax = 8
const copies = list(copy, copiesMax)

export const vocabulary = {
  messages: {
    ...items,
    /** The answer to a message that arrives again. */
    confirm: { receivedCount: uint },
    askCopies: {},
    tellCopies: { copies },
  },
  timers: {
    /** Sends again what may have been lost. */
    repeat: {},
  },
  requests: {
    pay: { ask: { to: peer, coins }, answer: empty },
    /** Answered with the number of all coins. */
    count: { ask: {}, answer: uint },
    saveCopy: { ask: {}, answer: empty },
    /** Answered with the copy to which each node must go back after a crash; 0 is the beginning. */
    goBack: { ask: {}, answer: mapOf(peer, uint) },
  },
  events: {
    paid: { to: peer, coins, number: uint },
    /** `isNoted`: it was on its way during the count. */
    gotCoins: { peer, coins, number: uint, isNoted: bool },
    counted: { coins: purse },
    summedUp: { coins: uint },
    savedCopy: { number: uint },
    foundLine: { line: mapOf(peer, uint) },
  },
  durable: record({
    coins: purse,
    round: uint,
    part: nullable(part),
    reports: mapOf(peer, purse),
    channels: mapOf(peer, channel),
    copies,
  }),
} as const satisfies Vocabulary

export type Snapshot = typeof vocabulary
