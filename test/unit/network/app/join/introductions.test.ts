// Introductions: two peers that only a third one is connected with exchange signaling through it.

// @module-tag ci

import { afterEach, describe, expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { bytesOf } from '../../../../../src/engine/core/schema.ts'
import { introductionAdapter, senderRate } from '../../../../../src/network/app/join/introductions.ts'
import { meetAnywhere } from '../../../../../src/network/app/join/meet-anywhere.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../../../src/network/connections/libp2p-network-adapter.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { signalingProtection } from '../../../../../src/network/discovery/password/signaling-protection.ts'
import { Room } from '../../../../../src/network/room/room.ts'
import { createLibp2pNode } from '../../../../../src/network/transport/libp2p/node.ts'
import type { NetworkAdapter } from '../../../../../src/network/transport/network-adapter.ts'
import type { RoomFile } from '../../../../../src/services/files/room-files.ts'
import { type RoomWithServices, withServices } from '../../../../../src/services/join-room.ts'
import { SimulatedLinks } from '../../connections/sessions/simulated-links.ts'
import { eventually } from '../../eventually.ts'

const rooms: Room[] = []
afterEach(async () => {
  vi.useRealTimers()
  await Promise.all(rooms.splice(0).map(room => room.leave()))
})

const [ann, bob, eve, host] = [peerId('ann'), peerId('bob'), peerId('eve'), peerId('host')] as const

/** Connects with these peers only. */
function connectedWith(adapter: NetworkAdapter, allowed: readonly PeerId[]): NetworkAdapter {
  const permitted = (peers: readonly PeerId[]) => peers.filter(peer => allowed.includes(peer))
  return {
    ...adapter,
    peers: () => permitted(adapter.peers()),
    open: listener => adapter.open({ ...listener, peersChanged: peers => listener.peersChanged(permitted(peers)) }),
  }
}

function join(network: InMemoryNetwork | SimulatedLinks, self: PeerId, allowed: readonly PeerId[]) {
  const adapter = connectedWith(network.adapter(self), allowed)
  const room = new Room({ adapter })
  rooms.push(room)
  const introductions = introductionAdapter(self)
  introductions.useConnectionsOf(room)
  const received: string[] = []
  introductions.open({
    receive: (from, bytes) => received.push(`${from} ${bytes.length < 100 ? bytes : 'long'}`),
    peersChanged: () => {},
  })
  return { room, introductions, received }
}

describe('a member that is connected with two others', () => {
  it('introduces them to each other, until it leaves', async () => {
    const network = new InMemoryNetwork()
    const middle = join(network, host, [ann, bob])
    const [left, right] = [join(network, ann, [host]), join(network, bob, [host])]
    await eventually(() => [left.introductions.peers(), right.introductions.peers()]).toEqual([
      [host, bob],
      [host, ann],
    ])
    left.introductions.send(bob, Uint8Array.of(1, 2))
    right.introductions.send(ann, Uint8Array.of(3))
    await eventually(() => [left.received, right.received]).toEqual([['bob 3'], ['ann 1,2']])
    expect(middle.received).toEqual([])
    await middle.room.leave()
    await eventually(() => [left.introductions.peers(), right.introductions.peers()]).toEqual([[], []])
  })

  it('reintroduces them after it has been unreachable', async () => {
    vi.useFakeTimers()
    const network = new SimulatedLinks()
    const left = join(network, ann, [host])
    join(network, host, [ann, bob])
    join(network, bob, [host])
    await vi.advanceTimersByTimeAsync(1000)
    network.silent.add(host)
    await vi.advanceTimersByTimeAsync(8000)
    expect(left.introductions.peers()).toEqual([])
    network.silent.clear()
    await vi.advanceTimersByTimeAsync(1000)
    expect(left.introductions.peers()).toEqual([host, bob])
  })

  it('does not forward broadcasts, which would arrive once per neighbor', async () => {
    const network = new InMemoryNetwork()
    const middle = join(network, host, [ann, bob])
    const [left, right] = [join(network, ann, [host]), join(network, bob, [host])]
    await eventually(() => right.introductions.peers()).toContain(ann)
    const channelOf = ({ room }: typeof left) => room.channel('tabswarm introductions', { message: bytesOf(1000) })
    const forwarded = new Promise<Uint8Array>(resolve => channelOf(middle).onMessage((_, bytes) => resolve(bytes)))
    left.introductions.send(bob, Uint8Array.of(1))
    await channelOf(left).broadcast(await forwarded)
    left.introductions.send(bob, Uint8Array.of(2))
    await eventually(() => right.received).toEqual(['ann 1', 'ann 2'])
  })

  it('applies no backpressure on an idle link, which would hold back messages sent just before leaving', async () => {
    const network = new InMemoryNetwork()
    join(network, host, [ann, bob])
    const [left] = [join(network, ann, [host]), join(network, bob, [host])]
    await eventually(() => left.introductions.peers()).toContain(bob)
    expect(left.introductions.send(bob, Uint8Array.of(1))).toBeUndefined()
  })

  it.each([
    { senderCount: 1, length: 1, count: senderRate.capacity + senderRate.perSecond },
    { senderCount: 1, length: 16_384, count: (senderRate.capacity + 2 * senderRate.perSecond) / 2 },
    { senderCount: 12, length: 1, count: 2000 },
  ])('drops nothing from senders that respect backpressure: %o', async ({ senderCount, length, count }) => {
    vi.useFakeTimers()
    const network = new InMemoryNetwork()
    const ids = memberIds(senderCount)
    join(network, host, [bob, ...ids])
    const receiver = join(network, bob, [host])
    const senders = ids.map(id => join(network, id, [host]))
    await vi.advanceTimersByTimeAsync(1000)
    for (const { introductions } of senders)
      void (async () => {
        for (let number = 0; number < count; number++) await introductions.send(bob, new Uint8Array(length))
      })()
    await vi.advanceTimersByTimeAsync(30_000)
    expect(receiver.received.length).toBe(senderCount * count)
  })

  it('forwards messages only one hop', async () => {
    const network = new InMemoryNetwork()
    const first = join(network, ann, [bob])
    join(network, bob, [ann, host])
    join(network, host, [bob, eve])
    const last = join(network, eve, [host])
    await eventually(() => [first.introductions.peers(), last.introductions.peers()]).toEqual([
      [bob, host],
      [host, bob],
    ])
    await first.introductions.send(eve, Uint8Array.of(1))
    expect(last.received).toEqual([])
  })
})

it('two peers whose connection is tunneled through a member download files from each other', async () => {
  const network = new InMemoryNetwork()
  const keys = await Promise.all([generateKeyPair(), generateKeyPair(), generateKeyPair()])
  const ids = keys.map(peerIdOfKey)
  const joining = keys.map(async (privateKey, index) => {
    const self = ids[index]!
    const protection = await signalingProtection({
      privateKey,
      passwordKey: null,
      hasServers: true,
      onWrongPassword() {},
    })
    const meeting = meetAnywhere({ self, privateKey, rendezvousId: '00', protection, onStatus() {} })
    const adapter = connectedWith(network.adapter(self), index === 1 ? ids : [ids[1]!])
    const [introductions] = meeting.signalingAdapters // without Nostr
    const node = await createLibp2pNode({
      privateKey,
      signalingAdapters: () => [{ name: 'memory', adapter }, introductions!],
    })
    const room = new Room({ adapter: libp2pNetworkAdapter({ node }) })
    rooms.push(room)
    room.onLeave(() => node.stop())
    meeting.start(room)
    return withServices(room)
  })
  const [sender, , receiver] = (await Promise.all(joining)) as [RoomWithServices, RoomWithServices, RoomWithServices]
  let listed: readonly RoomFile[] = []
  receiver.files.subscribe(files => (listed = files))
  await eventually(() => receiver.peers.get(sender.self)?.route).toBe('member')
  const id = await sender.files.share(new Blob(['hello']))
  await eventually(() => listed.length).toBe(1)
  expect(await (await receiver.files.download(id)).text()).toBe('hello')
})
