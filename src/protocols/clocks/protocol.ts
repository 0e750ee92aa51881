// Nodes broadcast messages and sort them by timestamp. The timestamps come from physical clocks, Lamport clocks (1978),
// hybrid logical clocks (Kulkarni et al., 2014) or TrueTime intervals (Corbett et al., "Spanner", 2012).

import { dominates } from '../../algorithms.ts'
import { type Context, defineProtocol, type PeerId, type RequestId } from '../../protocol.ts'
import { agreedOffset, averageOffsetMs, type ClockDifference } from './clock-synchronization.ts'
import {
  type ClocksDecisions,
  type ClocksNode,
  type ClocksOptions,
  clocksDecisions,
  isLater,
  options,
  timeServer,
} from './node-state.ts'
import { type Clocks, messagesMax, type StampedMessage, schema, type Timestamp } from './schemas.ts'

type ClocksContext = Context<Clocks, ClocksOptions, ClocksDecisions>

/** A message is identified by its author and the author's event number. */
type MessageId = Pick<StampedMessage, 'author' | 'vector'>
export const numberOf = ({ author, vector }: MessageId): number => vector.get(author) ?? 0

export const clocks = defineProtocol({
  name: 'clocks',
  schema,
  options,
  decisions: clocksDecisions,

  start(ctx, saved = { messages: [], timestamp: { time: 0, count: 0 }, vector: new Map() }): ClocksNode {
    ctx.setTimer({ type: 'repeat' }, ctx.options.repeatMs)
    if (ctx.options.setBy !== 'nobody') ctx.setTimer({ type: 'synchronize' }, ctx.options.synchronizeMs)
    const lastSet = { number: saved.vector.get(ctx.self) ?? 0, clockMs: 0, errorMaxMs: 0 }
    return { saved, unpublished: new Map(), correctionMs: 0, lastSet, askedMs: null, offsets: new Map() }
  },

  onMessage: {
    messages(node, { messages, timestamp, vector }, from, ctx) {
      const unknown = messages.filter(message => !node.saved.messages.some(known => isSameMessage(known, message)))
      if (unknown.length === 0 || !ctx.peers.includes(from)) return
      if (isTooFarAhead(node, timestamp, ctx)) return ctx.emit({ type: 'refusedTime', peer: from })
      if (!keep(node, unknown, ctx)) return // All of these messages are too old to keep.
      tick(node, { timestamp, vector }, ctx)
      ctx.save(node.saved)
      ctx.emit({ type: 'heard', text: unknown.at(-1)!.text, ...readingOf(node) })
    },

    askTime(node, { sentMs, ...heard }, from, ctx) {
      if (ctx.options.setBy === 'nobody') return
      showTime(node, heard, ctx)
      ctx.send(from, { type: 'tellTime', sentMs, clockMs: clockOf(node, ctx), ...readingOf(node) })
    },

    tellTime(node, { sentMs, clockMs, ...heard }, from, ctx) {
      if (ctx.options.setBy === 'nobody' || !ctx.peers.includes(from)) return
      if (!ctx.decisions.isAwaited(sentMs, node.askedMs)) return
      const exchange = { sentMs, receivedMs: clockMs, answeredMs: clockMs, nowMs: clockOf(node, ctx) }
      const difference = ctx.decisions.compareClocks(exchange)
      if (difference.errorMaxMs < 0) return // Our clock jumped back during the exchange.
      if (ctx.options.setBy === 'server') return moveClock(node, difference, heard, ctx)
      node.offsets.set(from, { ...difference, number: heard.vector.get(from) ?? 0 })
      if (node.offsets.size < ctx.peers.length) showTime(node, heard, ctx)
      else if (ctx.options.setBy === 'majority') followMajority(node, heard, ctx)
      else moveAllToAverage(node, heard, ctx)
    },

    moveClock(node, { byMs, number, ...heard }, from, ctx) {
      if (ctx.options.setBy !== 'average' || from !== timeServer) return
      if (ctx.decisions.isCorrectionCurrent(number, node.lastSet.number))
        moveClock(node, { offsetMs: byMs, errorMaxMs: 0 }, heard, ctx)
    },
  },

  onTimer: {
    synchronize(node, _timer, ctx) {
      ctx.setTimer({ type: 'synchronize' }, ctx.options.synchronizeMs)
      const asked = ctx.options.setBy === 'server' ? [timeServer] : [...ctx.peers]
      if (
        (ctx.options.setBy === 'server') === (ctx.self === timeServer) ||
        !asked.every(peer => ctx.peers.includes(peer))
      )
        return
      node.offsets.clear()
      node.askedMs = clockOf(node, ctx)
      showTime(node, null, ctx)
      for (const peer of asked) ctx.send(peer, { type: 'askTime', sentMs: node.askedMs, ...readingOf(node) })
    },

    publish(node, { number }, ctx) {
      const waiting = node.unpublished.get(number)
      if (waiting === undefined) return
      const { message, requestId } = waiting
      const hasPassed = ctx.decisions.hasPassed(message.timestamp.time, clockOf(node, ctx), uncertaintyOf(node, ctx))
      if (!hasPassed && waitFor(node, message, ctx)) return
      node.unpublished.delete(number)
      tick(node, null, ctx)
      ctx.emit({ type: 'published', text: message.text, ...readingOf(node) })
      publish(node, message, requestId, ctx)
    },

    repeat(node, _timer, ctx) {
      ctx.setTimer({ type: 'repeat' }, ctx.options.repeatMs)
      if (node.saved.messages.length > 0) ctx.broadcast({ type: 'messages', ...node.saved })
    },
  },

  onRequest: {
    write(node, { text }, requestId, ctx) {
      if (node.unpublished.size === messagesMax) return ctx.refuse(requestId, 'too many are waiting')
      tick(node, null, ctx)
      const message = { author: ctx.self, text, ...readingOf(node) }
      ctx.emit({ type: 'wrote', text, ...readingOf(node) })
      if (!waitFor(node, message, ctx)) return publish(node, message, requestId, ctx)
      node.unpublished.set(numberOf(message), { message, requestId })
      ctx.save(node.saved)
    },

    work(node, _request, requestId, ctx) {
      tick(node, null, ctx)
      ctx.save(node.saved)
      ctx.emit({ type: 'worked', ...readingOf(node) })
      ctx.respond(requestId, undefined)
    },
  },
})

const isLogical = (ctx: ClocksContext) => ctx.options.clock === 'lamport' || ctx.options.clock === 'vector'

/** Records a clock reading during synchronization as an event. */
function showTime(node: ClocksNode, heard: Reading | null, ctx: ClocksContext): void {
  tick(node, heard, ctx)
  ctx.save(node.saved)
  ctx.emit({ type: 'comparedClocks', ...readingOf(node) })
}

function followMajority(node: ClocksNode, heard: Reading, ctx: ClocksContext): void {
  const agreed = agreedOffset([...node.offsets.values()])
  if (ctx.decisions.areEnoughServers(agreed.sourceCount, node.offsets.size)) moveClock(node, agreed, heard, ctx)
  else showTime(node, heard, ctx)
}

function moveAllToAverage(node: ClocksNode, heard: Reading, ctx: ClocksContext): void {
  const offsets = [...node.offsets.values()]
  const averageMs = averageOffsetMs(offsets)
  const errorMaxMs = Math.max(...offsets.map(({ errorMaxMs }) => errorMaxMs))
  moveClock(node, { offsetMs: averageMs, errorMaxMs }, heard, ctx)
  for (const [peer, { offsetMs, number }] of node.offsets)
    ctx.send(peer, { type: 'moveClock', byMs: Math.round(averageMs - offsetMs), number, ...readingOf(node) })
}

function moveClock(node: ClocksNode, by: ClockDifference, heard: Reading, ctx: ClocksContext): void {
  const errorMaxMs = Math.ceil(by.errorMaxMs)
  node.correctionMs += Math.round(by.offsetMs)
  node.askedMs = null
  const number = (node.saved.vector.get(ctx.self) ?? 0) + 1
  node.lastSet = { number, clockMs: clockOf(node, ctx) - 2 * errorMaxMs, errorMaxMs }
  tick(node, heard, ctx)
  ctx.save(node.saved)
  ctx.emit({ type: 'setClock', errorMaxMs, ...readingOf(node) })
}

/** TrueTime's ε: a sawtooth that grows with the drift and falls when the clock is set (Spanner, §3). */
function uncertaintyOf(node: ClocksNode, ctx: ClocksContext): number {
  if (ctx.options.setBy === 'server' && ctx.self === timeServer) return ctx.options.uncertaintyMs
  const { clockMs, errorMaxMs } = node.lastSet
  const sinceMs = Math.max(0, clockOf(node, ctx) - clockMs)
  return ctx.options.uncertaintyMs + errorMaxMs + ctx.decisions.driftMaxMs(sinceMs, ctx.options.assumedDriftPerMillion)
}

function isTooFarAhead(node: ClocksNode, heard: Timestamp, ctx: ClocksContext): boolean {
  return (
    (isLogical(ctx) || ctx.options.clock === 'hybrid') &&
    ctx.decisions.isTooFarAhead(heard, physicalTime(node, ctx), ctx.options.offsetMaxMs)
  )
}

/** A Lamport clock is a hybrid logical clock whose physical clock stands still. */
function physicalTime(node: ClocksNode, ctx: ClocksContext): number {
  return isLogical(ctx) ? node.saved.timestamp.time : clockOf(node, ctx)
}

/** Advances our clocks for one event. `heard` is the reading on the message that caused it, if any. */
function tick(node: ClocksNode, heard: Reading | null, ctx: ClocksContext): void {
  const { timestamp, vector } = node.saved
  const merged = heard === null ? vector : ctx.decisions.mergeVectors(vector, heard.vector)
  const members = [...merged].filter(([peer]) => ctx.peers.includes(peer as PeerId))
  // A node that is too far ahead can still synchronize with us, but we do not adopt its timestamp.
  const isFollowed = heard !== null && !isTooFarAhead(node, heard.timestamp, ctx)
  node.saved = {
    ...node.saved,
    timestamp: timestampAfter(isFollowed ? ctx.decisions.latestOf(timestamp, heard.timestamp) : timestamp, node, ctx),
    vector: new Map(members).set(ctx.self, (vector.get(ctx.self) ?? 0) + 1),
  }
}

function timestampAfter(latest: Timestamp, node: ClocksNode, ctx: ClocksContext): Timestamp {
  if (ctx.options.clock === 'physical') return { time: clockOf(node, ctx), count: 0 }
  if (ctx.options.clock === 'interval') return { time: clockOf(node, ctx) + uncertaintyOf(node, ctx), count: 0 }
  const nowMs = physicalTime(node, ctx)
  return ctx.decisions.isPast(latest, nowMs)
    ? { time: nowMs, count: 0 }
    : ctx.decisions.following(latest, ctx.options.countMax)
}

function waitFor(node: ClocksNode, message: StampedMessage, ctx: ClocksContext): boolean {
  if (ctx.options.clock !== 'interval') return false
  const waitMs = ctx.decisions.waitMs(message.timestamp.time, clockOf(node, ctx), uncertaintyOf(node, ctx))
  if (waitMs > 0) ctx.setTimer({ type: 'publish', number: numberOf(message) }, waitMs)
  return waitMs > 0
}

function publish(node: ClocksNode, message: StampedMessage, requestId: RequestId<'write'>, ctx: ClocksContext): void {
  keep(node, [message], ctx)
  ctx.save(node.saved)
  ctx.broadcast({ type: 'messages', ...node.saved, messages: [message] })
  ctx.respond(requestId, undefined)
}

/** Stores the messages in timestamp order and returns whether any of them was recent enough to keep. */
function keep(node: ClocksNode, added: readonly StampedMessage[], ctx: ClocksContext): boolean {
  const messages = [...node.saved.messages, ...added]
    .sort((left, right) => compareMessages(left, right, ctx))
    .slice(-messagesMax)
  node.saved = { ...node.saved, messages }
  return added.some(message => messages.includes(message))
}

function compareMessages(left: StampedMessage, right: StampedMessage, ctx: ClocksContext): number {
  if (isLater(left.timestamp, right.timestamp)) return 1
  if (isLater(right.timestamp, left.timestamp)) return -1
  if (left.author === right.author) return numberOf(left) - numberOf(right)
  return ctx.decisions.compareSenders(left.author, right.author)
}

/** Neither message happened before the other. */
export const areConcurrent = (one: MessageId, other: MessageId): boolean =>
  !dominates(one.vector, other.vector) && !dominates(other.vector, one.vector)

type Reading = Pick<StampedMessage, 'timestamp' | 'vector'>
const readingOf = ({ saved: { timestamp, vector } }: ClocksNode): Reading => ({ timestamp, vector })

/** Our physical clock, including its correction. */
const clockOf = ({ correctionMs }: ClocksNode, { nowMs }: ClocksContext): number => nowMs + correctionMs

export const isSameMessage = (one: MessageId, other: MessageId): boolean =>
  one.author === other.author && numberOf(one) === numberOf(other)
