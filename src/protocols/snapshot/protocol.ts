// A consistent global snapshot while payments go on: Chandy and Lamport, "Distributed Snapshots", 1985, on channels that keep
// the order; Lai and Yang, "On Distributed Snapshots", 1987, on channels that do not.

import type { PeerId, Ticket } from '../../core/ids.ts'
import type { Context, Durable, Protocol } from '../../core/protocol.ts'
import { protocolOptions } from '../../core/protocol-options.ts'
import { enumOf, intBetween } from '../../core/schema.ts'
import {
  type Channel,
  type ChannelItem,
  type Copy,
  coins,
  copiesMax,
  type Snapshot,
  unconfirmedMax,
  vocabulary,
} from './schemas.ts'

export interface SnapshotNode {
  saved: Durable<Snapshot>
  /** They get the result of the next count that ends. */
  readonly asking: Ticket<'count'>[]
  /** Where all must go back to: who asks for it, and the copies of those who have told. */
  search: { readonly ticket: Ticket<'goBack'>; readonly copies: Map<PeerId, readonly Copy[]> } | null
}

type SnapshotContext = Context<Snapshot>

export const options = protocolOptions({
  /** `call`: whoever hears the call counts, and nothing else. */
  method: [enumOf('call', 'chandyLamport', 'laiYang'), 'chandyLamport'],
  /** What each node has at first. */
  coins: [coins, 10],
  repeatMs: [intBetween(1, 600_000), 60_000],
})
export type SnapshotOptions = typeof options.defaultOptions

const emptyChannel: Channel = { sentCount: 0, unconfirmed: [], receivedCount: 0, receivedBeyond: new Set() }
const askingMax = 20

export const snapshotDecisions = {
  /** A channel that keeps the order: what comes too early is sent again. */
  isNext: (number: number, receivedCount: number): boolean => number === receivedCount + 1,

  /** What is sent again may have arrived. */
  isKnown: (number: number, { receivedCount, receivedBeyond }: Channel): boolean =>
    number <= receivedCount || receivedBeyond.has(number),

  /** Whoever hears of a count takes part, before anything else. The next one begins when all have done so. */
  isNewRound: (heard: number, own: number): boolean => heard === own + 1,

  /** Sent before the count, and received after it. */
  isOnTheWay: (sentInRound: number, ownRound: number): boolean => sentInRound < ownRound,

  /** Then the receiver has a coin that nobody has paid, and must go back further. */
  isOrphan: (received: number, sent: number): boolean => received > sent,

  /** Nothing from before the count can arrive any more. */
  isChannelDone: (markerNumber: number | undefined, receivedCount: number): boolean =>
    markerNumber !== undefined && markerNumber <= receivedCount,
}
export type SnapshotDecisions = typeof snapshotDecisions

export function snapshot(
  given: Partial<SnapshotOptions> = {},
  decisions = snapshotDecisions,
): Protocol<Snapshot, SnapshotNode> {
  const { method, coins, repeatMs } = { ...options.defaultOptions, ...given }

  return {
    name: 'snapshot',
    vocabulary,

    start(ctx, saved = { coins, round: 0, part: null, reports: new Map(), channels: new Map(), copies: [] }) {
      ctx.setTimer({ type: 'repeat' }, repeatMs)
      return { saved, asking: [], search: null }
    },

    onMessage: {
      payment(node, payment, from, ctx) {
        if (!receive(node, payment, from, ctx)) return
        const { coins, number, round } = payment
        const { part } = node.saved
        const isNoted = method !== 'call' && part !== null && decisions.isOnTheWay(round, node.saved.round)
        change(node, { coins: node.saved.coins + coins })
        if (isNoted) change(node, { part: { ...part, onTheWay: part.onTheWay + coins } })
        ctx.emit({ type: 'gotCoins', peer: from, coins, number, isNoted })
        finishPart(node, ctx)
      },

      marker(node, marker, from, ctx) {
        if (!receive(node, marker, from, ctx)) return
        const { part } = node.saved
        if (part !== null) change(node, { part: { ...part, markers: new Map(part.markers).set(from, marker.number) } })
        finishPart(node, ctx)
      },

      report(node, report, from, ctx) {
        if (!receive(node, report, from, ctx)) return
        dropConfirmed(node, from, report.receivedCount)
        if (report.round === node.saved.round) keepReport(node, from, report.coins, ctx)
        finishPart(node, ctx)
      },

      confirm(node, { receivedCount }, from, ctx) {
        if (dropConfirmed(node, from, receivedCount)) ctx.save(node.saved)
      },

      askCopies: (node, _message, from, ctx) => ctx.send(from, { type: 'tellCopies', copies: node.saved.copies }),

      tellCopies(node, { copies }, from, ctx) {
        if (node.search === null || !ctx.peers.includes(from)) return
        node.search.copies.set(from, copies)
        if (node.search.copies.size < ctx.peers.length) return
        const line = recoveryLine(new Map(node.search.copies).set(ctx.self, node.saved.copies))
        ctx.emit({ type: 'foundLine', line })
        ctx.answer(node.search.ticket, line)
        node.search = null
      },
    },

    onTimer: {
      repeat(node, _timer, ctx) {
        ctx.setTimer({ type: 'repeat' }, repeatMs)
        if (node.search !== null) ctx.broadcast({ type: 'askCopies' })
        for (const peer of ctx.peers)
          for (const item of channelOf(node, peer).unconfirmed.slice(0, 8)) ctx.send(peer, item)
      },
    },

    onRequest: {
      pay(node, { to, coins }, ticket, ctx) {
        if (!ctx.peers.includes(to)) return ctx.refuse(ticket, 'nobody has this name')
        if (coins > node.saved.coins) return ctx.refuse(ticket, 'not enough coins')
        // The rest is for markers and reports.
        if (channelOf(node, to).unconfirmed.length > unconfirmedMax / 2)
          return ctx.refuse(ticket, 'too many are waiting')
        change(node, { coins: node.saved.coins - coins })
        const number = send(node, to, { type: 'payment', coins }, ctx)
        ctx.emit({ type: 'paid', to, coins, number })
        ctx.save(node.saved)
        ctx.answer(ticket, undefined)
      },

      count(node, _ask, ticket, ctx) {
        if (node.asking.length === askingMax) return ctx.refuse(ticket, 'too many are waiting')
        node.asking.push(ticket)
        const isCounting = node.saved.round > 0 && node.saved.reports.size <= ctx.peers.length
        if (!isCounting) beginPart(node, node.saved.round + 1, ctx)
        finishPart(node, ctx)
      },

      saveCopy(node, _ask, ticket, ctx) {
        const { coins, channels, copies } = node.saved
        if (copies.length === copiesMax) return ctx.refuse(ticket, 'no room for another copy')
        const numbers = (latest: (channel: Channel) => number) =>
          new Map([...channels].map(([peer, channel]) => [peer, latest(channel)]))
        // What has overtaken a missing message is in the purse as well.
        const received = numbers(({ receivedCount, receivedBeyond }) => Math.max(receivedCount, ...receivedBeyond))
        const copy = { coins, sent: numbers(({ sentCount }) => sentCount), received }
        change(node, { copies: [...copies, copy] })
        ctx.save(node.saved)
        ctx.emit({ type: 'savedCopy', number: copies.length + 1 })
        ctx.answer(ticket, undefined)
      },

      goBack(node, _ask, ticket, ctx) {
        if (node.search !== null) return ctx.refuse(ticket, 'another one has asked already')
        node.search = { ticket, copies: new Map() }
        ctx.broadcast({ type: 'askCopies' })
      },
    },
  }

  /** The latest copies in which nobody has received what nobody has sent. Each step back may force others to go back too. */
  function recoveryLine(copies: ReadonlyMap<PeerId, readonly Copy[]>): ReadonlyMap<PeerId, number> {
    const line = new Map([...copies].map(([peer, { length }]) => [peer, length]))
    const countIn = (peer: PeerId, field: 'sent' | 'received', other: PeerId): number =>
      copies.get(peer)![line.get(peer)! - 1]?.[field].get(other) ?? 0
    const hasOrphan = (peer: PeerId): boolean =>
      [...copies.keys()].some(other =>
        decisions.isOrphan(countIn(peer, 'received', other), countIn(other, 'sent', peer)),
      )
    for (;;) {
      const orphaned = [...line.keys()].find(peer => line.get(peer)! > 0 && hasOrphan(peer))
      if (orphaned === undefined) return line
      line.set(orphaned, line.get(orphaned)! - 1)
    }
  }

  function change(node: SnapshotNode, changes: Partial<Durable<Snapshot>>): void {
    node.saved = { ...node.saved, ...changes }
  }

  function changeChannel(node: SnapshotNode, peer: PeerId, changes: Partial<Channel>): void {
    const channel = { ...channelOf(node, peer), ...changes }
    change(node, { channels: new Map(node.saved.channels).set(peer, channel) })
  }

  /** Returns whether there was any. */
  function dropConfirmed(node: SnapshotNode, peer: PeerId, receivedCount: number): boolean {
    const before = channelOf(node, peer).unconfirmed
    const unconfirmed = before.filter(({ number }) => number > receivedCount)
    if (unconfirmed.length < before.length) changeChannel(node, peer, { unconfirmed })
    return unconfirmed.length < before.length
  }

  function send(node: SnapshotNode, to: PeerId, item: Unsent, ctx: SnapshotContext): number {
    const { sentCount, unconfirmed } = channelOf(node, to)
    const message = { ...item, number: sentCount + 1, round: node.saved.round } as ChannelItem
    changeChannel(node, to, { sentCount: sentCount + 1, unconfirmed: [...unconfirmed, message] })
    ctx.send(to, message)
    return message.number
  }

  /** Each message is received once, and in order if the channel keeps it. Returns whether it is now. */
  function receive(
    node: SnapshotNode,
    { type, number, round }: ChannelItem,
    from: PeerId,
    ctx: SnapshotContext,
  ): boolean {
    if (!ctx.peers.includes(from)) return false
    const channel = channelOf(node, from)
    if (decisions.isKnown(number, channel)) {
      ctx.send(from, { type: 'confirm', receivedCount: channel.receivedCount })
      return false
    }
    if (method === 'chandyLamport' && !decisions.isNext(number, channel.receivedCount)) return false
    const receivedBeyond = new Set(channel.receivedBeyond).add(number)
    let { receivedCount } = channel
    while (receivedBeyond.delete(receivedCount + 1)) receivedCount++
    if (receivedBeyond.size > unconfirmedMax) return false
    changeChannel(node, from, { receivedCount, receivedBeyond })
    if ((type !== 'payment' || method === 'laiYang') && decisions.isNewRound(round, node.saved.round))
      beginPart(node, round, ctx)
    return true
  }

  /** Counts the own coins, and calls all others before anything else is sent to them. */
  function beginPart(node: SnapshotNode, round: number, ctx: SnapshotContext): void {
    const { coins } = node.saved
    change(node, { round, part: { coins, onTheWay: 0, markers: new Map() }, reports: new Map() })
    ctx.emit({ type: 'counted', coins })
    for (const peer of ctx.peers) send(node, peer, { type: 'marker' }, ctx)
  }

  /** Saves the node, after it has reported its part if that is complete. */
  function finishPart(node: SnapshotNode, ctx: SnapshotContext): void {
    const { part } = node.saved
    const isDone = (peer: PeerId) =>
      decisions.isChannelDone(part!.markers.get(peer), channelOf(node, peer).receivedCount)
    if (part !== null && (method === 'call' || [...ctx.peers].every(isDone))) {
      const coins = part.coins + part.onTheWay
      change(node, { part: null })
      for (const peer of ctx.peers)
        send(node, peer, { type: 'report', coins, receivedCount: channelOf(node, peer).receivedCount }, ctx)
      keepReport(node, ctx.self, coins, ctx)
    }
    ctx.save(node.saved)
  }

  function keepReport(node: SnapshotNode, from: PeerId, coins: number, ctx: SnapshotContext): void {
    change(node, { reports: new Map(node.saved.reports).set(from, coins) })
    if (node.saved.reports.size <= ctx.peers.length) return
    const sum = [...node.saved.reports.values()].reduce((sum, coins) => sum + coins, 0)
    if (node.asking.length > 0) ctx.emit({ type: 'summedUp', coins: sum })
    for (const ticket of node.asking.splice(0)) ctx.answer(ticket, sum)
  }
}

type Unsent<Item = ChannelItem> = Item extends ChannelItem ? Omit<Item, 'number' | 'round'> : never

export const channelOf = ({ saved }: SnapshotNode, peer: PeerId): Channel => saved.channels.get(peer) ?? emptyChannel
