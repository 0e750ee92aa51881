// Wire schemas for peers that have the same document open.

import { publicKeyBytes, signatureBytes } from '../../../algorithms/crypto/ed25519.ts'
import {
  bool,
  bytesOf,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  record,
  type Schema,
  textOf,
  uint,
  variantOf,
} from '../../../engine/core/schema.ts'
import { payloadBytesMax, session } from '../../../network/messaging/messages.ts'
import { diffPageBytesMax, documentNameLengthMax, openDocumentsPerPeerMax, stateVectorBytesMax } from '../limits.ts'

/** Every keystroke carries one of these names, so they are one byte long. No application would choose them. */
export const documentsChannelName = '\x01'
export const compactUpdatesChannelName = '\x02'
export const alwaysOnChannelName = '\x03'
export const listingsTopic = '\x01'

/** The largest update that fits in one message. Peers fetch a larger one. */
export const updateBytesMax = payloadBytesMax - 1024
export const awarenessBytesMax = 65_536
export const documentIdBytes = 16
const stateDigestBytesMax = 16
export const aliasBits = 24

/** Proves that a peer may write: the owner signed the writer's key, and that key signed the peer's ID. */
const writerProofSchema = record({
  writer: bytesOf(publicKeyBytes),
  grant: bytesOf(signatureBytes),
  proof: bytesOf(signatureBytes),
})
export type WriterProof = Infer<typeof writerProofSchema>

/** In what capacity a peer has a document open. An always-on peer answers `save` requests. */
const roleFields = { writerProof: nullable(writerProofSchema), isAlwaysOn: bool }
export type DocumentRole = { readonly writerProof: WriterProof | null; readonly isAlwaysOn: boolean }

const documentMessage = variantOf({
  /** A yjs update that the sender has sent to every peer. */
  update: { bytes: bytesOf(updateBytesMax) },
  /** A yjs update for writers to pass on. A merge holds edits that some peer had missed, rather than ones that were just made. */
  flood: { bytes: bytesOf(updateBytesMax), isMerge: bool },
  /** An awareness update, as y-protocols encodes it. */
  awareness: { bytes: bytesOf(awarenessBytesMax) },
  /** The sender has the document open, in this state. */
  heartbeat: { stateDigest: bytesOf(stateDigestBytesMax), expectsReply: bool, ...roleFields },
  /** Broadcast for readers that get no heartbeats. It can arrive after `closed`, so it does not say that the document is open. */
  digest: { stateDigest: bytesOf(stateDigestBytesMax) },
  /** Opens a link or keeps it open. The receiver replies with a heartbeat. */
  link: {},
  closed: {},
})
export type DocumentMessage = Infer<typeof documentMessage>

const documentRequest = variantOf({
  /** Asks for the edits that this state vector lacks. A nonzero offset continues the previous diff. */
  diff: { stateVector: bytesOf(stateVectorBytesMax), offset: uint },
  /** Asks the receiver to fetch an edit that is too large for a message. It responds once it has done so. */
  catchUp: {},
})
export type DocumentRequest = Infer<typeof documentRequest>

/** One page of a diff of `size` bytes. Null in response to `catchUp`, or if the peer cannot serve the document. */
export const documentResponse = nullable(record({ size: uint, bytes: bytesOf(diffPageBytesMax) }))
export type DocumentResponse = Infer<typeof documentResponse>

const documentId = bytesOf(documentIdBytes)
/** The sender's short name for the document. */
const alias = intBetween(0, 2 ** aliasBits - 1)

export const muxedMessage = record({ document: documentId, alias, message: documentMessage })
export type MuxedMessage = Infer<typeof muxedMessage>

/** Peers exchange these again when they become reachable. A greeting is kept, because later edits need its writer proof. */
export const isTransient = ({ message }: MuxedMessage): boolean =>
  message.type === 'heartbeat' ? !message.expectsReply : ['awareness', 'digest', 'link'].includes(message.type)

/** If these kept their links open, a large room would never close any. */
export const isBackground = ({ message }: MuxedMessage): boolean => message.type !== 'link'

/** The documents that one page load has open. `awareness` is empty if it did not fit in the record. */
export const listing = record({
  session,
  documents: list(
    record({ document: documentId, ...roleFields, awareness: bytesOf(awarenessBytesMax) }),
    openDocumentsPerPeerMax,
  ),
})
export type Listing = Infer<typeof listing>
export type ListedDocument = Listing['documents'][number]

export const muxedRequest = record({ document: documentId, request: documentRequest })
export type MuxedRequest = Infer<typeof muxedRequest>

export const alwaysOnRequest = record({
  document: documentId,
  request: variantOf({
    /** From an always-on peer, which needs the name and the owner behind a document's ID to verify its writers. */
    identify: {},
    /**
     * The receiver responds once it has everything that the sender had at this point, and an always-on peer once that is on its
     * disk. A peer that closes a document sends this even before any heartbeat, so it carries the proof.
     */
    save: { stateDigest: bytesOf(stateDigestBytesMax), writerProof: nullable(writerProofSchema) },
  }),
})
export type AlwaysOnRequest = Infer<typeof alwaysOnRequest>
export type SaveRequest = Extract<AlwaysOnRequest['request'], { type: 'save' }>

const saveResult = enumOf('saved', 'full', 'failed')
export type SaveResult = Infer<typeof saveResult>

/** Null if the peer is not always on, does not have the document open, or could not fetch the edits to save. */
export const alwaysOnResponse = nullable(
  variantOf({
    identity: { name: textOf(3 * documentNameLengthMax), owner: nullable(bytesOf(publicKeyBytes)) },
    save: { result: saveResult },
  }),
)
export type AlwaysOnResponse = Infer<typeof alwaysOnResponse>

export interface CompactUpdate {
  readonly alias: number
  readonly bytes: Uint8Array
}

/** Three bytes of alias, then the update up to the end of the message. A keystroke is hardly longer than a document ID. */
export const compactUpdate: Schema<CompactUpdate> = {
  ...record({ alias, bytes: bytesOf(updateBytesMax) }),
  write({ alias, bytes }, to) {
    for (const shift of [0, 8, 16]) to.byte((alias >> shift) & 0xff)
    to.rawBytes(bytes)
  },
  read: from => ({
    alias: from.byte() | (from.byte() << 8) | (from.byte() << 16),
    bytes: from.rest(),
  }),
}
