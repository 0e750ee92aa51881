// Keeps a chat's latest messages. Senders are rate-limited, so that a flood cannot push out everyone else's messages or
// keep the page busy rendering.

import type { PeerId } from '../engine/core/ids.ts'
import { textOf } from '../engine/core/schema.ts'
import { RateLimiter } from '../network/limits/rate-limiter.ts'
import type { Room } from '../network/room/room.ts'

export const chatMessagesMax = 50
export const chatMessageLengthMax = 500
/** The limit per member, which is faster than anyone types. */
const chatMessageRate = { perSecond: 1, capacity: 20 } as const
/** A UTF-16 code unit takes up to three bytes in UTF-8. */
export const chatMessageBytesMax = 3 * chatMessageLengthMax

export const chatChannelOf = (room: Room) => room.channel('tabswarm chat', { message: textOf(chatMessageBytesMax) })

export interface ChatMessage {
  /** `null` for the user of this page. */
  readonly sender: string | null
  readonly text: string
}

export class ChatHistory {
  messages: readonly ChatMessage[] = []
  readonly #rate = new RateLimiter<PeerId>(chatMessageRate)

  receive(from: PeerId, message: ChatMessage, nowMs: number): void {
    if (this.#rate.take(from, 1, nowMs)) this.append(message)
  }

  append({ sender, text }: ChatMessage): void {
    this.messages = [...this.messages, { sender, text: text.slice(0, chatMessageLengthMax) }].slice(-chatMessagesMax)
  }
}
