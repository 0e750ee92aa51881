// The wire format of messages between the members of a room. A variant's position is its tag, so append new ones.

import {
  bool,
  bytesOf,
  enumOf,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  textOf,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { multipartBytesMax, partBytesMax } from '../base/encoding/multipart-payload.ts'
import { adapterMessageBytesMax, roomMembersMax } from '../transport/network-adapter.ts'

/** Leaves room in an adapter message for headers, encryption and a gossip signature. */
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
/** The member table also holds former members. */
export const memberEntriesMax = 2 * roomMembersMax
export const memberEntriesPerMessage = 128

/** The channel for the signaling and tunnels that members forward for each other. */
export const introductionsChannelName = 'tabswarm introductions'

export const recordsChannelName = 'tabswarm records'

const payload = bytesOf(payloadBytesMax)
/** A view rather than a copy, because its channel decodes it at once. */
const payloadView: typeof payload = { ...payload, read: from => from.view(payloadBytesMax) }
/** A member's presence as JSON, or empty. */
const presence = textOf(presenceBytesMax)
const uint32 = intBetween(0, 2 ** 32 - 1)
/** Identifies one page load. It has only 32 bits, because a broadcast may list the session of every member. */
export const session = uint32
/** Numbers a member's broadcasts within its session. */
const sequenceNumber = { session, number: uint }
/**
 * Every broadcast carries its sequence number, the author's name, and the sessions that are new to the author. Those
 * prove to their owners that the broadcast is not a replay (see author-sessions.ts).
 */
const broadcastFields = { ...sequenceNumber, name: textOf(nameBytesMax), newcomers: list(session, roomMembersMax) }

/** What a member of a large room signs about itself. A higher incarnation supersedes a lower one. */
export const announcement = record({
  member: peer,
  incarnation: uint,
  name: textOf(nameBytesMax),
  presence,
  ...sequenceNumber,
})
export type Announcement = Infer<typeof announcement>

const memberEntry = record({ announcement, signature: bytesOf(64), status: enumOf('alive', 'suspected', 'departed') })
export type MemberEntry = Infer<typeof memberEntry>

const membershipMessage = variantOf({
  entries: { entries: list(memberEntry, memberEntriesPerMessage) },
  /** The hash of each entry that the sender holds as alive. It asks for all others. */
  summary: { hashes: list(uint32, memberEntriesMax), expectsReply: bool },
  /** Those hashes combined. A receiver whose own digest differs replies with a summary. */
  digest: { digest: uint32 },
})
export type MembershipMessage = Infer<typeof membershipMessage>

export const roomMessage = variantOf({
  /**
   * Sent when a connection opens. A hello with `expectsReply` is answered with another. `epoch` changes whenever the sender
   * has dropped the receiver from its members, and with it their requests and streams.
   */
  hello: { name: textOf(nameBytesMax), presence, ...sequenceNumber, epoch: session, expectsReply: bool },
  message: { channel: textOf(nameBytesMax), bytes: payloadView },
  /** Sent to the connected members when the name or presence changes. */
  profile: { ...broadcastFields, presence },
  /** Replicates the member table of a large room. */
  membership: { message: membershipMessage },
  /** `isTransient` tells the members that forward it not to keep it for an unreachable neighbor. */
  broadcast: { ...broadcastFields, channel: textOf(nameBytesMax), bytes: payloadView, isTransient: bool },
  /** Gossipsub RPCs, encoded as protocol buffers. */
  gossip: { isFirst: bool, rpcs: list(bytesOf(gossipRpcBytesMax), gossipRpcsMax) },
  /** Payloads that exceed one message continue in `part` messages. */
  request: { call: uint, channel: textOf(nameBytesMax), size: intBetween(0, multipartBytesMax), bytes: payload },
  response: { call: uint, size: intBetween(0, multipartBytesMax), bytes: payload },
  part: { call: uint, isResponse: bool, bytes: bytesOf(partBytesMax) },
  /** If `isDefinite` is set, the request has had no effect and never will. */
  refuse: { call: uint, reason: textOf(reasonBytesMax), isDefinite: bool },
  cancel: { call: uint },
  open: { stream: uint, name: textOf(nameBytesMax), size: nullable(uint) },
  chunk: { stream: uint, bytes: bytesOf(streamChunkBytesMax) },
  /** Flow control: grants the sender that many more bytes. */
  credit: { stream: uint, bytes: intBetween(1, 16_777_216) },
  finish: { stream: uint },
  /** Either side aborts a stream. */
  reset: { stream: uint, isSender: bool, reason: textOf(reasonBytesMax) },
  /** Answers `finish`: the whole stream has arrived. */
  finished: { stream: uint },
  /** A channel's message that uses a link only if it is open anyway. It neither opens a connection nor keeps one open. */
  background: { channel: textOf(nameBytesMax), bytes: payloadView },
})
export type RoomMessage = Infer<typeof roomMessage>

/** Truncates text to a number of UTF-8 bytes at a character boundary, and replaces lone surrogates. */
export function truncateText(text: string, bytesMax: number): string {
  const bytes = new Uint8Array(bytesMax)
  const { written } = new TextEncoder().encodeInto(text, bytes)
  return new TextDecoder().decode(bytes.subarray(0, written))
}
