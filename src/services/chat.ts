// A room's chat, which keeps its latest messages. Senders are rate-limited, so that a flood cannot push out everyone else's
// messages or keep the page busy rendering.

import type { PeerId } from '../engine/core/ids.ts'
import { textOf } from '../engine/core/schema.ts'
import { RateLimiter } from '../network/base/limits/rate-limiter.ts'
import { truncateText } from '../network/messaging/messages.ts'
import type { Room, RoomPeer } from '../network/room/room.ts'

export const chatMessagesMax = 50
export const chatMessageLengthMax = 500
/** The limit per member, which is faster than anyone types. */
const chatMessageRate = { perSecond: 1, capacity: 20 } as const
/** A UTF-16 code unit takes up to three bytes in UTF-8. */
const chatMessageBytesMax = 3 * chatMessageLengthMax

export interface ChatMessage {
  /** `null` for the user of this page. */
  readonly sender: string | null
  readonly text: string
}

export interface ChatOptions {
  /** A message keeps the name that its sender had when it arrived. */
  readonly nameOf: (sender: RoomPeer) => string
  /** Receives the latest messages, oldest first. */
  readonly onChange: (messages: readonly ChatMessage[]) => void
}

export class Chat {
  readonly #channel
  readonly #rate = new RateLimiter<PeerId>(chatMessageRate)
  readonly #onChange: ChatOptions['onChange']
  #messages: readonly ChatMessage[] = []

  constructor(room: Room, { nameOf, onChange }: ChatOptions) {
    this.#onChange = onChange
    this.#channel = room.channel('tabswarm chat', { message: textOf(chatMessageBytesMax), reportsUndelivered: false })
    this.#channel.onMessage((from, text) => {
      const peer = room.peers.get(from)
      if (peer && this.#rate.take(from, 1, performance.now())) this.#append(nameOf(peer), text)
    })
  }

  send(text: string): void {
    void this.#channel.broadcast(truncateText(text, chatMessageBytesMax))
    this.#append(null, text)
  }

  #append(sender: string | null, text: string): void {
    this.#messages = [...this.#messages, { sender, text: text.slice(0, chatMessageLengthMax) }].slice(-chatMessagesMax)
    this.#onChange(this.#messages)
  }
}
