// Checks that every safe integer has exactly one encoding, and that the reader rejects malformed input.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { AssertionError } from '../../../../src/engine/core/assert.ts'
import { ByteReader, ByteWriter, MalformedError } from '../../../../src/engine/core/byte-reader-writer.ts'

const edges = [
  0,
  1,
  0x3f,
  0x40,
  0x7f,
  0x80,
  0x3fff,
  0x4000,
  2 ** 31,
  2 ** 32 - 1,
  2 ** 32,
  2 ** 52,
  Number.MAX_SAFE_INTEGER,
]

describe('an unsigned integer', () => {
  test('round-trips in the fewest seven-bit groups', () => {
    fc.assert(fc.property(fc.maxSafeNat(), value => naturalHolds(value)))
    for (const value of edges) naturalHolds(value)
  })

  test.each([
    ['zero in two bytes', [0x80, 0x00], 'overlong varint'],
    ['one in three bytes', [0x81, 0x80, 0x00], 'overlong varint'],
    ['2^53', [0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x10], 'too large for a safe integer'],
    ['an overlong input', Array(400).fill(0x80), 'too large for a safe integer'],
    ['a number without its last byte', [0x80], 'unexpected end of input'],
  ])('fails to decode from %s', (_name, bytes, problem) => {
    expect(() => reader(bytes).varUint()).toThrow(new MalformedError(`number: ${problem}`))
  })
})

describe('a signed integer', () => {
  test('round-trips with at most one extra bit for the sign', () => {
    fc.assert(fc.property(fc.maxSafeInteger(), value => integerHolds(value)))
    for (const value of edges) {
      integerHolds(value)
      integerHolds(-value)
    }
  })

  test.each([
    ['minus zero', [0x40], 'negative zero is not canonical'],
    ['minus zero in two bytes', [0xc0, 0x00], 'overlong varint'],
    ['one in two bytes', [0x81, 0x00], 'overlong varint'],
    [
      'a value below the smallest safe integer',
      [0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x20],
      'too large for a safe integer',
    ],
  ])('fails to decode from %s', (_name, bytes, problem) => {
    expect(() => reader(bytes).varInt()).toThrow(new MalformedError(`number: ${problem}`))
  })
})

describe('a writer', () => {
  test.each([300.5, Number.NaN, 2 ** 53, -1])('rejects %d as an unsigned integer', value => {
    expect(() => new ByteWriter().varUint(value)).toThrow(AssertionError)
  })

  test.each([-2.5, Number.NaN, -(2 ** 53), Infinity])('rejects %d as a signed integer', value => {
    expect(() => new ByteWriter().varInt(value)).toThrow(AssertionError)
  })
})

describe('a reader', () => {
  test('accepts only one encoding of each number', () => {
    const forms = new Map<number, string>()
    for (let first = 0; first < 256; first++) {
      for (let second = 0; second < 256; second++) {
        const from = reader([first, second])
        const value = valueOr(() => from.varInt())
        if (value === null) continue
        const form = from.remaining === 1 ? `${first}` : `${first} ${second}`
        if ((forms.get(value) ?? form) !== form) expect.fail(`${value} is read from ${form} and ${forms.get(value)}`)
        forms.set(value, form)
      }
    }
    expect(forms.size).toBe(2 * 2 ** 13 - 1)
  })

  test('rejects a byte string that exceeds the limit or the remaining input', () => {
    expect(() => reader([3, 1, 2, 3]).bytes(2)).toThrow('number: expected at most 2 bytes, got 3')
    expect(() => reader([3, 1, 2]).bytes(3)).toThrow('number: unexpected end of input')
    expect(reader([3, 1, 2, 3]).bytes(3)).toEqual(Uint8Array.of(1, 2, 3))
  })

  test('names the current field in errors', () => {
    const from = reader([1])
    from.enterField('vote')
    from.enterField('term')
    from.byte()
    expect(() => from.byte()).toThrow('number.vote.term: unexpected end of input')
    from.leaveField()
    expect(() => from.byte()).toThrow('number.vote: unexpected end of input')
  })

  test('counts unread bytes', () => {
    expect(() => reader([1, 2, 3]).expectEnd()).toThrow('number: expected end of input, got 3 more bytes')
  })

  test('returns a copy that the sender cannot modify', () => {
    const sent = Uint8Array.of(1, 7)
    const read = new ByteReader(sent, 'number').bytes(1)
    sent[1] = 8
    expect(read).toEqual(Uint8Array.of(7))
  })
})

test('a writer grows its buffer as needed', () => {
  const to = new ByteWriter()
  to.rawBytes(new Uint8Array(63).fill(1))
  to.byte(2)
  to.byte(3)
  to.rawBytes(new Uint8Array(1000).fill(4))
  expect(to.length).toBe(1065)
  expect([...to.finish().subarray(62, 66)]).toEqual([1, 2, 3, 4])
})

function naturalHolds(value: number): void {
  const to = new ByteWriter()
  to.varUint(value)
  const bytes = to.finish()
  expect(new ByteReader(bytes, 'number').varUint()).toBe(value)
  expect(bytes.length).toBe(Math.max(1, Math.ceil(value.toString(2).length / 7)))
}

function integerHolds(value: number): void {
  const to = new ByteWriter()
  to.varInt(value)
  const bytes = to.finish()
  expect(new ByteReader(bytes, 'number').varInt()).toBe(value + 0)
  expect(bytes.length).toBe(Math.max(1, Math.ceil((Math.abs(value).toString(2).length + 1) / 7)))
}

const reader = (bytes: readonly number[]): ByteReader => new ByteReader(Uint8Array.from(bytes), 'number')

function valueOr(read: () => number): number | null {
  try {
    return read()
  } catch (error) {
    expect(error).toBeInstanceOf(MalformedError)
    return null
  }
}

test('bytes read from a Node Buffer do not retain the whole buffer', () => {
  expect(new ByteReader(Buffer.alloc(50_000, 1), 'chunk').bytes(1).buffer.byteLength).toBe(1)
})
