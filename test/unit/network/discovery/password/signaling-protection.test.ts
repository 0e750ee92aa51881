// Signaling protection: what a server on the way can read.

import { describe, expect, it, onTestFinished, vi } from 'vitest'
import type { PeerId } from '../../../../../src/engine/core/ids.ts'
import { encodeWithSchema } from '../../../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { signalingProtection } from '../../../../../src/network/discovery/password/signaling-protection.ts'
import {
  type SignalingMessage,
  signalingMessage,
} from '../../../../../src/network/transport/webrtc/signaling-messages.ts'
import { eventually } from '../../eventually.ts'

async function join(network: InMemoryNetwork, passwordKey: Uint8Array | null, claimedId?: PeerId) {
  const privateKey = await generateKeyPair()
  const onWrongPassword = vi.fn()
  const protection = await signalingProtection({ privateKey, passwordKey, hasServers: true, onWrongPassword })
  const server = network.adapter(claimedId ?? peerIdOfKey(privateKey))
  const sent = vi.spyOn(server, 'send')
  const adapter = protection.throughServer(server)
  const received: number[][] = []
  onTestFinished(adapter.open({ receive: (_, bytes) => received.push([...bytes]), peersChanged: () => {} }))
  return { adapter, sent, received, onWrongPassword }
}

describe.each([
  ['without', null],
  ['with', new Uint8Array(32)],
])('signaling through a server %s a password', (_, passwordKey) => {
  async function isSeenByServer(message: SignalingMessage): Promise<boolean> {
    const network = new InMemoryNetwork()
    const [ann, bob] = [await join(network, passwordKey), await join(network, passwordKey)]
    await eventually(() => [ann.adapter.peers().length, bob.adapter.peers().length]).toEqual([1, 1])
    const bytes = encodeWithSchema(signalingMessage, message)
    ann.adapter.send(bob.adapter.self, bytes)
    await eventually(() => bob.received).toEqual([[...bytes]])
    return ann.sent.mock.calls.some(([, sent]) => Buffer.from(sent).includes(Buffer.from(bytes)))
  }

  it('hides addresses', async () => {
    expect(await isSeenByServer({ type: 'candidate', session: 1, candidate: '192.168.1.7' })).toBe(false)
  })

  it('does not encrypt tunnel data a second time', async () => {
    expect(await isSeenByServer({ type: 'tunnelData', session: 1, bytes: new Uint8Array(16).fill(7) })).toBe(true)
  })
})

it.each(['local', 'throughServer'] as const)(
  'in a room with a key, %s signaling needs that key and the room ID',
  async way => {
    const network = new InMemoryNetwork()
    const joinWith = async (presharedKey: Uint8Array | null, way: 'local' | 'throughServer', roomId = 'room') => {
      const privateKey = await generateKeyPair()
      const options = { privateKey, roomId, presharedKey, passwordKey: null, hasServers: true, onWrongPassword() {} }
      const adapter = (await signalingProtection(options))[way](network.adapter(peerIdOfKey(privateKey)))
      const senders: PeerId[] = []
      onTestFinished(adapter.open({ receive: from => senders.push(from), peersChanged() {} }))
      return { adapter, senders }
    }
    const key = new Uint8Array(32).fill(1)
    const outsiders = [
      await joinWith(null, 'throughServer'),
      await joinWith(key.with(0, 2), way),
      await joinWith(key, way, 'other'),
    ]
    const [ann, bob] = [await joinWith(key, way), await joinWith(key, way)]
    const everyone = [...outsiders, ann, bob]
    await eventually(() => everyone.map(({ adapter }) => adapter.peers().length)).toEqual([4, 4, 4, 4, 4])
    const bytes = encodeWithSchema(signalingMessage, { type: 'candidate', session: 1, candidate: '192.168.1.7' })
    for (const { adapter } of everyone) for (const peer of adapter.peers()) adapter.send(peer, bytes)
    await eventually(() => everyone.map(({ senders }) => senders)).toEqual([
      [],
      [],
      [],
      [bob.adapter.self],
      [ann.adapter.self],
    ])
  },
)

it('a server that knows the password cannot exchange keys in the name of a member', async () => {
  const [network, passwordKey] = [new InMemoryNetwork(), new Uint8Array(32)]
  const ann = await join(network, passwordKey)
  const impostor = await join(network, passwordKey, peerIdOfKey(await generateKeyPair()))
  await eventually(() => [ann, impostor].map(({ onWrongPassword }) => onWrongPassword.mock.calls.length)).toEqual([
    1, 1,
  ])
  expect(ann.adapter.peers()).toEqual([])
})
