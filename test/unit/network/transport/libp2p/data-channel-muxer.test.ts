// Data channel muxer over an in-memory port: order, flow control, and protocol violations.

// @module-tag ci

import type { StreamMuxer } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { Uint8ArrayList } from 'uint8arraylist'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { DataChannelMultiaddrConnection } from '../../../../../src/network/transport/libp2p/data-channel-multiaddr-connection.ts'
import {
  acceptedStreamsMax,
  dataChannelMuxer,
  uncountedFrameRate,
} from '../../../../../src/network/transport/libp2p/data-channel-muxer.ts'
import {
  type DataChannelStream,
  flowControlWindowBytes,
} from '../../../../../src/network/transport/libp2p/data-channel-stream.ts'
import {
  frameBodyBytesMax,
  frameHeaderBytes,
  type MuxerFrameKind,
  protocolNameBytesMax,
  writeFrameHeader,
} from '../../../../../src/network/transport/libp2p/muxer-frames.ts'
import { noopLogger } from '../../../../../src/network/transport/libp2p/noop-logger.ts'
import { polyfillPromiseWithResolvers } from '../../../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import {
  bufferedBytesHighWaterMark,
  type Port,
} from '../../../../../src/network/transport/message-ports/message-port.ts'
import { TunnelPort } from '../../../../../src/network/transport/message-ports/tunnel.ts'
import { eventually } from '../../eventually.ts'

polyfillPromiseWithResolvers()

const protocol = '/test/1'

const asItIs = (bytes: Uint8Array): Uint8Array[] => [bytes]
const noWait = (): Promise<void> | undefined => undefined

/** Two ends of one port. Messages arrive a moment later, split by `cut`. */
function ports(cut = asItIs, wait = noWait): [TunnelPort, TunnelPort] {
  const end = (other: () => TunnelPort): TunnelPort =>
    new TunnelPort({
      send: bytes => {
        for (const part of cut(bytes.slice())) setImmediate(() => other().receive(part))
        return wait()
      },
      closedLocally: () => setImmediate(() => other().remoteClosed()),
      closedRemotely: () => {},
    })
  const left: TunnelPort = end(() => right)
  const right: TunnelPort = end(() => left)
  return [left, right]
}

function muxerOn(port: Port, direction: 'inbound' | 'outbound') {
  const log = noopLogger.forComponent('test')
  const connection = new DataChannelMultiaddrConnection({ port, direction, log, remoteAddr: multiaddr('/webrtc') })
  const muxer = dataChannelMuxer(connection).createStreamMuxer(connection) as StreamMuxer<DataChannelStream>
  const opened: DataChannelStream[] = []
  muxer.addEventListener('stream', ({ detail }) => opened.push(detail))
  return { connection, muxer, opened }
}

function pair(cut = asItIs, wait = noWait) {
  const [left, right] = ports(cut, wait)
  return { left: muxerOn(left, 'outbound'), right: muxerOn(right, 'inbound') }
}

/** A stream, and its remote side with the received bytes. */
async function talk(cut = asItIs, wait = noWait) {
  const { left, right } = pair(cut, wait)
  const near = await left.muxer.createStream({ protocol })
  await eventually(() => right.opened.length).toBe(1)
  const far = right.opened[0]!
  const heard = new Uint8ArrayList()
  far.addEventListener('message', ({ data }) => heard.append(data))
  return { left, right, near, far, heard }
}

const numbers = (count: number): Uint8Array => Uint8Array.from({ length: count }, (_, index) => index % 251)

describe('a stream', () => {
  it('names its protocol in its first frame, without negotiation', async () => {
    const { near, far } = await talk()
    expect([near.protocol, far.protocol, far.direction]).toEqual([protocol, protocol, 'inbound'])
  })
  it('delivers data in order, wherever messages are split', async () => {
    const random = new SeededRandom(3)
    const cut = (bytes: Uint8Array) => {
      const at = random.between(0, bytes.length)
      return [bytes.subarray(0, at), bytes.subarray(at)]
    }
    const { near, heard } = await talk(cut)
    const said = numbers(300_000)
    for (let at = 0; at < said.length; ) {
      const length = random.between(1, 2 * frameBodyBytesMax)
      near.send(said.subarray(at, at + length))
      at += length
    }
    await eventually(() => heard.byteLength).toBe(said.length)
    expect(Buffer.compare(heard.subarray(), said)).toBe(0)
  })
  it('copies the writes of one event loop turn into a single message', async () => {
    const messages: Uint8Array[] = []
    const { near, heard } = await talk(bytes => {
      messages.push(bytes)
      return [bytes]
    })
    messages.splice(0)
    const said = numbers(100)
    for (let at = 0; at < said.length; at += 10) near.send(said.subarray(at, at + 10))
    const expected = said.slice()
    said.fill(0)
    await eventually(() => heard.byteLength).toBe(100)
    expect(messages.map(({ length }) => length)).toEqual([frameHeaderBytes + 100])
    expect(heard.subarray()).toEqual(expected)
  })
  it('keeps the data of two streams apart', async () => {
    const { left, right, near, heard } = await talk()
    const other = await left.muxer.createStream({ protocol })
    await eventually(() => right.opened.length).toBe(2)
    const otherHeard = new Uint8ArrayList()
    right.opened[1]!.addEventListener('message', ({ data }) => otherHeard.append(data))
    for (let number = 0; number < 9; number++) [near, other][number % 2]!.send(Uint8Array.of(number))
    await eventually(() => heard.byteLength + otherHeard.byteLength).toBe(9)
    expect([...heard.subarray(), ...otherHeard.subarray()]).toEqual([0, 2, 4, 6, 8, 1, 3, 5, 7])
  })
  it('starts sending before a long event loop turn ends', async () => {
    const lengths: number[] = []
    const { near, heard } = await talk(bytes => {
      lengths.push(bytes.length)
      return [bytes]
    })
    lengths.splice(0)
    for (let number = 0; number < 40; number++) near.send(numbers(1000))
    expect(lengths).toEqual([17_007, 17_007])
    await eventually(() => heard.byteLength).toBe(40_000)
    expect(lengths).toEqual([17_007, 17_007, 6007])
  })
  it('batches many small awaited writes into few frames, since a paused reader counts frames', async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    onTestFinished(() => void vi.useRealTimers())
    const { near, far, heard } = await talk()
    far.pause()
    const count = 2 * uncountedFrameRate.capacity
    for (let number = 0; number < count; number++) await Promise.resolve(near.send(Uint8Array.of(number)))
    await eventually(() => far.readBufferLength).toBe(count)
    far.resume()
    expect([...heard.subarray()]).toEqual(Array.from({ length: count }, (_, number) => number % 256))
  })
  it('waits for a paused reader, buffers one window at most, and continues when it resumes', async () => {
    const { near, far, heard } = await talk()
    far.pause()
    const said = numbers(3 * flowControlWindowBytes)
    const given = said.slice()
    expect(near.send(given)).toBe(false)
    given.fill(0) // the data must have been copied
    await eventually(() => far.readBufferLength).toBe(flowControlWindowBytes)
    expect(near.writeBufferLength).toBe(2 * flowControlWindowBytes)
    const drained = near.onDrain()
    far.resume()
    await drained
    await eventually(() => heard.byteLength).toBe(said.length)
    expect(Buffer.compare(heard.subarray(), said)).toBe(0)
  })
  it('calls a direct receiver at once, but not before data that was queued while it was paused', async () => {
    const { near, far, heard } = await talk()
    const atOnce: number[][] = []
    far.receiveDirectly(bytes => atOnce.push([heard.byteLength, ...bytes]) > 0)
    far.pause()
    near.send(Uint8Array.of(1))
    await eventually(() => far.readBufferLength).toBe(1)
    far.resume()
    near.send(Uint8Array.of(2))
    await eventually(() => atOnce).toEqual([[1, 2]])
    expect([...heard.subarray()]).toEqual([1])
  })
  it('pauses with all others while the port is full, and continues when it has drained', async () => {
    let drain = () => {}
    const full = new Promise<void>(resolve => {
      drain = resolve
    })
    let isHolding = false
    const { left, near, heard } = await talk(asItIs, () => (isHolding ? full : undefined))
    const other = await left.muxer.createStream({ protocol })
    isHolding = true
    const half = numbers(bufferedBytesHighWaterMark / 2)
    expect([near.send(half), other.send(half), near.send(numbers(10))]).toEqual([true, false, false])
    isHolding = false
    drain()
    await near.onDrain()
    expect([near, other].map(stream => stream.send(numbers(10)))).toEqual([true, true])
    await eventually(() => heard.byteLength).toBe(half.length + 20)
  })
  it('closes when both sides have closed it', async () => {
    const { near, far, heard, left, right } = await talk()
    near.send(numbers(10))
    await near.close()
    await eventually(() => far.remoteWriteStatus).toBe('closed')
    expect([heard.byteLength, near.status]).toEqual([10, 'open'])
    await far.close()
    await eventually(() => [near.status, far.status]).toEqual(['closed', 'closed'])
    expect([left.muxer.streams, right.muxer.streams]).toEqual([[], []])
  })
  it('is reset remotely when it is aborted locally, and the connection stays open', async () => {
    const { near, far, left } = await talk()
    near.abort(new Error('enough'))
    await eventually(() => far.status).toBe('reset')
    expect((await left.muxer.createStream({ protocol })).status).toBe('open')
  })
  it('closes with its connection', async () => {
    const { far, left } = await talk()
    await left.muxer.close()
    await left.connection.close()
    await eventually(() => far.status).toBe('closed')
  })
})

describe('a protocol violation closes the connection', () => {
  const header = (kind: MuxerFrameKind, stream: number, byteCount: number): Uint8Array<ArrayBuffer> => {
    const bytes = new Uint8Array(frameHeaderBytes)
    writeFrameHeader(new DataView(bytes.buffer), 0, { kind, stream, byteCount })
    return bytes
  }
  const open = (stream: number) => Uint8Array.from([...header('open', stream, 1), 47])
  const data = Uint8Array.from([...header('data', 0, frameBodyBytesMax), ...numbers(frameBodyBytesMax)])
  it.each([
    { said: [Uint8Array.of(5, 0, 0, 0, 0, 0, 0)], reason: 'frame.kind: expected less than 5, got 5' },
    { said: [header('data', 0, frameBodyBytesMax + 1)], reason: 'frame.byteCount: expected at most' },
    { said: [header('open', 0, protocolNameBytesMax + 1)], reason: 'frame.byteCount: expected at most' },
    { said: [open(1)], reason: 'frame.stream: 1 must be opened by this side' },
    { said: [open(0), open(0)], reason: 'frame.stream: 0 is open already' },
    { said: [0, 2, 4, 6, 8].map(open), reason: `frame.stream: ${acceptedStreamsMax} were opened` },
    {
      said: Array(acceptedStreamsMax + 1)
        .fill([open(0), header('reset', 0, 0)])
        .flat(),
      reason: `frame.stream: ${acceptedStreamsMax} were opened`,
    },
    { said: [open(0), header('windowUpdate', 0, 1)], reason: 'frame.byteCount: more bytes acknowledged than sent' },
    { said: [open(0), ...Array(17).fill(data)], reason: 'frame.body: more than the 1048576 bytes', isPaused: true },
    { said: [Uint8Array.from([...header('open', 0, 1), 255])], reason: 'malformed UTF-8' },
  ])('$reason', async ({ said, reason, isPaused = false }) => {
    const [stranger, port] = ports()
    const { connection, muxer } = muxerOn(port, 'inbound')
    if (isPaused) muxer.addEventListener('stream', ({ detail }) => detail.pause())
    const errors: string[] = []
    connection.addEventListener('close', ({ error }) => errors.push(`${error?.message}`))
    for (const message of said) stranger.send(message)
    await eventually(() => errors).toEqual([expect.stringContaining(reason)])
    expect(muxer.streams.map(({ status }) => status)).not.toContain('open')
  })
  it('but frames for a closed stream do not', async () => {
    const [stranger, port] = ports()
    const { connection, opened } = muxerOn(port, 'inbound')
    stranger.send(header('closeWrite', 0, 0))
    stranger.send(data)
    stranger.send(open(2))
    await eventually(() => opened.length).toBe(1)
    expect(connection.status).toBe('open')
  })
})
