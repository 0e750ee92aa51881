// Checks that every kind of schema round-trips its values, has a canonical encoding and explains invalid input.

import { describe, expect, test } from 'vitest'
import { MalformedError } from '../../../../src/engine/core/byte-reader-writer.ts'
import { decode, encode } from '../../../../src/engine/core/codec.ts'
import { mapOf, setOf } from '../../../../src/engine/core/map-and-set-schemas.ts'
import {
  bool,
  bytes,
  bytesOf,
  countUpTo,
  empty,
  enumOf,
  int,
  intBetween,
  list,
  listLengthMax,
  nullable,
  peer,
  record,
  type Schema,
  text,
  textBytesMax,
  textOf,
  uint,
  uintMax,
  variantOf,
} from '../../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import {
  type WireValue,
  wireValue,
  wireValueBytesMax,
  wireValueDepthMax,
} from '../../../../src/engine/core/wire-value.ts'

const words = variantOf({
  vote: { term: uint, granted: bool },
  append: { entries: list(record({ term: uint, command: text })) },
})

const schemas: readonly (readonly [string, Schema<any>])[] = [
  ['int', int],
  ['uint', uint],
  ['intBetween', intBetween(-5, 300)],
  ['bool', bool],
  ['text', text],
  ['bytes', bytes],
  ['peer', peer],
  ['enumOf', enumOf('follower', 'candidate', 'leader')],
  ['nullable', nullable(int)],
  ['nullable of nullable', nullable(nullable(bool))],
  ['list', list(text)],
  ['record', record({ term: uint, votedFor: nullable(peer) })],
  ['variantOf', words],
  ['mapOf', mapOf(peer, list(int))],
  ['setOf', setOf(intBetween(0, 1000))],
  ['empty', empty],
  ['wireValue', wireValue],
]

describe.each(schemas)('%s', (_name, schema) => {
  const samples = Array.from({ length: 300 }, (_, seed) => schema.sample(new SeededRandom(seed)))

  test('accepts its own samples unchanged', () => {
    for (const sample of samples) expect(schema.check(sample, 'it')).toEqual(sample)
  })

  test('round-trips values and bytes', () => {
    for (const sample of samples) {
      const written = encode(schema, sample)
      const read = decode(schema, written, 'it')
      expect(read).toEqual(sample)
      expect(encode(schema, read)).toEqual(written)
    }
  })

  test('rejects truncated input and trailing bytes', () => {
    for (const sample of samples) {
      const written = encode(schema, sample)
      for (let cut = 0; cut < written.length; cut++) {
        expect(() => decode(schema, written.subarray(0, cut), 'it')).toThrow(MalformedError)
      }
      expect(() => decode(schema, Uint8Array.of(...written, 0), 'it')).toThrow(
        /^it: expected end of input, got 1 more bytes$/,
      )
    }
  })

  test('rejects random bytes unless they are a canonical encoding', () => {
    const random = new SeededRandom(17)
    for (let round = 0; round < 2_000; round++) {
      const written = encode(schema, random.pick(samples))
      const noise = random.chance(0.5) ? damaged(written, random) : drawBytes(random)
      const read = readOr(schema, noise)
      if (read === refused) continue
      expect(encode(schema, read)).toEqual(noise)
      expect(schema.check(read, 'it')).toEqual(read)
    }
  })
})

describe('schema error messages', () => {
  test.each<[string, Schema<any>, unknown]>([
    ['it: expected int, got "one"', int, 'one'],
    ['it: expected uint, got -1', uint, -1],
    ['it: expected uint, got 0.5', uint, 0.5],
    ['it: expected int, got NaN', int, Number.NaN],
    ['it: expected int, got 9007199254740992', int, 2 ** 53],
    ['it: expected 1 to 6, got 7', intBetween(1, 6), 7],
    ['it: expected bool, got 1', bool, 1],
    ['it: expected text, got null', text, null],
    ['it: expected text without lone surrogates, got "\\ud800"', text, '\ud800'],
    ['it: expected at most 4096 bytes of text, got text of 4097 characters', text, 'x'.repeat(4097)],
    ['it: expected at most 5 bytes of text, got "群れ"', textOf(5), '群れ'],
    ['it: expected bytes, got list of 1', bytes, [1]],
    ['it: expected at most 2 bytes, got object', bytesOf(2), new Uint8Array(3)],
    ['it: expected peer, got ""', peer, ''],
    ['it: expected peer, got text of 129 characters', peer, 'x'.repeat(129)],
    ['it: expected peer, got text of 43 characters', peer, '群'.repeat(43)],
    ['it: expected red or green, got "blue"', enumOf('red', 'green'), 'blue'],
    ['it.1: expected uint, got -1', list(uint), [0, -1]],
    ['it: expected at most 2 items, got list of 3', list(uint, 2), [1, 2, 3]],
    ['it: expected list, got object', list(uint), {}],
    ['it.term: expected uint, got undefined', record({ term: uint }), {}],
    ['it.more: no such field', record({ term: uint }), { term: 1, more: 2 }],
    ['it: expected record, got list of 0', record({}), []],
    ['it.type: expected vote or append, got "veto"', words, { type: 'veto' }],
    ['it.type: expected vote or append, got undefined', words, 7],
    [
      'it.append.entries.0.term: expected uint, got "x"',
      words,
      { type: 'append', entries: [{ term: 'x', command: '' }] },
    ],
    ['it: expected map, got object', mapOf(peer, uint), {}],
    ['it.n1: expected uint, got -1', mapOf(peer, uint), new Map([['n1', -1]])],
    [
      'it: expected at most 1 entries, got object',
      mapOf(uint, uint, 1),
      new Map([
        [1, 1],
        [2, 2],
      ]),
    ],
    ['it: expected set, got list of 0', setOf(uint), []],
    ['it.item: expected uint, got -1', setOf(uint), new Set([-1])],
    ['it: expected empty, got null', empty, null],
    ['it.a.0: expected int, got 0.5', wireValue, { a: [0.5] }],
    ['it.since: expected plain data, got object', wireValue, { since: new Date(0) }],
    [
      'it field: expected at most 4096 bytes of text, got text of 4097 characters',
      wireValue,
      { ['x'.repeat(4097)]: 1 },
    ],
  ])('%s', (problem, schema, value) => {
    expect(() => schema.check(value, 'it')).toThrow(new MalformedError(problem))
  })

  test.each<[string, Schema<any>, readonly number[]]>([
    ['it: expected 0 or 1, got 2', bool, [2]],
    ['it: expected one of red, green, got index 2', enumOf('red', 'green'), [2]],
    ['it: expected one of 2 variants, got index 9', words, [9]],
    ['it.vote.term: unexpected end of input', words, [0]],
    ['it.append.entries.0.command: unexpected end of input', words, [1, 1, 5]],
    ['it.append.entries: expected at most 4096 items, got 4097', words, [1, 0x81, 0x20]],
    ['it: expected at most 4096 bytes, got 4097', text, [0x81, 0x20]],
    ['it: malformed UTF-8', text, [1, 0xff]],
    ['it: expected peer, got nothing', peer, [0]],
    ['it: expected 1 to 6, got 7', intBetween(1, 6), [7]],
    ['it: keys must be unique and sorted', setOf(uint), [2, 2, 1]],
    ['it: keys must be unique and sorted', setOf(uint), [2, 1, 1]],
    ['it: keys must be unique and sorted', mapOf(uint, bool), [2, 1, 0, 1, 0]],
    ['it: fields must be unique and sorted', wireValue, [6, 2, 1, 98, 0, 1, 97, 0]],
    ['it: fields must be unique and sorted', wireValue, [6, 2, 1, 97, 0, 1, 97, 0]],
    ['it: expected a plain data type tag, got 7', wireValue, [7]],
    ['it: expected at most 4096 items, got 9', wireValue, [5, 9]],
  ])('%s, when decoding', (problem, schema, given) => {
    expect(() => decode(schema, Uint8Array.from(given), 'it')).toThrow(new MalformedError(problem))
  })
})

describe('boundary values round-trip', () => {
  test.each<[string, Schema<any>, unknown]>([
    ['the longest text', text, 'é'.repeat(textBytesMax / 2)],
    ['the longest peer', peer, 'x'.repeat(128)],
    ['the longest list', list(uint), Array.from({ length: listLengthMax }, () => 0)],
    ['the deepest plain data', wireValue, nested(wireValueDepthMax - 1)],
    ['a record with a field named __proto__', wireValue, JSON.parse('{ "__proto__": 1 }')],
    ['both ends of the safe integers', list(int), [Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER]],
  ])('%s', (_name, schema, value) => {
    const bytesMax = 1_000_000
    expect(decode(schema, encode(schema, schema.check(value, 'it')), 'it', bytesMax)).toEqual(value)
  })
})

test.each([
  ['uint', uint, uintMax],
  ['countUpTo', countUpTo(9), 9],
])('%s: one above the maximum is valid locally but rejected on the wire', (_name, schema, largest) => {
  expect(decode(schema, encode(schema, largest), 'it')).toBe(largest)
  expect(schema.check(largest + 1, 'it')).toBe(largest + 1)
  expect(() => decode(schema, encode(schema, largest + 1), 'it')).toThrow(MalformedError)
})

describe('plain data', () => {
  test('has a depth limit for both values and encoded input', () => {
    expect(() => wireValue.check(nested(wireValueDepthMax), 'it')).toThrow(/expected at most 16 levels/)
    expect(() =>
      decode(
        wireValue,
        Uint8Array.from(
          Array(wireValueDepthMax + 1)
            .fill([5, 1])
            .flat(),
        ),
        'it',
      ),
    ).toThrow('it: expected at most 16 levels')
  })

  test('has a size limit for both values and encoded input', () => {
    const large = Array.from({ length: 17 }, () => 'x'.repeat(4_000))
    expect(() => wireValue.check(large, 'it')).toThrow(`it: expected at most ${wireValueBytesMax} bytes`)
    expect(() => decode(wireValue, encode(wireValue, large), 'it', 1_000_000)).toThrow(
      `it: expected at most ${wireValueBytesMax} bytes, got`,
    )
  })

  test('is not decoded past the size limit', () => {
    const bytes = encode(wireValue, Array(100).fill('x'.repeat(4_000)))
    expect(() => decode(wireValue, bytes.subarray(0, 70_000), 'it', 1_000_000)).toThrow('bytes, got more')
  })

  test('is rejected if it is cyclic', () => {
    const ring: unknown[] = []
    ring.push(ring)
    expect(() => wireValue.check(ring, 'it')).toThrow('levels')
  })
})

test('maps and sets encode identically regardless of insertion order', () => {
  const [rising, falling] = [
    [1, 300, 70_000],
    [70_000, 300, 1],
  ]
  expect(encode(setOf(uint), new Set(rising))).toEqual(encode(setOf(uint), new Set(falling)))
  const entries = (keys: readonly number[]) => new Map(keys.map(key => [key, key * 2] as const))
  expect(encode(mapOf(uint, uint), entries(rising!))).toEqual(encode(mapOf(uint, uint), entries(falling!)))
})

function nested(depth: number): WireValue {
  return depth === 0 ? null : [nested(depth - 1)]
}

function damaged(given: Uint8Array, random: SeededRandom): Uint8Array {
  return given.length === 0 ? given : given.with(random.between(0, given.length - 1), random.between(0, 255))
}

function drawBytes(random: SeededRandom): Uint8Array {
  return Uint8Array.from({ length: random.between(0, 12) }, () => random.between(0, random.pick([3, 255])))
}

const refused = Symbol('refused')

function readOr(schema: Schema<unknown>, given: Uint8Array): unknown {
  try {
    return decode(schema, given, 'it')
  } catch (error) {
    expect(error).toBeInstanceOf(MalformedError)
    return refused
  }
}
