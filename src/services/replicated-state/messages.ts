// What the replicas of one state send each other.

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
import { membersMax, schema as raftSchema } from '../../protocols/raft/schemas.ts'
import { history } from './history/epoch-rules.ts'
import { head } from './history/lineage.ts'
import { batch, fingerprint, machineState } from './machine.ts'
import { timeoutMsMax, timeoutMsMin } from './timeouts.ts'

/** A committed state, and the position of its last entry. */
export const checkpoint = record({ term: uint, index: uint, machine: machineState })
export type Checkpoint = Infer<typeof checkpoint>

/** A peer's own replica has slot zero. The others are for stand-ins, which may have to replace all five voters. */
export const slotsMax = 6
const slot = intBetween(0, slotsMax - 1)

/** A replica broadcasts this once a second, unless it is a learner in a large room. */
const beacon = {
  slot,
  node: peer,
  epoch: uint,
  floor: uint,
  /** Higher priorities become voters first, and zero never does. */
  priority: intBetween(0, 3),
  isLeaving: bool,
  /** The replica is waiting for space. Its node takes no steps, but has lost nothing. */
  isStorageFull: bool,
  /** Null until the replica has a state from this epoch. */
  history: nullable(history),
  /** The versions of the replica's reducer and of its state. */
  version: uint,
  stateVersion: uint,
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
  goodbye: { slot, node: peer },
  raft: { slot, from: peer, to: peer, sentMs: uint, echoMs: nullable(uint), message: schemasOf(raftSchema).message },
})

export type ReplicaMessage = Infer<typeof replicaMessage>

const operation = variantOf({
  openSession: {},
  propose: { session: uint, sequenceNumber: uint, ...batch },
  /** Asks the leader whether it can do without a node that is leaving. */
  release: { node: peer },
  getCheckpoint: {},
  /** Echoes the receiver's latest beacon, so that the receiver can tell the request's age. */
  recover: { beaconSentMs: uint },
  /** From the leader, whose history does not contain the receiver's. */
  resolveFork: { beaconSentMs: uint, head },
})
export type Operation = Infer<typeof operation>

/** A node belongs to one epoch, so naming the receiver also fences requests from other epochs. */
export const replicaRequest = record({ to: peer, operation })

export const replicaResponse = variantOf({
  answered: { response: wireValue },
  refused: { reason: text },
  unknown: { reason: text },
})

export const checkpointResponse = nullable(checkpoint)

export type ReplicaChannel = Channel<Infer<typeof replicaRequest>, Infer<typeof replicaResponse>, ReplicaMessage>
