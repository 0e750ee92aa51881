// Goal: the parser for the JSON of peers has the results of `JSON.parse`, which gets no string from it that may collide. Method:
// random texts of the characters that matter. Node is not slowed by these strings: a browser test measures the time.

import { expect, onTestFinished, test, vi } from 'vitest'
import { SeededRandom } from '../../../src/core/seeded-random.ts'
import { hashedLengthMax, parseUntrustedJson } from '../../../src/swarm/encoding/untrusted-json.ts'

const contents = ['1', '23', '45678', '~', '\\u0039', '\\u007E', '\\"', '\\\\', 'a', 'ñ', '\u2028', ':', ',']

function randomJson(random: SeededRandom, depth = 2): string {
  const some = (part: () => string) => Array.from({ length: random.between(0, 4) }, part)
  const string = () => `"${some(() => random.pick(contents)).join('')}"`
  const value = () => randomJson(random, depth - 1)
  const field = () => `${random.chance(0.1) ? '"__proto__"' : string()}${random.pick([':', ' :\n'])}${value()}`
  if (depth === 0 || random.chance(0.3)) return random.chance(0.9) ? string() : random.pick(['null', '12'])
  return random.chance(0.5) ? `[${some(value).join()}]` : `{${some(field).join()}}`
}

function outcomeOf(parse: (text: string) => unknown, text: string): string {
  try {
    return JSON.stringify(parse(text))
  } catch (error) {
    return (error as Error).name
  }
}

test('valid and damaged texts have the same outcome as with JSON.parse', () => {
  const random = new SeededRandom(1)
  for (let count = 0; count < 5000; count++) {
    const valid = randomJson(random)
    const at = random.between(0, valid.length)
    for (const text of [valid, valid.slice(0, at) + valid.slice(at + 1)])
      expect(outcomeOf(parseUntrustedJson, text), text).toBe(outcomeOf(JSON.parse, text))
  }
})

test('of duplicate keys the last one counts, also if another is spelled with an escape', () => {
  expect(parseUntrustedJson('{"method":"read","\\u006dethod":"erase","method":"read"}')).toEqual({ method: 'read' })
})

test('JSON.parse interns no string of digits or with characters outside of ASCII, however it is written', () => {
  const parse = vi.spyOn(JSON, 'parse')
  onTestFinished(() => parse.mockRestore())
  parseUntrustedJson('["12", "\\u00312", {"34": "1234567890", "año": "year"}]')
  expect(parse).toHaveBeenLastCalledWith('["~0", "~1", {"~2": "~3", "~4": "year"}]')
  expect(parse.mock.results.slice(0, -1).map(({ value }) => value.length > 10)).toEqual(Array(5).fill(true))
})

test('many slow keys are refused, but a few long pauses are no reason', () => {
  const text = `{${Array.from({ length: 100 }, (_, index) => `"ñ${index}":0`)}}`
  const now = vi.spyOn(performance, 'now')
  onTestFinished(() => now.mockRestore())
  now.mockImplementation(() => 60_000 * Math.floor(now.mock.calls.length / 50))
  expect(parseUntrustedJson(text)).toEqual(JSON.parse(text))
  now.mockImplementation(() => now.mock.calls.length)
  expect(() => parseUntrustedJson(text)).toThrow('keys collide')
})

test.each(['a', '"'])('many keys of %s that are too long to be hashed are refused', character => {
  const textOf = (count: number) => {
    const keys = Array.from({ length: count }, (_, index) => character.repeat(hashedLengthMax) + index)
    return JSON.stringify(keys.map(key => ({ [key]: key })))
  }
  expect(parseUntrustedJson(textOf(3))).toEqual(JSON.parse(textOf(3)))
  expect(() => parseUntrustedJson(textOf(20))).toThrow('keys collide')
})

test('long keys outside of ASCII are refused above 256 kB', () => {
  const textOf = (length: number) =>
    `{${Array.from({ length }, (_, index) => `"${`${index}`.padStart(8192, 'ñ')}":0`)}}`
  expect(parseUntrustedJson(textOf(32))).toEqual(JSON.parse(textOf(32)))
  expect(() => parseUntrustedJson(textOf(33))).toThrow('keys collide')
})

test('a megabyte of escaped quotes in a string without an end is searched once', () => {
  expect(() => parseUntrustedJson(`"ñ${'\\"'.repeat(500_000)}`)).toThrow(SyntaxError)
})
