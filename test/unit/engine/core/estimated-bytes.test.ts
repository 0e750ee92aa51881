// Checks that size estimates cover every kind of plain data, and can count shared values only once.

import { expect, it } from 'vitest'
import { estimatedBytes } from '../../../../src/engine/core/estimated-bytes.ts'

const long = 'x'.repeat(100_000)
const hundredsOfKilobytes = (value: unknown, counted?: Set<object>) =>
  Math.round(estimatedBytes(value, counted) / long.length)

it.each(
  Object.entries({
    'an item of a list': [long],
    'an item of a set': new Set([long]),
    'the key of a map': new Map([[long, 1]]),
    'the value of a map': new Map([[1, long]]),
    'the name of a field': { [long]: 1 },
    'the value of a field': { long },
    'a byte array': new Uint8Array(long.length),
  }),
)('counts %s per reference, or once if deduplicated', (_, value) => {
  const counted = new Set<object>()
  expect(hundredsOfKilobytes([value, value])).toBe(2)
  expect(hundredsOfKilobytes([value, value], counted)).toBe(1)
  expect(hundredsOfKilobytes([value], counted)).toBe(0)
})
