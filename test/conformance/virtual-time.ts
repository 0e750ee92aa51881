// Provides virtual time for code that reads the clock and sets timers. Time advances only on request.

interface VirtualTimer {
  readonly callback: () => void
  readonly intervalMs: number | null
  dueMs: number
}

const replaced = ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] as const

export class VirtualTime {
  nowMs = 0
  readonly #timers = new Map<number, VirtualTimer>()
  #nextTimer = 1

  /** Replaces the timers and the clock of this process until the work is done. */
  static async during<T>(work: (time: VirtualTime) => Promise<T>): Promise<T> {
    const time = new VirtualTime()
    const realTimers = Object.fromEntries(replaced.map(name => [name, globalThis[name]]))
    const realNow = performance.now
    const clear = (timer: unknown): void => void time.#timers.delete(timer as number)
    Object.assign(globalThis, {
      setTimeout: (callback: () => void, ms = 0) => time.#start(callback, ms, null),
      setInterval: (callback: () => void, ms: number) => time.#start(callback, ms, ms),
      clearTimeout: clear,
      clearInterval: clear,
    })
    performance.now = () => time.nowMs
    try {
      return await work(time)
    } finally {
      Object.assign(globalThis, realTimers)
      performance.now = realNow
    }
  }

  /** Fires the timers that are due, in order, and lets what they cause happen. */
  async advance(ms: number): Promise<void> {
    const endMs = this.nowMs + ms
    await settle()
    for (let next = this.#earliest(endMs); next !== null; next = this.#earliest(endMs)) {
      const [id, timer] = next
      this.nowMs = Math.max(this.nowMs, timer.dueMs)
      if (timer.intervalMs === null) this.#timers.delete(id)
      else timer.dueMs += Math.max(1, timer.intervalMs)
      timer.callback()
      await settle()
    }
    this.nowMs = endMs
  }

  #start(callback: () => void, ms: number, intervalMs: number | null): number {
    this.#timers.set(this.#nextTimer, { callback, intervalMs, dueMs: this.nowMs + ms })
    return this.#nextTimer++
  }

  #earliest(endMs: number): readonly [number, VirtualTimer] | null {
    let earliest: readonly [number, VirtualTimer] | null = null
    for (const entry of this.#timers)
      if (entry[1].dueMs <= endMs && entry[1].dueMs < (earliest?.[1].dueMs ?? Number.POSITIVE_INFINITY))
        earliest = entry
    return earliest
  }
}

/** After all promises that are ready. */
const settle = (): Promise<void> => new Promise(resolve => setImmediate(resolve))
