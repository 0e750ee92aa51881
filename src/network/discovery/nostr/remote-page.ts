// Another peer's page on the Nostr relays. Batches the messages to it into few events, and reorders the messages from
// it.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { messagesPerEventMax } from './envelope.ts'
import { MessageOrder } from './message-order.ts'

/** Long enough for an offer and its candidates to share one event. */
export const batchDelayMs = 150
/** Even with one more full-size message, the event stays under the 8 kB that relays accept. */
const batchBytesMax = 2048

export interface MessageBatch {
  readonly number: number
  readonly messages: readonly Uint8Array[]
}

export interface RemotePageOptions {
  readonly peer: PeerId
  /** The signed timestamp of the first event that we received from it. */
  readonly createdAtS: number
  /** The number of the first batch that we send to it. */
  readonly firstNumber: number
  readonly publish: (batch: MessageBatch) => void
  readonly received: (message: Uint8Array) => void
}

/** Sorts by signed timestamp, which relays cannot change. */
export const latestPages = (pages: readonly RemotePage[], count: number): RemotePage[] =>
  pages.toSorted((left, right) => left.createdAtS - right.createdAtS).slice(-count)

export class RemotePage {
  readonly peer: PeerId
  readonly createdAtS: number
  /** True once it has sent us a message, after which we must be able to reply. */
  hasWritten = false
  heardMs = 0
  /** The number of the next batch that we send to it. */
  nextNumber: number
  readonly #options: RemotePageOptions
  readonly #order: MessageOrder<readonly Uint8Array[]>
  readonly #unsent: Uint8Array[] = []
  #cancelSending: (() => void) | null = null

  constructor(options: RemotePageOptions) {
    this.#options = options
    this.peer = options.peer
    this.createdAtS = options.createdAtS
    this.nextNumber = options.firstNumber
    this.#order = new MessageOrder(messages => messages.forEach(options.received))
  }

  send(message: Uint8Array): void {
    this.#unsent.push(message.slice())
    this.#cancelSending ??= startTimeout(batchDelayMs, () => this.#publish())
  }

  receive({ number, messages }: MessageBatch): void {
    this.hasWritten = true
    this.#order.receive(number, messages)
  }

  close(): void {
    this.#cancelSending?.()
    this.#order.close()
  }

  #publish(): void {
    this.#cancelSending = null
    while (this.#unsent.length > 0) {
      const messages: Uint8Array[] = []
      for (
        let bytes = 0;
        bytes < batchBytesMax && messages.length < messagesPerEventMax;
        bytes += messages.at(-1)!.length
      ) {
        const message = this.#unsent.shift()
        if (message === undefined) break
        messages.push(message)
      }
      this.#options.publish({ number: this.nextNumber++, messages })
    }
  }
}
