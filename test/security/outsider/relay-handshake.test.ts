// Guarantee: an outsider cannot crash the relay or grow its memory without bound. These clients open a WebSocket and then
// misbehave before joining a room.

import { once } from 'node:events'
import type { Socket } from 'node:net'
import { generateKeyPair, publicKeyToProtobuf } from '@libp2p/crypto/keys'
import { multiaddr } from '@multiformats/multiaddr'
import { afterEach, expect, it, onTestFinished, vi } from 'vitest'
import { type ClientOptions, WebSocket } from 'ws'
import { concatBytes, utf8Encode } from '../../../src/engine/core/bytes.ts'
import { withLengthPrefix } from '../../../src/network/base/encoding/length-prefix-framing.ts'
import { isEd25519Payload } from '../../../src/network/transport/libp2p/internals/ed25519-noise.ts'
import {
  BufferedPortListener,
  bufferedBytesHighWaterMark,
} from '../../../src/network/transport/message-ports/message-port.ts'
import { WebSocketPort } from '../../../src/network/transport/message-ports/web-socket.ts'
import { CipherState } from '../../../src/network/transport/noise/cipher-state.ts'
import { handshakeBytesMax } from '../../../src/network/transport/noise/noise-port.ts'
import * as handshakes from '../../../src/network/transport/noise/relay-handshake.ts'
import { type RelayLimits, relayLimits } from '../../../src/server/limits.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { startStockNode } from '../../unit/network/transport/libp2p/stock-nodes.ts'
import { dialRelay, joinRelay, roomUrl, startTestRelay } from '../../unit/server/relay-client.ts'

afterEach(() => void vi.useRealTimers())

/** Timeouts are disabled, so that only the defense under test can close a connection. */
const start = (limits: Partial<RelayLimits> = {}) =>
  startTestRelay({ limits: { joinTimeoutMs: 1_000_000, pingIntervalMs: 1_000_000, ...limits } })

async function openSocket(url: string, options?: ClientOptions): Promise<WebSocket> {
  const socket = new WebSocket(url, options).on('error', () => {})
  onTestFinished(() => socket.terminate())
  await once(socket, 'open')
  return socket
}

const proposal = (name: string) => concatBytes(Uint8Array.of(name.length + 1), utf8Encode(`${name}\n`))

// The real attack, a crafted RSA key, would exhaust the test's memory if it got through. Valid keys stand in for it.
it.each(['Ed25519', 'RSA', 'secp256k1'] as const)('admits stock nodes only with Ed25519 keys: %s', async type => {
  const node = await startStockNode({ privateKey: await generateKeyPair(type) })
  const pinging = node.services.ping.ping(multiaddr((await start()).multiaddr))
  expect(
    await pinging.then(
      () => true,
      () => false,
    ),
  ).toBe(type === 'Ed25519')
})

it.each([
  ['its own', (own: Uint8Array) => own, true],
  ["another peer's", (_: Uint8Array, other: Uint8Array) => other, false],
  ['a longer', (own: Uint8Array) => concatBytes(Uint8Array.of(2), own), false],
])('admits a client that names %s key only if it has that key', async (_, choose, isAdmitted) => {
  const [own, other] = [await generateKeyPair('Ed25519'), await generateKeyPair('Ed25519')]
  const publicKey = Object.create(own.publicKey, { raw: { value: choose(own.publicKey.raw, other.publicKey.raw) } })
  const connect = handshakes.connectToRelay
  vi.spyOn(handshakes, 'connectToRelay').mockImplementation((url, _key, ...rest) =>
    connect(url, Object.create(own, { publicKey: { value: publicKey } }), ...rest),
  )
  onTestFinished(() => void vi.restoreAllMocks())
  const joining = joinRelay(roomUrl(await start()), own)
  expect(await joining.then(Boolean, () => false)).toBe(isAdmitted)
})

it.each([
  ['too short', 'AAAA'],
  ['of small order', 'A'.repeat(43)],
  ['not base64', '%00'],
])('disconnects a client whose first message is %s', async (_, message) => {
  const socket = new WebSocket(`${roomUrl(await start())}&noise=${message}`)
  await eventually(() => socket.readyState, { timeout: 5000 }).toBe(WebSocket.CLOSED)
})

it('rejects a handshake that contains a second key at any position', async () => {
  const key = [0x0a, 36, ...publicKeyToProtobuf((await generateKeyPair('Ed25519')).publicKey)]
  const signature = [0x12, 64, ...Array(64).fill(7)]
  const extensions = [0x22, 3, 0x12, 1, 0x61]
  const rsaKey = [0x0a, 4, 0x08, 0, 0x12, 0]
  const fields = [key, signature, extensions]
  expect(isEd25519Payload(Uint8Array.from(fields.flat()))).toBe(true)
  for (const index of [0, 1, 2, 3])
    expect(isEd25519Payload(Uint8Array.from(fields.toSpliced(index, 0, rsaKey).flat()))).toBe(false)
})

it.each([
  { kind: 'endless protocol proposals', bytes: concatBytes(...Array(10).fill(proposal('/a'))) },
  { kind: 'an endless length prefix', bytes: new Uint8Array(1000).fill(0x80) },
  {
    kind: 'an oversized handshake',
    bytes: concatBytes(proposal('/multistream/1.0.0'), proposal('/noise'), new Uint8Array(handshakeBytesMax).fill(255)),
  },
])('disconnects a client or a stock node that sends $kind', async ({ bytes }) => {
  const relay = await start()
  for (const url of [roomUrl(relay), `ws://127.0.0.1:${relay.port}/`]) {
    const socket = await openSocket(url)
    socket.send(bytes)
    await eventually(() => socket.readyState, { timeout: 5000 }).toBe(WebSocket.CLOSED)
  }
})

it('disconnects a client that splits a message into many fragments', async () => {
  const socket = await openSocket(roomUrl(await start()))
  for (let number = 0; number < 20; number++) socket.send(Uint8Array.of(1), { fin: false })
  expect((await once(socket, 'close'))[0]).toBe(1008)
})

it('survives a client without a valid address', async () => {
  const url = roomUrl(await startTestRelay({ isBehindProxy: true }))
  await openSocket(url, { headers: { 'x-forwarded-for': 'unknown' } })
  await joinRelay(url)
})

it('does not queue a pong for each ping of a client that reads nothing', async () => {
  const socket = await openSocket(roomUrl(await start()))
  const pong = vi.spyOn(WebSocket.prototype, 'pong')
  const bufferedAmount = vi.spyOn(WebSocket.prototype, 'bufferedAmount', 'get')
  onTestFinished(() => void vi.restoreAllMocks())
  socket.ping()
  await once(socket, 'pong')
  bufferedAmount.mockReturnValue(1)
  for (let count = 0; count < 100; count++) socket.ping()
  socket.close()
  await once(socket, 'close')
  expect(pong).toHaveBeenCalledOnce()
})

it('disconnects a silent client, but not one that sends anything at all', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const { pingIntervalMs, silenceTimeoutMs } = relayLimits
  const url = roomUrl(await start({ pingIntervalMs }))
  const [silent, slow] = [await openSocket(url, { autoPong: false }), await openSocket(url, { autoPong: false })]
  const roundTrip = () => Promise.all([once(slow, 'pong'), slow.ping()])
  vi.advanceTimersByTime(silenceTimeoutMs)
  await roundTrip()
  vi.advanceTimersByTime(2 * pingIntervalMs)
  await Promise.all([roundTrip(), once(silent, 'close')])
  expect(slow.readyState).toBe(WebSocket.OPEN)
})

it('disconnects a client that keeps sending while its unread data piles up', async () => {
  const socket = await openSocket(roomUrl(await start({ pingIntervalMs: 20 })))
  vi.spyOn(WebSocket.prototype, 'bufferedAmount', 'get').mockReturnValue(bufferedBytesHighWaterMark)
  onTestFinished(() => void vi.restoreAllMocks())
  await eventually(() => socket.readyState).toBe(WebSocket.CLOSED)
})

it.each([
  { kind: 'undecryptable', bytes: Uint8Array.of(0, 20, ...new Uint8Array(20)) },
  { kind: 'excess', bytes: new Uint8Array(handshakeBytesMax) },
])('leaks no timer for a client whose handshake ends with $kind bytes', async ({ bytes }) => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const url = roomUrl(await start())
  let [sentCount, timerCount] = [0, 0]
  let closed: Promise<unknown> | undefined
  const openHostileSocket = (dialed: string) => {
    const socket = new WebSocket(dialed)
    const send = socket.send.bind(socket)
    socket.send = (message: Uint8Array) => {
      const { _socket: tcp } = socket as unknown as { _socket: Socket }
      tcp.cork() // Make the relay read both messages in one turn.
      send(message)
      if (++sentCount === 1) send(bytes)
      tcp.uncork()
    }
    timerCount = vi.getTimerCount()
    closed = once(socket, 'close')
    return socket
  }
  await Promise.allSettled([dialRelay(url, undefined, openHostileSocket)])
  await closed
  expect([sentCount, vi.getTimerCount()]).toEqual([1, timerCount])
})

it('decrypts nothing more from a client that it has disconnected', async () => {
  const { socket, stream } = await joinRelay(roomUrl(await start()))
  socket.pause() // The client never answers the relay's Close frame.
  const close = vi.spyOn(WebSocketPort.prototype, 'close')
  onTestFinished(() => void vi.restoreAllMocks())
  onTestFinished(() => socket.terminate())
  stream.send(withLengthPrefix(Uint8Array.of(255)))
  await eventually(() => close).toHaveBeenCalled()
  const decrypt = vi.spyOn(CipherState.prototype, 'decrypt')
  const arrived = vi.spyOn(BufferedPortListener.prototype, 'message')
  stream.send(Uint8Array.of(0))
  await eventually(() => arrived).toHaveBeenCalled()
  expect(decrypt).not.toHaveBeenCalled()
})

it('closes a WebSocket that never starts a handshake', async () => {
  const socket = new WebSocket(roomUrl(await start({ joinTimeoutMs: 50 })))
  // Without our timeout, libp2p would close it after two minutes.
  await eventually(() => socket.readyState, { timeout: 5000 }).toBe(WebSocket.CLOSED)
})

it('closes a connection that never opens a stream, but keeps a connection that a member uses', async () => {
  const url = roomUrl(await start({ joinTimeoutMs: relayLimits.joinTimeoutMs }))
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const [idle, member] = [await dialRelay(url), await joinRelay(url)]
  expect(idle.connection.status).toBe('open')
  vi.advanceTimersByTime(relayLimits.joinTimeoutMs)
  await eventually(() => idle.connection.status).not.toBe('open')
  expect(member.stream.status).toBe('open')
})
