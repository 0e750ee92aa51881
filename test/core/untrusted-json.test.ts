// Goal: the parser for the JSON of peers has the results of `JSON.parse`, which gets no short string of digits from it. Method:
// random texts of the characters that matter. Node is not slowed by these strings: a browser test measures the time.

import { expect, onTestFinished, test, vi } from 'vitest'
import { SeededRandom } from '../../src/core/seeded-random.ts'
import { parseUntrustedJson } from '../../src/core/untrusted-json.ts'

const contents = ['1', '23', '45678', '~', '\\u0039', '\\u007E', '\\"', '\\\\', 'a', ':', ',']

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

test('JSON.parse sees no value of two to ten digits, however it is written', () => {
  const parse = vi.spyOn(JSON, 'parse')
  onTestFinished(() => parse.mockRestore())
  parseUntrustedJson('["12", "\\u00312", {"34": "1234567890"}]')
  expect(parse.mock.calls).toEqual([['["~12", "~\\u00312", {"34": "~1234567890"}]']])
})
