// A room with more libp2p nodes than a full mesh allows, each with its own noise, yamux and gossipsub, in one process.
// The signaling network is in memory, so that it can be partitioned.

// @module-tag full

import { afterEach, describe, it } from 'vitest'
import { generateKeyPair, peerIdOfKey } from '../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../src/network/connections/libp2p-network-adapter.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { signalingProtection } from '../../../src/network/discovery/password/signaling-protection.ts'
import { openGossipNetwork } from '../../../src/network/messaging/gossip/gossipsub.ts'
import { Room } from '../../../src/network/room/room.ts'
import { createLibp2pNode } from '../../../src/network/transport/libp2p/node.ts'
import { fullMeshNeighborsMax } from '../../../src/network/transport/network-adapter.ts'
import { eventually } from './eventually.ts'

const count = 16
/** Four seconds on an idle machine: the cryptography of all nodes runs in one thread. */
const timeout = { timeout: 60_000 }
const testTimeoutMs = 2 * timeout.timeout

interface Guest {
  readonly room: Room
  readonly broadcasts: string[]
}

const guests: Guest[] = []
afterEach(async () => void (await Promise.all(guests.splice(0).map(({ room }) => room.leave()))))

async function enter(network: InMemoryNetwork, passwordKey: Uint8Array | null): Promise<Guest> {
  const privateKey = await generateKeyPair()
  const self = peerIdOfKey(privateKey)
  const { local } = await signalingProtection({ privateKey, passwordKey, hasServers: false, onWrongPassword: () => {} })
  const node = await createLibp2pNode({
    privateKey,
    signalingAdapters: () => [{ name: 'memory', adapter: local(network.adapter(self)) }],
  })
  const room = new Room({
    adapter: libp2pNetworkAdapter({ node }),
    openGossip: listener => openGossipNetwork({ privateKey, topic: 'nodes', listener }),
  })
  room.onLeave(() => node.stop())
  const guest: Guest = { room, broadcasts: [] }
  room.on('broadcast', ({ from, message }) => guest.broadcasts.push(`${from} ${(message as Uint8Array).join()}`))
  guests.push(guest)
  return guest
}

const seen = (all: readonly Guest[]) =>
  all.map(({ room }) => [...room.peers.values()].flatMap(({ id, isReachable }) => (isReachable ? [id] : [])).sort())
const others = (all: readonly Guest[]) => {
  const ids = all.map(({ room }) => room.self).sort()
  return all.map(({ room }) => ids.filter(id => id !== room.self))
}
const linksOf = ({ room }: Guest) => [...room.peers.values()].filter(({ route }) => route === 'memory').length

/** Joins members that all see each other, though each is connected with some of them only. */
async function enterLarge(network: InMemoryNetwork, passwordKey: Uint8Array | null): Promise<Guest[]> {
  const all = await Promise.all(Array.from({ length: count }, () => enter(network, passwordKey)))
  await eventually(() => seen(all), timeout).toEqual(others(all))
  await eventually(() => Math.max(...all.map(linksOf)), timeout).toBeLessThanOrEqual(fullMeshNeighborsMax)
  return all
}

/** Every member broadcasts, and receives the broadcasts of the others once. */
async function expectAllHeard(all: readonly Guest[]): Promise<void> {
  for (const [number, { room }] of all.entries()) await room.broadcast(Uint8Array.of(number))
  for (const { room, broadcasts } of all) {
    const expected = all.flatMap((other, number) => (other.room === room ? [] : [`${other.room.self} ${number}`]))
    await eventually(() => broadcasts.toSorted(), timeout).toEqual(expected.sort())
  }
}

describe('sixteen nodes', { timeout: testTimeoutMs }, () => {
  it('see each other in a room with a password, with twelve connections at most, and receive broadcasts once', async () => {
    await expectAllHeard(await enterLarge(new InMemoryNetwork(), new Uint8Array(32).fill(7)))
  })
  it('detect a partition, find each other when it heals, and receive broadcasts once', async () => {
    const network = new InMemoryNetwork()
    const all = await enterLarge(network, null)
    const [left, right] = [all.slice(0, 5), all.slice(5)]
    network.partition(left.map(({ room }) => room.self))
    await eventually(() => seen(left), timeout).toEqual(others(left))
    await eventually(() => seen(right), timeout).toEqual(others(right))
    network.heal()
    await eventually(() => seen(all), timeout).toEqual(others(all))
    await expectAllHeard(all)
  })
})
