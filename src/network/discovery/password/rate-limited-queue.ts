// Runs tasks in arrival order, at a limited rate.

import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { type Rate, TokenBucket } from '../../base/limits/rate-limiter.ts'

/** How often to check for a token while the bucket is empty. */
const checkIntervalMs = 250

export class RateLimitedQueue {
  readonly #bucket: TokenBucket
  readonly #tasks = new Set<() => void>()
  #isScheduled = false

  constructor(rate: Rate) {
    this.#bucket = new TokenBucket({ ...rate, nowMs: performance.now() })
  }

  add(task: () => void): void {
    this.#tasks.add(task)
    this.#schedule(0)
  }

  cancel(task: () => void): void {
    this.#tasks.delete(task)
  }

  /** Returns one task's token. */
  refund(): void {
    this.#bucket.refund(1)
  }

  /** Tasks take milliseconds each, so each one runs in its own turn of the event loop. */
  #schedule(delayMs: number): void {
    if (this.#isScheduled || this.#tasks.size === 0) return
    this.#isScheduled = true
    startTimeout(delayMs, () => {
      this.#isScheduled = false
      this.#schedule(this.#runNext() ? 0 : checkIntervalMs)
    })
  }

  #runNext(): boolean {
    const [task] = this.#tasks
    if (task === undefined || !this.#bucket.take(1, performance.now())) return false
    this.#tasks.delete(task)
    task()
    return true
  }
}
