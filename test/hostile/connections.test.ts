// Goal: nobody can keep newcomers from connecting with a member. Method: strangers that open connections and never complete them.

import type { PrivateKey } from '@libp2p/interface'
import { afterEach, it } from 'vitest'
import { libp2pNetworkAdapter } from '../../src/swarm/connections/libp2p-network-adapter.ts'
import { encodeWithSchema } from '../../src/swarm/encoding/schema-codec.ts'
import { generateKeyPair, peerIdOfKey } from '../../src/swarm/identity/ed25519-key-pair.ts'
import { createLibp2pNode } from '../../src/swarm/libp2p/node.ts'
import { InMemoryNetwork } from '../../src/swarm/network-adapters/in-memory.ts'
import { Room } from '../../src/swarm/room/room.ts'
import { sessionsPerPeerMax } from '../../src/swarm/webrtc/dialer.ts'
import { newSessionNumber, signalingMessage } from '../../src/swarm/webrtc/signaling-messages.ts'
import { eventually } from '../swarm/eventually.ts'

const rooms: Room[] = []
afterEach(async () => void (await Promise.all(rooms.splice(0).map(room => room.leave()))))

it('a newcomer connects with a member to whom thirty strangers open as many connections as they may', async () => {
  const network = new InMemoryNetwork()
  const keys = await Promise.all(Array.from({ length: 32 }, generateKeyPair))
  const [dialling, dialled, ...strangers] = keys.sort((left, right) =>
    peerIdOfKey(left) < peerIdOfKey(right) ? -1 : 1,
  )
  const enter = async (privateKey: PrivateKey) => {
    const signaling = { name: 'memory', adapter: network.adapter(peerIdOfKey(privateKey)) }
    const node = await createLibp2pNode({ privateKey, signalingAdapters: () => [signaling] })
    const adapter = libp2pNetworkAdapter({ node })
    const room = new Room({ adapter })
    room.onLeave(() => node.stop())
    rooms.push(room)
    return { room, adapter }
  }
  const { room: ann } = await enter(dialled!)
  const message = () => encodeWithSchema(signalingMessage, { type: 'openTunnel', session: newSessionNumber() })
  const adapters = strangers.map(stranger => network.adapter(peerIdOfKey(stranger)))
  for (const adapter of adapters) adapter.open({ receive: () => {}, peersChanged: () => {} })
  const openAll = () => {
    for (const adapter of adapters)
      for (let count = 0; count < sessionsPerPeerMax; count++) adapter.send(ann.self, message())
  }
  openAll()
  const timer = setInterval(openAll, 1000)
  ann.onLeave(() => clearInterval(timer))
  await new Promise(resolve => setTimeout(resolve, 100)) // they come before the newcomer
  const { room: bob, adapter } = await enter(dialling!)
  await eventually(() => adapter.keepConnected(ann.self)).toBe(true)
  await eventually(() => bob.peers.size).toBe(1)
})
