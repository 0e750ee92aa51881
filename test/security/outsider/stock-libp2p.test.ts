// Guarantees: a stock libp2p node gains no access to a room by connecting to a member's `room.libp2p` or to the relay's
// multiaddr, and it cannot exhaust the relay.

import { peerIdFromString } from '@libp2p/peer-id'
import { byteStream } from '@libp2p/utils'
import { multiaddr } from '@multiformats/multiaddr'
import { sha256 } from '@noble/hashes/sha2.js'
import { describe, expect, it, onTestFinished } from 'vitest'
import { toHex, utf8Encode } from '../../../src/engine/core/bytes.ts'
import { libp2pNode } from '../../../src/network/app/libp2p/app-node.ts'
import { generateKeyPair } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { ownerKey } from '../../../src/network/room/roster/owner-key.ts'
import { peerStreamProtocol } from '../../../src/network/transport/libp2p/dialer-transport.ts'
import { relayProtocol } from '../../../src/network/transport/libp2p/relay-transport.ts'
import { fullMeshNeighborsMax } from '../../../src/network/transport/network-adapter.ts'
import { visitorByteRate } from '../../../src/server/visitor-node.ts'
import { eventually } from '../../unit/network/eventually.ts'
import {
  enter,
  enterWithKey,
  leaveLargeRooms,
  PartialMeshNetwork,
} from '../../unit/network/room/large-in-memory-rooms.ts'
import {
  collectMessages,
  echoProtocol,
  handleEcho,
  joinWithLibp2p,
  loopback,
  startStockNode,
  stockOptions,
} from '../../unit/network/transport/libp2p/stock-nodes.ts'
import { joinRelay, roomUrl, startTestRelay } from '../../unit/server/relay-client.ts'

const unsupported = { name: 'UnsupportedProtocolError' }

describe("a stock node that is connected to a member's added transport", () => {
  it.each([
    ['a password', { password: 'correct horse' }],
    ['a roster', { owner: ownerKey() }],
  ])('cannot open room protocols or become a member of a room with %s', async (_, protection) => {
    const ann = await joinWithLibp2p({ room: 'protected', ...protection })
    const eve = await startStockNode()
    const connection = await eve.dial(ann.libp2p.getMultiaddrs())
    for (const protocol of [peerStreamProtocol, relayProtocol])
      await expect(connection.newStream(protocol)).rejects.toMatchObject(unsupported)
    expect(ann.libp2p.getProtocols().filter(protocol => protocol.includes('tabswarm'))).toEqual([])
    expect(ann.libp2p.getPeers().map(String)).toEqual([`${eve.peerId}`])
    expect([...ann.peers.keys(), ...(ann.roster?.waiting ?? [])]).toEqual([])
  })

  it("can neither read nor write the room's gossip, even if it knows the topic", { timeout: 120_000 }, async () => {
    onTestFinished(leaveLargeRooms)
    const network = new PartialMeshNetwork()
    const privateKey = await generateKeyPair()
    const libp2p = await libp2pNode({ ...stockOptions(), addresses: loopback }).start(privateKey)
    onTestFinished(libp2p.stop)
    const ann = enterWithKey(network, privateKey, { libp2p })
    const members = await enter(network, fullMeshNeighborsMax + 1)
    const bob = members.at(-1)!
    await eventually(() => [ann, bob].map(({ room }) => room.peers.size), { timeout: 60_000 }).toEqual(
      [ann, bob].map(() => members.length - 1),
    )
    await eventually(() => ann.gossip?.meshNeighbors().size).toBeGreaterThan(0)

    // Even an application that subscribes to the same topic does not bridge the two.
    const topic = toHex(sha256(utf8Encode('large')).subarray(0, 16))
    const eve = await startStockNode()
    const [heardByEve, heardByApp] = [collectMessages(eve, topic), collectMessages(libp2p.node, topic)]
    await eve.dial(libp2p.node.getMultiaddrs())
    const pubsubs = [eve.services.pubsub, libp2p.node.services.pubsub]
    await eventually(() => pubsubs.map(pubsub => pubsub.getSubscribers(topic).length)).toEqual([1, 1])

    const gossipAuthors = new Set<string>()
    ann.onGossip = author => gossipAuthors.add(author)
    await eve.services.pubsub.publish(topic, utf8Encode('forged'))
    await eventually(() => heardByApp).toEqual([`${eve.peerId} forged`])
    // Gossip is best-effort while the mesh is forming, so repeat the broadcasts until they arrive.
    const broadcastSecrets = async () => {
      for (const { room } of [ann, bob]) await room.broadcast('secret')
      return [...ann.broadcasts, ...bob.broadcasts]
    }
    await expect
      .poll(broadcastSecrets, { interval: 500, timeout: 30_000 })
      .toEqual(expect.arrayContaining([ann, bob].map(({ room }) => `${room.self} secret`)))
    await eventually(() => gossipAuthors).toContain(bob.room.self)
    await libp2p.node.services.pubsub.publish(topic, utf8Encode('public'))
    await eventually(() => heardByEve).toEqual([`${ann.room.self} public`])
    expect([...gossipAuthors, ...ann.gossip!.subscribers(), ...ann.room.peers.keys()]).not.toContain(`${eve.peerId}`)
  })
})

it("a peer can reach a member's protocols through the room only while it is on the roster", async () => {
  const key = ownerKey()
  const owner = await joinWithLibp2p({ room: 'roster', owner: key })
  await handleEcho(owner.libp2p)
  const eve = await joinWithLibp2p({ room: 'roster', owner: key.id })
  const throughRoom = multiaddr(`/memory/room/p2p/${owner.self}`)
  await eventually(() => owner.roster!.waiting.length).toBe(1)
  await expect(eve.libp2p.dial(throughRoom)).rejects.toThrow('is not in the room')

  owner.roster!.admit(eve.self)
  await eventually(() => eve.peers.size).toBe(1)
  const stream = await eve.libp2p.dialProtocol(throughRoom, echoProtocol)
  owner.roster!.remove(eve.self)
  await eventually(() => owner.libp2p.getConnections(peerIdFromString(eve.self))).toEqual([])
  await eventually(() => stream.status).toBe('aborted')
  await expect(eve.libp2p.dial(throughRoom)).rejects.toThrow('is not in the room')
})

describe("a stock node at the relay's multiaddr", () => {
  it('cannot join a room', async () => {
    const relay = await startTestRelay()
    const eve = await startStockNode()
    await expect(eve.dialProtocol(multiaddr(relay.multiaddr), relayProtocol)).rejects.toMatchObject(unsupported)
  })

  it('cannot take the places of members, and frees its own when it hangs up', async () => {
    const relay = await startTestRelay({ limits: { visitorsMax: 1 } })
    const address = multiaddr(relay.multiaddr)
    const [first, second] = [await startStockNode(), await startStockNode()]
    await first.dial(address)
    await expect(second.dial(address)).rejects.toThrow()
    await joinRelay(roomUrl(relay))
    await first.hangUp(address)
    await eventually(() => second.dial(address).then(({ status }) => status)).toBe('open')
  })

  it('is disconnected if it floods a ping stream', async () => {
    const relay = await startTestRelay()
    const eve = await startStockNode()
    const connection = await eve.dial(multiaddr(relay.multiaddr))
    const stream = await connection.newStream('/ipfs/ping/1.0.0')
    const echo = byteStream(stream)
    await echo.write(new Uint8Array(32))
    await echo.read({ bytes: 32 })
    for (let sent = 0; sent < 8 * visitorByteRate.capacity; sent += 8192) stream.send(new Uint8Array(8192))
    await eventually(() => connection.status).not.toBe('open')
  })
})
