// Dialer without WebRTC: tunnels through a network adapter, and hostile peers.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import type { Port } from '../../../../../src/network/transport/message-ports/message-port.ts'
import type { NetworkAdapter } from '../../../../../src/network/transport/network-adapter.ts'
import {
  Dialer,
  type SignalingAdapter,
  sessionRate,
  sessionsPerPeerMax,
} from '../../../../../src/network/transport/webrtc/dialer.ts'
import { preparePeerConnection } from '../../../../../src/network/transport/webrtc/prepared-peer-connection.ts'
import { signalingMessage } from '../../../../../src/network/transport/webrtc/signaling-messages.ts'
import { eventually } from '../../eventually.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

const key = await generateKeyPair()
const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')] as const

const description = {
  usernameFragment: 'user',
  icePassword: 'password',
  fingerprint: new Uint8Array(32),
  setup: 'actpass',
} as const
const offer = { type: 'offer', session: 1, description, signature: new Uint8Array(64) } as const

function crossing(adapter: NetworkAdapter, options: Partial<SignalingAdapter> = {}, isBanned = (_: PeerId) => false) {
  const arrivals: { peer: PeerId; route: string; port: Port }[] = []
  const made = new Dialer({
    self: adapter.self,
    signalingAdapters: [{ name: 'memory', adapter, ...options }],
    ice: { iceServers: [] },
    sign: bytes => key.sign(bytes),
  })
  const close = made.open({
    peersChanged: () => {},
    isBanned,
    dialRequested: () => {},
    notReached: () => {},
    accepted: (peer, route, port) => arrivals.push({ peer, route, port }),
  })
  return { made, arrivals, close }
}

function ear(port: Port) {
  const heard: number[] = []
  let isClosed = false
  port.listen({ message: bytes => heard.push(...bytes), drained: () => {}, closed: () => (isClosed = true) })
  return { heard, isClosed: () => isClosed }
}

describe('the dialer', () => {
  it('opens a tunnel that carries bytes both ways, and both sides see it close', async () => {
    const network = new InMemoryNetwork()
    const [left, right] = [crossing(network.adapter(ann)), crossing(network.adapter(bob))]
    const port = await left.made.dial(bob, 'memory', AbortSignal.timeout(1000))
    port.send(Uint8Array.of(1, 2))
    await eventually(() => right.arrivals.length).toBe(1)
    const [near, far] = [ear(port), ear(right.arrivals[0]!.port)]
    right.arrivals[0]!.port.send(Uint8Array.of(3))
    await eventually(() => [far.heard, near.heard]).toEqual([[1, 2], [3]])
    right.arrivals[0]!.port.close()
    await eventually(near.isClosed).toBe(true)
    expect(far.isClosed()).toBe(true)
  })
  it('reports when no signaling adapter reaches the peer', async () => {
    const left = crossing(new InMemoryNetwork().adapter(ann))
    await expect(left.made.dial(bob, 'memory', AbortSignal.timeout(1000))).rejects.toThrow(
      'no signaling adapter reaches the peer',
    )
  })
  it('closes tunnels when the peer leaves the adapter without closing them', async () => {
    const network = new InMemoryNetwork()
    const left = crossing(network.adapter(ann))
    const closeBob = network.adapter(bob).open({ receive: () => {}, peersChanged: () => {} })
    const near = ear(await left.made.dial(bob, 'memory', AbortSignal.timeout(1000)))
    closeBob()
    await eventually(near.isClosed).toBe(true)
  })
  it('drops malformed messages, and limits the sessions of each peer', async () => {
    const network = new InMemoryNetwork()
    const target = crossing(network.adapter(ann))
    const stranger = network.adapter(eve)
    let ends = 0
    stranger.open({ receive: () => ends++, peersChanged: () => {} })
    stranger.send(ann, new Uint8Array(0))
    stranger.send(ann, Uint8Array.of(255, 1, 2, 3))
    for (let session = 0; session < sessionsPerPeerMax + 5; session++)
      stranger.send(ann, encodeWithSchema(signalingMessage, { type: 'openTunnel', session }))
    stranger.send(
      ann,
      encodeWithSchema(signalingMessage, { type: 'tunnelData', session: 999, bytes: new Uint8Array(9) }),
    )
    await eventually(() => ends).toBe(6)
    expect(target.arrivals).toHaveLength(sessionsPerPeerMax)
  })
  it('also limits the tunnels that it opens itself, which the peer may keep open', async () => {
    const network = new InMemoryNetwork()
    const { made } = crossing(network.adapter(ann))
    network.adapter(eve).open({ receive() {}, peersChanged() {} })
    const dial = () => made.dial(eve, 'memory', new AbortController().signal)
    for (let count = 0; count < sessionsPerPeerMax; count++) await dial()
    await expect(dial()).rejects.toThrow('too many tunnels')
  })
  it('sends no refusals through third-party servers', async () => {
    const network = new InMemoryNetwork()
    const target = crossing(network.adapter(ann), { isForSignalingOnly: true })
    const stranger = network.adapter(eve)
    const received: Uint8Array[] = []
    stranger.open({ receive: (_, bytes) => received.push(bytes), peersChanged: () => {} })
    stranger.send(ann, encodeWithSchema(signalingMessage, { type: 'openTunnel', session: 1 }))
    await nextTurn() // the network delivers in microtasks
    expect([target.arrivals, received]).toEqual([[], []])
  })
  it('refuses only some stray messages, as a relay counts refusals against their sender', async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    const network = new InMemoryNetwork()
    crossing(network.adapter(ann))
    const stranger = network.adapter(eve)
    let refusalCount = 0
    stranger.open({ receive: () => refusalCount++, peersChanged: () => {} })
    const stray = encodeWithSchema(signalingMessage, { type: 'tunnelData', session: 1, bytes: new Uint8Array(0) })
    for (let count = 0; count < 1000; count++) stranger.send(ann, stray)
    await nextTurn()
    expect(refusalCount).toBe(sessionRate.capacity)
  })
  it('opens no session with a banned peer', async () => {
    const network = new InMemoryNetwork()
    const target = crossing(network.adapter(ann), {}, peer => peer === eve)
    for (const peer of [eve, bob])
      await crossing(network.adapter(peer)).made.dial(ann, 'memory', AbortSignal.timeout(1000))
    await nextTurn()
    expect(target.arrivals.map(({ peer }) => peer)).toEqual([bob])
  })
  it('rate-limits dials to a peer, which could keep requesting them and hanging up', async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    const network = new InMemoryNetwork()
    const { made } = crossing(network.adapter(ann))
    network.adapter(eve).open({ receive() {}, peersChanged() {} })
    const dial = async () => (await made.dial(eve, 'memory', new AbortController().signal)).close()
    for (let count = 0; count < sessionRate.capacity; count++) await dial()
    await expect(dial()).rejects.toThrow('too often')
  })
  it("rate-limits a peer's new sessions, since each may need an RTCPeerConnection", async () => {
    vi.useFakeTimers({ toFake: ['performance'] })
    const network = new InMemoryNetwork()
    const target = crossing(network.adapter(ann))
    const stranger = network.adapter(eve)
    stranger.open({ receive: () => {}, peersChanged: () => {} })
    for (let session = 0; session < 1000; session++)
      for (const type of ['openTunnel', 'end'] as const)
        stranger.send(ann, encodeWithSchema(signalingMessage, { type, session }))
    await nextTurn()
    expect(target.arrivals).toHaveLength(sessionRate.capacity)
  })
  it('declines offers, and still accepts tunnels, when the page has too many peer connections', async () => {
    vi.stubGlobal(
      'RTCPeerConnection',
      class {
        constructor() {
          throw new DOMException('Cannot create so many PeerConnections', 'UnknownError')
        }
      },
    )
    expect(preparePeerConnection({ iceServers: [] })).toBeNull()
    const network = new InMemoryNetwork()
    const target = crossing(network.adapter(ann))
    const newcomer = network.adapter(bob)
    const received: unknown[] = []
    newcomer.open({
      receive: (_, bytes) => received.push(decodeOrNull(signalingMessage, bytes, 'signal')),
      peersChanged: () => {},
    })
    newcomer.send(ann, encodeWithSchema(signalingMessage, offer))
    newcomer.send(ann, encodeWithSchema(signalingMessage, { type: 'openTunnel', session: 2 }))
    await eventually(() => received).toEqual([{ type: 'end', session: offer.session }])
    await eventually(() => target.arrivals.map(({ route }) => route)).toEqual(['memory'])
  })
})
