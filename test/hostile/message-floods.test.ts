// Goal: a flood of messages slows down only its sender, and nobody is banned for what has waited. Method: rooms of real peers, and
// streams of a direct connection whose frames the test writes.

import type { Connection, StreamMuxer } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { concatBytes, utf8Encode } from '../../src/core/bytes.ts'
import { peerId } from '../../src/core/ids.ts'
import { nextTask } from '../../src/swarm/async/sleep.ts'
import { PeerConnector, replacedStreamsMax } from '../../src/swarm/connections/peer-connector.ts'
import { messagesPerTaskMax } from '../../src/swarm/connections/peer-stream.ts'
import { withLengthPrefix } from '../../src/swarm/encoding/length-prefix-framing.ts'
import { DataChannelMultiaddrConnection } from '../../src/swarm/libp2p/data-channel-multiaddr-connection.ts'
import { dataChannelMuxer } from '../../src/swarm/libp2p/data-channel-muxer.ts'
import type { DataChannelStream } from '../../src/swarm/libp2p/data-channel-stream.ts'
import { frameHeaderBytes, type MuxerFrameKind, writeFrameHeader } from '../../src/swarm/libp2p/muxer-frames.ts'
import type { Libp2pNode } from '../../src/swarm/libp2p/node.ts'
import { noopLogger } from '../../src/swarm/libp2p/noop-logger.ts'
import { TunnelPort } from '../../src/swarm/message-ports/tunnel.ts'
import { eventually } from '../swarm/eventually.ts'
import { joinAsRealPeer, startRelayInAnotherProcess, useRelayProcess } from './real-network.ts'

useRelayProcess()

const numbersUpTo = (count: number): number[] => Array.from({ length: count }, (_, number) => number)

describe('a member of a real room that sends far more than its burst', () => {
  async function joinTwo(limits: { messagesPerSecondMax: number; messageBurstMax: number }) {
    const [relay, room] = [await startRelayInAnotherProcess(), crypto.randomUUID()]
    const [ann, bob] = [await joinAsRealPeer({ relay, room, limits }), await joinAsRealPeer({ relay, room })]
    await eventually(() => [ann.peers.size, bob.peers.size]).toEqual([1, 1])
    const events: unknown[] = []
    ann.channel<[number, string]>('numbers').onMessage((_, [number]) => events.push(number))
    for (const name of ['banned', 'left'] as const) ann.on(name, () => events.push(name))
    const send = (number: number, padding = '') => bob.channel('numbers').send(ann.self, [number, padding])
    return { bob, send, events }
  }

  it('has to wait, and loses nothing', async () => {
    const { send, events } = await joinTwo({ messagesPerSecondMax: 1000, messageBurstMax: 100 })
    const startMs = performance.now()
    for (const number of numbersUpTo(1100)) await send(number, 'x'.repeat(2000))
    expect(events.length).toBeGreaterThan(700) // two windows hold 260
    await eventually(() => events).toEqual(numbersUpTo(1100))
    expect(performance.now() - startMs).toBeGreaterThan(990)
  })

  it('and leaves, is not kept as a member while its messages are read', async () => {
    const { bob, send, events } = await joinTwo({ messagesPerSecondMax: 10, messageBurstMax: 350 })
    for (const number of numbersUpTo(1000)) void send(number)
    await bob.leave()
    await eventually(() => events.at(-1)).toBe('left')
    expect(events.slice(0, 250)).toEqual(numbersUpTo(250))
  })
})

describe('the streams of a peer', () => {
  function connect(events: unknown[]) {
    const node = { self: peerId('b'), dialer: { routesTo: () => [] } } as unknown as Libp2pNode
    const connector = new PeerConnector(node, peerId('a'), {
      received: bytes => events.push(Number(new TextDecoder().decode(bytes))),
      routeChanged: route => route === null && events.push('lost'),
      failed() {},
    })
    onTestFinished(() => connector.disconnect())
    /** Opens a further connection, and sends the numbers over it. */
    const send = (numbers: readonly number[]) => {
      const port = new TunnelPort({ send: () => undefined, closedLocally() {}, closedRemotely() {} })
      const [remoteAddr, log] = [multiaddr('/webrtc'), noopLogger.forComponent('test')]
      const connection = new DataChannelMultiaddrConnection({ port, direction: 'inbound', log, remoteAddr })
      const muxer = dataChannelMuxer(connection, 4).createStreamMuxer(connection) as StreamMuxer<DataChannelStream>
      port.receive(frame('open', utf8Encode('/test/1')))
      connector.acceptStream(muxer.streams[0]!, connection as unknown as Connection)
      for (const number of numbers) port.receive(frame('data', withLengthPrefix(utf8Encode(`${number}`))))
      return { port, connection }
    }
    return { connector, send }
  }

  it('deliver a flood in portions, between which other peers are read', async () => {
    const events: unknown[] = []
    connect(events).send(numbersUpTo(1000))
    await Promise.resolve()
    connect(events).send([-1])
    await eventually(() => events.length).toBe(1001)
    expect(events.indexOf(-1)).toBe(messagesPerTaskMax)
  })

  it('deliver all messages in order, also when they are replaced or closed meanwhile', async () => {
    const events: unknown[] = []
    const { send } = connect(events)
    const numbers = numbersUpTo(750)
    for (const start of [0, 250, 500]) send(numbers.slice(start, start + 250)).port.remoteClosed()
    await eventually(() => events).toEqual([...numbers, 'lost'])
  })

  it('are not taken for idle while the page pauses them', async () => {
    vi.useFakeTimers()
    onTestFinished(() => void vi.useRealTimers())
    const events: unknown[] = []
    const { connector, send } = connect(events)
    const { port } = send([0])
    connector.pauseReading(4000)
    port.receive(concatBytes(frame('data', withLengthPrefix(utf8Encode('1'))), frame('closeWrite')))
    send([2])
    await vi.advanceTimersByTimeAsync(3999)
    expect(events).toEqual([0])
    await vi.advanceTimersByTimeAsync(1)
    expect(events).toEqual([0, 1, 2])
  })

  it('do not pile up, each with unread messages, when it reconnects again and again', async () => {
    const { connector, send } = connect([])
    const connections = [send([0]).connection]
    connector.pauseReading(1000)
    for (const number of numbersUpTo(10)) connections.push(send([number]).connection)
    await nextTask()
    expect(connections.filter(({ status }) => status === 'open')).toHaveLength(1 + replacedStreamsMax)
  })
})

function frame(kind: MuxerFrameKind, body: Uint8Array = new Uint8Array(0)): Uint8Array {
  const header = new Uint8Array(frameHeaderBytes)
  writeFrameHeader(new DataView(header.buffer), 0, { kind, stream: 0, byteCount: body.length })
  return concatBytes(header, body)
}
