// Sends node messages to one peer, in order. Like a congested router, it drops messages when the peer cannot keep up.

import { durableBytesMax, messageBytesMax } from '../../engine/core/codec.ts'
import { FifoQueue } from '../../engine/core/fifo-queue.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { ClusterChannel, NodeMessage } from './messages.ts'

const queuedMessagesMax = 5000
/** Room for the largest message and the small ones behind it. */
const queuedBytesMax = durableBytesMax + 4 * 2 ** 20

export class Outbox {
  readonly #channel: ClusterChannel
  readonly #peer: PeerId
  readonly #queue = new FifoQueue<NodeMessage>()
  #bytes = 0

  constructor(channel: ClusterChannel, peer: PeerId) {
    this.#channel = channel
    this.#peer = peer
  }

  /** Returns false if the message was dropped. */
  send(message: NodeMessage): boolean {
    if (this.#queue.length >= queuedMessagesMax || this.#bytes + message.bytes.length > queuedBytesMax) return false
    this.#bytes += message.bytes.length
    this.#queue.push(message)
    if (this.#queue.length === 1) void this.#drain()
    return true
  }

  async #drain(): Promise<void> {
    while (this.#queue.length > 0) {
      const message = { type: 'nodeMessage', ...this.#queue.first! } as const
      try {
        if (message.bytes.length > messageBytesMax) await this.#channel.request(this.#peer, message)
        else await this.#channel.send(this.#peer, message)
      } catch {
        // The connection failed and the message is lost, as it could be on any network.
      }
      this.#bytes -= message.bytes.length
      this.#queue.shift()
    }
  }
}
