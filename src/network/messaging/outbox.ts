// Holds the messages for a member until its connection opens, with limits on size and time.

import { startTimeout } from '../async/unthrottled-timers.ts'

const outboxBytesMax = 4_194_304
export const connectTimeoutMs = 10_000

interface QueuedMessage {
  readonly bytes: Uint8Array
  readonly settled: () => void
}

export class Outbox {
  readonly #onFailure: (reason: string) => void
  #queue: QueuedMessage[] = []
  #queuedBytes = 0
  #cancelTimeout: (() => void) | null = null

  constructor(onFailure: (reason: string) => void) {
    this.#onFailure = onFailure
  }

  /** Resolves when the message has been sent or dropped. */
  enqueue(bytes: Uint8Array): Promise<void> {
    this.#cancelTimeout ??= startTimeout(connectTimeoutMs, () =>
      this.fail(`no connection within ${connectTimeoutMs} ms`),
    )
    this.#queuedBytes += bytes.length
    return new Promise(settled => {
      this.#queue.push({ bytes, settled })
      if (this.#queuedBytes > outboxBytesMax) this.fail(`more than ${outboxBytesMax} bytes are queued`)
    })
  }

  flush(send: (bytes: Uint8Array) => Promise<void> | undefined): void {
    for (const { bytes, settled } of this.#takeAll()) void Promise.resolve(send(bytes)).then(settled)
  }

  fail(reason: string): void {
    const failed = this.#takeAll()
    if (failed.length === 0) return
    for (const { settled } of failed) settled()
    this.#onFailure(reason)
  }

  clear(): void {
    for (const { settled } of this.#takeAll()) settled()
  }

  #takeAll(): QueuedMessage[] {
    this.#cancelTimeout?.()
    this.#cancelTimeout = null
    this.#queuedBytes = 0
    return this.#queue.splice(0)
  }
}
