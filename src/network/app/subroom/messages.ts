// What the members of a subroom send each other, on one channel of the parent room.

import { bool, bytesOf, type Infer, record, textOf, uint, variantOf } from '../../../engine/core/schema.ts'
import { multipartBytesMax } from '../../base/encoding/multipart-payload.ts'
import { channelPayloadBytesMax, nameBytesMax } from '../../messaging/messages.ts'

const headerBytesMax = 128
export const subroomPayloadBytesMax = channelPayloadBytesMax - headerBytesMax

const channel = textOf(nameBytesMax)
const payload = bytesOf(subroomPayloadBytesMax)
/** The number of the sender's session with the receiver. See `SubroomSession`. */
const epoch = uint

export const subroomMessage = variantOf({
  /** Announces the sender's epoch, or opens a link. */
  hello: { epoch, isBackground: bool },
  message: { epoch, channel, bytes: payload, isBroadcast: bool, isTransient: bool, isBackground: bool },
  /** Goes to the whole parent room, whose members filter it by its author. */
  broadcast: { channel, bytes: payload, isTransient: bool },
  /** One of the room's own stream messages. */
  stream: { epoch, bytes: payload },
})
export type SubroomMessage = Infer<typeof subroomMessage>

export const subroomRequest = record({ epoch, channel, bytes: bytesOf(multipartBytesMax - headerBytesMax) })
export type SubroomRequest = Infer<typeof subroomRequest>

export const subroomResponse = bytesOf(multipartBytesMax - 8)
