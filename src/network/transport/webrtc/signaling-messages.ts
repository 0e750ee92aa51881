// The messages that two peers exchange through a signaling adapter to open a connection.

import { bytesOf, type Infer, textOf, uint, variantOf } from '../../../engine/core/schema.ts'
import { encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { randomInteger } from '../../base/identity/random-id.ts'
import { portMessageBytesMax } from '../message-ports/message-port.ts'
import { sessionDescription } from './compact-sdp.ts'

/**
 * The dialing peer picks the session number. `end` says that the sender has no such session. `dialRequest` asks the
 * peer with the lower ID to dial.
 */
export const signalingMessage = variantOf({
  dialRequest: {},
  offer: { session: uint, description: sessionDescription, signature: bytesOf(64) },
  answer: { session: uint, description: sessionDescription, signature: bytesOf(64) },
  candidate: { session: uint, candidate: textOf(260) },
  openTunnel: { session: uint },
  tunnelData: { session: uint, bytes: bytesOf(portMessageBytesMax) },
  end: { session: uint },
})
export type SignalingMessage = Infer<typeof signalingMessage>
/** Messages that belong to a session. */
export type SessionSignalingMessage = Exclude<SignalingMessage, { type: 'dialRequest' }>

/** Tunnel data is already encrypted end to end by Noise. */
export const isTunnelData = (bytes: Uint8Array): boolean => bytes[0] === tunnelDataTag

/**
 * These messages reveal no more than a tunnel's data does. A server gains nothing by forging them: Noise authenticates both ends of
 * a tunnel, and dropping its data would end a session too.
 */
export const isSessionControl = ([tag]: Uint8Array): boolean =>
  tag === dialRequestTag || tag === openTunnelTag || tag === endTag

const [dialRequestTag] = encodeWithSchema(signalingMessage, { type: 'dialRequest' })
const [openTunnelTag] = encodeWithSchema(signalingMessage, { type: 'openTunnel', session: 0 })
const [endTag] = encodeWithSchema(signalingMessage, { type: 'end', session: 0 })
const [tunnelDataTag] = encodeWithSchema(signalingMessage, { type: 'tunnelData', session: 0, bytes: new Uint8Array(0) })

/** 48 random bits are enough to be unique between two peers, and fit in a safe integer. */
export const newSessionNumber = (): number => randomInteger(16) * 2 ** 32 + randomInteger(32)
