// One direction of a reliable, ordered connection in simulated time, with delay, limited bandwidth and stalls.

import { FifoQueue } from '../../../src/engine/core/fifo-queue.ts'

export interface PathConditions {
  readonly delayMs: number
  readonly bytesPerSecond: number
}

const retransmissionMs = 200

export class SimulatedPipe {
  readonly #conditions: () => PathConditions
  readonly #isUp: () => boolean
  readonly #inFlight = new FifoQueue<{ readonly dueMs: number; readonly arrive: () => void }>()
  #busyUntilMs = 0
  #isScheduled = false
  #isClosed = false

  constructor(conditions: () => PathConditions, isUp: () => boolean) {
    this.#conditions = conditions
    this.#isUp = isUp
  }

  get isEmpty(): boolean {
    return this.#inFlight.length === 0
  }

  send(byteCount: number, arrive: () => void): void {
    if (this.#isClosed) return
    const { delayMs, bytesPerSecond } = this.#conditions()
    this.#busyUntilMs = Math.max(this.#busyUntilMs, performance.now()) + (1000 * byteCount) / bytesPerSecond
    this.#inFlight.push({ dueMs: this.#busyUntilMs + delayMs, arrive })
    if (!this.#isScheduled) this.#schedule()
  }

  /** Loses whatever is in flight. */
  close(): void {
    this.#isClosed = true
  }

  #schedule(): void {
    const next = this.#inFlight.first
    this.#isScheduled = next !== undefined
    if (next === undefined || this.#isClosed) return
    setTimeout(() => this.#deliver(), this.#isUp() ? Math.ceil(next.dueMs - performance.now()) : retransmissionMs)
  }

  #deliver(): void {
    while (!this.#isClosed && this.#isUp() && (this.#inFlight.first?.dueMs ?? Infinity) <= performance.now())
      this.#inFlight.shift()!.arrive()
    this.#schedule()
  }
}
