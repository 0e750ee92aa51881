// This protocol records a consistent global snapshot while payments continue. Chandy-Lamport ("Distributed Snapshots",
// 1985) needs FIFO channels, and Lai-Yang ("On Distributed Snapshots", 1987) does not.

import { type Context, type Durable, defineProtocol, type PeerId } from '../../protocol.ts'
import {
  channelOf,
  epochOf,
  initialState,
  options,
  type Recovery,
  type SnapshotDecisions,
  type SnapshotNode,
  type SnapshotOptions,
  snapshotDecisions,
} from './node-state.ts'
import { balancesAt, copyOf, recoveryLine } from './rollback-recovery.ts'
import { type Channel, type ChannelItem, copiesMax, type Snapshot, schema, unconfirmedMax } from './schemas.ts'

type SnapshotContext = Context<Snapshot, SnapshotOptions, SnapshotDecisions>

const askingMax = 20

/** A single node coordinates rollbacks, so that no two of them share an epoch. */
const coordinatorOf = (ctx: SnapshotContext): PeerId | undefined => ctx.initialMembers[0]

export const snapshot = defineProtocol({
  name: 'snapshot',
  schema,
  options,
  decisions: snapshotDecisions,

  start(ctx, saved = initialState(ctx.options.coins)): SnapshotNode {
    ctx.setTimer({ type: 'repeat' }, ctx.options.repeatMs)
    return { saved, asking: [], search: null }
  },

  onMessage: {
    payment(node, payment, from, ctx) {
      if (!receive(node, payment, from, ctx)) return
      const { coins, number, round } = payment
      const { part } = node.saved
      const isNoted =
        ctx.options.method !== 'call' && part !== null && ctx.decisions.isInTransit(round, node.saved.round)
      change(node, { coins: node.saved.coins + coins })
      changeChannel(node, from, { gotCoins: channelOf(node, from).gotCoins + coins })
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

    confirm(node, { receivedCount, epoch }, from, ctx) {
      if (epoch === epochOf(node) && dropConfirmed(node, from, receivedCount)) ctx.save(node.saved)
    },

    requestCopies: (node, _message, from, ctx) =>
      ctx.send(from, { type: 'tellCopies', copies: node.saved.copies, epoch: epochOf(node) }),

    tellCopies(node, { copies, epoch }, from, ctx) {
      if (node.search === null || !ctx.peers.includes(from) || epoch !== epochOf(node)) return
      node.search.copies.set(from, copies)
      if (node.search.copies.size < ctx.peers.length) return
      const all = new Map(node.search.copies).set(ctx.self, node.saved.copies)
      const line = recoveryLine(all, ctx.decisions.isOrphan)
      const balances = balancesAt(line, all, peer => node.saved.recovery.balances.get(peer) ?? ctx.options.coins)
      ctx.emit({ type: 'foundLine', line })
      ctx.broadcast({ type: 'rollBack', epoch: epoch + 1, line, balances })
      rollBack(node, { epoch: epoch + 1, line, balances }, ctx)
      ctx.respond(node.search.requestId, line)
      node.search = null
    },

    rollBack(node, { type: _, ...recovery }, from, ctx) {
      if (from === coordinatorOf(ctx) && recovery.epoch > epochOf(node)) rollBack(node, recovery, ctx)
    },
  },

  onTimer: {
    repeat(node, _timer, ctx) {
      ctx.setTimer({ type: 'repeat' }, ctx.options.repeatMs)
      if (ctx.self === coordinatorOf(ctx) && epochOf(node) > 0)
        ctx.broadcast({ type: 'rollBack', ...node.saved.recovery })
      if (node.search !== null) ctx.broadcast({ type: 'requestCopies' })
      for (const peer of ctx.peers)
        for (const item of channelOf(node, peer).unconfirmed.slice(0, 8)) ctx.send(peer, item)
    },
  },

  onRequest: {
    pay(node, { to, coins }, requestId, ctx) {
      if (!ctx.peers.includes(to)) return ctx.refuse(requestId, 'nobody has this name')
      if (coins > node.saved.coins) return ctx.refuse(requestId, 'not enough coins')
      // The rest of the buffer is reserved for markers and reports.
      if (channelOf(node, to).unconfirmed.length > unconfirmedMax / 2)
        return ctx.refuse(requestId, 'too many are waiting')
      change(node, { coins: node.saved.coins - coins })
      changeChannel(node, to, { paidCoins: channelOf(node, to).paidCoins + coins })
      const number = send(node, to, { type: 'payment', coins }, ctx)
      ctx.emit({ type: 'paid', to, coins, number })
      ctx.save(node.saved)
      ctx.respond(requestId, undefined)
    },

    count(node, _request, requestId, ctx) {
      if (node.asking.length === askingMax) return ctx.refuse(requestId, 'too many are waiting')
      node.asking.push(requestId)
      const isCounting = node.saved.round > 0 && node.saved.reports.size <= ctx.peers.length
      if (!isCounting) beginPart(node, node.saved.round + 1, ctx)
      finishPart(node, ctx)
    },

    saveCopy(node, _request, requestId, ctx) {
      const { copies } = node.saved
      if (copies.length === copiesMax) return ctx.refuse(requestId, 'no room for another copy')
      change(node, { copies: [...copies, copyOf(node.saved, ctx.decisions.latestReceived)] })
      ctx.save(node.saved)
      ctx.emit({ type: 'savedCopy', number: copies.length + 1 })
      ctx.respond(requestId, undefined)
    },

    goBack(node, _request, requestId, ctx) {
      if (ctx.self !== coordinatorOf(ctx)) return ctx.refuse(requestId, 'only the first node can do this')
      if (node.search !== null) return ctx.refuse(requestId, 'another one has asked already')
      node.search = { requestId, copies: new Map() }
      ctx.broadcast({ type: 'requestCopies' })
    },
  },
})

/** Undoes everything since the checkpoint. A snapshot that clients are waiting for starts over. */
function rollBack(node: SnapshotNode, recovery: Recovery, ctx: SnapshotContext): void {
  const [copy, coins] = [recovery.line.get(ctx.self), recovery.balances.get(ctx.self)]
  if (copy === undefined || coins === undefined) return // We joined after the recovery line was computed.
  ctx.emit({ type: 'wentBack', copy, coins, coinsBefore: node.saved.coins, epoch: recovery.epoch })
  node.saved = initialState(coins, recovery)
  if (node.asking.length > 0) beginPart(node, 1, ctx)
  finishPart(node, ctx)
}

function change(node: SnapshotNode, changes: Partial<Durable<Snapshot>>): void {
  node.saved = { ...node.saved, ...changes }
}

function changeChannel(node: SnapshotNode, peer: PeerId, changes: Partial<Channel>): void {
  const channel = { ...channelOf(node, peer), ...changes }
  change(node, { channels: new Map(node.saved.channels).set(peer, channel) })
}

/** Discards acknowledged messages and returns whether there were any. */
function dropConfirmed(node: SnapshotNode, peer: PeerId, receivedCount: number): boolean {
  const before = channelOf(node, peer).unconfirmed
  const unconfirmed = before.filter(({ number }) => number > receivedCount)
  if (unconfirmed.length < before.length) changeChannel(node, peer, { unconfirmed })
  return unconfirmed.length < before.length
}

function send(node: SnapshotNode, to: PeerId, item: Unsent, ctx: SnapshotContext): number {
  const { sentCount, unconfirmed } = channelOf(node, to)
  const message = { ...item, number: sentCount + 1, round: node.saved.round, epoch: epochOf(node) } as ChannelItem
  changeChannel(node, to, { sentCount: sentCount + 1, unconfirmed: [...unconfirmed, message] })
  ctx.send(to, message)
  return message.number
}

/** Returns whether to process this message now. Each message is accepted once, and in order if we enforce FIFO. */
function receive(
  node: SnapshotNode,
  { type, number, round, epoch }: ChannelItem,
  from: PeerId,
  ctx: SnapshotContext,
): boolean {
  if (!ctx.peers.includes(from)) return false
  if (epoch !== epochOf(node)) return false // The message is obsolete, or it is early and will be retransmitted.
  const channel = channelOf(node, from)
  if (ctx.decisions.isKnown(number, channel)) {
    ctx.send(from, { type: 'confirm', receivedCount: channel.receivedCount, epoch })
    return false
  }
  if (
    ctx.options.method === 'chandyLamport' &&
    ctx.options.checksOrder &&
    !ctx.decisions.isNext(number, channel.receivedCount)
  )
    return false
  const receivedBeyond = new Set(channel.receivedBeyond).add(number)
  let { receivedCount } = channel
  while (receivedBeyond.delete(receivedCount + 1)) receivedCount++
  if (receivedBeyond.size > unconfirmedMax) return false
  changeChannel(node, from, { receivedCount, receivedBeyond })
  if ((type !== 'payment' || ctx.options.method === 'laiYang') && ctx.decisions.isNewRound(round, node.saved.round))
    beginPart(node, round, ctx)
  return true
}

/** The marker-sending rule: record our state, then send a marker on every channel before any other message. */
function beginPart(node: SnapshotNode, round: number, ctx: SnapshotContext): void {
  const { coins } = node.saved
  change(node, { round, part: { coins, onTheWay: 0, markers: new Map() }, reports: new Map() })
  ctx.emit({ type: 'counted', coins })
  for (const peer of ctx.peers) send(node, peer, { type: 'marker' }, ctx)
}

/** Reports our share of the snapshot if all our channels are recorded and saves our state. */
function finishPart(node: SnapshotNode, ctx: SnapshotContext): void {
  const { part } = node.saved
  const isDone = (peer: PeerId) =>
    ctx.decisions.isChannelDone(part!.markers.get(peer), channelOf(node, peer).receivedCount)
  if (part !== null && (ctx.options.method === 'call' || [...ctx.peers].every(isDone))) {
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
  for (const requestId of node.asking.splice(0)) ctx.respond(requestId, sum)
}

type Unsent<Item = ChannelItem> = Item extends ChannelItem ? Omit<Item, 'number' | 'round' | 'epoch'> : never
