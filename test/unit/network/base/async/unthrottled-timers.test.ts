// Unthrottled timers with a worker, with a worker that cannot be loaded, and without a page.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { TimerFired, TimerWorkerRequest } from '../../../../../src/network/base/async/unthrottled-timers.ts'

/** Fires when the test says so. */
class FakeWorker {
  static made: FakeWorker[] = []
  readonly heard: TimerWorkerRequest[] = []
  isTerminated = false
  onmessage: (event: { data: TimerFired }) => void = () => {}
  onerror: () => void = () => {}

  constructor() {
    FakeWorker.made.push(this)
  }

  postMessage(said: TimerWorkerRequest): void {
    this.heard.push(said)
  }

  terminate(): void {
    this.isTerminated = true
  }
}

/** Imports the module anew, as in a page that has just loaded. */
const freshClock = async () => {
  vi.resetModules()
  return await import('../../../../../src/network/base/async/unthrottled-timers.ts')
}

beforeEach(() => {
  vi.useFakeTimers()
  FakeWorker.made = []
})
afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('without a page, timers and intervals use the page timers until they are canceled', async () => {
  const { startTimeout, startInterval } = await freshClock()
  const rung: string[] = []
  const stops = [startTimeout(10, () => rung.push('once')), startInterval(4, () => rung.push('again'))]
  startTimeout(1, () => rung.push('never'))()
  vi.advanceTimersByTime(11)
  for (const stop of stops) stop()
  vi.advanceTimersByTime(100)
  expect(rung).toEqual(['again', 'again', 'once'])
  expect(vi.getTimerCount()).toBe(0)
})

/** Document that can be hidden. */
class Page extends EventTarget {
  hidden: boolean

  constructor(hidden: boolean) {
    super()
    this.hidden = hidden
    vi.stubGlobal('document', this)
    vi.stubGlobal('Worker', FakeWorker)
  }

  turn(hidden: boolean): void {
    this.hidden = hidden
    this.dispatchEvent(new Event('visibilitychange'))
  }
}

it('a hidden page uses one worker for all timers, from the first to the last', async () => {
  new Page(true)
  const { startTimeout, startInterval } = await freshClock()
  expect(FakeWorker.made.length).toBe(0)
  const rung: string[] = []
  const stop = startInterval(5, () => rung.push('again'))
  startTimeout(10, () => rung.push('once'))
  const [worker] = FakeWorker.made as [FakeWorker]
  for (const timer of [0, 1, 0, 1]) worker.onmessage({ data: { timer } })
  expect(rung).toEqual(['again', 'once', 'again'])
  stop()
  worker.onmessage({ data: { timer: 0 } }) // the message was already in transit
  expect(rung.length).toBe(3)
  expect(worker.heard.filter(({ delayMs }) => delayMs !== null)).toEqual([
    { timer: 0, delayMs: 5 },
    { timer: 1, delayMs: 10 },
    { timer: 0, delayMs: 10 },
    { timer: 0, delayMs: 15 },
  ])
  expect(worker.heard.at(-1)).toEqual({ timer: 0, delayMs: null })
  expect([worker.isTerminated, FakeWorker.made.length, vi.getTimerCount()]).toEqual([true, 1, 0])
  startTimeout(1, () => {})
  expect(FakeWorker.made.length).toBe(2)
})

it('timers keep their deadlines as they move between the page and the worker on visibility changes', async () => {
  const page = new Page(false)
  const { startTimeout, startInterval } = await freshClock()
  const rung: string[] = []
  startInterval(20, () => rung.push('again'))
  startTimeout(50, () => rung.push('once'))
  vi.advanceTimersByTime(30)
  expect([rung, FakeWorker.made]).toEqual([['again'], []])
  page.turn(true)
  const [worker] = FakeWorker.made as [FakeWorker]
  expect([worker.heard, vi.getTimerCount()]).toEqual([
    [
      { timer: 0, delayMs: 10 },
      { timer: 1, delayMs: 20 },
    ],
    0,
  ])
  page.turn(false)
  expect(worker.heard.slice(2)).toEqual([
    { timer: 0, delayMs: null },
    { timer: 1, delayMs: null },
  ])
  vi.advanceTimersByTime(20)
  expect(rung).toEqual(['again', 'again', 'once'])
  worker.onmessage({ data: { timer: 1 } }) // the message was already in transit
  expect(rung.length).toBe(3)
})

it('a timer fires even if visibility changes at shorter intervals than its delay', async () => {
  const page = new Page(false)
  const { startInterval } = await freshClock()
  let rung = 0
  startInterval(20, () => rung++)
  for (let turns = 0; turns < 10; turns++) {
    page.turn(true)
    page.turn(false)
    vi.advanceTimersByTime(10)
  }
  expect(rung).toBe(5)
})

it.each(['cannot be created', 'fails to load'])('a hidden page whose worker %s uses its own timers', async when => {
  new Page(true)
  const isAtOnce = when === 'cannot be created'
  vi.stubGlobal(
    'Worker',
    class extends FakeWorker {
      constructor() {
        if (isAtOnce) throw new DOMException('worker-src', 'SecurityError')
        super()
      }
    },
  )
  const { startTimeout } = await freshClock()
  const rung: string[] = []
  startTimeout(10, () => rung.push('before'))
  FakeWorker.made[0]?.onerror()
  startTimeout(10, () => rung.push('after'))
  vi.advanceTimersByTime(10)
  expect(rung).toEqual(['before', 'after'])
  expect(FakeWorker.made.length).toBe(isAtOnce ? 0 : 1)
})

it('a timer does not fire before a fractional delay has passed', async () => {
  const { startTimeout } = await freshClock()
  const callback = vi.fn()
  startTimeout(4.9, callback)
  vi.advanceTimersByTime(4)
  expect(callback).not.toHaveBeenCalled()
  vi.advanceTimersByTime(1)
  expect(callback).toHaveBeenCalledOnce()
})

it('an infinite timeout does not fire at once', async () => {
  const callback = vi.fn()
  const { startTimeout } = await freshClock()
  startTimeout(Number.POSITIVE_INFINITY, callback)
  startTimeout(2 ** 31, callback)
  vi.advanceTimersByTime(86_400_000)
  expect(callback).not.toHaveBeenCalled()
})
