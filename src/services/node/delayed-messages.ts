// Holds back messages to simulate a delay, within a memory limit.

import { estimatedBytes } from '../../engine/core/estimated-bytes.ts'
import { FifoQueue } from '../../engine/core/fifo-queue.ts'
import type { Timeouts } from '../../network/base/async/timeout-group.ts'

/** Estimated. A fault can delay all messages by a day. */
export const delayedBytesMax = 67_108_864
/** Shorter delays are not counted, so that a healthy network does not pay for measuring every message. */
const countedDelayUsMin = 1_000_000
const timerBytes = 512

export interface DelayedMessage {
  readonly message: unknown
  readonly delayUs: number
  /** Null unless the link is FIFO. */
  readonly orderedLink: string | null
  readonly deliver: () => void
}

export class DelayedMessages {
  readonly #timeouts: Timeouts
  readonly #queuesByLink = new Map<string, FifoQueue<() => void>>()
  #bytes = 0

  constructor(timeouts: Timeouts) {
    this.#timeouts = timeouts
  }

  /** Returns false if the message must be dropped. */
  add({ message, delayUs, orderedLink, deliver }: DelayedMessage): boolean {
    const bytes = delayUs < countedDelayUsMin ? 0 : timerBytes + estimatedBytes(message)
    if (this.#bytes + bytes > delayedBytesMax) return false
    this.#bytes += bytes
    const deliverNext = orderedLink === null ? deliver : this.#enqueue(orderedLink, deliver)
    this.#timeouts.start(delayUs / 1000, () => {
      this.#bytes -= bytes
      deliverNext()
    })
    return true
  }

  /** Later messages do not wait behind those that are held back. */
  clearLinkQueues(): void {
    this.#queuesByLink.clear()
  }

  /** Browser timers can fire out of order, so each one delivers the oldest message on its link. */
  #enqueue(link: string, deliver: () => void): () => void {
    const queue = this.#queuesByLink.get(link) ?? new FifoQueue()
    this.#queuesByLink.set(link, queue)
    queue.push(deliver)
    return () => queue.shift()!()
  }
}
