// Tests `room.libp2p` between members whose only route is a relay, and between a member and an unmodified libp2p node.

// @module-tag ci

import { randomBytes } from 'node:crypto'
import { generateKeyPair } from '@libp2p/crypto/keys'
import type { Stream } from '@libp2p/interface'
import { peerIdFromString } from '@libp2p/peer-id'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { WebSocket } from 'ws'
import { utf8Encode } from '../../../../../src/engine/core/bytes.ts'
import { libp2pNode } from '../../../../../src/network/app/libp2p/app-node.ts'
import { fullMeshNeighborsMax, viaOtherPeers } from '../../../../../src/network/transport/network-adapter.ts'
import { joinRoom } from '../../../../../src/services/join-room.ts'
import { startTestRelay } from '../../../server/relay-client.ts'
import { eventually } from '../../eventually.ts'
import { muteBroadcastChannels } from '../../mute-broadcast-channel.ts'
import { enterWithKey, type Guest, leaveLargeRooms, PartialMeshNetwork } from '../../room/large-in-memory-rooms.ts'
import {
  collectMessages,
  echoProtocol,
  exchange,
  handleEcho,
  joinWithLibp2p,
  loopback,
  startStockNode,
} from '../../transport/libp2p/stock-nodes.ts'

muteBroadcastChannels()

const roomAtRelay = async () => ({ room: 'libp2p', relays: [`ws://127.0.0.1:${(await startTestRelay()).port}/relay`] })

async function joinPair() {
  const options = await roomAtRelay()
  const [ann, bob] = [await joinWithLibp2p(options), await joinWithLibp2p(options)]
  for (const room of [ann, bob]) await handleEcho(room.libp2p)
  await eventually(() => [ann, bob].map(({ libp2p }) => libp2p.getPeers().length)).toEqual([1, 1])
  return [ann, bob] as const
}

describe('between members', () => {
  it('carries a stream that is larger than every window, in both directions', async () => {
    const [ann, bob] = await joinPair()
    expect(ann.peers.get(bob.self)?.route).toBe('relay')
    expect(ann.libp2p.peerId.toString()).toBe(ann.self)
    const bytes = randomBytes(2_500_000)
    const stream = await ann.libp2p.dialProtocol(bob.libp2p.peerId, ['/test/echo/2.0.0', echoProtocol])
    expect(bytes.equals(await exchange(stream, bytes))).toBe(true)
  })

  it('lets both dial by ID as soon as they meet, without any options or `stream` events', async () => {
    vi.stubGlobal('WebSocket', WebSocket)
    const options = await roomAtRelay()
    const onStream = vi.fn()
    const greet = async () => {
      const room = await joinRoom({ ...options, storage: 'memory', libp2p: libp2pNode() })
      onTestFinished(() => room.leave())
      room.on('stream', onStream)
      void handleEcho(room.libp2p)
      const stream = await new Promise<Stream>(resolve =>
        room.on('peer-join', ({ id }) => resolve(room.libp2p.dialProtocol(peerIdFromString(id), echoProtocol))),
      )
      return [...(await exchange(stream, Uint8Array.of(7)))]
    }
    expect(await Promise.all([greet(), greet()])).toEqual([[7], [7]])
    expect(onStream).not.toHaveBeenCalled()
  })

  it.each(['welcome', ''])(
    'ends the iteration of a stream that the handler closes at once after sending %j',
    async text => {
      const [ann, bob] = await joinPair()
      await bob.libp2p.handle('/test/greet/1.0.0', async stream => {
        stream.send(utf8Encode(text))
        await stream.close()
      })
      const stream = await ann.libp2p.dialProtocol(bob.libp2p.peerId, '/test/greet/1.0.0')
      let received = ''
      for await (const bytes of stream) received += new TextDecoder().decode(bytes.subarray())
      expect(received).toBe(text)
    },
  )

  it('runs stock identify, ping and gossipsub', async () => {
    const [ann, bob] = await joinPair()
    const messages = collectMessages(bob.libp2p, 'news')
    await eventually(() => ann.libp2p.services.pubsub.getSubscribers('news').map(String)).toEqual([bob.self])
    await ann.libp2p.services.pubsub.publish('news', utf8Encode('hello'))
    await eventually(() => messages).toEqual([`${ann.self} hello`])
    expect((await ann.libp2p.peerStore.get(bob.libp2p.peerId)).protocols).toContain(echoProtocol)
    expect(await ann.libp2p.services.ping.ping(bob.libp2p.peerId)).toBeGreaterThanOrEqual(0)
  })

  it('fails open streams when the connection is lost, and connects again afterward', async () => {
    const [ann, bob] = await joinPair()
    const stream = await ann.libp2p.dialProtocol(bob.libp2p.peerId, echoProtocol)
    bob.disconnect()
    await eventually(() => stream.status).toBe('aborted')
    await eventually(() => [ann, bob].map(({ libp2p }) => libp2p.getPeers().length)).toEqual([0, 0])
    bob.reconnect()
    await eventually(() => [ann, bob].map(({ libp2p }) => libp2p.getPeers().length)).toEqual([1, 1])
    const next = await ann.libp2p.dialProtocol(bob.libp2p.peerId, echoProtocol)
    expect([...(await exchange(next, Uint8Array.of(1)))]).toEqual([1])
  })

  it('stays in the room after hanging up, and stops the node when it leaves', async () => {
    const [ann, bob] = await joinPair()
    await ann.libp2p.hangUp(bob.libp2p.peerId)
    await eventually(() => bob.libp2p.getPeers()).toEqual([])
    bob.channel('still').onRequest(() => 'here')
    expect(await ann.channel('still').request(bob.self, null)).toBe('here')
    await ann.leave()
    expect(ann.libp2p.status).toBe('stopped')
  })

  it('explains that a member has not opted in', async () => {
    const options = await roomAtRelay()
    const ann = await joinWithLibp2p(options)
    const bob = await joinRoom({ ...options, storage: 'memory' })
    onTestFinished(() => bob.leave())
    const onStream = vi.fn()
    bob.on('stream', onStream)
    await eventually(() => ann.peers.size).toBe(1)
    await expect(ann.libp2p.dial(peerIdFromString(bob.self))).rejects.toThrow('joined without the libp2p option')
    expect(bob.libp2p).toBeUndefined()
    expect(onStream).not.toHaveBeenCalled()
  })
})

it('dials a member of a large room that is not a neighbor', { timeout: 90_000 }, async () => {
  onTestFinished(leaveLargeRooms)
  const network = new PartialMeshNetwork()
  const members = []
  for (let count = 0; count < fullMeshNeighborsMax + 4; count++) {
    const privateKey = await generateKeyPair('Ed25519')
    const libp2p = await libp2pNode().start(privateKey)
    onTestFinished(libp2p.stop)
    await handleEcho(libp2p.node)
    members.push({ privateKey, libp2p })
  }
  const [{ room }] = members.map(({ privateKey, libp2p }) => enterWithKey(network, privateKey, { libp2p })) as [Guest]
  const findDistant = () => [...room.peers.values()].find(({ route }) => route === viaOtherPeers)
  await eventually(findDistant, { timeout: 60_000 }).toBeDefined()
  const stream = await members[0]!.libp2p.node.dialProtocol(peerIdFromString(findDistant()!.id), echoProtocol)
  expect([...(await exchange(stream, Uint8Array.of(1)))]).toEqual([1])
})

it.each(['Ed25519', 'secp256k1'] as const)('exchanges gossip with a stock node whose key type is %s', async type => {
  const stock = await startStockNode({ addresses: loopback, privateKey: await generateKeyPair(type) })
  const room = await joinWithLibp2p({ room: 'libp2p' })
  const nodes = [stock, room.libp2p]
  const messages = nodes.map(node => collectMessages(node, 'news'))
  await room.libp2p.dial(stock.getMultiaddrs())
  await eventually(() => nodes.map(({ services }) => services.pubsub.getSubscribers('news').length)).toEqual([1, 1])
  for (const { services } of nodes) await services.pubsub.publish('news', utf8Encode('hello'))
  await eventually(() => messages).toEqual([[`${room.self} hello`], [`${stock.peerId} hello`]])
})

it('says how to fix an option that does not come from `libp2pNode`', async () => {
  const options = { room: 'libp2p', libp2p: { services: {} } as never }
  await expect(joinRoom(options)).rejects.toThrow('expected the result of libp2pNode(options)')
})
