// The messages that two peers in a password-protected room exchange.

import { bytesOf, type Infer, uint, variantOf } from '../../../engine/core/schema.ts'
import { adapterMessageBytesMax } from '../../transport/network-adapter.ts'
import { shareBytes, tagBytes } from './cpace.ts'
import { sessionBytes } from './password-exchange.ts'

/**
 * The peer with the lower ID is the initiator, and `request` asks it to begin. `start` and `reply` carry the CPace
 * shares, and each side accepts content once it has verified the other's tag. `unchanged` carries a message that is
 * already encrypted end to end.
 */
export const passwordMessage = variantOf({
  request: {},
  start: { session: bytesOf(sessionBytes), share: bytesOf(shareBytes) },
  reply: { session: bytesOf(sessionBytes), share: bytesOf(shareBytes), tag: bytesOf(tagBytes) },
  confirm: { session: bytesOf(sessionBytes), tag: bytesOf(tagBytes) },
  encrypted: { number: uint, bytes: bytesOf(adapterMessageBytesMax) },
  unchanged: { bytes: bytesOf(adapterMessageBytesMax) },
  /** Says that the answer is waiting for the sender's guess limit. It is unauthenticated, so it only informs. */
  delayed: {},
})
export type PasswordMessage = Infer<typeof passwordMessage>
export type PasswordMessageOf<Type extends PasswordMessage['type']> = Extract<PasswordMessage, { type: Type }>
