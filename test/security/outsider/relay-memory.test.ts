// Guarantee: an outsider cannot crash the relay or grow its memory without bound. These clients join a room of their own
// and then try to make the relay hold on to data.

import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished, vi } from 'vitest'
import { WebSocketServer } from 'ws'
import { peerId } from '../../../src/engine/core/ids.ts'
import { withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { generateKeyPair } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { greetingBytesMax, wireVersion } from '../../../src/network/base/versions/greeting.ts'
import { relayMessageBytesMax } from '../../../src/network/discovery/relay-protocol.ts'
import { relayProtocol } from '../../../src/network/transport/libp2p/relay-transport.ts'
import { ClientSession, queuedSendersMax } from '../../../src/server/client-session.ts'
import { relayLimits } from '../../../src/server/limits.ts'
import { Metrics } from '../../../src/server/metrics.ts'
import { createRelayNode, linkOfWebSocket } from '../../../src/server/relay-node.ts'
import { RoomRegistry } from '../../../src/server/room-registry.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { framedGreeting } from '../../unit/network/framed-greeting.ts'
import { dialRelay, joinRelay, roomUrl, startTestRelay } from '../../unit/server/relay-client.ts'

const limits = { bufferedBytesMax: 150_000, memoryCheckIntervalMs: 50, slowReaderTimeoutMs: 1_000_000 }

it('disconnects a client whose unread messages fill the memory, and keeps the others', async () => {
  const url = roomUrl(await startTestRelay({ limits }))
  const [sender, deaf] = [await joinRelay(url), await joinRelay(url)]
  deaf.stream.pause()
  for (let count = 0; count < 20; count++) sender.send(deaf.id, 50_000)
  await eventually(() => sender.received.at(-1)).toEqual({ type: 'left', peer: deaf.id })
  expect(sender.stream.status).toBe('open')
})

it.each([
  {
    kind: 'an unfinished message that fills the memory',
    bytes: withLengthPrefix(new Uint8Array(200_000)).subarray(0, -1),
  },
  { kind: 'an oversized length', bytes: withLengthPrefix(new Uint8Array(relayMessageBytesMax + 1)).subarray(0, 4) },
  { kind: 'a malformed message', bytes: withLengthPrefix(Uint8Array.of(255)) },
])('disconnects a client that sends $kind', async ({ bytes }) => {
  const { stream, connection } = await joinRelay(roomUrl(await startTestRelay({ limits })))
  stream.send(bytes)
  await eventually(() => connection.status).not.toBe('open')
})

it('stores nothing about a peer that opens a stream, and neither does that peer', async () => {
  const { libp2p, accept } = await createRelayNode(await generateKeyPair(), relayLimits)
  const [accepted, stored] = [vi.fn(), vi.fn()]
  await libp2p.handle(relayProtocol, accepted)
  const server = new WebSocketServer({ port: 0, host: '127.0.0.1' })
  server.on('connection', (socket, { url = '' }) =>
    accept(linkOfWebSocket(socket), { address: '127.0.0.1', roomId: '00', url }),
  )
  onTestFinished(async () => {
    await libp2p.stop()
    server.close()
  })
  await once(server, 'listening')
  libp2p.addEventListener('peer:update', stored)
  const client = await dialRelay(roomUrl(server.address() as AddressInfo))
  client.libp2p.addEventListener('peer:update', stored)
  await client.connection.newStream(relayProtocol)
  await eventually(() => accepted).toHaveBeenCalled()
  expect(stored).not.toHaveBeenCalled()
})

function openSession(status: string, firstBytes: Uint8Array = framedGreeting('hello', 'eve')) {
  const stream = Object.assign(new EventTarget(), { status, writeStatus: 'writable', send() {} })
  const abort = vi.fn(() => Object.assign(stream, { writeStatus: 'closed' }))
  const connection = {
    status: 'open',
    remotePeer: 'eve',
    remoteAddr: '/ip4/192.0.2.1/tcp/1/ws/http-path/00',
    abort,
    addEventListener() {},
  }
  const rooms = new RoomRegistry(relayLimits)
  const relay = { from: 'relay', version: wireVersion }
  const options = { stream, connection, rooms, limits: relayLimits, metrics: new Metrics(), relay }
  const session = new ClientSession(options as never)
  onTestFinished(() => session.disconnect('the test has ended'))
  stream.dispatchEvent(Object.assign(new Event('message'), { data: firstBytes }))
  return { session, rooms, abort }
}

it('buffers no more than a greeting for a client that has not joined', () => {
  const start = (length: number) => withLengthPrefix(new Uint8Array(relayMessageBytesMax)).subarray(0, 4 + length)
  expect(openSession('open', start(greetingBytesMax)).abort).not.toHaveBeenCalled()
  expect(openSession('open', start(greetingBytesMax + 1)).abort).toHaveBeenCalled()
})

it('disconnects a client that opens its stream and never greets', () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [silent, greeted] = [openSession('open', new Uint8Array(0)), openSession('open')]
  vi.advanceTimersByTime(relayLimits.joinTimeoutMs)
  expect([silent.abort.mock.calls.length, greeted.abort.mock.calls.length]).toEqual([1, 0])
})

it('keeps no member for a stream that closed before it was handed over', () => {
  expect(openSession('reset').rooms.members).toEqual([])
})

it('disconnects a member whose unread notices about new identities keep piling up', () => {
  const { session, abort } = openSession('open')
  const announce = (name: string) =>
    session.send({ type: 'joined', peer: peerId(name) }, { ...session, peer: peerId(name) })
  for (let number = 1; number < queuedSendersMax; number++) announce(`eve ${number}`)
  expect(abort).not.toHaveBeenCalled()
  announce('one more')
  expect(abort).toHaveBeenCalledOnce()
})
