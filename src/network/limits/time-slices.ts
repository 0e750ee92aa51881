// Time slices for work that members cause after an `await`. Hundreds of their questions can resume in one task, where the time slice
// of their connection no longer counts.

import type { PeerId } from '../../engine/core/ids.ts'
import { nextTask } from '../async/sleep.ts'
import { setAsLatest } from './least-recently-used.ts'
import { limitedSendersMax } from './rate-limiter.ts'
import { timeSliceMs } from './time-slice.ts'

export class TimeSlices {
  readonly #slices = new Map<PeerId, { usedMs: number; pause: Promise<void> | null }>()

  /** At once, or in a later task if the member has used up its slice. */
  async run<Result>(member: PeerId, work: () => Result): Promise<Result> {
    const slice = this.#slices.get(member) ?? { usedMs: 0, pause: null }
    setAsLatest(this.#slices, member, slice, limitedSendersMax)
    while (slice.pause !== null) await slice.pause
    const startMs = performance.now()
    try {
      return work()
    } finally {
      slice.usedMs += performance.now() - startMs
      if (slice.usedMs >= timeSliceMs) {
        slice.usedMs = 0
        slice.pause = nextTask().then(() => void (slice.pause = null))
      }
    }
  }
}
