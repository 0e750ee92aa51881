// Leader-follower replication with a configurable commit rule, and failover that does not need a majority. Kleppmann,
// "Designing Data-Intensive Applications", chapter 5. The chain topology is in chain.ts.

import { defineProtocol, peerId } from '../../protocol.ts'
import { chainHandlers, firstChain, isHead, isTail, masterOf, propagate, startInChain } from './chain.ts'
import { leaderFollowerDecisions, type Progress } from './decision-functions.ts'
import { compareEpochs } from './epoch.ts'
import { confirm, type LeaderFollowerContext, type LeaderFollowerNode, respondToReads, save } from './node-state.ts'
import { options } from './options.ts'
import { type Epoch, entriesMax, type LogEntry, schema } from './schemas.ts'

const readsMax = 20
/** A follower is out of sync after this many replication intervals without an ACK. */
const silentIntervals = 3

export const leaderFollower = defineProtocol({
  name: 'leader-follower',
  schema,
  options,
  decisions: leaderFollowerDecisions,
  callTimeoutMs: options => Math.ceil(options.leaderTimeoutMs / 4),

  start(ctx, durable): LeaderFollowerNode {
    const chain = ctx.options.topology === 'chain' ? firstChain(ctx) : null
    const saved = durable ?? { epoch: { number: 1, leader: peerId('n1') }, log: [], confirmedCount: 0, chain }
    const node: LeaderFollowerNode = {
      saved,
      copiedCounts: new Map(),
      answeredMs: new Map(),
      leftBehind: new Set(),
      writes: new Map(),
      reads: [],
      failover: null,
      isMaster: chain !== null && ctx.self === masterOf(ctx),
      missedHeartbeats: new Map(),
      knowsChain: durable === undefined,
      hasCaughtUp: false,
    }
    if (saved.chain !== null) startInChain(node, ctx)
    else if (saved.epoch.leader === ctx.self) ctx.setTimer({ type: 'sendCopies' }, ctx.options.copyIntervalMs)
    else expectLeader(ctx)
    return node
  },

  onMessage: {
    ...chainHandlers.onMessage,

    copy(node, { epoch, start, entries, confirmedCount }, from, ctx) {
      if (node.saved.chain !== null) return // A chain has no leader.
      const order = compareEpochs(epoch, node.saved.epoch)
      if (order < 0 || epoch.leader !== from || (order > 0 && start > 0)) return // The sender is deposed, or the batch is partial.
      if (order > 0) {
        follow(node, epoch, entries, ctx)
      } else if (start + entries.length > node.saved.log.length && start <= node.saved.log.length) {
        save(node, { log: ctx.decisions.logAfter(node.saved.log, start, entries) }, ctx)
      }
      node.failover = null
      expectLeader(ctx)
      const count = node.saved.log.length
      ctx.send(from, { type: 'copied', epoch, count })
      confirm(node, Math.min(confirmedCount, count), ctx)
    },

    copied(node, { epoch, count }, from, ctx) {
      if (!isLeader(node, ctx) || compareEpochs(epoch, node.saved.epoch) !== 0) return
      node.copiedCounts.set(from, Math.max(count, node.copiedCounts.get(from) ?? 0))
      node.answeredMs.set(from, ctx.nowMs)
      if (count === node.saved.log.length) node.leftBehind.delete(from)
      confirmCopied(node, ctx)
    },
  },

  onCall: {
    getProgress: (node, _request, caller, ctx) => ctx.reply(caller, progressOf(node)),
  },

  onReply: {
    getProgress(node, progress, { peer }, ctx) {
      if (node.failover === null) return // We have heard from a leader in the meantime.
      const own = progressOf(node)
      const isBehind = progress !== null && ctx.decisions.isMoreUpToDate(progress, own)
      const isEqual = progress !== null && !isBehind && !ctx.decisions.isMoreUpToDate(own, progress)
      if (isBehind || (isEqual && peer < ctx.self)) node.failover.isMostUpToDate = false
      node.failover.missingResponses--
      if (node.failover.missingResponses > 0) return
      if (node.failover.isMostUpToDate) lead(node, ctx)
      node.failover = null
    },
  },

  onTimer: {
    ...chainHandlers.onTimer,

    sendCopies(node, _timer, ctx) {
      if (!isLeader(node, ctx)) return
      sendCopies(node, ctx)
      if (ctx.options.waitFor === 'inSync') leaveBehind(node, ctx)
    },

    leaderTimeout(node, _timer, ctx) {
      expectLeader(ctx)
      if (ctx.peers.length === 0) return lead(node, ctx)
      node.failover = { missingResponses: ctx.peers.length, isMostUpToDate: true }
      for (const peer of ctx.peers) ctx.call(peer, { type: 'getProgress' })
    },

    readTimeout(node, _timer, ctx) {
      for (const { requestId } of node.reads.splice(0)) ctx.refuse(requestId, 'this server lags behind')
    },
  },

  onRequest: {
    write(node, { author, isImportant }, requestId, ctx) {
      const { chain } = node.saved
      if (chain === null && !isLeader(node, ctx)) return ctx.refuse(requestId, 'another server leads')
      if (chain !== null && !isHead(chain, ctx)) return ctx.refuse(requestId, 'this is not the head')
      if (node.saved.log.length === entriesMax) return ctx.refuse(requestId, 'there is no room')
      save(node, { log: [...node.saved.log, { author, isImportant }] }, ctx)
      node.writes.set(node.saved.log.length, requestId)
      if (chain !== null) return propagate(node, chain, node.saved.log.length - 1, ctx)
      if (ctx.options.waitFor !== 'none') sendCopies(node, ctx)
      confirmCopied(node, ctx)
    },

    read(node, { atLeast }, requestId, ctx) {
      const { chain } = node.saved
      if (chain !== null && !ctx.decisions.servesReads(isTail(node, chain, ctx), node.knowsChain))
        return ctx.refuse(requestId, 'this is not the tail')
      if (node.reads.length === readsMax) return ctx.refuse(requestId, 'too many are waiting')
      node.reads.push({ requestId, atLeast })
      respondToReads(node, ctx)
      if (node.reads[0]?.requestId === requestId) ctx.setTimer({ type: 'readTimeout' }, ctx.options.leaderTimeoutMs)
    },

    promote(node, _request, requestId, ctx) {
      if (node.saved.chain !== null) return ctx.refuse(requestId, 'the master decides')
      if (!isLeader(node, ctx)) lead(node, ctx)
      ctx.respond(requestId, node.saved.epoch.number)
    },
  },
})

function expectLeader(ctx: LeaderFollowerContext): void {
  if (ctx.options.takeover === 'automatic') ctx.setTimer({ type: 'leaderTimeout' }, ctx.options.leaderTimeoutMs)
}

function lead(node: LeaderFollowerNode, ctx: LeaderFollowerContext): void {
  save(node, { epoch: { number: node.saved.epoch.number + 1, leader: ctx.self } }, ctx)
  ctx.emit({ type: 'leads', epoch: node.saved.epoch.number, count: node.saved.log.length })
  ctx.cancelTimer({ type: 'leaderTimeout' })
  node.copiedCounts.clear()
  node.answeredMs.clear()
  node.leftBehind.clear()
  sendCopies(node, ctx)
  confirmCopied(node, ctx)
}

/** Adopts a new leader's log. Any writes that the new log lacks are lost, even if they were acknowledged. */
function follow(node: LeaderFollowerNode, epoch: Epoch, copied: readonly LogEntry[], ctx: LeaderFollowerContext): void {
  const own = node.saved.log
  const firstDifference = own.findIndex((entry, index) => copied[index]?.author !== entry.author)
  const lost = firstDifference < 0 ? 0 : own.length - firstDifference
  if (isLeader(node, ctx)) ctx.emit({ type: 'stepsDown', leader: epoch.leader, lost })
  for (const requestId of node.writes.values()) ctx.abandon(requestId, 'another server leads')
  node.writes.clear()
  const confirmedCount = Math.min(node.saved.confirmedCount, own.length - lost)
  save(node, { epoch, log: ctx.decisions.logAfter(own, 0, copied), confirmedCount }, ctx)
}

function sendCopies(node: LeaderFollowerNode, ctx: LeaderFollowerContext): void {
  ctx.setTimer({ type: 'sendCopies' }, ctx.options.copyIntervalMs)
  const { epoch, log, confirmedCount } = node.saved
  for (const peer of ctx.peers) {
    const start = node.copiedCounts.get(peer) ?? 0
    ctx.send(peer, { type: 'copy', epoch, start, entries: log.slice(start), confirmedCount })
  }
}

/** Drops silent followers from the in-sync set. They rejoin it once they have caught up. */
function leaveBehind(node: LeaderFollowerNode, ctx: LeaderFollowerContext): void {
  for (const peer of ctx.peers) {
    const answeredMs = node.answeredMs.get(peer) ?? ctx.nowMs
    node.answeredMs.set(peer, answeredMs)
    if (ctx.nowMs - answeredMs < silentIntervals * ctx.options.copyIntervalMs || node.leftBehind.has(peer)) continue
    node.leftBehind.add(peer)
    ctx.emit({ type: 'leavesBehind', peer })
  }
  confirmCopied(node, ctx)
}

/** A write commits once enough followers have stored it and all earlier writes have committed. */
function confirmCopied(node: LeaderFollowerNode, ctx: LeaderFollowerContext): void {
  const followers = [...ctx.peers].filter(peer => !node.leftBehind.has(peer))
  const isCopied = (entry: LogEntry, index: number): boolean => {
    const copies = followers.filter(peer => (node.copiedCounts.get(peer) ?? 0) > index).length
    return copies >= ctx.decisions.copiesNeeded(ctx.options.waitFor, entry, followers.length)
  }
  const missing = node.saved.log.findIndex(
    (entry, index) => index >= node.saved.confirmedCount && !isCopied(entry, index),
  )
  confirm(node, missing < 0 ? node.saved.log.length : missing, ctx)
}

const progressOf = ({ saved }: LeaderFollowerNode): Progress => ({ epoch: saved.epoch, count: saved.log.length })

const isLeader = ({ saved }: LeaderFollowerNode, ctx: LeaderFollowerContext): boolean =>
  saved.chain === null && saved.epoch.leader === ctx.self
