// These fake timers handle thousands of pending timers, in ticks of 10 ms. Vitest's own scan every timer whenever one
// fires, which takes more than half the time of simulating a room of thirty.

import { setImmediate } from 'node:timers/promises'
import { vi } from 'vitest'

const tickMs = 10

interface Timer {
  callback: (() => void) | null
  readonly intervalMs: number | null
}

/** It replaces globals until `vi.unstubAllGlobals()` and `vi.restoreAllMocks()`. */
export class SimulatedClock {
  readonly #timersByDueMs = new Map<number, Timer[]>()
  #nowMs = 0

  constructor(startMs = Date.now()) {
    const clear = (timer?: Timer) => void (timer && (timer.callback = null))
    vi.stubGlobal('setTimeout', (callback: () => void, ms = 0) => this.#schedule({ callback, intervalMs: null }, ms))
    vi.stubGlobal('setInterval', (callback: () => void, ms: number) => this.#schedule({ callback, intervalMs: ms }, ms))
    vi.stubGlobal('clearTimeout', clear)
    vi.stubGlobal('clearInterval', clear)
    vi.stubGlobal('performance', { now: () => this.#nowMs })
    vi.stubGlobal('Date', Object.assign(class extends Date {}, { now: () => startMs + this.#nowMs }))
    vi.spyOn(AbortSignal, 'timeout').mockImplementation(ms => {
      const controller = new AbortController()
      setTimeout(() => controller.abort(new DOMException('timed out', 'TimeoutError')), ms)
      return controller.signal
    })
  }

  async advance(ms: number): Promise<void> {
    for (const untilMs = this.#nowMs + ms; this.#nowMs < untilMs; ) await this.#tick()
  }

  async advanceUntilSettled<Result>(promise: Promise<Result>): Promise<Result> {
    let isSettled = false
    const settle = () => void (isSettled = true)
    promise.then(settle, settle)
    while (!isSettled) await this.#tick()
    return await promise
  }

  #schedule(timer: Timer, delayMs: number): Timer {
    const dueMs = this.#nowMs + tickMs * Math.max(1, Math.ceil(delayMs / tickMs))
    if (!this.#timersByDueMs.has(dueMs)) this.#timersByDueMs.set(dueMs, [])
    this.#timersByDueMs.get(dueMs)!.push(timer)
    return timer
  }

  async #tick(): Promise<void> {
    await setImmediate()
    this.#nowMs += tickMs
    for (const timer of this.#timersByDueMs.get(this.#nowMs) ?? []) {
      timer.callback?.()
      if (timer.callback !== null && timer.intervalMs !== null) this.#schedule(timer, timer.intervalMs)
    }
    this.#timersByDueMs.delete(this.#nowMs)
  }
}
