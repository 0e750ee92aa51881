// What the members of a subroom send each other, on one channel of the parent room.

import { bool, bytesOf, type Infer, record, textOf, uint, variantOf } from '../../../engine/core/schema.ts'
import { multipartBytesMax } from '../../base/encoding/multipart-payload.ts'
import { channelPayloadBytesMax, nameBytesMax } from '../../messaging/messages.ts'

const headerBytesMax = 128
export const subroomPayloadBytesMax = channelPayloadBytesMax - headerBytesMax

const channel = textOf(nameBytesMax)
const payload = bytesOf(subroomPayloadBytesMax)
/** How many sessions with the receiver the sender has ended. See `SubroomSession`. */
const outages = uint

export const subroomMessage = variantOf({
  /** Announces a new session, or opens a link. */
  hello: { outages, isBackground: bool },
  message: { outages, channel, bytes: payload, isBroadcast: bool, isTransient: bool, isBackground: bool },
  /** Goes to the whole parent room, whose members filter it by its author. */
  broadcast: { channel, bytes: payload, isTransient: bool },
  /** One of the room's own stream messages. */
  stream: { outages, bytes: payload },
})
export type SubroomMessage = Infer<typeof subroomMessage>

export const subroomRequest = record({ outages, channel, bytes: bytesOf(multipartBytesMax - headerBytesMax) })
export type SubroomRequest = Infer<typeof subroomRequest>

export const subroomResponse = bytesOf(multipartBytesMax - 8)
