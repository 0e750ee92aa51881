// Collects updates before they are sent. The first goes out at the end of its task, and later ones at most once per interval.

import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'

export class UpdateBatcher<Update> {
  readonly #intervalMs: () => number
  readonly #send: (updates: readonly Update[]) => void
  readonly #updates: Update[] = []
  #sentMs = Number.NEGATIVE_INFINITY

  constructor(intervalMs: () => number, send: (updates: readonly Update[]) => void) {
    this.#intervalMs = intervalMs
    this.#send = send
  }

  push(update: Update): void {
    if (this.#updates.push(update) > 1) return
    const waitMs = this.#sentMs + this.#intervalMs() - performance.now()
    if (waitMs <= 0) queueMicrotask(() => this.flush())
    else startTimeout(waitMs, () => this.flush())
  }

  flush(): void {
    if (this.#updates.length === 0) return
    this.#sentMs = performance.now()
    this.#send(this.#updates.splice(0))
  }
}
