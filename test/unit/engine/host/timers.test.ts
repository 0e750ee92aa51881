// Timers are identified by their value, whatever the order of their fields.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { deepEqual } from '../../../../src/engine/core/state-value.ts'
import { timerKeyOf } from '../../../../src/engine/host/timers.ts'

const few = fc.nat(2)
const timer = fc.oneof(
  fc.constantFrom({ type: 'round' }, { type: 'timeout' }),
  fc.record({ type: fc.constantFrom('round', 'timeout'), serial: few }),
  fc.record({ type: fc.constant('retry'), peer: fc.constantFrom('n1', 'n2'), path: fc.array(few, { maxLength: 2 }) }),
)

test('two timers have the same key if and only if they are equal', () => {
  fc.assert(
    fc.property(timer, timer, (left, right) => deepEqual(left, right) === (timerKeyOf(left) === timerKeyOf(right))),
  )
  expect(timerKeyOf({ type: 'retry', peer: 'n1', serial: 1 })).toBe(
    timerKeyOf({ serial: 1, peer: 'n1', type: 'retry' }),
  )
})
