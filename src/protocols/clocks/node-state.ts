// This file defines a node's state, the options, and the rules for updating each kind of clock.

import { compareMembers, mergeVersionVectors, type VersionVector } from '../../algorithms.ts'
import {
  type Durable,
  enumOf,
  intBetween,
  type PeerId,
  peerId,
  protocolOptions,
  type RequestId,
} from '../../protocol.ts'
import { type ClockDifference, synchronizationDecisions } from './clock-synchronization.ts'
import { type Clocks, type StampedMessage, type Timestamp, timestampCount } from './schemas.ts'

export interface ClocksNode {
  saved: Durable<Clocks>
  /** The total adjustment that we have applied to our physical clock. */
  correctionMs: number
  /** Our last synchronization: its event number, the time of the measurement, and its error bound. */
  lastSet: { readonly number: number; readonly clockMs: number; readonly errorMaxMs: number }
  /** When we sent the outstanding time request, if there is one. */
  askedMs: number | null
  /** The offset of each peer that has replied, and the event at which it read its clock. */
  readonly offsets: Map<PeerId, ClockDifference & { readonly number: number }>
  /** The messages in commit wait, by event number. */
  readonly unpublished: Map<number, { readonly message: StampedMessage; readonly requestId: RequestId<'write'> }>
}

export const options = protocolOptions({
  clock: [enumOf('physical', 'lamport', 'vector', 'hybrid', 'interval'), 'lamport'],
  /** A hybrid clock rejects timestamps that are further ahead than this. The default is CockroachDB's. */
  offsetMaxMs: [intBetween(0, 60_000), 500],
  /** TrueTime's base uncertainty, for a new clock and for the time server. Spanner's total is 1 to 7 ms. */
  uncertaintyMs: [intBetween(0, 60_000), 7],
  /** How fast the uncertainty grows between synchronizations. Spanner assumes 200. */
  assumedDriftPerMillion: [intBetween(0, 500_000), 0],
  /** Beyond this value, the counter overflows into the time component. */
  countMax: [timestampCount, 2 ** 16 - 1],
  repeatMs: [intBetween(1, 600_000), 60_000],
  /** `server`: Cristian's algorithm, 1989. `average`: the Berkeley algorithm, 1989. `majority`: several servers, as in NTP. */
  setBy: [enumOf('nobody', 'server', 'average', 'majority'), 'nobody'],
  synchronizeMs: [intBetween(1, 600_000), 2_000],
})
export type ClocksOptions = typeof options.defaultOptions

export const isLater = (left: Timestamp, right: Timestamp): boolean =>
  left.time > right.time || (left.time === right.time && left.count > right.count)

/** The time server in Cristian's algorithm, and the node that polls the others in Berkeley and Marzullo. */
export const timeServer = peerId('n1')

export const clocksDecisions = {
  ...synchronizationDecisions,

  /** Lamport's receive rule: continue from the larger of our timestamp and the message's. */
  latestOf: (own: Timestamp, heard: Timestamp): Timestamp => (isLater(heard, own) ? heard : own),

  /** We use physical time only when it is ahead of our latest timestamp, so timestamps never go backward. */
  isPast: (latest: Timestamp, nowMs: number): boolean => nowMs > latest.time,

  /** Increments the counter, carrying into the time component on overflow. */
  following: ({ time, count }: Timestamp, countMax: number): Timestamp =>
    count < countMax ? { time, count: count + 1 } : { time: time + 1, count: 0 },

  /** One faulty clock must not drag all the others into the future. */
  isTooFarAhead: (heard: Timestamp, nowMs: number, offsetMaxMs: number): boolean => heard.time > nowMs + offsetMaxMs,

  /** The element-wise maximum: everything in the sender's past is now in ours too. */
  mergeVectors: mergeVersionVectors as (own: VersionVector, heard: VersionVector) => VersionVector,

  /** Commit wait: how long until the timestamp is certain to be in the past. */
  waitMs: (time: number, nowMs: number, uncertaintyMs: number): number => Math.max(0, time + uncertaintyMs + 1 - nowMs),

  /** TT.after in Spanner. We check it after waiting, since the clock may have been set back or become less certain. */
  hasPassed: (time: number, nowMs: number, uncertaintyMs: number): boolean => nowMs - uncertaintyMs > time,

  /** Breaking ties by node ID gives every node the same total order. */
  compareSenders: compareMembers as (left: PeerId, right: PeerId) => number,
}
export type ClocksDecisions = typeof clocksDecisions
