// This file defines the snapshot lab's messages, timers, requests, events and saved state.

import {
  bool,
  empty,
  type Infer,
  intBetween,
  list,
  mapOf,
  nullable,
  type ProtocolSchema,
  peer,
  record,
  setOf,
  uint,
  variantOf,
} from '../../protocol.ts'

export const coins = intBetween(0, 1_000_000)
/** Small enough that the sum of all balances is exact. */
export const balanceMax = 2 ** 40
const balance = intBetween(0, balanceMax)

/** The number of rollbacks so far. Messages from earlier epochs are ignored. */
const epoch = uint

/** A message's sequence number on its channel, and the latest snapshot that its sender has recorded. */
const sent = { number: uint, round: uint, epoch }
const items = {
  payment: { ...sent, coins },
  /** Separates the messages sent before the sender's cut from those sent after it. */
  marker: sent,
  /**
   * The sender's recorded balance plus its channel state. It doubles as an acknowledgment, so that snapshots do not
   * fill the channel.
   */
  report: { ...sent, coins: balance, receivedCount: uint },
}
const channelItem = variantOf(items)
export type ChannelItem = Infer<typeof channelItem>

/** The limit on unacknowledged messages per channel. */
export const unconfirmedMax = 32

const channel = record({
  sentCount: uint,
  unconfirmed: list(channelItem, unconfirmedMax),
  /** We have every message up to `receivedCount`, plus those in `receivedBeyond`. */
  receivedCount: uint,
  receivedBeyond: setOf(uint),
  /** Running totals of the payments in each direction. */
  paidCoins: uint,
  gotCoins: uint,
})
export type Channel = Infer<typeof channel>

/** Our share of a snapshot, kept until every incoming channel has been recorded. */
const part = record({ coins: balance, onTheWay: balance, markers: mapOf(peer, uint) })

const perChannel = mapOf(peer, uint)
/** An uncoordinated checkpoint. `sent` and `received` hold each channel's latest sequence numbers. */
const copy = record({
  coins: balance,
  sent: perChannel,
  received: perChannel,
  paidCoins: perChannel,
  gotCoins: perChannel,
})
export type Copy = Infer<typeof copy>
export const copiesMax = 8
const copies = list(copy, copiesMax)

/** The checkpoint that each node rolls back to, and its resulting balance. */
const recovery = { epoch, line: mapOf(peer, uint), balances: mapOf(peer, balance) }

export const schema = {
  messages: {
    ...items,
    /** Acknowledges a retransmitted message. */
    confirm: { receivedCount: uint, epoch },
    requestCopies: {},
    tellCopies: { copies, epoch },
    rollBack: recovery,
  },
  timers: {
    /** Retransmits unacknowledged messages. */
    repeat: {},
  },
  requests: {
    pay: { request: { to: peer, coins }, response: empty },
    /** Takes a snapshot, and responds with its total. */
    count: { request: {}, response: uint },
    saveCopy: { request: {}, response: empty },
    /** Sent to the first node, which responds with the recovery line. Checkpoint 0 is the start of the epoch. */
    goBack: { request: {}, response: mapOf(peer, uint) },
  },
  events: {
    paid: { to: peer, coins, number: uint },
    /** `isNoted` means that the payment was recorded as channel state. */
    gotCoins: { peer, coins, number: uint, isNoted: bool },
    counted: { coins: balance },
    summedUp: { coins: uint },
    savedCopy: { number: uint },
    foundLine: { line: mapOf(peer, uint) },
    wentBack: { copy: uint, coins: balance, coinsBefore: balance, epoch },
  },
  durable: record({
    coins: balance,
    round: uint,
    part: nullable(part),
    reports: mapOf(peer, balance),
    channels: mapOf(peer, channel),
    copies,
    /** The latest rollback. */
    recovery: record(recovery),
  }),
} as const satisfies ProtocolSchema

export type Snapshot = typeof schema
