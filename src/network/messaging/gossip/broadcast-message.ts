// The room messages that are broadcasts.

import { decodeOrNull } from '../../base/encoding/schema-codec.ts'
import { type RoomMessage, roomMessage } from '../messages.ts'
import type { SequenceNumber } from './author-sessions.ts'

/** Each one carries its author's name, so that a receiver can list an author to which it is not connected. */
export type BroadcastMessage = Extract<RoomMessage, { readonly newcomers: unknown }>
export type BroadcastContent = BroadcastMessage extends infer Message
  ? Message extends BroadcastMessage
    ? Omit<Message, keyof SequenceNumber | 'name' | 'newcomers'>
    : never
  : never

export const isBroadcastMessage = (message: RoomMessage): message is BroadcastMessage => 'newcomers' in message

export function decodeBroadcast(bytes: Uint8Array): BroadcastMessage | null {
  const message = decodeOrNull(roomMessage, bytes, 'gossip')
  return message !== null && isBroadcastMessage(message) ? message : null
}
