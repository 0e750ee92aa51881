// Timeouts that are canceled together with their owner, so they neither keep it in memory nor act after it has closed.

import { startTimeout } from './unthrottled-timers.ts'

export type Timeouts = Pick<TimeoutGroup, 'start' | 'cancelAll'>

export class TimeoutGroup {
  readonly #pending = new Set<() => void>()

  /** Returns a cancel function. */
  start(ms: number, callback: () => void): () => void {
    const cancel = startTimeout(ms, () => {
      this.#pending.delete(cancel)
      callback()
    })
    this.#pending.add(cancel)
    return () => {
      this.#pending.delete(cancel)
      cancel()
    }
  }

  cancelAll(): void {
    for (const cancel of this.#pending) cancel()
    this.#pending.clear()
  }
}
