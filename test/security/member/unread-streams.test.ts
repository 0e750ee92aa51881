// Guarantee: one member's traffic is bounded. A peer that reads nothing cannot fill a page's memory, whatever window
// updates it sends.

import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Connection } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { expect, it, vi } from 'vitest'
import { concatBytes } from '../../../src/engine/core/bytes.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { forwardedBytesMax } from '../../../src/network/base/limits/forwarding-limit.ts'
import { messageBudgetBytes, unsentBytesMax } from '../../../src/network/base/limits/unsent-bytes.ts'
import { PeerStream } from '../../../src/network/connections/peer-stream.ts'
import { relayAdapter } from '../../../src/network/discovery/relay.ts'
import { relayServerMessage } from '../../../src/network/discovery/relay-protocol.ts'
import { messagesPerCompaction } from '../../../src/network/transport/libp2p/internals/buffer-compaction.ts'
import { bufferedWindowsMax } from '../../../src/network/transport/libp2p/port-muxer.ts'
import { TunnelPort } from '../../../src/network/transport/message-ports/tunnel.ts'
import { framedGreeting } from '../../unit/network/framed-greeting.ts'
import { frameHeader, muxerOn, windowBytes } from '../muxer-frame.ts'

async function connect({ isPortStalled = false } = {}) {
  const send = () => (isPortStalled ? new Promise<void>(() => {}) : undefined)
  const port = new TunnelPort({ send, closedLocally() {}, closedRemotely() {} })
  const { connection, muxer } = muxerOn(port, 'outbound')
  const stream = await muxer.createStream()
  const listener = { received() {}, receiving() {}, closed: vi.fn() }
  const peerStream = new PeerStream(stream, connection as unknown as Connection, listener)
  const returnWindow = async (byteCount: number) => {
    port.receive(frameHeader('windowUpdate', byteCount))
    await nextTurn()
  }
  return { connection, port, stream, peerStream, listener, returnWindow }
}

/** The window is used up, and the messages wait. */
async function queueSmallMessages(count: number) {
  const connected = await connect()
  const { stream, peerStream } = connected
  stream.send(new Uint8Array(windowBytes))
  const messages = Array.from({ length: count }, (_, number) => Uint8Array.of(number))
  const waits = messages.map(message => peerStream.send(message))
  return { ...connected, messages, waits, sendData: vi.spyOn(stream, 'sendData') }
}

it('queued messages share one drain listener', async () => {
  const { stream, peerStream, waits, returnWindow } = await queueSmallMessages(1)
  const listenerCount = stream.listenerCount('drain')
  for (let count = 0; count < 100; count++) waits.push(peerStream.send(Uint8Array.of(1)))
  expect(stream.listenerCount('drain')).toBe(listenerCount)
  await returnWindow(windowBytes)
  await Promise.all(waits)
})

it('queued messages are compacted and sent in order', async () => {
  const { messages, sendData, returnWindow } = await queueSmallMessages(4 * messagesPerCompaction + 10)
  await returnWindow(windowBytes)
  const sent = new Uint8ArrayList(...sendData.mock.calls.map(([bytes]) => bytes))
  expect([...sent].length).toBeLessThan(messagesPerCompaction)
  expect(sent.slice()).toEqual(concatBytes(...messages.map(message => withLengthPrefix(message))))
})

it('messages queued for a slow relay are compacted', async () => {
  const { stream, sendData, returnWindow } = await queueSmallMessages(0)
  const [self, eve] = [peerId('ann'), peerId('eve')]
  const connection = { newStream: async () => stream, abort() {} } as unknown as Connection
  const adapter = relayAdapter({ self, connect: async () => connection })
  const close = adapter.open({ receive() {}, peersChanged() {} })
  await nextTurn()
  stream.onData(framedGreeting('here'))
  stream.onData(withLengthPrefix(encodeWithSchema(relayServerMessage, { type: 'members', peers: [eve] })))
  for (let count = 0; count < 4 * messagesPerCompaction + 10; count++) void adapter.send(eve, Uint8Array.of(1))
  await returnWindow(windowBytes)
  close()
  const sent = new Uint8ArrayList(...sendData.mock.calls.map(([bytes]) => bytes))
  expect(sent.length).toBeGreaterThan(4 * messagesPerCompaction)
  expect([...sent].length).toBeLessThan(messagesPerCompaction)
})

it('a window returned byte by byte does not fragment the queue', async () => {
  const { stream, sendData, returnWindow } = await queueSmallMessages(100)
  for (let count = 0; count < 10; count++) await returnWindow(1)
  expect(sendData).not.toHaveBeenCalled()
  await returnWindow(windowBytes / 4)
  expect(stream.writeBufferLength).toBe(0)
})

it('a peer that acknowledges unsent data is disconnected', async () => {
  const { connection, port, stream, returnWindow } = await connect({ isPortStalled: true })
  const bytes = new Uint8Array(60_000)
  for (let count = 0; count < 200 && connection.status === 'open'; count++) {
    stream.send(bytes)
    await returnWindow(bytes.length)
  }
  expect(connection.status).toBe('aborted')
  expect(port.bufferedBytes).toBeLessThan((bufferedWindowsMax + 1) * windowBytes)
})

it('a slow peer stays connected with a full backlog of gossip and signaling', async () => {
  const { stream, peerStream } = await connect()
  stream.send(new Uint8Array(messageBudgetBytes + forwardedBytesMax))
  void peerStream.send(Uint8Array.of(1))
  expect(peerStream.isOpen).toBe(true)
})

it('a disconnection caused by a reply is reported only after the current message is handled', async () => {
  const { stream, peerStream, listener } = await connect()
  stream.send(new Uint8Array(windowBytes + unsentBytesMax + 1))
  void peerStream.send(Uint8Array.of(1))
  expect(peerStream.isOpen).toBe(false)
  expect(listener.closed).not.toHaveBeenCalled()
  await nextTurn()
  expect(listener.closed).toHaveBeenCalledOnce()
})
