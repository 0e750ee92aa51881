// Strings that collide in Chromium's string table must not stall the parser for untrusted JSON.

import { expect, it } from 'vitest'
import { distinctKeysMax, parseUntrustedJson } from '../../src/network/base/encoding/untrusted-json.ts'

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

/** The most non-ASCII keys that a text may have. */
const keysMax = distinctKeysMax / 8

/** Returns the time to parse `count` keys, which are split into objects of `distinctCount`. */
function millisecondsForKeys(keyOf: (index: number) => string, distinctCount: number): number {
  const object = `{${Array.from({ length: distinctCount }, (_, index) => `"${keyOf(index)}":0`)}}`
  const text = `[${Array(Math.ceil(count / distinctCount)).fill(object)}]`
  const startMs = performance.now()
  if (distinctCount > keysMax) expect(() => parseUntrustedJson(text)).toThrow(RangeError)
  else expect(Object.keys((parseUntrustedJson(text) as object[]).at(-1)!)).toHaveLength(distinctCount)
  return performance.now() - startMs
}

it.each(Object.entries(collidingStrings))(
  'colliding keys in %s take limited time, whether new or repeated',
  (_, keyOf) => {
    const otherMs = millisecondsForKeys(index => `año ${index}`, keysMax)
    expect(millisecondsForKeys(keyOf, count)).toBeLessThan(2000 + 20 * otherMs)
    expect(millisecondsForKeys(keyOf, keysMax)).toBeLessThan(2000 + 20 * otherMs)
  },
)
