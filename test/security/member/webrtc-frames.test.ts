// Guarantee: one member's traffic is bounded. These frames complete no message, so the room's budget never sees them.

import type { Connection } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { concatBytes } from '../../../src/engine/core/bytes.ts'
import { withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { PeerStream } from '../../../src/network/connections/peer-stream.ts'
import { uncountedFrameRate } from '../../../src/network/transport/libp2p/port-muxer.ts'
import { portMessageBytesMax } from '../../../src/network/transport/message-ports/message-port.ts'
import { TunnelPort } from '../../../src/network/transport/message-ports/tunnel.ts'
import { DataChannelPort } from '../../../src/network/transport/webrtc/data-channel-port.ts'
import { frame, muxerOn } from '../muxer-frame.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }))
afterEach(() => void vi.useRealTimers())

function connect() {
  const port = new TunnelPort({ send: () => undefined, closedLocally() {}, closedRemotely() {} })
  const { connection, muxer } = muxerOn(port, 'inbound', { opensAtOnce: true })
  const stream = muxer.streams[0]!
  const received = new Uint8ArrayList()
  stream.addEventListener('message', ({ data }) => received.append(data))
  const repeat = (bytes: Uint8Array, count: number) => {
    for (let number = 0; number < count; number++) port.receive(bytes)
  }
  return { connection, port, muxer, stream, received, repeat }
}

function connectAsMember() {
  const connected = connect()
  const listener = { received() {}, receiving() {}, closed() {} }
  new PeerStream(connected.stream, connected.connection as unknown as Connection, listener)
  return connected
}

it('a paused stream does not retain the large messages in which its few bytes arrived', () => {
  const { port, stream, received } = connect()
  stream.pause()
  const padding = concatBytes(...Array(400).fill(frame('windowUpdate')))
  const numbers = Array.from({ length: 100 }, (_, number) => number)
  for (const number of numbers) port.receive(concatBytes(frame('data', Uint8Array.of(number)), padding))
  stream.resume()
  expect([...received.slice()]).toEqual(numbers)
  expect([...received].reduce((sum, { buffer }) => sum + buffer.byteLength, 0)).toBeLessThan(padding.length)
})

it('a paused stream does not keep an array for each byte', () => {
  const { stream, received, repeat } = connect()
  stream.pause()
  repeat(frame('data', Uint8Array.of(1)), 10_000)
  stream.resume()
  expect(received.length).toBe(10_000)
  expect([...received].length).toBeLessThan(2000)
})

it.each([
  { kind: 'empty window updates', bytes: frame('windowUpdate') },
  { kind: 'empty data frames', bytes: frame('data') },
  { kind: 'single bytes of a long message', bytes: frame('data', Uint8Array.of(1)) },
  { kind: 'requests to open the stream', bytes: frame('open') },
])('a peer that keeps sending $kind is disconnected', ({ bytes }) => {
  const { connection, port, repeat } = connectAsMember()
  port.receive(frame('data', withLengthPrefix(new Uint8Array(100_000)).subarray(0, 4)))
  repeat(bytes, uncountedFrameRate.capacity - 1)
  expect(connection.status).toBe('open')
  repeat(bytes, 1)
  expect(connection.status).toBe('aborted')
})

it('complete messages are subject only to the room limits, which a page can raise', () => {
  const { connection, repeat } = connectAsMember()
  repeat(frame('data', withLengthPrefix(Uint8Array.of(1))), uncountedFrameRate.capacity + 1)
  expect(connection.status).toBe('open')
})

it.each([
  ['text, which no limit counts,', 'text'],
  ['an oversized message, which a view of its bytes would retain,', new ArrayBuffer(portMessageBytesMax + 1)],
])('a peer that sends %s is disconnected', (_, data) => {
  const [connection, channel] = [0, 1].map(() => Object.assign(new EventTarget(), { close: vi.fn() }))
  new DataChannelPort(connection as unknown as RTCPeerConnection, channel as unknown as RTCDataChannel)
  channel!.dispatchEvent(new MessageEvent('message', { data }))
  expect(connection!.close).toHaveBeenCalled()
})

it('a port with a full send queue closes without throwing, and sends nothing after the lost message', async () => {
  const send = vi.fn(() => {
    throw new DOMException('RTCDataChannel send queue is full', 'OperationError')
  })
  const channel = Object.assign(new EventTarget(), { readyState: 'open', send, close: vi.fn() })
  channel.close.mockImplementation(() => (channel.readyState = 'closing'))
  const port = new DataChannelPort(Object.assign(new EventTarget(), { close() {} }) as never, channel as never)
  const closed = vi.fn()
  port.listen({ message() {}, drained() {}, closed })
  for (const byte of [1, 2]) port.send(Uint8Array.of(byte))
  expect(send).toHaveBeenCalledOnce()
  expect(closed).not.toHaveBeenCalled()
  await Promise.resolve()
  expect(closed).toHaveBeenCalledOnce()
})
