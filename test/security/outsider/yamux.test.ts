// Guarantee: an outsider cannot crash the relay or grow its memory without bound. Tunnels between pages use the same
// muxer. The test hands frames directly to it.

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Stream } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { Uint8ArrayList } from 'uint8arraylist'
import { expect, it } from 'vitest'
import { concatBytes, utf8Encode } from '../../../src/engine/core/bytes.ts'
import {
  frameHeaderBytes,
  streamWindowBytes,
} from '../../../src/network/transport/libp2p/internals/yamux-frame-limits.ts'
import { yamuxMuxer } from '../../../src/network/transport/libp2p/internals/yamux-muxer.ts'
import { noopLogger } from '../../../src/network/transport/libp2p/noop-logger.ts'
import { PortMultiaddrConnection } from '../../../src/network/transport/libp2p/port-multiaddr-connection.ts'
import { dataFrame, goAway, header, syn, windowUpdate } from '../../unit/network/transport/libp2p/yamux-frames.ts'

/** With one stream that the remote side has opened. */
function connect({ bufferedBytes = 0 } = {}) {
  const sent = new Uint8ArrayList()
  const port = { bufferedBytes, send: (bytes: Uint8Array) => sent.append(bytes), listen() {}, close() {} }
  const [remoteAddr, log] = [multiaddr('/memory/test'), noopLogger.forComponent('test')]
  const connection = new PortMultiaddrConnection({ port, remoteAddr, direction: 'inbound', log })
  const muxer = yamuxMuxer().createStreamMuxer(connection)
  muxer.addEventListener('stream', ({ detail }) => void (detail.protocol = '/test/1'))
  connection.onData(header(windowUpdate, syn, 1, 0))
  return { connection, muxer, stream: muxer.streams[0] as Stream, sent }
}

it('many small frames get few window updates, which return the whole window', async () => {
  const { connection, stream, sent } = connect()
  stream.addEventListener('message', () => {})
  const frameCount = 1024
  const frame = dataFrame(1, new Uint8Array(streamWindowBytes / frameCount))
  for (let count = 0; count <= frameCount; count++) connection.onData(frame) // the first is answered at once, to accept the stream
  await nextTurn()
  const returned = Array.from({ length: sent.length / frameHeaderBytes }, (_, index) =>
    sent.getUint32(index * frameHeaderBytes + 8),
  )
  expect(returned.length).toBeLessThan(10)
  expect(returned.reduce((sum, bytes) => sum + bytes)).toBe(streamWindowBytes + streamWindowBytes / frameCount)
})

it('a peer that acknowledges data it has not read is disconnected', async () => {
  const { connection, stream } = connect({ bufferedBytes: Number.POSITIVE_INFINITY })
  const bytes = new Uint8Array(streamWindowBytes / 2)
  stream.send(bytes)
  for (let count = 0; count < 40 && connection.status === 'open'; count++) {
    stream.send(bytes)
    connection.onData(header(windowUpdate, 0, 1, bytes.length))
    await nextTurn()
  }
  expect(connection.status).toBe('aborted')
})

it('a paused stream does not retain the large messages in which its few bytes arrived', () => {
  const { connection, stream } = connect()
  const received = new Uint8ArrayList()
  stream.addEventListener('message', ({ data }) => received.append(data))
  stream.pause()
  const padding = dataFrame(3, new Uint8Array(60_000)) // for a stream that does not exist
  const numbers = Array.from({ length: 102 }, (_, number) => number)
  for (const number of numbers) connection.onData(concatBytes(dataFrame(1, Uint8Array.of(number)), padding))
  stream.resume()
  expect([...received.slice()]).toEqual(numbers)
  const retainedBytes = [...received].reduce((sum, { buffer }) => sum + buffer.byteLength, 0)
  expect(retainedBytes).toBeLessThan(2 * streamWindowBytes)
})

it('a peer that answers a proposal with an endless length prefix is disconnected', async () => {
  const { connection, muxer } = connect()
  const { id } = await muxer.createStream()
  connection.onData(dataFrame(Number(id), new Uint8Array(1000).fill(0x80)))
  expect(connection.status).toBe('aborted')
})

it('data right after the answer to a proposal is not mistaken for a length prefix', async () => {
  const { connection, muxer } = connect()
  const { id } = await muxer.createStream()
  const response = utf8Encode('\x13/multistream/1.0.0\n\x08/test/1\n')
  for (const bytes of [response.subarray(0, 5), concatBytes(response.subarray(5), new Uint8Array(1000).fill(0x80))])
    connection.onData(dataFrame(Number(id), bytes))
  expect(connection.status).toBe('open')
})

it('a negotiation ignores backpressure, so later data is not mistaken for part of it', async () => {
  const { muxer } = connect({ bufferedBytes: Number.POSITIVE_INFINITY })
  const stream = await muxer.createStream()
  expect(stream.send(Uint8Array.of(1))).toBe(true)
  stream.protocol = '/test/1'
  expect(stream.send(Uint8Array.of(1))).toBe(false)
})

it('a window that is returned in tiny parts is not filled with tiny frames', async () => {
  const { connection, stream, sent } = connect()
  stream.send(new Uint8Array(2 * streamWindowBytes))
  await nextTurn()
  const sentBytes = sent.length
  const returnWindow = async (bytes: number) => {
    connection.onData(header(windowUpdate, 0, 1, bytes))
    await nextTurn()
  }
  for (let count = 0; count < 100; count++) await returnWindow(frameHeaderBytes + 1)
  expect(sent.length).toBe(sentBytes)
  await returnWindow(streamWindowBytes / 8)
  expect(sent.length - sentBytes).toBeGreaterThan(streamWindowBytes / 8)
})

it('a connection that has ended before its muxer was created can be aborted', () => {
  const { connection } = connect()
  connection.abort(new Error('the handshake ended with garbage'))
  const muxer = yamuxMuxer().createStreamMuxer(connection)
  muxer.abort(new Error('it is not used'))
  expect(muxer.status).toBe('closed')
})

it('a peer cannot open a stream after ending the session', () => {
  const { connection, muxer } = connect()
  connection.onData(concatBytes(header(goAway, 0, 0, 0), header(windowUpdate, syn, 3, 0)))
  expect(muxer.streams.filter(({ status }) => status === 'open')).toEqual([])
})
