// Models a node's local clock, including skew and drift.

import type { Milliseconds } from '../core/protocol.ts'

const million = 1_000_000

export class SkewedClock {
  /** The clock's reading and the real time when the drift last changed. */
  #lastReadingUs = 0
  #lastChangeUs = 0
  #driftPerMillion = 0

  read(nowUs: number): Milliseconds {
    return Math.floor(this.#readUs(nowUs) / 1000)
  }

  skew(byMs: number): void {
    this.#lastReadingUs += byMs * 1000
  }

  drift(perMillion: number, nowUs: number): void {
    this.#lastReadingUs = this.#readUs(nowUs)
    this.#lastChangeUs = nowUs
    this.#driftPerMillion = perMillion
  }

  /** Converts a local delay to real time, rounding up so that a timer never fires early. */
  realDurationUs(delayMs: Milliseconds): number {
    if (this.#driftPerMillion === 0) return delayMs * 1000
    return Math.ceil((delayMs * 1000 * million) / (million + this.#driftPerMillion))
  }

  #readUs(nowUs: number): number {
    const passed = nowUs - this.#lastChangeUs
    if (this.#driftPerMillion === 0) return this.#lastReadingUs + passed
    return this.#lastReadingUs + Math.floor((passed * (million + this.#driftPerMillion)) / million)
  }
}
