// The calculation of availability, against published tables and against all combinations of machines.

import { expect, test } from 'vitest'
import {
  atLeastWorking,
  inSeries,
  machineAvailability,
} from '../../../../../src/elements/calculators/availability/availability.ts'
import { availabilityTables } from '../../../../conformance/availability.ts'
import { testGroundTruth } from '../../../../support/ground-truth.ts'

test('k-of-n availability matches an enumeration of all combinations', () => {
  const [count, needed, availability] = [6, 4, 0.9]
  let sum = 0
  for (let states = 0; states < 2 ** count; states++) {
    const working = [...states.toString(2)].filter(bit => bit === '1').length
    if (working >= needed) sum += availability ** working * (1 - availability) ** (count - working)
  }
  expect(atLeastWorking(count, needed, availability)).toBeCloseTo(sum, 12)
})

test('each required component lowers availability, and faster repairs raise it', () => {
  expect(inSeries([0.99, 0.99, 0.99])).toBeCloseTo(0.970299, 12)
  expect(machineAvailability(99, 1)).toBe(0.99)
})

testGroundTruth('availability tables', availabilityTables)
