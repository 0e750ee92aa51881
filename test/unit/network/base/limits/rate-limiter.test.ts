// Rate limits of many senders, with time as an input.

import { expect, it } from 'vitest'
import { limitedSendersMax, RateLimiter } from '../../../../../src/network/base/limits/rate-limiter.ts'
import { collectGarbage } from '../../../../support/collect-garbage.ts'

it('each sender has its own bucket, which refills over time', () => {
  const limiter = new RateLimiter<string>({ perSecond: 10, capacity: 2 })
  const take = (sender: string, nowMs: number) => limiter.take(sender, 1, nowMs)
  expect([take('ann', 0), take('ann', 0), take('ann', 0), take('bob', 0)]).toEqual([true, true, false, true])
  expect([take('ann', 100), take('ann', 100)]).toEqual([true, false])
})

it('a sender over its limit waits for the full excess, however small the increments', () => {
  const limiter = new RateLimiter<string>({ perSecond: 100, capacity: 50 })
  const waitsMs = Array.from({ length: 250 }, () => limiter.overdraw('ann', 1, 0))
  expect([waitsMs[49], waitsMs[50], waitsMs[249]]).toEqual([0, 10, 2000])
  expect(limiter.overdraw('ann', 0, 1500)).toBe(500)
})

it('evicts the least recently active sender when there are too many', () => {
  const limiter = new RateLimiter<number>({ perSecond: 0, capacity: 1 })
  for (let sender = 0; sender <= limitedSendersMax; sender++) expect(limiter.take(sender, 1, 0)).toBe(true)
  expect(limiter.take(limitedSendersMax, 1, 0)).toBe(false)
  expect(limiter.take(0, 1, 0)).toBe(true)
})

it('forgets senders whose buckets are full again when a new one arrives', async () => {
  const limiter = new RateLimiter<object>({ perSecond: 1, capacity: 1 })
  const senders = [0, 500, 1000].map(nowMs => {
    const sender = {}
    limiter.take(sender, 1, nowMs)
    return new WeakRef(sender)
  })
  await new Promise(setImmediate) // a weak reference keeps its target until the task ends
  collectGarbage()
  expect(senders.map(sender => sender.deref() !== undefined)).toEqual([false, true, true])
  expect(limiter.take(senders[1]!.deref()!, 1, 1000)).toBe(false)
})
