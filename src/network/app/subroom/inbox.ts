// Applies delay and loss to what arrives from one member of a subroom, and keeps it in order.

import { FifoQueue } from '../../../engine/core/fifo-queue.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { messageBudgetBytes } from '../../base/limits/unsent-bytes.ts'
import type { Impairment } from './active-faults.ts'

/** A lost copy of a reliable message costs this much, which is TCP's shortest retransmission timeout on Linux. */
const retransmissionMs = 200
/** Even a link that loses everything only delays reliable traffic. */
const retransmissionsMax = 50
const entryOverheadBytes = 256
/** Browsers run a timer at once if its delay overflows 32 bits. */
const waitMsMax = 3_600_000

export interface Arrival {
  readonly byteCount: number
  readonly isTransient: boolean
  deliver(): void
  lost?(): void
}

interface Entry extends Arrival {
  readonly arrivedMs: number
  /** Drawn when the entry reaches the front, and again when the faults change. */
  delayMs: number | null
}

export class Inbox {
  /** Runs a delayed delivery, on the sender's budget. */
  readonly #charge: (work: () => void) => void
  #entries = new FifoQueue<Entry>()
  #byteCount = 0
  #impairment: Impairment | null = null
  #cancelWaiting = () => {}

  constructor(charge: (work: () => void) => void) {
    this.#charge = charge
  }

  /** Null holds everything back. New conditions also apply to what is waiting, so healing a long delay takes no time. */
  setImpairment(impairment: Impairment | null): void {
    this.#impairment = impairment
    const { first } = this.#entries
    if (first !== undefined) first.delayMs = null
    this.#drain()
  }

  /** Returns false if too much is waiting. One arrival always fits, however large. */
  add(arrival: Arrival): boolean {
    if (arrival.isTransient && isLost(this.#impairment?.lossPerMille ?? 0)) {
      arrival.lost?.()
      return true
    }
    if (this.#byteCount > messageBudgetBytes) return arrival.isTransient
    this.#byteCount += arrival.byteCount + entryOverheadBytes
    this.#entries.push({ ...arrival, arrivedMs: performance.now(), delayMs: null })
    if (this.#entries.length === 1) this.#drain()
    return true
  }

  /** Drops what is waiting, and holds back what arrives from now on. */
  reset(): void {
    this.#cancelWaiting()
    this.#entries = new FifoQueue()
    this.#byteCount = 0
    this.#impairment = null
  }

  #drain(): void {
    this.#cancelWaiting()
    for (let entry = this.#entries.first; entry && this.#impairment; entry = this.#entries.first) {
      entry.delayMs ??= drawDelayMs(this.#impairment, entry.isTransient)
      const waitMs = entry.arrivedMs + entry.delayMs - performance.now()
      if (waitMs > 0) {
        const drainLater = () => this.#charge(() => this.#drain())
        this.#cancelWaiting = startTimeout(Math.min(Math.ceil(waitMs), waitMsMax), drainLater)
        return
      }
      this.#entries.shift()
      this.#byteCount -= entry.byteCount + entryOverheadBytes
      entry.deliver()
    }
  }
}

const isLost = (lossPerMille: number): boolean => lossPerMille > 0 && 1000 * Math.random() < lossPerMille

function drawDelayMs({ lowMs, highMs, lossPerMille }: Impairment, isTransient: boolean): number {
  let retransmissions = 0
  while (!isTransient && retransmissions < retransmissionsMax && isLost(lossPerMille)) retransmissions++
  return lowMs + Math.random() * (highMs - lowMs) + retransmissions * retransmissionMs
}
