// The port muxer over an in-memory port: order, flow control, and protocol violations.

// @module-tag ci

import { Uint8ArrayList } from 'uint8arraylist'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { frameHeaderBytes } from '../../../../../src/network/transport/libp2p/muxer-frames.ts'
import {
  type FlowControl,
  flowControls,
  uncountedFrameRate,
} from '../../../../../src/network/transport/libp2p/port-muxer.ts'
import { polyfillPromiseWithResolvers } from '../../../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import {
  bufferedBytesHighWaterMark,
  portMessageBytesMax,
} from '../../../../../src/network/transport/message-ports/message-port.ts'
import { TunnelPort } from '../../../../../src/network/transport/message-ports/tunnel.ts'
import { frame, frameHeader, muxerOn, testProtocol, windowBytes } from '../../../../security/muxer-frame.ts'
import { eventually } from '../../eventually.ts'

polyfillPromiseWithResolvers()

interface Path {
  readonly onSent?: (bytes: Uint8Array) => void
  readonly wait?: () => Promise<void> | undefined
}

/** Two ends of one port. Messages arrive a moment later. */
function ports({ onSent, wait }: Path = {}): [TunnelPort, TunnelPort] {
  const end = (other: () => TunnelPort): TunnelPort =>
    new TunnelPort({
      send: bytes => {
        const copy = bytes.slice()
        onSent?.(copy)
        setImmediate(() => other().receive(copy))
        return wait?.()
      },
      closedLocally: () => setImmediate(() => other().remoteClosed()),
      closedRemotely: () => {},
    })
  const left: TunnelPort = end(() => right)
  const right: TunnelPort = end(() => left)
  return [left, right]
}

/** A stream, and its remote side with the received bytes. */
async function talk(path: Path = {}, flowControl: FlowControl = flowControls.dataChannel) {
  const [leftPort, rightPort] = ports(path)
  const left = muxerOn(leftPort, 'outbound', { flowControl })
  const right = muxerOn(rightPort, 'inbound', { flowControl })
  const near = await left.muxer.createStream()
  await eventually(() => right.muxer.streams.length).toBe(1)
  const far = right.muxer.streams[0]!
  const heard = new Uint8ArrayList()
  far.addEventListener('message', ({ data }) => heard.append(data))
  return { left, right, leftPort, near, far, heard }
}

const numbers = (count: number): Uint8Array => Uint8Array.from({ length: count }, (_, index) => index % 251)

describe('a stream', () => {
  it('has its protocol without negotiation, and is the only one', async () => {
    const { left, right, near, far } = await talk()
    expect([near.protocol, far.protocol, far.direction]).toEqual([testProtocol, testProtocol, 'inbound'])
    for (const { muxer } of [left, right]) await expect(muxer.createStream()).rejects.toThrow('one stream')
  })
  it('keeps what the accepting side says before the dialing side opens it', async () => {
    const [leftPort, rightPort] = ports()
    const received = vi.spyOn(leftPort, 'receive')
    const left = muxerOn(leftPort, 'outbound')
    muxerOn(rightPort, 'inbound', { opensAtOnce: true }).muxer.streams[0]!.send(numbers(10))
    await eventually(() => received).toHaveBeenCalled()
    expect((await left.muxer.createStream()).readBufferLength).toBe(10)
  })
  it.each(Object.entries(flowControls))('delivers data in order, in messages that fit: %s', async (_, flowControl) => {
    const random = new SeededRandom(3)
    const lengths: number[] = []
    const { near, heard } = await talk({ onSent: ({ length }) => lengths.push(length) }, flowControl)
    const said = numbers(600_000)
    for (let at = 0; at < said.length; ) {
      const length = random.between(1, 2 * flowControl.messageBytesMax)
      near.send(said.subarray(at, at + length))
      at += length
    }
    await eventually(() => heard.byteLength).toBe(said.length)
    expect(Buffer.compare(heard.subarray(), said)).toBe(0)
    expect(Math.max(...lengths)).toBe(flowControl.messageBytesMax)
  })
  it('copies the writes of one event loop turn into a single message', async () => {
    const messages: Uint8Array[] = []
    const { near, heard } = await talk({ onSent: bytes => messages.push(bytes) })
    messages.splice(0)
    const said = numbers(100)
    for (let at = 0; at < said.length; at += 10) near.send(said.subarray(at, at + 10))
    const expected = said.slice()
    said.fill(0)
    await eventually(() => heard.byteLength).toBe(100)
    expect(messages.map(({ length }) => length)).toEqual([frameHeaderBytes + 100])
    expect(heard.subarray()).toEqual(expected)
  })
  it('starts sending before a long event loop turn ends', async () => {
    const lengths: number[] = []
    const { near, heard } = await talk({ onSent: bytes => lengths.push(bytes.length) })
    lengths.splice(0)
    for (let number = 0; number < 40; number++) near.send(numbers(1000))
    expect(lengths).toEqual([17_005, 17_005])
    await eventually(() => heard.byteLength).toBe(40_000)
    expect(lengths).toEqual([17_005, 17_005, 6005])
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
    const said = numbers(3 * windowBytes)
    const given = said.slice()
    expect(near.send(given)).toBe(false)
    given.fill(0) // the data must have been copied
    await eventually(() => far.readBufferLength).toBe(windowBytes)
    expect(near.writeBufferLength).toBe(2 * windowBytes)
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
  it('pauses while the port is full, and continues when it has drained', async () => {
    let drain = () => {}
    const full = new Promise<void>(resolve => {
      drain = resolve
    })
    let isHolding = false
    const largeWindow = { ...flowControls.dataChannel, windowBytes: 4 * bufferedBytesHighWaterMark }
    const { near, heard } = await talk({ wait: () => (isHolding ? full : undefined) }, largeWindow)
    isHolding = true
    const half = numbers(bufferedBytesHighWaterMark / 2)
    expect([near.send(half), near.send(half), near.send(numbers(10))]).toEqual([true, false, false])
    isHolding = false
    drain()
    await eventually(() => heard.byteLength).toBe(2 * half.length + 10)
    expect(near.send(numbers(10))).toBe(true)
  })
  it('sends its last bytes when its tunnel is closed in the same turn', async () => {
    const { leftPort, near, far, heard } = await talk()
    near.send(numbers(10))
    leftPort.close()
    await eventually(() => far.status).toBe('closed')
    expect(heard.byteLength).toBe(10)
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
  it('is reset remotely when it is aborted locally', async () => {
    const { near, far } = await talk()
    near.abort(new Error('enough'))
    await eventually(() => far.status).toBe('reset')
  })
  it('closes with its connection', async () => {
    const { far, left } = await talk()
    await left.muxer.close()
    await left.connection.close()
    await eventually(() => far.status).toBe('closed')
  })
})

describe('a protocol violation closes the connection', () => {
  const open = frame('open')
  const data = frame('data', numbers(portMessageBytesMax - frameHeaderBytes))
  it.each([
    { said: [Uint8Array.of(5, 0, 0, 0, 0)], reason: 'frame.kind: expected less than 5, got 5' },
    { said: [new Uint8Array(0)], reason: 'frame: its header is incomplete' },
    { said: [open, frameHeader('data', 1)], reason: 'frame: its body is incomplete' },
    { said: [data], reason: 'frame.kind: the stream is not open' },
    { said: [open], reason: 'frame.kind: only the dialing side opens the stream', direction: 'outbound' as const },
    { said: [open, frameHeader('windowUpdate', 1)], reason: 'frame.byteCount: more bytes acknowledged than sent' },
    { said: [open, ...Array(17).fill(data)], reason: 'frame.body: more than the 1048576 bytes', isPaused: true },
  ])('$reason', async ({ said, reason, direction, isPaused = false }) => {
    const [stranger, port] = ports()
    const { connection, muxer } = muxerOn(port, direction ?? 'inbound')
    if (isPaused) muxer.addEventListener('stream', ({ detail }) => detail.pause())
    const errors: string[] = []
    connection.addEventListener('close', ({ error }) => errors.push(`${error?.message}`))
    for (const message of said) stranger.send(message)
    await eventually(() => errors).toEqual([expect.stringContaining(reason)])
    expect(muxer.streams.map(({ status }) => status)).not.toContain('open')
  })
  it('but frames for a closed stream do not, and cannot open it again', () => {
    const [, port] = ports()
    const { connection, muxer } = muxerOn(port, 'inbound')
    for (const message of [open, frame('reset'), data, open]) port.receive(message)
    expect([connection.status, muxer.streams]).toEqual(['open', []])
  })
})
