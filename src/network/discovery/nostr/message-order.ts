// Restores the order of one sender's messages, which Nostr relays reorder and duplicate. A message that does not arrive
// in time is skipped.

import { startTimeout } from '../../base/async/unthrottled-timers.ts'

export const missingMessageTimeoutMs = 1500
/** Further out-of-order messages are dropped. */
export const waitingMessagesMax = 64

export class MessageOrder<Message> {
  readonly #deliver: (message: Message) => void
  readonly #waiting = new Map<number, Message>()
  #next = 0
  #cancelSkip: (() => void) | null = null

  constructor(deliver: (message: Message) => void) {
    this.#deliver = deliver
  }

  receive(number: number, message: Message): void {
    if (number < this.#next || (number > this.#next && this.#waiting.size === waitingMessagesMax)) return
    this.#waiting.set(number, message)
    if (number === this.#next || this.#cancelSkip === null) this.#deliverNext() // Later messages do not restart the timeout.
  }

  close(): void {
    this.#cancelSkip?.()
    this.#waiting.clear()
  }

  #deliverNext(): void {
    for (let message = this.#waiting.get(this.#next); message !== undefined; message = this.#waiting.get(this.#next)) {
      this.#waiting.delete(this.#next++)
      this.#deliver(message)
    }
    this.#cancelSkip?.()
    this.#cancelSkip = this.#waiting.size === 0 ? null : startTimeout(missingMessageTimeoutMs, () => this.#skip())
  }

  #skip(): void {
    this.#next = Math.min(...this.#waiting.keys())
    this.#deliverNext()
  }
}
