// Guarantee: a relay cannot forge messages or read a protected room. Here it carries a tunnel, and tampers with it.

import type { PrivateKey } from '@libp2p/interface'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { concatBytes, utf8Encode } from '../../../src/engine/core/bytes.ts'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { joinRoom } from '../../../src/network/app/join/join-room.ts'
import { generateKeyPair, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../src/network/connections/libp2p-network-adapter.ts'
import { peerSessions } from '../../../src/network/connections/sessions/peer-sessions.ts'
import * as tabs from '../../../src/network/discovery/broadcast-channel.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { createLibp2pNode } from '../../../src/network/transport/libp2p/node.ts'
import { TunnelPort } from '../../../src/network/transport/message-ports/tunnel.ts'
import { handshakeBytesMax } from '../../../src/network/transport/noise/noise-port.ts'
import { secureTunnel, type TunnelEnd } from '../../../src/network/transport/noise/tunnel-handshake.ts'
import { eventually } from '../../unit/network/eventually.ts'

const [annKey, bobKey, eveKey] = await Promise.all([generateKeyPair(), generateKeyPair(), generateKeyPair()])
const [ann, bob] = [peerIdOfKey(annKey), peerIdOfKey(bobKey)]
const roomId = 'room'
const roomKey = new Uint8Array(32).fill(1)
const otherKey = new Uint8Array(32).fill(2)

const portThat = (send: (bytes: Uint8Array) => void, closed = () => {}) =>
  new TunnelPort({ send: bytes => void send(bytes), closedLocally: closed, closedRemotely() {} })

/** Ann dials Bob. Once `isCarrying` is false, the relay only records what Ann sends. */
function openTunnel(ofAnn: Partial<TunnelEnd> = {}, ofBob: Partial<TunnelEnd> = {}) {
  const relay = { isCarrying: true, fromAnn: [] as Uint8Array[] }
  const toBob = (bytes: Uint8Array) => relay.fromAnn.push(bytes) && relay.isCarrying && bobPort.receive(bytes)
  const annPort: TunnelPort = portThat(toBob, () => bobPort.remoteClosed())
  const bobPort: TunnelPort = portThat(
    bytes => annPort.receive(bytes),
    () => annPort.remoteClosed(),
  )
  const { signal } = new AbortController()
  const ends = [
    secureTunnel(annPort, { ...endOf(annKey, bob, true), ...ofAnn }, signal),
    secureTunnel(bobPort, { ...endOf(bobKey, ann, false), ...ofBob }, signal),
  ] as const
  return { relay, bobPort, ends }
}

function endOf(privateKey: PrivateKey, peer: PeerId, isInitiator: boolean): TunnelEnd {
  return { self: peerIdOfKey(privateKey), privateKey, peer, isInitiator, roomId, presharedKey: roomKey }
}

it.each([
  ['the initiator lacks the private key of its ID', { privateKey: eveKey }, {}],
  ['the responder lacks the private key of its ID', {}, { privateKey: eveKey }],
  ['the initiator has another room key', { presharedKey: otherKey }, {}],
  ['the initiator has no room key', { presharedKey: null }, {}],
  ['the responder has no room key', {}, { presharedKey: null }],
  ['the initiator takes the responder for someone else', { peer: peerIdOfKey(eveKey) }, {}],
])('the handshake fails on both sides if %s', async (_, ofAnn, ofBob) => {
  const results = await Promise.allSettled(openTunnel(ofAnn, ofBob).ends)
  expect(results.map(({ status }) => status)).toEqual(['rejected', 'rejected'])
})

it('peers in different rooms do not connect, even if a relay splices their tunnel', async () => {
  const network = new InMemoryNetwork()
  vi.spyOn(tabs, 'broadcastChannelAdapter').mockImplementation(({ self }) => network.adapter(self))
  onTestFinished(() => void vi.restoreAllMocks())
  const warnings: string[] = []
  const join = async (name: string) => {
    const room = await joinRoom({ room: name, storage: 'memory' })
    room.on('warning', ({ message }) => warnings.push(message))
    onTestFinished(() => room.leave())
    return room
  }
  const rooms = [await join('lobby'), await join('staff'), await join('staff')]
  await eventually(() => warnings.join()).toContain('closed during the handshake')
  await eventually(() => rooms.map(({ peers }) => peers.size)).toEqual([0, 1, 1])
})

it('the handshake fails if a side sends too much during it', async () => {
  const port = portThat(() => {})
  const securing = secureTunnel(port, endOf(annKey, bob, true), new AbortController().signal)
  port.receive(new Uint8Array(handshakeBytesMax + 2))
  await expect(securing).rejects.toThrow('closed during the handshake')
})

describe('after the handshake', () => {
  async function recordTwoMessages() {
    const { relay, bobPort, ends } = openTunnel()
    const [ofAnn, ofBob] = await Promise.all(ends)
    const events: string[] = []
    ofBob.listen({
      message: bytes => events.push(`${Buffer.from(bytes)}`),
      drained() {},
      closed: () => events.push('closed'),
    })
    relay.isCarrying = false
    for (const text of ['first', 'second', '']) ofAnn.send(new Uint8Array(utf8Encode(text)))
    const [, first, second, empty] = relay.fromAnn as [Uint8Array, Uint8Array, Uint8Array, Uint8Array]
    return { bobPort, events, first, second, empty }
  }
  type Recording = Awaited<ReturnType<typeof recordTwoMessages>>

  it('the relay cannot read messages, but may combine them', async () => {
    const { bobPort, events, first, second } = await recordTwoMessages()
    expect(Buffer.from(first).includes('first')).toBe(false)
    bobPort.receive(concatBytes(first, second))
    expect(events).toEqual(['first', 'second'])
  })

  it.each([
    ['altered', ({ second }: Recording) => [second.with(2, second[2]! ^ 1), second]],
    ['repeated', ({ first, second }: Recording) => [first, second]],
    ['dropped', ({ empty }: Recording) => [empty]],
    ['split', ({ second }: Recording) => [second.subarray(0, 5), second.subarray(5)]],
    ['without any bytes', ({ second }: Recording) => [new Uint8Array(0), second]],
  ])('a message that is %s closes the tunnel', async (_, tamper) => {
    const recording = await recordTwoMessages()
    for (const bytes of [recording.first, ...tamper(recording)]) recording.bobPort.receive(bytes)
    expect(recording.events).toEqual(['first', 'closed'])
  })

  it('an authentic but empty message closes the tunnel, since no limit would count it', async () => {
    const { bobPort, events, first, second, empty } = await recordTwoMessages()
    bobPort.receive(concatBytes(first, second, empty))
    expect(events).toEqual(['first', 'second', 'closed'])
  })
})

describe('a replayed first message', () => {
  async function join(network: InMemoryNetwork, privateKey: PrivateKey) {
    const signaling = { name: 'relay', adapter: network.adapter(peerIdOfKey(privateKey)) }
    const node = await createLibp2pNode({
      privateKey,
      roomId,
      presharedKey: roomKey,
      signalingAdapters: () => [signaling],
    })
    const open = vi.spyOn(node.dialer, 'open')
    const links = libp2pNetworkAdapter({ node })
    const adapter = peerSessions(links)
    const close = adapter.open({ receive() {}, peersChanged() {} })
    onTestFinished(async () => {
      close()
      await adapter.closed
      await node.stop()
    })
    return { node, links, adapter, accepted: open.mock.lastCall![0].accepted }
  }

  async function replayTo({ node, accepted }: Awaited<ReturnType<typeof join>>): Promise<void> {
    const { relay, ends } = openTunnel()
    await Promise.all(ends)
    const count = node.libp2p.getConnections().length
    const port = portThat(() => {})
    accepted(ann, 'relay', port)
    port.receive(relay.fromAnn[0]!)
    await eventually(() => node.libp2p.getConnections().length).toBe(count + 1)
  }

  it('does not make its absent sender a member', async () => {
    const victim = await join(new InMemoryNetwork(), bobKey)
    await replayTo(victim)
    await eventually(() => victim.links.peers()).toEqual([ann])
    expect(victim.adapter.peers()).toEqual([])
  })

  it('does not replace the link of a sender that is present', async () => {
    const network = new InMemoryNetwork()
    const [, victim] = [await join(network, annKey), await join(network, bobKey)]
    await eventually(() => victim.adapter.peers()).toEqual([ann])
    const link = victim.links.linkTo?.(ann)
    await replayTo(victim)
    expect(victim.node.libp2p.getConnections().map(({ streams }) => streams.length)).toEqual([1, 0])
    expect(victim.links.linkTo?.(ann)).toBe(link)
  })
})
