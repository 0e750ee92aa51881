// Holds the messages for a member of a large room until a session with it starts, within the limits of a session.

import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { unsentBytesMax } from '../base/limits/unsent-bytes.ts'
import { type Delivery, sendWindowBytes, sizeOf } from '../connections/sessions/resend-buffer.ts'
import { sessionTimeoutMs } from '../transport/network-adapter.ts'

/** The member counts as unreachable if it takes longer than this to connect. */
export const connectTimeoutMs = 10_000

interface QueuedMessage {
  readonly bytes: Uint8Array
  readonly delivery: Delivery
  /** Whether its sender has to wait even for an unreachable member. */
  readonly isBeyondWindow: boolean
  readonly settled: () => void
}

export class Outbox {
  readonly #onFailure: (reason: 'timeout' | 'overflow') => void
  #queue: QueuedMessage[] = []
  #queuedBytes = 0
  #waiting: { readonly sinceMs: number; readonly cancelTimeouts: (() => void)[]; isOverdue: boolean } | null = null
  #earlierWaitsMs = 0

  /** `onFailure` must clear the outbox. */
  constructor(onFailure: (reason: 'timeout' | 'overflow') => void) {
    this.#onFailure = onFailure
  }

  get isEmpty(): boolean {
    return this.#queue.length === 0
  }

  /** The total time for which messages have been waiting. */
  get waitedMs(): number {
    return this.#earlierWaitsMs + (this.#waiting === null ? 0 : performance.now() - this.#waiting.sinceMs)
  }

  /** A returned promise resolves when the message has been sent or dropped, or the member has become unreachable. */
  enqueue(bytes: Uint8Array, delivery: Delivery, isReachable: boolean): Promise<void> | undefined {
    const isExpected = isReachable && !this.#waiting?.isOverdue
    if (delivery.isTransient && !isExpected) return
    this.#waiting ??= {
      sinceMs: performance.now(),
      isOverdue: false,
      cancelTimeouts: [
        startTimeout(connectTimeoutMs, () => this.#stopExpecting()),
        startTimeout(sessionTimeoutMs, () => (this.isEmpty ? this.clear() : this.#onFailure('timeout'))),
      ],
    }
    this.#queuedBytes += sizeOf(bytes)
    const isBeyondWindow = this.#queuedBytes > sendWindowBytes
    const sent = new Promise<void>(settled => this.#queue.push({ bytes, delivery, isBeyondWindow, settled }))
    if (this.#queuedBytes > unsentBytesMax) queueMicrotask(() => this.isEmpty || this.#onFailure('overflow'))
    return isExpected || isBeyondWindow ? sent : undefined
  }

  flush(send: (bytes: Uint8Array, delivery: Delivery) => Promise<void> | undefined): void {
    for (const { bytes, delivery, settled } of this.#takeAll())
      void Promise.resolve(send(bytes, delivery)).then(settled)
  }

  /** Returns the messages that the member was owed. */
  clear(): Uint8Array[] {
    const dropped = this.#takeAll()
    for (const { settled } of dropped) settled()
    return dropped.filter(({ delivery }) => !delivery.isTransient).map(({ bytes }) => bytes)
  }

  #stopExpecting(): void {
    this.#waiting!.isOverdue = true
    for (const { delivery, isBeyondWindow, settled } of this.#queue)
      if (delivery.isTransient || !isBeyondWindow) settled()
    this.#queue = this.#queue.filter(({ delivery }) => !delivery.isTransient)
    this.#queuedBytes = this.#queue.reduce((sum, { bytes }) => sum + sizeOf(bytes), 0)
  }

  #takeAll(): QueuedMessage[] {
    this.#earlierWaitsMs = this.waitedMs
    for (const cancel of this.#waiting?.cancelTimeouts ?? []) cancel()
    this.#waiting = null
    this.#queuedBytes = 0
    return this.#queue.splice(0)
  }
}
