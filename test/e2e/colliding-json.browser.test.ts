// Strings that collide in Chromium's string table must not stall the parser for untrusted JSON.

import { expect, it } from 'vitest'
import { parseUntrustedJson } from '../../src/network/encoding/untrusted-json.ts'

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

/** Rapidhash multiplies the middle of these by zero, whatever its seed: their ends are one of its public constants. */
const collidingStrings = {
  'Latin-1': (index: number) => `\x93\x4b\xb8\x8b${String(index).padStart(8)}\xc9\xac\x2e\x96`,
  'UTF-16': (index: number) => `\u4b93\u8bb8${index.toString(36).padStart(4)}\uacc9\u962e`,
  escapes: (index: number) => `\\u4b93\\u8bb8${index.toString(36).padEnd(4)}\\uacc9\\u962e`,
}

function parseKeys(keyOf: (index: number) => string): { keyCount: number | 'refused'; elapsedMs: number } {
  const text = `{${Array.from({ length: count }, (_, index) => `"${keyOf(index)}":0`)}}`
  const startMs = performance.now()
  try {
    return { keyCount: Object.keys(parseUntrustedJson(text) as object).length, elapsedMs: performance.now() - startMs }
  } catch (error) {
    expect(error).toBeInstanceOf(RangeError)
    return { keyCount: 'refused', elapsedMs: performance.now() - startMs }
  }
}

// Whether they are refused is not asserted: in another version of Chromium they may not collide.
it.each(Object.entries(collidingStrings))(
  'colliding keys in %s take limited time, and others are accepted',
  (_, keyOf) => {
    const other = parseKeys(index => `año ${index}`)
    expect(other.keyCount).toBe(count)
    expect(parseKeys(keyOf).elapsedMs).toBeLessThan(5000 + 20 * other.elapsedMs)
  },
)
