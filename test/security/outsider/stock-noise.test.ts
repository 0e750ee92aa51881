// Guarantee: an outsider cannot crash the relay or grow its memory without bound, however it fragments its bytes. After
// the Noise handshake of a stock node, the attacker writes above or below the encryption.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { noise } from '@libp2p/noise'
import { peerIdFromPrivateKey } from '@libp2p/peer-id'
import { multiaddr } from '@multiformats/multiaddr'
import { expect, it, vi } from 'vitest'
import { generateKeyPair } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { partsPerMessageMax } from '../../../src/network/transport/libp2p/internals/noise-message-limits.ts'
import { visitorMuxer } from '../../../src/network/transport/libp2p/internals/visitor-muxer.ts'
import {
  partsPerFrameMax,
  streamWindowBytes,
} from '../../../src/network/transport/libp2p/internals/yamux-frame-limits.ts'
import { noopLogger } from '../../../src/network/transport/libp2p/noop-logger.ts'
import { polyfillPromiseWithResolvers } from '../../../src/network/transport/libp2p/promise-with-resolvers-polyfill.ts'
import { StockConnection } from '../../../src/network/transport/libp2p/stock-connection.ts'
import type { Port, PortListener } from '../../../src/network/transport/message-ports/message-port.ts'
import { data, dataFrame, header } from '../../unit/network/transport/libp2p/yamux-frames.ts'

polyfillPromiseWithResolvers()

function portPair(): readonly [Port, Port] {
  const listeners: PortListener[] = []
  const port = (side: number): Port => ({
    bufferedBytes: 0,
    send: bytes => queueMicrotask(() => listeners[1 - side]!.message(bytes)),
    listen: listener => void (listeners[side] = listener),
    close() {},
  })
  return [port(0), port(1)]
}

async function encrypt(port: Port, direction: 'inbound' | 'outbound') {
  const [remoteAddr, log] = [multiaddr('/memory/test'), noopLogger.forComponent('test')]
  const plain = new StockConnection({ port, remoteAddr, direction, log })
  const privateKey = await generateKeyPair()
  const upgrader = { getStreamMuxers: () => new Map() } as never
  const encrypter = noise()({ privateKey, peerId: peerIdFromPrivateKey(privateKey), logger: noopLogger, upgrader })
  const { connection } = await encrypter[direction === 'inbound' ? 'secureInbound' : 'secureOutbound'](plain)
  plain.endHandshake()
  return connection
}

async function connect() {
  const [port, victimPort] = portPair()
  const [eve, victim] = await Promise.all([encrypt(port, 'outbound'), encrypt(victimPort, 'inbound')])
  visitorMuxer().createStreamMuxer(victim)
  return { port, eve, victim }
}

it('frames of the largest size arrive', async () => {
  const { eve, victim } = await connect()
  let receivedBytes = 0
  victim.addEventListener('message', ({ data }) => void (receivedBytes += data.byteLength))
  const frame = dataFrame(1, new Uint8Array(streamWindowBytes))
  for (let count = 0; count < 30; count++) {
    eve.send(frame)
    await nextTurn()
  }
  expect([victim.status, receivedBytes]).toEqual(['open', 30 * frame.length])
})

it('a peer that sends a frame byte by byte is disconnected', async () => {
  const { eve, victim } = await connect()
  eve.send(header(data, 0, 1, streamWindowBytes))
  for (let count = 0; count < partsPerFrameMax; count++) eve.send(Uint8Array.of(0))
  await nextTurn()
  expect(victim.status).toBe('open')
  eve.send(Uint8Array.of(0))
  await nextTurn()
  expect(victim.status).toBe('aborted')
})

it('a peer that sends an encrypted message byte by byte is disconnected', async () => {
  const { port, victim } = await connect()
  for (let count = 0; count < partsPerMessageMax; count++) port.send(Uint8Array.of(255))
  await nextTurn()
  expect(victim.status).toBe('open')
  port.send(Uint8Array.of(255))
  await nextTurn()
  expect(victim.status).toBe('aborted')
})

it('a peer is disconnected at its first encrypted message of length zero', async () => {
  const { port, victim } = await connect()
  port.send(new Uint8Array(2))
  await nextTurn()
  expect(victim.status).toBe('aborted')
})

it('data that arrives together with a violation is not decrypted', async () => {
  const { eve, victim } = await connect()
  const decrypt = vi.spyOn(victim as unknown as { decrypt(): unknown }, 'decrypt')
  eve.send(header(data, 0, 1, streamWindowBytes + 1))
  for (let count = 0; count < 1000; count++) eve.send(Uint8Array.of(0))
  await nextTurn()
  expect(decrypt).toHaveBeenCalledTimes(1)
})
