// Checks that plain data survives a round trip through JSON, and invalid JSON is refused. The tests use random data,
// and a table of errors.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { deepEqual } from '../../../../src/engine/core/state-value.ts'
import { fromJson, jsonDepthMax, toJson } from '../../../../src/engine/trace/extended-json.ts'

const field = fc.oneof(fc.string(), fc.constantFrom('$map', '$', '__proto__', '0', 'type'))
const { plain } = fc.letrec(tie => ({
  plain: fc.oneof(
    { maxDepth: 4 },
    fc.constantFrom(null, undefined, true, false),
    fc.maxSafeInteger(),
    fc.string({ unit: 'binary' }),
    fc.uint8Array({ maxLength: 9 }),
    fc.array(tie('plain'), { maxLength: 4 }),
    fc.array(fc.tuple(field, tie('plain')), { maxLength: 4 }).map(entries => Object.fromEntries(entries)),
    fc.array(fc.tuple(fc.integer(), tie('plain')), { maxLength: 4 }).map(entries => new Map(entries)),
    fc.array(fc.string(), { maxLength: 4 }).map(items => new Set(items)),
  ),
}))

test('plain data survives a round trip, and its second serialization is identical', () => {
  fc.assert(
    fc.property(plain, value => {
      const written = JSON.stringify(toJson(value))
      const read = fromJson(JSON.parse(written))
      expect(deepEqual(read, value)).toBe(true)
      expect(JSON.stringify(toJson(read))).toBe(written)
    }),
    { numRuns: 500 },
  )
})

test('each type that JSON lacks has the documented encoding', () => {
  const value = { map: new Map([[1, 'a']]), set: new Set(['n1']), bytes: Uint8Array.of(0, 255), none: undefined }
  expect(toJson(value)).toEqual({
    map: { $map: [[1, 'a']] },
    set: { $set: ['n1'] },
    bytes: { $bytes: '00ff' },
    none: { $undefined: true },
  })
  expect(toJson({ $map: 1 })).toEqual({ $record: [['$map', 1]] })
})

describe('names the field in invalid input:', () => {
  const deep = JSON.parse(`${'['.repeat(jsonDepthMax + 1)}${']'.repeat(jsonDepthMax + 1)}`) as unknown
  test.each([
    ['an unknown tag', { a: { $date: 1 } }, 'a.$date: unknown tag'],
    ['a tag with another field', { $set: [], b: 1 }, '$set: expected no other fields'],
    ['a map that is not a list', { $map: {} }, '$map: expected a list, got object'],
    ['an entry that is not a pair', { $map: [[1]] }, '$map.0: expected a pair, got list of 1'],
    [
      'a duplicate key',
      {
        $map: [
          [1, 2],
          [1, 3],
        ],
      },
      '$map: expected each key once',
    ],
    ['a duplicate item', { a: [{ $set: [1, 1] }] }, 'a.0.$set: expected each key once'],
    ['half a byte', { $bytes: '0' }, '$bytes: expected pairs of hexadecimal digits, got "0"'],
    ['an undefined that is false', { $undefined: false }, '$undefined: expected true, got boolean'],
    ['a field name that is not text', { $record: [[1, 2]] }, '$record: expected fields that are text, got 1'],
    [
      'a duplicate field',
      {
        $record: [
          ['$a', 1],
          ['$a', 2],
        ],
      },
      '$record: expected each field once, got list of 2',
    ],
    [
      'excessive nesting',
      deep,
      `${Array(jsonDepthMax).fill('0').join('.')}: expected at most ${jsonDepthMax} levels, got list of 0`,
    ],
  ])('%s', (_name, json, expectedError) => {
    expect(() => fromJson(json)).toThrow(expectedError)
  })
})
