// The time of one seat's nodes. It passes only when the game says so, which lets a game pause and lets a reload replay it.

import type { NodeClock } from '../node/node-host.ts'

interface Alarm {
  readonly atUs: number
  readonly callback: () => void
}

export class SeatClock implements NodeClock {
  nowUs = 0
  /** Soonest first, and in the order in which they were set. */
  #alarms: Alarm[] = []
  #isPassing = false

  start(ms: number, callback: () => void): () => void {
    const alarm = { atUs: this.nowUs + Math.round(1000 * ms), callback }
    this.#alarms.splice(this.#alarms.findLastIndex(({ atUs }) => atUs <= alarm.atUs) + 1, 0, alarm)
    return () => {
      this.#alarms = this.#alarms.filter(other => other !== alarm)
    }
  }

  cancelAll(): void {
    this.#alarms = []
  }

  /** A call from one of the alarms does nothing, because the running call gets to whatever is due. */
  pass(ms: number): void {
    if (this.#isPassing) return
    const endUs = this.nowUs + 1000 * ms
    this.#isPassing = true
    try {
      for (let next = this.#alarms[0]; next !== undefined && next.atUs <= endUs; next = this.#alarms[0]) {
        this.#alarms.shift()
        this.nowUs = next.atUs
        next.callback()
      }
    } finally {
      this.nowUs = endUs
      this.#isPassing = false
    }
  }
}
