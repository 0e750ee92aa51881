// What the replicas of one state send each other, and what each of them saves.

import { schemasOf } from '../../engine/core/codec.ts'
import {
  bool,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  type RecordOf,
  record,
  text,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { wireValue } from '../../engine/core/wire-value.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import { lastIndex, lastTerm } from '../../protocols/raft/log.ts'
import { membersMax, schema as raftSchema } from '../../protocols/raft/schemas.ts'
import { fingerprint, machineState } from './machine.ts'
import { timeoutMsMax, timeoutMsMin } from './timeouts.ts'

/**
 * A point in the state's history. Each recovery starts a new Raft group with a higher `epoch`: a counter, followed by 32
 * random bits that order concurrent recoveries. Zero means that a replica has not heard of any.
 */
const position = { epoch: uint, term: uint, index: uint }
export type Position = RecordOf<typeof position>

export const comparePositions = (left: Position, right: Position): number =>
  left.epoch - right.epoch || left.term - right.term || left.index - right.index

/** A committed state. */
const checkpoint = record({ ...position, machine: machineState })
export type Checkpoint = Infer<typeof checkpoint>

export const savedReplica = record({
  /** The Raft node's name. It is saved with the node's promises, so a peer that loses those returns as another node. */
  node: peer,
  epoch: uint,
  /** Null until the node's first save. */
  raft: nullable(raftSchema.durable),
  /** The latest state that the application saw. Raft knows only its snapshot until it finds a leader. */
  known: nullable(checkpoint),
})
export type SavedReplica = Infer<typeof savedReplica>

/** Every group starts with a snapshot, so a node without one has no data. */
export const hasLog = (raft: SavedReplica['raft']): raft is NonNullable<SavedReplica['raft']> =>
  raft !== null && raft.snapshot.index > 0

/** The most recent point that a recovery could continue from. */
export function positionOf({ epoch, raft, known }: SavedReplica): Position {
  if (hasLog(raft)) return { epoch, term: lastTerm(raft.log), index: lastIndex(raft.log) }
  return { epoch: known?.epoch ?? 0, term: known?.term ?? 0, index: known?.index ?? 0 }
}

/** Every replica broadcasts this once a second. */
const beacon = {
  node: peer,
  epoch: uint,
  /** Higher priorities become voters first, and zero never does. */
  priority: intBetween(0, 3),
  isLeaving: bool,
  position: record(position),
  voters: record({ incoming: list(peer, membersMax), outgoing: list(peer, membersMax) }),
  applied: nullable(record(fingerprint)),
  /** The timeout of the link that the sender depends on: to its leader, or to a majority if it leads. */
  timeoutMs: intBetween(timeoutMsMin, timeoutMsMax),
  /** By the sender's clock. */
  sentMs: uint,
}
export type Beacon = RecordOf<typeof beacon>

export const replicaMessage = variantOf({
  beacon,
  goodbye: { node: peer },
  raft: { from: peer, to: peer, sentMs: uint, echoMs: nullable(uint), message: schemasOf(raftSchema).message },
})

const operation = variantOf({
  openSession: {},
  propose: raftSchema.requests.propose.request,
  /** Asks the leader whether it can do without a node that is leaving. */
  release: { node: peer },
  getCheckpoint: {},
  /** Echoes the receiver's latest beacon, so that the receiver can tell the request's age. */
  recover: { beaconSentMs: uint },
})
export type Operation = Infer<typeof operation>

/** Nodes are renamed in each epoch, so naming the receiver also fences requests from earlier epochs. */
export const replicaRequest = record({ to: peer, operation })

export const replicaResponse = variantOf({
  answered: { response: wireValue },
  refused: { reason: text },
  unknown: { reason: text },
})

export const checkpointResponse = nullable(checkpoint)

export type ReplicaChannel = Channel<
  Infer<typeof replicaRequest>,
  Infer<typeof replicaResponse>,
  Infer<typeof replicaMessage>
>
