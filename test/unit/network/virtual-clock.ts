// Fake timers for long simulations. Vitest's scan all pending timers and yield to the event loop twice for each one that
// fires, which took a third of the churn test's time. These use the simulator's heap, and only drain the microtasks.

import { EventQueue, type QueuedEvent } from '../../../src/engine/simulator/event-queue.ts'

interface Timer extends QueuedEvent {
  atUs: number
  readonly intervalMs: number | null
  readonly callback: () => void
}

const drainMicrotasks = () => new Promise(resolve => queueMicrotask(() => process.nextTick(resolve)))

/** Replaces the global timers and clocks until `restore` is called. */
export class VirtualClock {
  readonly restore: () => void
  readonly #timers = new EventQueue<Timer>()
  #nowMs = 0

  constructor(epochMs: number) {
    const cancel = (timer?: Timer) => timer && this.#timers.cancel(timer)
    const restores = [
      replace(Date, { now: () => epochMs + this.#nowMs }),
      replace(performance, { now: () => this.#nowMs }),
      replace(globalThis, {
        setTimeout: (callback: () => void, ms = 0) => this.#schedule({ callback, intervalMs: null } as Timer, ms),
        setInterval: (callback: () => void, ms: number) => this.#schedule({ callback, intervalMs: ms } as Timer, ms),
        clearTimeout: cancel,
        clearInterval: cancel,
      }),
    ]
    this.restore = () => {
      for (const restore of restores) restore()
    }
  }

  async advance(ms: number): Promise<void> {
    const untilMs = this.#nowMs + ms
    await new Promise(resolve => setImmediate(resolve))
    while (this.#timers.nextUs <= untilMs * 1000) {
      const timer = this.#timers.pop()!
      this.#nowMs = timer.atUs / 1000
      if (timer.intervalMs !== null) this.#schedule(timer, timer.intervalMs)
      timer.callback()
      await drainMicrotasks()
    }
    this.#nowMs = untilMs
  }

  async advanceUntilSettled<T>(promise: Promise<T>): Promise<T> {
    let isSettled = false
    const settle = () => void (isSettled = true)
    promise.then(settle, settle)
    while (!isSettled) await this.advance(10)
    return await promise
  }

  /** As in Node, a timer takes at least a millisecond. */
  #schedule(timer: Timer, ms: number): Timer {
    timer.atUs = (this.#nowMs + Math.max(1, Math.floor(ms))) * 1000
    this.#timers.push(timer)
    return timer
  }
}

/** Unlike a spy, it does not record every call. */
function replace(target: object, methods: object): () => void {
  const originals = Object.fromEntries(Object.keys(methods).map(name => [name, Reflect.get(target, name)]))
  Object.assign(target, methods)
  return () => void Object.assign(target, originals)
}
