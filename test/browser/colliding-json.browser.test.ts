// Strings of digits that collide in the string table of Chromium do not slow down the parser for the JSON of peers.

import { expect, it } from 'vitest'
import { parseUntrustedJson } from '../../src/core/untrusted-json.ts'

/** About a megabyte: `JSON.parse` takes several hundred times as long as for other strings. */
const count = 60_000

/** The table probes at triangular distances: each repetition of the last string passes all earlier ones. */
function millisecondsToParse(prefix: string): number {
  const probed = Array.from({ length: count }, (_, step) => (123 + (step * (step + 1)) / 2) % 2 ** 21)
  const strings = [123 + 2 ** 21, ...probed.slice(1), ...Array(count).fill(123)].map(number => `${prefix}${number}`)
  const text = JSON.stringify(strings)
  const startMs = performance.now()
  const parsed = parseUntrustedJson(text)
  const elapsedMs = performance.now() - startMs
  expect(JSON.stringify(parsed) === text).toBe(true)
  return elapsedMs
}

it('colliding strings of digits are parsed about as fast as others', () => {
  const otherMs = millisecondsToParse('x')
  expect(millisecondsToParse('')).toBeLessThan(2000 + 20 * otherMs)
})
