// Wire schemas of the messages between members of a room. A malformed message is dropped and counted. The position of a
// variant is its tag: append new ones.

import {
  bool,
  bytesOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  textOf,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { adapterMessageBytesMax, adapterPeersMax } from '../network-adapters/network-adapter.ts'
import { multipartBytesMax, partBytesMax } from './multipart-payload.ts'

/** An adapter message without the overhead of encryption and of the longest names. */
export const payloadBytesMax = adapterMessageBytesMax - 1024
/** A channel's payload is preceded by its length. */
export const channelPayloadBytesMax = payloadBytesMax - 8
export const nameBytesMax = 64
export const reasonBytesMax = 256
export const presenceBytesMax = 1024
/** Small enough to interleave with other messages, large enough that the overhead does not matter. */
export const streamChunkBytesMax = 64_512
export const gossipRpcBytesMax = adapterMessageBytesMax - 16
export const gossipRpcsMax = 256

/** It carries the signaling and the tunnels that members forward for each other. */
export const introductionsChannelName = 'tabswarm introductions'

/** Record replication uses the links that are open anyway: its messages neither open a connection nor keep one open. */
export const recordsChannelName = 'tabswarm records'

const payload = bytesOf(payloadBytesMax)
/** Not copied: its channel decodes it at once. */
const payloadView: typeof payload = { ...payload, read: from => from.view(payloadBytesMax) }
/** What a member tells about itself: JSON, or nothing. */
const presence = textOf(presenceBytesMax)
/** Of a member, such as a page load. A broadcast lists those of others, which must fit beside the largest payload. */
const session = intBetween(0, 2 ** 32 - 1)
/** Number of a member's next broadcast within its session. */
const sequenceNumber = { session, number: uint }
/**
 * Fields of every broadcast: its sequence number, the author's display name, and sessions of others that the author has heard,
 * which prove to them that it is new.
 */
const broadcastFields = { ...sequenceNumber, name: textOf(nameBytesMax), heard: list(session, adapterPeersMax) }

export const roomMessage = variantOf({
  /** Sent when a connection opens; one with `expectsReply` is answered by another. */
  hello: { name: textOf(nameBytesMax), presence, ...sequenceNumber, expectsReply: bool },
  ping: { number: uint },
  pong: { number: uint },
  message: { channel: textOf(nameBytesMax), bytes: payloadView },
  /** Broadcast when a member changes its name or presence, and periodically if it is not connected with everyone. */
  heartbeat: { ...broadcastFields, presence },
  /** The author is connected with this peer, which does not answer it. */
  suspect: { ...broadcastFields, peer },
  broadcast: { ...broadcastFields, channel: textOf(nameBytesMax), bytes: payloadView },
  /** Gossipsub RPCs, encoded as protocol buffers. */
  gossip: { isFirst: bool, rpcs: list(bytesOf(gossipRpcBytesMax), gossipRpcsMax) },
  /** Payloads that exceed one message continue in `part` messages. */
  request: { call: uint, channel: textOf(nameBytesMax), size: intBetween(0, multipartBytesMax), bytes: payload },
  response: { call: uint, size: intBetween(0, multipartBytesMax), bytes: payload },
  part: { call: uint, isResponse: bool, bytes: bytesOf(partBytesMax) },
  /** If `isDefinite`, nothing happened and nothing will. */
  refuse: { call: uint, reason: textOf(reasonBytesMax), isDefinite: bool },
  cancel: { call: uint },
  open: { stream: uint, name: textOf(nameBytesMax), size: nullable(uint) },
  chunk: { stream: uint, bytes: bytesOf(streamChunkBytesMax) },
  /** Flow control: grants the sender that many more bytes. */
  credit: { stream: uint, bytes: intBetween(1, 16_777_216) },
  finish: { stream: uint },
  /** Either side aborts a stream. */
  reset: { stream: uint, isSender: bool, reason: textOf(reasonBytesMax) },
  /** Others suspect these peers. The author asks them for a heartbeat. */
  probe: { ...broadcastFields, peers: list(peer, adapterPeersMax) },
})
export type RoomMessage = Infer<typeof roomMessage>

/** Truncates text to a number of UTF-8 bytes at a character boundary, and replaces lone surrogates. */
export function truncateText(text: string, bytesMax: number): string {
  const bytes = new Uint8Array(bytesMax)
  const { written } = new TextEncoder().encodeInto(text, bytes)
  return new TextDecoder().decode(bytes.subarray(0, written))
}
