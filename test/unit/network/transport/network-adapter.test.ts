// Acceptance suite of network adapters for all implementations that need no browser.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { encodeGreeting, wireVersion } from '../../../../src/network/base/versions/greeting.ts'
import { libp2pNetworkAdapter } from '../../../../src/network/connections/libp2p-network-adapter.ts'
import { broadcastChannelAdapter, pairwiseChannelName } from '../../../../src/network/discovery/broadcast-channel.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { type Invitations, invitationAdapter } from '../../../../src/network/discovery/invitations/network-adapter.ts'
import { createLibp2pNode, type Libp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'
import { eventually } from '../eventually.ts'
import { InMemorySignaling } from '../in-memory-signaling.ts'
import { type AdapterTestRoom, adapterAcceptance } from './network-adapter.acceptance.ts'

const rooms: Record<string, () => AdapterTestRoom> = {
  invited: invitedRoom,
  memory() {
    const network = new InMemoryNetwork()
    const name = names()
    return { adapter: async () => network.adapter(name()), dispose: async () => {} }
  },
  BroadcastChannel() {
    const channel = `test ${crypto.randomUUID()}`
    const name = names()
    return { adapter: async () => broadcastChannelAdapter({ channel, self: name() }), dispose: async () => {} }
  },
  'libp2p, carried'() {
    const network = new InMemoryNetwork()
    const nodes: Libp2pNode[] = []
    return {
      async adapter() {
        const privateKey = await generateKeyPair()
        const node = await createLibp2pNode({
          privateKey,
          signalingAdapters: () => [{ name: 'memory', adapter: network.adapter(peerIdOfKey(privateKey)) }],
        })
        nodes.push(node)
        return libp2pNetworkAdapter({ node })
      },
      dispose: async () => void (await Promise.all(nodes.map(node => node.stop()))),
    }
  },
}

/** A room in which each new adapter is invited by all open ones. */
function invitedRoom(): AdapterTestRoom {
  const calls = new InMemorySignaling()
  const open = new Set<NetworkAdapter & Invitations>()
  return {
    async adapter() {
      const privateKey = await generateKeyPair()
      const adapter = invitationAdapter({
        self: peerIdOfKey(privateKey),
        privateKey,
        room: 'x',
        createConnection: () => calls.call(),
      })
      const meet = async (other: NetworkAdapter & Invitations) => {
        const response = await adapter.accept(await other.invite())
        await other.accept(response!)
      }
      return {
        ...adapter,
        open(listener) {
          const close = adapter.open(listener)
          for (const other of open) void meet(other).catch(() => {}) // one of the two has closed again
          open.add(adapter)
          return () => {
            open.delete(adapter)
            close()
          }
        },
      }
    },
    dispose: async () => {},
  }
}

for (const [kind, makeRoom] of Object.entries(rooms)) {
  describe(`the ${kind} adapter`, () => {
    for (const { claim, run } of adapterAcceptance) {
      it(claim, async () => {
        const room = makeRoom()
        await run(room)
        await room.dispose()
      })
    }
  })
}

describe('the BroadcastChannel adapter', () => {
  it('ignores messages of other scripts on its channel', async () => {
    const channel = `test ${crypto.randomUUID()}`
    const received: Uint8Array[] = []
    const seen: string[] = []
    const close = broadcastChannelAdapter({ channel, self: peerId('ann') }).open({
      receive: (_, bytes) => received.push(bytes),
      peersChanged: peers => seen.push(peers.join()),
    })
    const intruder = new BroadcastChannel(channel)
    for (const posted of ['text', null, { from: 'eve' }, new Uint8Array(0), Uint8Array.of(99), new Uint8Array(64)]) {
      intruder.postMessage(posted)
    }
    for (const from of ['', 'x'.repeat(200)] as PeerId[])
      intruder.postMessage({ greeting: encodeGreeting({ type: 'here', version: wireVersion, from }), to: 'ann' })
    const bob = broadcastChannelAdapter({ channel, self: peerId('bob') })
    const closeBob = bob.open({
      receive: () => {},
      peersChanged: peers => peers.length > 0 && bob.send(peers[0]!, Uint8Array.of(1)),
    })
    await eventually(() => received.length).toBe(1)
    expect(seen).toEqual(['bob'])
    const pairChannel = new BroadcastChannel(pairwiseChannelName(channel, peerId('ann'), bob.self))
    for (const bytes of ['text', new Uint8Array(bob.messageBytesMax + 1), Uint8Array.of(2, 3)])
      pairChannel.postMessage({ type: 'message', from: bob.self, bytes })
    await eventually(() => received.map(({ length }) => length)).toEqual([1, 2])
    pairChannel.close()
    intruder.close()
    closeBob()
    close()
  })
})

function names(): () => PeerId {
  let count = 0
  return () => peerId(`peer${++count}`)
}
