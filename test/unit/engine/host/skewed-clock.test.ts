// Checks that timers never fire early on a clock that drifts.

import { expect, test } from 'vitest'
import { SkewedClock } from '../../../../src/engine/host/skewed-clock.ts'

test('a timer never fires early on a drifting clock', () => {
  for (const drift of [-500_000, -20_000, -12_345, -1, 1, 777, 20_000, 500_000]) {
    const clock = new SkewedClock()
    clock.drift(drift, 0)
    for (let nowUs = 0; nowUs < 10_000; nowUs += 37) {
      const passed = clock.read(nowUs + clock.realDurationUs(10)) - clock.read(nowUs)
      expect(passed, `drift ${drift}, from ${nowUs} µs`).toBeGreaterThanOrEqual(10)
    }
  }
})
