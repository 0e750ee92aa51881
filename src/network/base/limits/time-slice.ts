// Cooperative time slicing: a long run of small jobs yields to the event loop, so the page keeps drawing and serving
// other peers.

import { nextTask } from '../async/sleep.ts'

export const timeSliceMs = 25
/** A slice grows by the time the page spent elsewhere, up to this much. Otherwise a page that draws slowly would never catch up. */
export const timeSliceExtensionMsMax = 75

export class TimeSlice {
  /** Set while the slice is used up. It resolves in a later task, when the next slice begins. */
  pause: Promise<void> | null = null
  #remainingMs = timeSliceMs

  spend(ms: number): void {
    this.#remainingMs -= ms
    if (this.#remainingMs <= 0) this.pause ??= this.#yield()
  }

  /** Runs `work` at once if the slice has time left, and otherwise in a later slice. Waiting jobs keep their order. */
  async run<Result>(work: () => Result): Promise<Result> {
    while (this.pause !== null) await this.pause
    const startMs = performance.now()
    try {
      return work()
    } finally {
      this.spend(performance.now() - startMs)
    }
  }

  async #yield(): Promise<void> {
    const yieldedMs = performance.now()
    await nextTask()
    this.#remainingMs = timeSliceMs + Math.min(performance.now() - yieldedMs, timeSliceExtensionMsMax)
    this.pause = null
  }
}
