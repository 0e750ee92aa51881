import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { retry } from '../../../../src/network/async/backoff.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

test('doubles the delay up to the maximum until an attempt succeeds', async () => {
  const startMs = Date.now()
  const timesMs: number[] = []
  const attempt = async () => (timesMs.push(Date.now() - startMs) < 5 ? Promise.reject(new Error('down')) : 'up')
  const result = retry(attempt, { firstMs: 100, maxMs: 300, signal: new AbortController().signal })
  await vi.runAllTimersAsync()
  expect(await result).toBe('up')
  expect(timesMs).toEqual([0, 100, 300, 600, 900])
})

test('stops as soon as the signal aborts', async () => {
  const stop = new AbortController()
  const attempt = vi.fn(() => Promise.reject(new Error('down')))
  const result = retry(attempt, { firstMs: 100, maxMs: 300, signal: stop.signal })
  await vi.advanceTimersByTimeAsync(50)
  stop.abort(new Error('left'))
  await expect(result).rejects.toThrow('left')
  expect(attempt).toHaveBeenCalledOnce()
})
