// Merges local updates before they are sent. The first goes out at the end of its task, and later ones at most once per frame.

import { startTimeout } from '../../../network/async/unthrottled-timers.ts'
import { mergeManyUpdates } from './merge-updates.ts'

/** One frame at 60 Hz. */
export const batchIntervalMs = 16

export class UpdateBatcher {
  readonly #send: (update: Uint8Array) => void
  readonly #updates: Uint8Array[] = []
  #sentMs = Number.NEGATIVE_INFINITY

  constructor(send: (update: Uint8Array) => void) {
    this.#send = send
  }

  push(update: Uint8Array): void {
    if (this.#updates.push(update) > 1) return
    const waitMs = this.#sentMs + batchIntervalMs - performance.now()
    if (waitMs <= 0) queueMicrotask(() => this.flush())
    else startTimeout(waitMs, () => this.flush())
  }

  flush(): void {
    if (this.#updates.length === 0) return
    this.#sentMs = performance.now()
    this.#send(mergeManyUpdates(this.#updates.splice(0)))
  }
}
