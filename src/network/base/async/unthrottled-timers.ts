// Timers that keep working in a hidden tab. They run on the page while it is visible, and in one shared worker while it
// is hidden. Where workers are unavailable (Node, or a strict content security policy), they always run on the page.

export interface TimerWorkerRequest {
  readonly timer: number
  /** Null cancels the timer. */
  readonly delayMs: number | null
}

export interface TimerFired {
  readonly timer: number
}

/** Returns a function that stops the interval. */
export const startInterval = (ms: number, callback: () => void): (() => void) =>
  unthrottledTimers.start(ms, ms, callback)

/** Returns a cancel function. */
export const startTimeout = (ms: number, callback: () => void): (() => void) =>
  unthrottledTimers.start(ms, null, callback)

interface PendingTimer {
  readonly intervalMs: number | null
  readonly callback: () => void
  dueMs: number
  /** Null while the timer runs in the worker. */
  clearPageTimer: (() => void) | null
}

class UnthrottledTimers {
  readonly #timers = new Map<number, PendingTimer>()
  #worker: Worker | null = null
  #isWorkerUnavailable = false
  #nextTimer = 0

  start(ms: number, intervalMs: number | null, callback: () => void): () => void {
    const number = this.#nextTimer++
    const timer: PendingTimer = { intervalMs, callback, dueMs: performance.now() + ms, clearPageTimer: null }
    if (this.#timers.size === 0) globalThis.document?.addEventListener('visibilitychange', this.#rescheduleAll)
    this.#timers.set(number, timer)
    this.#schedule(number, timer)
    return () => this.#cancel(number)
  }

  #cancel(number: number): void {
    const timer = this.#timers.get(number)
    if (!this.#timers.delete(number)) return // It has already fired.
    this.#unschedule(number, timer!)
    this.#stopWorkerWhenIdle()
  }

  #fire(number: number): void {
    const timer = this.#timers.get(number)
    if (timer === undefined) return // It was canceled while the worker's message was in transit.
    timer.clearPageTimer?.() // The page may have taken the timer back while the worker's message was in transit.
    timer.clearPageTimer = null
    if (timer.intervalMs === null) this.#timers.delete(number)
    else {
      timer.dueMs = Math.max(timer.dueMs + timer.intervalMs, performance.now())
      this.#schedule(number, timer)
    }
    timer.callback()
    this.#stopWorkerWhenIdle()
  }

  #stopWorkerWhenIdle(): void {
    if (this.#timers.size > 0) return
    globalThis.document?.removeEventListener('visibilitychange', this.#rescheduleAll)
    this.#worker?.terminate()
    this.#worker = null
  }

  /** Moves every timer between the page and the worker when the page's visibility changes. */
  readonly #rescheduleAll = (): void => {
    for (const [number, timer] of this.#timers) {
      this.#unschedule(number, timer)
      this.#schedule(number, timer)
    }
  }

  #schedule(number: number, timer: PendingTimer): void {
    const worker = globalThis.document?.hidden ? this.#startWorker() : null
    // `setTimeout` rounds down, and fires at once for delays that exceed 31 bits.
    const ms = Math.min(Math.max(0, Math.ceil(timer.dueMs - performance.now())), 2 ** 31 - 1)
    if (worker !== null) return worker.postMessage({ timer: number, delayMs: ms } satisfies TimerWorkerRequest)
    const pageTimer = setTimeout(() => this.#fire(number), ms)
    timer.clearPageTimer = () => clearTimeout(pageTimer)
  }

  #unschedule(number: number, timer: PendingTimer): void {
    if (timer.clearPageTimer === null)
      this.#worker?.postMessage({ timer: number, delayMs: null } satisfies TimerWorkerRequest)
    timer.clearPageTimer?.()
    timer.clearPageTimer = null
  }

  #startWorker(): Worker | null {
    if (this.#worker !== null || this.#isWorkerUnavailable) return this.#worker
    try {
      const worker = new Worker(new URL('./timer-worker.js', import.meta.url), { type: 'module' })
      worker.onmessage = ({ data }: MessageEvent<TimerFired>) => this.#fire(data.timer)
      worker.onerror = () => this.#fallBackToPageTimers(worker)
      this.#worker = worker
    } catch {
      this.#isWorkerUnavailable = true
    }
    return this.#worker
  }

  /** Called if the worker fails to load. */
  #fallBackToPageTimers(worker: Worker): void {
    this.#isWorkerUnavailable = true
    if (this.#worker === worker) this.#worker = null
    worker.terminate()
    this.#rescheduleAll()
  }
}

const unthrottledTimers = new UnthrottledTimers()
