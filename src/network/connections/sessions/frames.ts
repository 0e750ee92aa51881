// The control frames of a peer session. Everything else on a link is a message, and travels without a header: a link
// delivers in order, so both sides know a message's sequence number by counting, as in XMPP's XEP-0198.

import { concatBytes } from '../../../engine/core/bytes.ts'
import { bool, type Infer, intBetween, nullable, uint, variantOf } from '../../../engine/core/schema.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import type { TrafficFormat } from '../../transport/traffic-tap.ts'
import { pingIntervalsMs } from './liveness.ts'

/** The first byte of a control frame. No message may start with it. */
export const frameTag = 0xfe

/** Every frame is a cumulative acknowledgment: the number of messages that its sender has received in this session. */
const received = uint
/** How often the sender wants an idle link to be pinged. The longer of the two sides' intervals applies. */
const intervalMs = intBetween(pingIntervalsMs.few, pingIntervalsMs.crowd)

const sessionFrame = variantOf({
  /** The first frame on a link. Each side has a random ID for the session, and repeats the other's once it knows it. */
  resume: { received, id: uint, peerSessionId: nullable(uint) },
  ack: { received },
  /** With `isStalled`, the sender hears nothing from us, so the link works in one direction at best. */
  ping: { received, intervalMs, isStalled: bool },
  pong: { received, intervalMs },
  /** The sender stays in the room, but will send no more messages in this session. It is answered in kind. */
  release: { received },
  /** The sender is leaving. It is answered in kind. */
  goodbye: { received },
})
export type SessionFrame = Infer<typeof sessionFrame>

export const frameFormat: TrafficFormat = { schema: sessionFrame, isUpkeep: true }

export const encodeFrame = (frame: SessionFrame): Uint8Array =>
  concatBytes(Uint8Array.of(frameTag), encodeWithSchema(sessionFrame, frame))

export const decodeFrame = (bytes: Uint8Array): SessionFrame | null =>
  decodeOrNull(sessionFrame, bytes.subarray(1), 'session')
