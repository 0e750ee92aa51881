// A throttle per sender. The first change is handled at once; of those that follow within the interval, only the latest
// is handled, when the interval ends.

import { startTimeout } from '../async/unthrottled-timers.ts'

export class Throttle<Sender, Change> {
  readonly #intervalMsAfter: (change: Change) => number
  readonly #handle: (change: Change, sender: Sender) => void
  /** The senders whose interval is running, each with its latest pending change. */
  readonly #recent = new Map<Sender, { latest: Change | null }>()

  constructor(intervalMs: number | ((change: Change) => number), handle: (change: Change, sender: Sender) => void) {
    this.#intervalMsAfter = typeof intervalMs === 'number' ? () => intervalMs : intervalMs
    this.#handle = handle
  }

  receive(sender: Sender, change: Change): void {
    const recent = this.#recent.get(sender)
    if (recent !== undefined) {
      recent.latest = change
      return
    }
    const waiting: { latest: Change | null } = { latest: null }
    this.#recent.set(sender, waiting)
    startTimeout(this.#intervalMsAfter(change), () => {
      if (this.#recent.get(sender) !== waiting) return // The throttle was cleared.
      this.#recent.delete(sender)
      if (waiting.latest !== null) this.receive(sender, waiting.latest)
    })
    this.#handle(change, sender)
  }

  /** Drops the sender's pending change. */
  forget(sender: Sender): void {
    const recent = this.#recent.get(sender)
    if (recent !== undefined) recent.latest = null
  }

  clear(): void {
    this.#recent.clear()
  }
}
