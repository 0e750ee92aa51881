// Notes that everybody reads in the order of their times: by physical clocks, Lamport's clock (1978), hybrid logical clocks
// (Kulkarni et al., 2014), or intervals in which the true time is (Corbett et al., "Spanner", 2012).

import { dominates, mergeVersionVectors, type VersionVector } from '../../core/crdt/version-vector.ts'
import { type PeerId, peerId, type Ticket } from '../../core/ids.ts'
import { compareMembers } from '../../core/member-order.ts'
import type { Context, Durable, Protocol } from '../../core/protocol.ts'
import { protocolOptions } from '../../core/protocol-options.ts'
import { enumOf, intBetween } from '../../core/schema.ts'
import { agreedInterval } from './marzullo.ts'
import { type Clocks, type Note, notesMax, type Timestamp, timestampCount, vocabulary } from './schemas.ts'

export interface ClocksNode {
  saved: Durable<Clocks>
  /** By which the node has set its clock. */
  correctionMs: number
  /** How far the others are ahead, as far as they have told. */
  readonly offsets: Map<PeerId, ClockDifference>
  /** Notes whose time may not have passed everywhere, by the number of the event. */
  readonly unpublished: Map<number, { readonly note: Note; readonly ticket: Ticket<'write'> }>
}

type ClocksContext = Context<Clocks>

export const options = protocolOptions({
  clock: [enumOf('physical', 'lamport', 'vector', 'hybrid', 'interval'), 'lamport'],
  /** CockroachDB's default. A hybrid clock does not follow a time that is further ahead. */
  offsetMaxMs: [intBetween(0, 60_000), 500],
  /** How far a clock may be off, for intervals. Spanner: 1 to 7 ms. */
  uncertaintyMs: [intBetween(0, 60_000), 7],
  /** When the time of a logical or hybrid clock moves on by itself. */
  countMax: [timestampCount, 2 ** 16 - 1],
  repeatMs: [intBetween(1, 600_000), 60_000],
  /** `server`: Cristian's algorithm, 1989. `average`: the Berkeley algorithm, 1989. `majority`: several servers, as in NTP. */
  setBy: [enumOf('nobody', 'server', 'average', 'majority'), 'nobody'],
  synchronizeMs: [intBetween(1, 600_000), 2_000],
})
export type ClocksOptions = typeof options.defaultOptions

export const isLater = (left: Timestamp, right: Timestamp): boolean =>
  left.time > right.time || (left.time === right.time && left.count > right.count)

/** Knows the time, or asks all others for theirs. */
export const timeServer = peerId('n1')

export const clocksDecisions = {
  /**
   * How far the other clock is ahead, and by how much that may be wrong: NTP, RFC 5905, §8. Nothing tells which way took how
   * long, so each gets one half.
   */
  compareClocks: ({ sentMs, receivedMs, answeredMs, nowMs }: Exchange): ClockDifference => ({
    offsetMs: (receivedMs - sentMs + answeredMs - nowMs) / 2,
    errorMaxMs: (nowMs - sentMs - (answeredMs - receivedMs)) / 2,
  }),

  /** Whoever hears of a later time goes on from there. */
  latestOf: (own: Timestamp, heard: Timestamp): Timestamp => (isLater(heard, own) ? heard : own),

  /** Also a clock that was set back does not go back. */
  isPast: (latest: Timestamp, nowMs: number): boolean => nowMs > latest.time,

  /** When the counter is full, the time moves on before the clock does. */
  following: ({ time, count }: Timestamp, countMax: number): Timestamp =>
    count < countMax ? { time, count: count + 1 } : { time: time + 1, count: 0 },

  /** One wrong clock must not take all others with it. */
  isTooFarAhead: (heard: Timestamp, nowMs: number, offsetMaxMs: number): boolean => heard.time > nowMs + offsetMaxMs,

  /** Whoever hears of an event knows all that happened before. */
  mergeVectors: mergeVersionVectors as (own: VersionVector, heard: VersionVector) => VersionVector,

  /** Until the time has passed on every clock ("commit wait"). */
  waitMs: (time: number, nowMs: number, uncertaintyMs: number): number => Math.max(0, time + uncertaintyMs + 1 - nowMs),

  /** Of two notes with the same time, that of the lower name comes first: all agree on the order. */
  compareAuthors: compareMembers as (left: PeerId, right: PeerId) => number,
}
export type ClocksDecisions = typeof clocksDecisions

/** A question and its answer; the times of the other clock are in the middle. */
export interface Exchange {
  readonly sentMs: number
  readonly receivedMs: number
  readonly answeredMs: number
  readonly nowMs: number
}

export interface ClockDifference {
  readonly offsetMs: number
  readonly errorMaxMs: number
}

/** What tells notes apart: who wrote it, at which event. */
type NoteName = Pick<Note, 'author' | 'vector'>
export const numberOf = ({ author, vector }: NoteName): number => vector.get(author) ?? 0

export function clocks(given: Partial<ClocksOptions> = {}, decisions = clocksDecisions): Protocol<Clocks, ClocksNode> {
  const { clock, offsetMaxMs, uncertaintyMs, countMax, repeatMs, setBy, synchronizeMs } = {
    ...options.defaultOptions,
    ...given,
  }
  const isLogical = clock === 'lamport' || clock === 'vector'

  return {
    name: 'clocks',
    vocabulary,

    start(ctx, saved = { notes: [], timestamp: { time: 0, count: 0 }, vector: new Map() }) {
      ctx.setTimer({ type: 'repeat' }, repeatMs)
      if (setBy !== 'nobody') ctx.setTimer({ type: 'synchronize' }, synchronizeMs)
      return { saved, unpublished: new Map(), correctionMs: 0, offsets: new Map() }
    },

    onMessage: {
      notes(node, { notes, timestamp, vector }, from, ctx) {
        const unknown = notes.filter(note => !node.saved.notes.some(known => isSameNote(known, note)))
        if (unknown.length === 0 || !ctx.peers.includes(from)) return
        if (
          decisions.isTooFarAhead(timestamp, physicalTime(node, ctx), offsetMaxMs) &&
          (isLogical || clock === 'hybrid')
        )
          return ctx.emit({ type: 'refusedTime', peer: from })
        if (!keep(node, unknown)) return // later notes have taken the place of all of these
        tick(node, { timestamp, vector }, ctx)
        ctx.save(node.saved)
        ctx.emit({ type: 'heard', text: unknown.at(-1)!.text, ...readingOf(node) })
      },

      askTime(node, { sentMs, ...heard }, from, ctx) {
        if (setBy === 'nobody') return
        showTime(node, heard, ctx)
        ctx.send(from, { type: 'tellTime', sentMs, clockMs: clockOf(node, ctx), ...readingOf(node) })
      },

      tellTime(node, { sentMs, clockMs, ...heard }, from, ctx) {
        if (setBy === 'nobody' || !ctx.peers.includes(from)) return
        const exchange = { sentMs, receivedMs: clockMs, answeredMs: clockMs, nowMs: clockOf(node, ctx) }
        const { offsetMs, errorMaxMs } = decisions.compareClocks(exchange)
        if (setBy === 'server') return moveClock(node, offsetMs, errorMaxMs, heard, ctx)
        node.offsets.set(from, { offsetMs, errorMaxMs })
        if (node.offsets.size < ctx.peers.length) return showTime(node, heard, ctx)
        const differences = [...node.offsets.values()]
        if (setBy === 'majority') {
          const { low, high } = agreedInterval(
            differences.map(({ offsetMs, errorMaxMs }) => ({
              low: offsetMs - errorMaxMs,
              high: offsetMs + errorMaxMs,
            })),
          )
          return moveClock(node, (low + high) / 2, (high - low) / 2, heard, ctx)
        }
        const sum = differences.reduce((sum, { offsetMs }) => sum + offsetMs, 0)
        const averageMs = sum / (node.offsets.size + 1)
        moveClock(node, averageMs, errorMaxMs, heard, ctx)
        for (const [peer, difference] of node.offsets)
          ctx.send(peer, { type: 'moveClock', byMs: Math.round(averageMs - difference.offsetMs), ...readingOf(node) })
      },

      moveClock(node, { byMs, ...heard }, from, ctx) {
        if (setBy === 'average' && from === timeServer) moveClock(node, byMs, 0, heard, ctx)
      },
    },

    onTimer: {
      synchronize(node, _timer, ctx) {
        ctx.setTimer({ type: 'synchronize' }, synchronizeMs)
        const asked = setBy === 'server' ? [timeServer] : [...ctx.peers]
        if ((setBy === 'server') === (ctx.self === timeServer) || !asked.every(peer => ctx.peers.includes(peer))) return
        node.offsets.clear()
        showTime(node, null, ctx)
        for (const peer of asked) ctx.send(peer, { type: 'askTime', sentMs: clockOf(node, ctx), ...readingOf(node) })
      },

      publish(node, { number }, ctx) {
        const waiting = node.unpublished.get(number)
        if (waiting === undefined) return
        const { note, ticket } = waiting
        if (waitFor(node, note, ctx)) return // the clock was set back
        node.unpublished.delete(number)
        tick(node, null, ctx)
        ctx.emit({ type: 'published', text: note.text, ...readingOf(node) })
        publish(node, note, ticket, ctx)
      },

      repeat(node, _timer, ctx) {
        ctx.setTimer({ type: 'repeat' }, repeatMs)
        if (node.saved.notes.length > 0) ctx.broadcast({ type: 'notes', ...node.saved })
      },
    },

    onRequest: {
      write(node, { text }, ticket, ctx) {
        if (node.unpublished.size === notesMax) return ctx.refuse(ticket, 'too many are waiting')
        tick(node, null, ctx)
        const note = { author: ctx.self, text, ...readingOf(node) }
        ctx.emit({ type: 'wrote', text, ...readingOf(node) })
        if (!waitFor(node, note, ctx)) return publish(node, note, ticket, ctx)
        node.unpublished.set(numberOf(note), { note, ticket })
        ctx.save(node.saved)
      },

      work(node, _ask, ticket, ctx) {
        tick(node, null, ctx)
        ctx.save(node.saved)
        ctx.emit({ type: 'worked', ...readingOf(node) })
        ctx.answer(ticket, undefined)
      },
    },
  }

  /** Two nodes compare their clocks, and each shows its own. */
  function showTime(node: ClocksNode, heard: Reading | null, ctx: ClocksContext): void {
    tick(node, heard, ctx)
    ctx.save(node.saved)
    ctx.emit({ type: 'comparedClocks', ...readingOf(node) })
  }

  function moveClock(node: ClocksNode, byMs: number, errorMaxMs: number, heard: Reading, ctx: ClocksContext): void {
    node.correctionMs += Math.round(byMs)
    tick(node, heard, ctx)
    ctx.save(node.saved)
    ctx.emit({ type: 'setClock', errorMaxMs: Math.max(0, Math.ceil(errorMaxMs)), ...readingOf(node) })
  }

  /** Lamport's clock is a hybrid one whose physical clock stands still. */
  function physicalTime(node: ClocksNode, ctx: ClocksContext): number {
    return isLogical ? node.saved.timestamp.time : clockOf(node, ctx)
  }

  /** Every event has a reading of its own. */
  function tick(node: ClocksNode, heard: Reading | null, ctx: ClocksContext): void {
    const { timestamp, vector } = node.saved
    const merged = heard === null ? vector : decisions.mergeVectors(vector, heard.vector)
    const members = [...merged].filter(([peer]) => ctx.peers.includes(peer as PeerId))
    node.saved = {
      ...node.saved,
      timestamp: timestampAfter(heard === null ? timestamp : decisions.latestOf(timestamp, heard.timestamp), node, ctx),
      vector: new Map(members).set(ctx.self, (vector.get(ctx.self) ?? 0) + 1),
    }
  }

  function timestampAfter(latest: Timestamp, node: ClocksNode, ctx: ClocksContext): Timestamp {
    if (clock === 'physical') return { time: clockOf(node, ctx), count: 0 }
    if (clock === 'interval') return { time: clockOf(node, ctx) + uncertaintyMs, count: 0 }
    const nowMs = physicalTime(node, ctx)
    return decisions.isPast(latest, nowMs) ? { time: nowMs, count: 0 } : decisions.following(latest, countMax)
  }

  function waitFor(node: ClocksNode, note: Note, ctx: ClocksContext): boolean {
    const waitMs = clock === 'interval' ? decisions.waitMs(note.timestamp.time, clockOf(node, ctx), uncertaintyMs) : 0
    if (waitMs > 0) ctx.setTimer({ type: 'publish', number: numberOf(note) }, waitMs)
    return waitMs > 0
  }

  function publish(node: ClocksNode, note: Note, ticket: Ticket<'write'>, ctx: ClocksContext): void {
    keep(node, [note])
    ctx.save(node.saved)
    ctx.broadcast({ type: 'notes', ...node.saved, notes: [note] })
    ctx.answer(ticket, undefined)
  }

  /** Returns whether any of them is among the latest. */
  function keep(node: ClocksNode, added: readonly Note[]): boolean {
    const notes = [...node.saved.notes, ...added].sort(compareNotes).slice(-notesMax)
    node.saved = { ...node.saved, notes }
    return added.some(note => notes.includes(note))
  }

  function compareNotes(left: Note, right: Note): number {
    if (isLater(left.timestamp, right.timestamp)) return 1
    if (isLater(right.timestamp, left.timestamp)) return -1
    if (left.author === right.author) return numberOf(left) - numberOf(right)
    return decisions.compareAuthors(left.author, right.author)
  }
}

/** Neither author had heard of the other note. */
export const areConcurrent = (one: NoteName, other: NoteName): boolean =>
  !dominates(one.vector, other.vector) && !dominates(other.vector, one.vector)

type Reading = Pick<Note, 'timestamp' | 'vector'>
const readingOf = ({ saved: { timestamp, vector } }: ClocksNode): Reading => ({ timestamp, vector })

/** The physical clock, as the node has set it. */
const clockOf = ({ correctionMs }: ClocksNode, { nowMs }: ClocksContext): number => nowMs + correctionMs

export const isSameNote = (one: NoteName, other: NoteName): boolean =>
  one.author === other.author && numberOf(one) === numberOf(other)
