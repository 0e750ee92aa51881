// What the peers of a cluster send each other on its channel.

import { durableBytesMax, messageBytesMax } from '../../engine/core/codec.ts'
import {
  bool,
  bytesOf,
  enumOf,
  type Infer,
  intBetween,
  nullable,
  peer,
  type RecordOf,
  record,
  textOf,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { type Fault, fault } from '../../engine/faults/fault.ts'
import { reasonBytesMax } from '../../network/messaging/messages.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import { clusterNodesMax, configSchema, runIdSchema as runId, wallTimeMsMax } from './manifest.ts'

/** `cause` is the ID of the step that sent it, and `bytes` is the message in the protocol's encoding. */
const nodeMessage = { runId, from: peer, to: peer, cause: uint, bytes: bytesOf(durableBytesMax) }
export type NodeMessage = RecordOf<typeof nodeMessage>

/** A peer starts a new log each time it opens a run. A log is identified by the ID of its first event. */
const logCursor = record({ logId: uint, position: uint })
export type LogCursor = Infer<typeof logCursor>

const logBatch = {
  logId: uint,
  /** The position of the first entry. For a checkpoint, the position of the entry that follows it. */
  position: uint,
  /** The entries restore the peer's nodes, because the reader asked for a position that the log no longer holds. */
  isCheckpoint: bool,
  /** UTF-8, one entry per line. */
  entries: bytesOf(durableBytesMax),
  /** No later entry will have an earlier time. Null if more entries are waiting. */
  watermarkMs: nullable(uint),
}
export type LogBatch = RecordOf<typeof logBatch>

export const clusterMessage = variantOf({
  nodeMessage,
  /** Asks the receiver to inject a fault into one of its nodes. */
  fault: { runId, fault },
  /** The end of the sender's log, pushed to its readers as it closes. */
  lastEntries: { runId, ...logBatch },
})

export const clusterRequest = variantOf({
  /** Asks the receiver to get ready for a new run, or to refuse. */
  prepare: { config: configSchema, nodeCount: intBetween(1, clusterNodesMax), protocol: textOf(128), runId },
  time: { runId },
  /** Asks the manifest's author to add a node on the sender: its own, or a bot for a `join` fault. */
  join: { runId, diskId: uint, bot: nullable(peer) },
  request: { runId, node: peer, bytes: bytesOf(messageBytesMax) },
  readLog: { runId, cursor: nullable(logCursor) },
  /** Too large for a message. The room splits and reassembles requests. */
  nodeMessage,
})
export type ClusterRequest = Infer<typeof clusterRequest>

export const clusterResponse = variantOf({
  ok: {},
  prepared: { wantsNode: bool, diskId: uint },
  time: { nowUs: intBetween(0, wallTimeMsMax * 1000) },
  outcome: {
    status: enumOf('answered', 'refused', 'unknown'),
    reason: textOf(reasonBytesMax),
    bytes: bytesOf(messageBytesMax),
  },
  logBatch,
})
export type ClusterResponse = Infer<typeof clusterResponse>

export type ClusterChannel = Channel<ClusterRequest, ClusterResponse, Infer<typeof clusterMessage>>

/** Every other fault is injected by the peer that runs its node, which a `fault` message asks to do so. */
export const isShared = (fault: Fault): boolean => !('node' in fault) || fault.type === 'join' || fault.type === 'leave'
