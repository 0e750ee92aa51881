// The parser for untrusted JSON must match `JSON.parse` while passing it few strings to intern. These tests use random
// text made of JSON's significant characters. Colliding strings do not slow Node down, so a browser test measures the
// time.

// @module-tag ci

import { expect, onTestFinished, test, vi } from 'vitest'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import {
  distinctKeysMax,
  nativeStringsMax,
  parseUntrustedJson,
} from '../../../../../src/network/base/encoding/untrusted-json.ts'
import { json } from '../../../../../src/network/base/encoding/value-schemas.ts'
import { retainedBytesOf } from '../../../../support/collect-garbage.ts'
import { repetitions } from '../../../../support/tiers.ts'

/** Makes it a text that is parsed token by token. */
const withManyStrings = (text: string) => `[${'"",'.repeat(nativeStringsMax + 1)}${text}]`

const contents = ['1', '23', '45678', '}', '\\u0039', '\\n', '\\"', '\\\\', 'a', 'ñ', '\u2028', ':', ',']

function randomJson(random: SeededRandom, depth = 2): string {
  const some = (part: () => string) => Array.from({ length: random.between(0, 4) }, part)
  const string = () => `"${some(() => random.pick(contents)).join('')}"`
  const value = () => randomJson(random, depth - 1)
  const field = () => `${random.chance(0.1) ? '"__proto__"' : string()}${random.pick([':', ' :\n'])}${value()}`
  if (depth === 0 || random.chance(0.3))
    return random.chance(0.7) ? string() : random.pick(['null', 'true', '102', '-0.5E+3'])
  return random.chance(0.5) ? `[${some(value).join()}]` : `{${some(field).join()}}`
}

function outcomeOf(parse: (text: string) => unknown, text: string): string {
  try {
    return JSON.stringify(parse(text))
  } catch (error) {
    return (error as Error).name
  }
}

test('matches JSON.parse on valid and corrupted input', () => {
  const random = new SeededRandom(1)
  for (let count = 0; count < repetitions(5000); count++) {
    const valid = randomJson(random)
    const at = random.between(0, valid.length)
    const [before, after] = [valid.slice(0, at), valid.slice(at)]
    const inserted = random.pick([...'[]{},:"\\ \t\f\u00a00x'])
    for (const text of [valid, before + after.slice(1), before + inserted + after].map(withManyStrings))
      expect(outcomeOf(parseUntrustedJson, text), text).toBe(outcomeOf(JSON.parse, text))
  }
})

test('the last duplicate key wins, even if one is spelled with an escape', () => {
  const text = withManyStrings('{"method":"read","\\u006dethod":"erase","method":"read"}')
  expect((parseUntrustedJson(text) as unknown[]).at(-1)).toEqual({ method: 'read' })
})

test('input with few strings reaches JSON.parse unchanged, and input with many has none interned', () => {
  const parse = vi.spyOn(JSON, 'parse')
  onTestFinished(() => parse.mockRestore())
  const words = Array(nativeStringsMax).fill('word')
  parseUntrustedJson(JSON.stringify(words))
  expect(parse.mock.calls).toEqual([[JSON.stringify(words)]])
  parse.mockClear()
  parseUntrustedJson(JSON.stringify({ words }))
  const isInterned = parse.mock.results.map(({ value }) => typeof value !== 'string' || value.length <= 10)
  expect(isInterned).toEqual(Array(nativeStringsMax + 1).fill(false))
})

const objectWithKeys = (count: number, keyOf = (index: number) => `key ${index}`) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [keyOf(index), 0]))

test('accepts a valid text however often the page pauses while parsing it', () => {
  const value = objectWithKeys(500)
  const now = vi.spyOn(performance, 'now')
  onTestFinished(() => now.mockRestore())
  now.mockImplementation(() => 10 * Math.floor((now.mock.calls.length - 1) / 2))
  expect(parseUntrustedJson(JSON.stringify(value))).toEqual(value)
})

test.each([
  { kind: 'short', countMax: distinctKeysMax, keyOf: (index: number) => `${index}`.padStart(63, 'a') },
  { kind: 'long', countMax: distinctKeysMax / 128, keyOf: (index: number) => `${index}`.padStart(8191, 'a') },
  { kind: 'non-ASCII', countMax: distinctKeysMax / 8, keyOf: (index: number) => `año ${index}` },
])('sender and receiver agree on a limit of $countMax $kind keys, however often they repeat', ({ countMax, keyOf }) => {
  const listOf = (count: number) => Array(3).fill(objectWithKeys(count, keyOf))
  expect(decodeOrNull(json, encodeWithSchema(json, listOf(countMax)), 'value')).toEqual(listOf(countMax))
  expect(() => encodeWithSchema(json, listOf(countMax + 1))).toThrow('distinct keys')
  expect(() => parseUntrustedJson(JSON.stringify(listOf(countMax + 1)))).toThrow('distinct keys')
})

test('an unterminated string with a megabyte of escaped quotes is scanned only once', () => {
  expect(() => parseUntrustedJson(`"ñ${'\\"'.repeat(500_000)}`)).toThrow(SyntaxError)
})

test('nested arrays take about as much memory as with `JSON.parse`', () => {
  const text = withManyStrings(Array(30_000).fill('[[[[[[[[0]]]]]]]]').join())
  expect(retainedBytesOf(() => parseUntrustedJson(text))).toBeLessThan(1.5 * retainedBytesOf(() => JSON.parse(text)))
})
