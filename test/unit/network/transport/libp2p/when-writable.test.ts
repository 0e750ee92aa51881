// Backpressure of libp2p streams, with the stream pair of libp2p itself.

import { streamPair } from '@libp2p/utils'
import { expect, it } from 'vitest'
import { sendWithBackpressure, whenWritable } from '../../../../../src/network/transport/libp2p/when-writable.ts'

it('waits for a full stream each time, not only the first', async () => {
  const [stream] = await streamPair({ capacity: 1, delay: 5 })
  for (const _time of [1, 2, 3]) {
    while (stream.send(Uint8Array.of(1)));
    expect(stream.writableNeedsDrain).toBe(true)
    await whenWritable(stream)
    expect(stream.writableNeedsDrain).toBe(false)
  }
})

it('stops waiting when the stream closes', async () => {
  const [stream] = await streamPair({ capacity: 1, delay: 200 })
  while (stream.send(Uint8Array.of(1)));
  const writable = whenWritable(stream)
  stream.abort(new Error('closed'))
  await writable
  expect(stream.writableNeedsDrain).toBe(true)
})

it('keeps waiting if buffered data fills the stream again', async () => {
  const [stream] = await streamPair({ capacity: 1, delay: 5 })
  Object.assign(stream, { maxMessageSize: 1 })
  stream.send(new Uint8Array(10))
  await whenWritable(stream)
  expect(stream.writeBufferLength).toBe(0)
})

it('a sender waits only for its own message, even if later ones keep the stream full', async () => {
  const [stream] = await streamPair({ capacity: 1, delay: 5 })
  const message = new Uint8Array(65_536)
  Object.assign(stream, { maxMessageSize: message.length })
  const waits = Array.from({ length: 40 }, () => sendWithBackpressure(stream, message))
  await waits[9]
  expect(stream.writeBufferLength / message.length).toBeLessThanOrEqual(30)
  expect(stream.writeBufferLength / message.length).toBeGreaterThan(20)
  stream.abort(new Error('closed'))
  await Promise.all(waits)
})
