// With random routing, each server is an independent queue, so response times must match the single-queue formula.

import { expect, test } from 'vitest'
import { anyServer } from '../../../../../src/algorithms/load-balancing/strategies.ts'
import { measureTimesByLoad } from '../../../../../src/elements/calculators/queues/times-by-load.ts'

test('with random routing, response time is 1 / (1 - load) times the service time', () => {
  const seen: number[] = []
  for (const measured of measureTimesByLoad(anyServer)) {
    if (measured === null) continue
    const [percent, time] = measured
    expect(Math.abs(time * (1 - percent / 100) - 1)).toBeLessThan(0.1)
    seen.push(percent)
    if (percent === 80) break // enough: the busiest ones take the longest
  }
  expect(seen).toEqual([50, 60, 70, 80])
})
