// A stream that is reset while libp2p is still handing it over.

import type { PrivateKey } from '@libp2p/interface'
import { afterEach, expect, it, vi } from 'vitest'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../../src/network/connections/libp2p-network-adapter.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { createLibp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import { eventually } from '../eventually.ts'

const rooms: Room[] = []
afterEach(async () => void (await Promise.all(rooms.splice(0).map(room => room.leave()))))

async function enter(network: InMemoryNetwork, privateKey: PrivateKey) {
  const signaling = { name: 'memory', adapter: network.adapter(peerIdOfKey(privateKey)) }
  const node = await createLibp2pNode({ privateKey, signalingAdapters: () => [signaling] })
  const handle = vi.spyOn(node.libp2p, 'handle')
  const adapter = libp2pNetworkAdapter({ node })
  const room = new Room({ adapter })
  room.onLeave(() => node.stop())
  rooms.push(room)
  return { room, adapter, node, handleStream: handle.mock.calls[0]![1] }
}

it('a stream that was reset before libp2p handed it over does not count as a connection', async () => {
  const network = new InMemoryNetwork()
  const [ann, eve] = [await enter(network, await generateKeyPair()), await enter(network, await generateKeyPair())]
  await eventually(() => ann.room.peers.size).toBe(1)
  const [connection] = ann.node.libp2p.getConnections()
  const [stream] = connection!.streams
  await eve.room.leave()
  await eventually(() => [stream!.status === 'open', ann.adapter.peers()]).toEqual([false, []])
  await ann.handleStream(stream!, connection!)
  expect(ann.adapter.peers()).toEqual([])
})
