// Exponential backoff doubles its delay up to a maximum.

import { expect, test } from 'vitest'
import { backoffMs } from '../../../../../src/network/base/async/backoff.ts'

test('doubles the delay up to the maximum', () => {
  const delaysMs = [1, 2, 3, 4, 5000].map(failures => backoffMs(failures, { firstMs: 100, maxMs: 500 }))
  expect(delaysMs).toEqual([100, 200, 400, 500, 500])
})
