// What is known about a peer that has the same document open.

import type { PeerId } from '../../core/ids.ts'
import { ChunkReassembler } from '../network/chunking.ts'

export class PeerSyncState {
  readonly id: PeerId
  /** For a document with an owner: whether the peer has proved that it may write. */
  mayWrite = false
  /** Nothing is requested from it, as its edits cannot be read here, or would make the document too large. */
  isUnmergeable = false
  /** The last one that the peer reported, in hexadecimal. Null if it has since sent an update that depends on missing ones. */
  stateDigest: string | null = null
  /** The state of the peer when its edits were last fetched: until it changes there is nothing to request. */
  fetchedStateDigest: string | null = null
  /** Whether everything that the peer had has arrived here at least once. */
  hasSynced = false
  /** Its latest response could not be applied completely. */
  isResponseIncomplete = false
  wasDeniedWrite = false
  /** It did not answer the latest request in time: others are asked first. */
  isUnresponsive = false
  lastHeartbeatMs: number
  readonly chunkReassembler = new ChunkReassembler()

  constructor(id: PeerId, nowMs: number) {
    this.id = id
    this.lastHeartbeatMs = nowMs
  }
}
