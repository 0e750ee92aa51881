// The messages of a room that are broadcasts.

import { decodeOrNull } from '../encoding/schema-codec.ts'
import { type RoomMessage, roomMessage } from '../messaging/messages.ts'
import type { SequenceNumber } from './author-sessions.ts'

/**
 * Each broadcast carries a sequence number and its author's name, so that a receiver can identify an author it is not
 * connected with.
 */
export type BroadcastMessage = Extract<RoomMessage, { readonly heard: unknown }>
export type BroadcastContent = BroadcastMessage extends infer Message
  ? Message extends BroadcastMessage
    ? Omit<Message, keyof SequenceNumber | 'name' | 'heard'>
    : never
  : never

export const isBroadcastMessage = (message: RoomMessage): message is BroadcastMessage => 'heard' in message

export function decodeBroadcast(bytes: Uint8Array): BroadcastMessage | null {
  const message = decodeOrNull(roomMessage, bytes, 'gossip')
  return message !== null && isBroadcastMessage(message) ? message : null
}
