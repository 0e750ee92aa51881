// Tests encoding and decoding byte by byte, using a small protocol's schema.

import { describe, expect, test } from 'vitest'
import {
  decode,
  durableBytesMax,
  encode,
  isWellFormed,
  messageBytesMax,
  schemasOf,
} from '../../../../src/engine/core/codec.ts'
import { bytes, list, text, uintMax } from '../../../../src/engine/core/schema.ts'
import { blobOf, blobSchema } from './blob-protocol.ts'
import { countingSchema } from './counting-protocol.ts'

const schemas = schemasOf(countingSchema)

describe('a protocol’s derived schemas', () => {
  test('encode only the variant index and its fields', () => {
    expect([...encode(schemas.message, { type: 'added', total: 300 })]).toEqual([1, 0xac, 0x02])
    expect([...encode(schemas.request, { type: 'prove', text: 'ab' })]).toEqual([1, 2, 97, 98])
    expect([...encode(schemas.job, { type: 'prove', text: 'ab' })]).toEqual([0, 2, 97, 98])
    expect([...encode(schemas.timer, { type: 'tick', round: 5 })]).toEqual([0, 5])
    expect([...encode(schemas.event, { type: 'grew', total: 1 })]).toEqual([0, 1])
    expect([...encode(schemas.durable, { total: 1 })]).toEqual([1])
  })

  test('are cached', () => {
    expect(schemasOf(countingSchema)).toBe(schemas)
  })
})

describe('decoding', () => {
  test('rejects oversized input before reading it', () => {
    const large = new Uint8Array(messageBytesMax + 1)
    expect(() => decode(bytes, large, 'gossip')).toThrow('gossip: expected at most 65536 bytes, got 65537')
    expect(() => decode(text, Uint8Array.of(1, 97), 'gossip', 1)).toThrow('gossip: expected at most 1 bytes, got 2')
  })

  test('rejects a list length that exceeds the input', () => {
    expect(() => decode(list(text), Uint8Array.of(0xff, 0x1f, 0), 'gossip')).toThrow(
      'gossip.1: unexpected end of input',
    )
  })
})

describe('a message is well-formed only if real peers can decode it', () => {
  test('with numbers up to the limit', () => {
    expect(isWellFormed(countingSchema, { type: 'add', amount: uintMax })).toBe(true)
    expect(isWellFormed(countingSchema, { type: 'add', amount: uintMax + 1 })).toBe(false)
  })

  test.each([
    ['small', messageBytesMax],
    ['large', durableBytesMax],
  ] as const)('with a %s type, up to %i bytes', (type, limit) => {
    expect(isWellFormed(blobSchema, blobOf(type, limit))).toBe(true)
    expect(isWellFormed(blobSchema, blobOf(type, limit + 1))).toBe(false)
  })

  test('with as many bytes as fit into one message', () => {
    const schema = { ...countingSchema, messages: { lines: { lines: list(text) } } }
    const withLines = (length: number) =>
      ({ type: 'lines', lines: Array<string>(length).fill('a'.repeat(1_000)) }) as const
    expect(isWellFormed(schema, withLines(60))).toBe(true)
    expect(isWellFormed(schema, withLines(70))).toBe(false)
  })
})
