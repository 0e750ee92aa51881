// Length-prefix framing over a stream that is split at arbitrary positions.

import { expect, it } from 'vitest'
import { concatBytes } from '../../../../../src/engine/core/bytes.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import {
  LengthPrefixDecoder,
  withLengthPrefix,
} from '../../../../../src/network/base/encoding/length-prefix-framing.ts'
import { usedHeapBytes } from '../../../../support/collect-garbage.ts'

it('messages are restored wherever the stream is split', () => {
  const random = new SeededRandom(5)
  const messages = Array.from({ length: 200 }, () =>
    new Uint8Array(random.between(0, 300)).map(() => random.between(0, 255)),
  )
  const stream = messages.flatMap(message => [...withLengthPrefix(message)])
  const deframer = new LengthPrefixDecoder(300)
  const got: Uint8Array[] = []
  for (let at = 0; at < stream.length; ) {
    const next = at + random.between(1, 500)
    got.push(...deframer.push(Uint8Array.from(stream.slice(at, next))))
    at = next
  }
  expect(got.map(bytes => bytes.join())).toEqual(messages.map(bytes => bytes.join()))
})

it('a message over the limit is rejected at its length prefix, before it is buffered', () => {
  expect(() => new LengthPrefixDecoder(100).push(withLengthPrefix(new Uint8Array(101)).subarray(0, 4))).toThrow(
    'message: expected at most 100 bytes, got 101',
  )
})

it('an unfinished message that arrives byte by byte occupies little more than its length', {
  tags: ['ci'],
}, () => {
  const decoder = new LengthPrefixDecoder(200_000)
  const beforeBytes = usedHeapBytes()
  for (const byte of withLengthPrefix(new Uint8Array(200_000)).subarray(0, -1)) decoder.push(Uint8Array.of(byte))
  expect(usedHeapBytes() - beforeBytes).toBeLessThan(1_000_000)
  expect(decoder.push(new Uint8Array(1))).toEqual([new Uint8Array(200_000)])
})

it('an unfinished message does not retain the large buffers in which its bytes arrived', () => {
  const decoder = new LengthPrefixDecoder(100)
  const buffer = new Uint8Array(65_536)
  const messages = [...withLengthPrefix(Uint8Array.of(1, 2, 3))].flatMap(byte => {
    buffer[0] = byte // would change the earlier bytes, if the decoder still referred to the buffer
    return decoder.push(buffer.subarray(0, 1))
  })
  expect(messages).toEqual([Uint8Array.of(1, 2, 3)])
})

it.each([1, 5])('an unfinished message does not retain the large message that preceded its first %i bytes', count => {
  const decoder = new LengthPrefixDecoder(65_536)
  const next = withLengthPrefix(Uint8Array.of(1, 2, 3))
  const buffer = concatBytes(withLengthPrefix(new Uint8Array(65_536)), next.subarray(0, count))
  expect(decoder.push(buffer)).toHaveLength(1)
  buffer.fill(9)
  expect(decoder.push(next.subarray(count))).toEqual([Uint8Array.of(1, 2, 3)])
})
