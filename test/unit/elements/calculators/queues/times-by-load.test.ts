// Times at busy servers agree with the formula of a single queue, of which each server has one if requests take any.

import { expect, test } from 'vitest'
import { anyServer } from '../../../../../src/algorithms/load-balancing/strategies.ts'
import { measureTimesByLoad } from '../../../../../src/elements/calculators/queues/times-by-load.ts'

test('a request at any server takes 1 / (1 - load) times as long as its service', () => {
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
