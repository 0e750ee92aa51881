// A replica of one Kafka partition. Followers fetch from the leader, whose high watermark marks what all in-sync
// replicas (ISR) have. See KIP-101 (truncation by leader epoch), KIP-497 (ISR changes) and KIP-966 (minimum ISR).

import type { HandlersOfRole, PeerId, RequestId } from '../../protocol.ts'
import { controller, firstPartitionState } from './controller.ts'
import type { PartitionedLogContext } from './options.ts'
import { type PartitionedLog, type ReplicaEntry, recordsMax, recordsPerPollMax, type SavedByRole } from './schemas.ts'

export interface Replica {
  readonly role: 'replica'
  saved: SavedByRole<'replica'>
  /** Leader only: each follower's log end offset. */
  endOffsets: Map<PeerId, number>
  /** Leader only: when each follower was last fully caught up. */
  readonly caughtUpMs: Map<PeerId, number>
  /** Leader only: the producers that are waiting for the high watermark, by offset. */
  readonly waiting: Map<number, RequestId<'append'>>
}

export const replicaHandlers: HandlersOfRole<PartitionedLog, Replica, PartitionedLogContext> = {
  start(ctx, durable) {
    ctx.setTimer({ type: 'poll' }, ctx.options.pollMs)
    const state = firstPartitionState(ctx.initialMembers)
    const saved = durable ?? { type: 'replica', state, proposal: null, entries: [], highWatermark: 0 }
    return { role: 'replica', saved, endOffsets: new Map(), caughtUpMs: new Map(), waiting: new Map() }
  },

  onRequest: {
    append(node, { name }, requestId, ctx) {
      const { state, entries } = node.saved
      const reason = reasonToRefuse(node, ctx)
      if (reason === null) save(node, { entries: [...entries, { name, epoch: state.epoch }] }, ctx)
      if (ctx.options.acks === 'none') {
        // This reply models the producer's own "sent" status. It says nothing about the record's fate.
        ctx.respond(requestId, { offset: null })
        if (!isLeader(node, ctx)) ctx.emit({ type: 'discarded', name })
      } else if (reason !== null) {
        ctx.refuse(requestId, reason)
        if (reason === tooFewInSync) ctx.emit({ type: 'rejected', name })
      } else if (ctx.options.acks === 'leader') acknowledge(node, entries.length, requestId, ctx)
      else node.waiting.set(entries.length, requestId)
      if (reason === null) advanceHighWatermark(node, ctx)
    },

    read(node, _request, requestId, ctx) {
      if (!isLeader(node, ctx)) return ctx.refuse(requestId, notLeader)
      const { entries, highWatermark } = node.saved
      const readable = ctx.decisions.readable(entries, highWatermark)
      ctx.respond(
        requestId,
        readable.map(({ name }) => name),
      )
    },
  },

  onTimer: {
    poll(node, _timer, ctx) {
      ctx.setTimer({ type: 'poll' }, ctx.options.pollMs)
      if (isLeader(node, ctx)) removeLaggards(node, ctx)
      else fetchEntries(node, ctx)
      ctx.call(controller, { type: 'heartbeat', proposal: node.saved.proposal })
    },
  },

  onCall: {
    fetch(node, { epoch, offset, lastEpoch }, caller, ctx) {
      const { state, entries } = node.saved
      if (!isLeader(node, ctx) || !ctx.decisions.mayFetch(epoch, state.epoch)) return // One of us has missed an election.
      if (!ctx.decisions.isPrefix(entries, offset, lastEpoch)) {
        const common = entriesUpToEpoch(entries, lastEpoch)
        const divergence = { epoch: lastEpochOf(common), offset: common.length }
        return ctx.reply(caller, { divergence, entries: [], highWatermark: 0 })
      }
      noteProgress(node, caller.peer, offset, ctx)
      const { highWatermark } = node.saved
      ctx.reply(caller, { divergence: null, entries: entries.slice(offset, offset + recordsPerPollMax), highWatermark })
    },
  },

  onReply: {
    heartbeat(node, state, _call, ctx) {
      if (state === null || state.version <= node.saved.state.version) return
      const isNewEpoch = state.epoch !== node.saved.state.epoch
      save(node, { state, proposal: null }, ctx)
      if (isNewEpoch) {
        node.endOffsets = ctx.decisions.endOffsetsInNewEpoch(node.endOffsets)
        node.caughtUpMs.clear()
        abandonWaiting(node, notLeader, ctx)
        if (isLeader(node, ctx)) ctx.emit({ type: 'becameLeader', epoch: state.epoch })
      }
      if (!hasEnoughInSync(node, ctx)) abandonWaiting(node, tooFewInSync, ctx)
      if (isLeader(node, ctx)) advanceHighWatermark(node, ctx)
    },

    fetch(node, response, { request }, ctx) {
      const { state, entries: own, highWatermark: before } = node.saved
      const isCurrent =
        request.epoch === state.epoch && request.offset === own.length && request.lastEpoch === lastEpochOf(own)
      if (response === null || !isCurrent) return
      const { divergence } = response
      const entries =
        divergence === null
          ? [...own, ...response.entries].slice(0, recordsMax)
          : entriesUpToEpoch(own, divergence.epoch).slice(0, divergence.offset)
      const highWatermark = Math.min(Math.max(before, response.highWatermark), entries.length)
      if (entries.length === own.length && highWatermark === before) return
      save(node, { entries, highWatermark }, ctx)
      if (entries.length < own.length) ctx.emit({ type: 'truncated', number: entries.length + 1 })
      if (entries.length !== own.length) fetchEntries(node, ctx) // The next fetch reports our new offset.
    },
  },
}

function reasonToRefuse(node: Replica, ctx: PartitionedLogContext): string | null {
  if (!isLeader(node, ctx)) return notLeader
  if (node.saved.entries.length === recordsMax) return 'the partition is full'
  return ctx.options.acks === 'all' && !hasEnoughInSync(node, ctx) ? tooFewInSync : null
}

function hasEnoughInSync({ saved }: Replica, ctx: PartitionedLogContext): boolean {
  return ctx.decisions.hasEnoughInSync(saved.state.inSync.length, ctx.options.inSyncMin)
}

function advanceHighWatermark(node: Replica, ctx: PartitionedLogContext): void {
  if (!hasEnoughInSync(node, ctx)) return
  const { state, proposal, entries } = node.saved
  const followers = ctx.decisions
    .replicasToAwait(state.inSync, proposal?.inSync ?? [])
    .filter(peer => peer !== ctx.self)
  const endOffsets = [entries.length, ...followers.map(peer => node.endOffsets.get(peer) ?? 0)]
  const highWatermark = ctx.decisions.highWatermarkOf(endOffsets)
  if (highWatermark <= node.saved.highWatermark) return
  save(node, { highWatermark }, ctx)
  for (const [offset, requestId] of node.waiting) if (offset < highWatermark) acknowledge(node, offset, requestId, ctx)
}

function removeLaggards(node: Replica, ctx: PartitionedLogContext): void {
  const { inSync } = node.saved.state
  for (const peer of inSync) if (!node.caughtUpMs.has(peer)) node.caughtUpMs.set(peer, ctx.nowMs)
  const remaining = inSync.filter(
    peer =>
      peer === ctx.self ||
      !ctx.decisions.isLagging(ctx.nowMs - node.caughtUpMs.get(peer)!, ctx.options.replicaTimeoutMs),
  )
  if (remaining.length < inSync.length) propose(node, remaining, ctx)
}

function noteProgress(node: Replica, follower: PeerId, offset: number, ctx: PartitionedLogContext): void {
  const { state, entries, highWatermark } = node.saved
  node.endOffsets.set(follower, Math.max(offset, node.endOffsets.get(follower) ?? 0))
  const epochStartOffset = entriesUpToEpoch(entries, state.epoch - 1).length
  const isJoining =
    !state.inSync.includes(follower) && ctx.decisions.mayJoin(offset, { highWatermark, epochStartOffset })
  if (isJoining || offset === entries.length) node.caughtUpMs.set(follower, ctx.nowMs)
  if (isJoining) propose(node, [...state.inSync, follower], ctx)
  advanceHighWatermark(node, ctx)
}

const notLeader = 'another replica leads'
const tooFewInSync = 'too few replicas are in sync'

const isLeader = ({ saved }: Replica, ctx: PartitionedLogContext): boolean => saved.state.leader === ctx.self

const lastEpochOf = (entries: readonly ReplicaEntry[]): number => entries.at(-1)?.epoch ?? 0

const entriesUpToEpoch = (entries: readonly ReplicaEntry[], epochMax: number): readonly ReplicaEntry[] =>
  entries.filter(({ epoch }) => epoch <= epochMax)

function save(node: Replica, changes: Partial<Replica['saved']>, ctx: PartitionedLogContext): void {
  node.saved = { ...node.saved, ...changes }
  ctx.save(node.saved)
}

function fetchEntries({ saved: { state, entries } }: Replica, ctx: PartitionedLogContext): void {
  ctx.call(state.leader, { type: 'fetch', epoch: state.epoch, offset: entries.length, lastEpoch: lastEpochOf(entries) })
}

/** Only one ISR change can be pending. Every heartbeat repeats it until the controller replies with a newer version. */
function propose(node: Replica, inSync: readonly PeerId[], ctx: PartitionedLogContext): void {
  if (node.saved.proposal === null) save(node, { proposal: { version: node.saved.state.version, inSync } }, ctx)
}

function acknowledge(node: Replica, offset: number, requestId: RequestId<'append'>, ctx: PartitionedLogContext): void {
  node.waiting.delete(offset)
  ctx.respond(requestId, { offset })
  ctx.emit({ type: 'acknowledged', name: node.saved.entries[offset]!.name })
}

/** The outcome is unknown, because these records stay in the log and may still be committed. */
function abandonWaiting(node: Replica, reason: string, ctx: PartitionedLogContext): void {
  for (const requestId of node.waiting.values()) ctx.abandon(requestId, reason)
  node.waiting.clear()
}
