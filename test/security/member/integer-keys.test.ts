// Guarantee: one member's traffic is bounded. The budget counts bytes on the wire, so an object with sparse integer keys
// must not take vastly more memory once it is decoded.

import { expect, it } from 'vitest'
import { decode, encode } from '../../../src/engine/core/codec.ts'
import { deepClone } from '../../../src/engine/core/state-value.ts'
import { wireValue } from '../../../src/engine/core/wire-value.ts'
import { fromJson, toJson } from '../../../src/engine/trace/extended-json.ts'
import { nativeStringsMax, parseUntrustedJson } from '../../../src/network/base/encoding/untrusted-json.ts'
import { usedHeapBytes } from '../../support/collect-garbage.ts'

const text = '{"1023":0,"2575":0,"__proto__":0}'
const withManyStrings = `[${text}${',""'.repeat(nativeStringsMax)}]`
const record = JSON.parse(text)
const count = 2000

it.each([
  ['parsed', () => parseUntrustedJson(text)],
  ['parsed token by token', () => (parseUntrustedJson(withManyStrings) as unknown[])[0]],
  ['read as extended JSON', () => fromJson(record)],
  ['read from pairs', () => fromJson({ $record: Object.entries(record) })],
  ['written as extended JSON', () => toJson(record)],
  ['decoded', () => decode(wireValue, encode(wireValue, record), 'command')],
  ['checked', () => wireValue.check(record, 'command')],
  ['cloned', () => deepClone(record)],
])('a record of three fields that is %s takes less than a kilobyte', (_, copy) => {
  const before = usedHeapBytes()
  const copies = Array.from({ length: count }, copy)
  expect((usedHeapBytes() - before) / count).toBeLessThan(1000)
  expect(JSON.stringify(copies[0])).toBe(text)
})

it('the largest array index is an ordinary key', () => {
  const text = '{"4294967294":1,"12":2}'
  expect(deepClone(parseUntrustedJson(text))).toEqual(JSON.parse(text))
})
