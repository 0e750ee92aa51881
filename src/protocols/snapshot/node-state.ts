// This file defines a node's state, the options, and the rules for recording a snapshot.

import { bool, type Durable, enumOf, intBetween, type PeerId, protocolOptions, type RequestId } from '../../protocol.ts'
import { type Channel, type Copy, coins, type Snapshot } from './schemas.ts'

export interface SnapshotNode {
  saved: Durable<Snapshot>
  /** The requests that are waiting for the current snapshot. */
  readonly asking: RequestId<'count'>[]
  /** The rollback that we are coordinating, with the checkpoints collected so far. */
  search: { readonly requestId: RequestId<'goBack'>; readonly copies: Map<PeerId, readonly Copy[]> } | null
}

export const options = protocolOptions({
  /** `call` is the naive algorithm: a node records its balance at the first marker and ignores its channels. */
  method: [enumOf('call', 'chandyLamport', 'laiYang'), 'chandyLamport'],
  /** For `chandyLamport`: the receiver enforces FIFO order. Otherwise, it relies on the network, as in the paper. */
  checksOrder: [bool, true],
  /** Each node's initial balance. */
  coins: [coins, 10],
  repeatMs: [intBetween(1, 600_000), 60_000],
})
export type SnapshotOptions = typeof options.defaultOptions

export const snapshotDecisions = {
  /** A FIFO channel accepts only the next message. A message that arrives early is dropped and later retransmitted. */
  isNext: (number: number, receivedCount: number): boolean => number === receivedCount + 1,

  /** A retransmitted message may have arrived already. */
  isKnown: (number: number, { receivedCount, receivedBeyond }: Channel): boolean =>
    number <= receivedCount || receivedBeyond.has(number),

  /** A message from the next snapshot makes us record our state before we process it. Snapshots never overlap. */
  isNewRound: (heard: number, own: number): boolean => heard === own + 1,

  /** A message sent before the cut and received after it belongs to the channel's state. */
  isInTransit: (sentInRound: number, ownRound: number): boolean => sentInRound < ownRound,

  /** A checkpoint's balance also includes the payments that we received out of order. */
  latestReceived: ({ receivedCount, receivedBeyond }: Channel): number => Math.max(receivedCount, ...receivedBeyond),

  /** An orphan message was received but never sent, so its receiver must roll back further. */
  isOrphan: (received: number, sent: number): boolean => received > sent,

  /** A channel's state is complete once we have its marker and every message before it. */
  isChannelDone: (markerNumber: number | undefined, receivedCount: number): boolean =>
    markerNumber !== undefined && markerNumber <= receivedCount,
}
export type SnapshotDecisions = typeof snapshotDecisions

export type Recovery = Durable<Snapshot>['recovery']

/** The state at startup and after a rollback. */
export const initialState = (
  coins: number,
  recovery: Recovery = { epoch: 0, line: new Map(), balances: new Map() },
): Durable<Snapshot> => ({ coins, round: 0, part: null, reports: new Map(), channels: new Map(), copies: [], recovery })

const emptyChannel: Channel = {
  sentCount: 0,
  unconfirmed: [],
  receivedCount: 0,
  receivedBeyond: new Set(),
  paidCoins: 0,
  gotCoins: 0,
}

export const channelOf = ({ saved }: SnapshotNode, peer: PeerId): Channel => saved.channels.get(peer) ?? emptyChannel

export const epochOf = ({ saved }: SnapshotNode): number => saved.recovery.epoch
