// Guarantee: a relay, or a peer that forwards signaling, cannot forge messages. On these in-memory networks the attacker
// can claim any ID.

import type { PrivateKey } from '@libp2p/interface'
import { peerIdFromString } from '@libp2p/peer-id'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../src/network/connections/libp2p-network-adapter.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { MessageForwarder } from '../../../src/network/discovery/message-forwarder.ts'
import { peerStreamProtocol } from '../../../src/network/transport/libp2p/dialer-transport.ts'
import { createLibp2pNode } from '../../../src/network/transport/libp2p/node.ts'
import { TunnelPort } from '../../../src/network/transport/message-ports/tunnel.ts'
import type { NetworkAdapterListener } from '../../../src/network/transport/network-adapter.ts'
import type { SignalingAdapter } from '../../../src/network/transport/webrtc/dialer.ts'
import { eventually } from '../../unit/network/eventually.ts'

const [ann, eve] = [peerId('ann'), peerId('eve')] as const
const ignoring: NetworkAdapterListener = { receive() {}, peersChanged() {} }

const undo: (() => unknown)[] = []
afterEach(async () => {
  vi.useRealTimers()
  for (const step of undo.splice(0).reverse()) await step()
})

async function join(privateKey: PrivateKey, signalingAdapters: readonly SignalingAdapter[]) {
  const node = await createLibp2pNode({ privateKey, signalingAdapters: () => signalingAdapters })
  const failed = new Set<PeerId>()
  const adapter = libp2pNetworkAdapter({ node, onConnectError: peer => failed.add(peer) })
  /** All connections that it ever had: a replaced one is soon opened again. */
  const routes = new Set<string>()
  const peersChanged = (peers: readonly PeerId[]) => {
    for (const peer of peers) routes.add(`${adapter.routeTo(peer)} ${peer}`)
  }
  undo.push(node.stop, adapter.open({ ...ignoring, peersChanged }))
  return { node, adapter, failed, routes }
}

it("a relay cannot open a tunnel in a member's name with its own key", async () => {
  const [annKey, bobKey, eveKey] = await Promise.all([generateKeyPair(), generateKeyPair(), generateKeyPair()])
  const relay = new InMemoryNetwork()
  const victim = await join(bobKey, [{ name: 'relay', adapter: relay.adapter(peerIdOfKey(bobKey)) }])
  const openStreamAs = async (id: PeerId) => {
    const signalingAdapters = () => [{ name: 'relay', adapter: relay.adapter(id) }]
    const { dialer, transport, stop } = await createLibp2pNode({ privateKey: eveKey, signalingAdapters })
    const listener = { peersChanged() {}, isBanned: () => true, dialRequested() {}, accepted() {}, notReached() {} }
    undo.push(stop, dialer.open(listener))
    await eventually(() => dialer.peers()).toContain(victim.node.self)
    const connection = await transport.dialRoute(victim.node.self, 'relay', new AbortController().signal)
    await connection.newStream(peerStreamProtocol)
  }
  await expect(openStreamAs(peerIdOfKey(annKey))).rejects.toThrow()
  expect(victim.adapter.peers()).toEqual([])
  await openStreamAs(peerIdOfKey(eveKey))
  await eventually(() => victim.adapter.peers()).toEqual([peerIdOfKey(eveKey)])
})

describe('a non-canonical peer ID', () => {
  it.each([
    { kind: 'another spelling of an id', aliasOf: (peer: PeerId) => peerIdFromString(peer).toCID().toString() },
    { kind: 'the hash of a key', aliasOf: () => 'QmYyQSo1c1Ym7orWxLYvCrM2EmxFTANf8wXmmE7DWjhx5N' },
  ])("cannot be used to replace a member's connection: $kind", async ({ aliasOf }) => {
    const keys = [await generateKeyPair(), await generateKeyPair()]
    const [annKey, bobKey] = keys.sort((left, right) => (peerIdOfKey(left) < peerIdOfKey(right) ? -1 : 1))
    const [annId, bobId] = [peerIdOfKey(annKey!), peerIdOfKey(bobKey!)]
    const [relay, annSide, bobSide] = [new InMemoryNetwork(), new InMemoryNetwork(), new InMemoryNetwork()]
    const adaptersOf = (id: PeerId, side: InMemoryNetwork) => [
      { name: 'relay', adapter: relay.adapter(id) },
      { name: 'others', adapter: side.adapter(id) },
    ]
    const dialling = await join(annKey!, adaptersOf(annId, annSide))
    const dialled = await join(bobKey!, adaptersOf(bobId, bobSide))
    await eventually(() => dialling.adapter.peers()).toEqual([bobId])
    const alias = peerId(aliasOf(bobId))
    const [asBob, asAnn] = [annSide.adapter(alias), bobSide.adapter(annId)]
    undo.push(asAnn.open({ ...ignoring, receive: (_, bytes) => asBob.send(annId, bytes) }))
    undo.push(asBob.open({ ...ignoring, receive: (_, bytes) => asAnn.send(bobId, bytes) }))
    await eventually(() => dialling.failed.has(alias) || dialling.routes.size > 1).toBe(true)
    expect([...dialling.routes, ...dialled.routes]).toEqual([`relay ${bobId}`, `relay ${annId}`])
  })

  it('has its tunnel closed, without an error in the page', async () => {
    const { node } = await join(await generateKeyPair(), [])
    const closedLocally = vi.fn()
    const port = new TunnelPort({ send: () => undefined, closedLocally, closedRemotely() {} })
    await node.transport.accept(peerId('no/id'), 'others', port)
    expect(closedLocally).toHaveBeenCalledOnce()
  })
})

it('a guest cannot impersonate its host to that host', () => {
  const receive = vi.fn()
  const host = new MessageForwarder(ann, { receive, peersChanged() {} })
  const ofGuest = new MessageForwarder(ann, { receive() {}, peersChanged() {} })
  const link = { send: (bytes: Uint8Array) => void host.receive(eve, bytes), forward() {} }
  for (const id of [ann, eve]) ofGuest.addNeighbor(id, link) // which announces the id of the host
  ofGuest.send(ann, Uint8Array.of(1))
  expect(receive).not.toHaveBeenCalled()
})
