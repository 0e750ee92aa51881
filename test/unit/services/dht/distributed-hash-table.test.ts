// Distributed hash table among real libp2p nodes of one process, and with hostile members.

// @module-tag ci

import { afterEach, describe, expect, it } from 'vitest'
import { decode, encode, schemasOf } from '../../../../src/engine/core/codec.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Message } from '../../../../src/engine/core/protocol.ts'
import { uintMax } from '../../../../src/engine/core/schema.ts'
import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { libp2pNetworkAdapter } from '../../../../src/network/connections/libp2p-network-adapter.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { signalingProtection } from '../../../../src/network/discovery/password/signaling-protection.ts'
import type { RoomPeer } from '../../../../src/network/messaging/room-peer.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { createLibp2pNode } from '../../../../src/network/transport/libp2p/node.ts'
import type { NetworkAdapter } from '../../../../src/network/transport/network-adapter.ts'
import { kademlia, valuesMax } from '../../../../src/protocols/kademlia/protocol.ts'
import type { Kademlia } from '../../../../src/protocols/kademlia/schemas.ts'
import { idOf } from '../../../../src/protocols/shared/distributed-hash-tables/hashed-id.ts'
import { DistributedHashTable } from '../../../../src/services/dht/distributed-hash-table.ts'
import { dhtKeyBytesMax, dhtValueBytesMax } from '../../../../src/services/dht/kademlia.ts'
import { type RoomWithServices, withServices } from '../../../../src/services/join-room.ts'
import { dhtOptions } from '../../../../src/services/node/protocol-options.ts'
import { eventually } from '../../network/eventually.ts'

const replicationFactor = dhtOptions.bucketSize
const rooms: RoomWithServices[] = []
afterEach(async () => void (await Promise.all(rooms.splice(0).map(room => room.leave()))))

async function join(
  network: InMemoryNetwork,
  passwordKey: Uint8Array | null = null,
  wrap = (adapter: NetworkAdapter) => adapter,
): Promise<RoomWithServices> {
  const privateKey = await generateKeyPair()
  const { local } = await signalingProtection({ privateKey, passwordKey, hasServers: false, onWrongPassword: () => {} })
  const signalingAdapters = () => [{ name: 'hub', adapter: local(wrap(network.adapter(peerIdOfKey(privateKey)))) }]
  const node = await createLibp2pNode({ privateKey, signalingAdapters })
  const room = withServices(new Room({ adapter: libp2pNetworkAdapter({ node }) }))
  room.onLeave(() => node.stop())
  rooms.push(room)
  return room
}

async function meet(count: number): Promise<RoomWithServices[]> {
  const network = new InMemoryNetwork()
  const met = await Promise.all(Array.from({ length: count }, () => join(network)))
  await eventually(() => met.map(({ peers }) => peers.size)).toEqual(met.map(() => count - 1))
  return met
}

const bytesOf = (text: string): Uint8Array => new TextEncoder().encode(text)

describe('a distributed hash table of ten nodes', () => {
  it('returns every stored value on every node, and the latest one after a replacement', async () => {
    const [first, ...others] = (await meet(10)) as [RoomWithServices, ...RoomWithServices[]]
    await first.dht.put('lesson', bytesOf('raft'))
    for (const room of others) expect(await room.dht.get('lesson')).toEqual(bytesOf('raft'))
    await others[4]!.dht.put('lesson', bytesOf('gossip'))
    for (const room of [first, ...others]) expect(await room.dht.get('lesson')).toEqual(bytesOf('gossip'))
    expect(await first.dht.get('homework')).toBeNull()
  })
  it('stores a value on the eight closest nodes, and finds it after half of them have left', async () => {
    const met = await meet(10)
    const closest = met.toSorted(byDistanceTo('lesson')).slice(0, replicationFactor)
    const farthest = met.find(room => !closest.includes(room))!
    const keepers = closest.map(({ self }) => self)
    expect(new Set(await farthest.dht.put('lesson', bytesOf('raft')))).toEqual(new Set(keepers))
    expect(await farthest.dht.closestPeers('lesson')).toEqual(keepers)
    expect(await closest[0]!.dht.closestPeers('lesson')).toEqual(keepers.slice(1))
    const leaving = closest.slice(0, replicationFactor / 2)
    await Promise.all(leaving.map(room => room.leave()))
    for (const room of met) if (!leaving.includes(room)) expect(await room.dht.get('lesson')).toEqual(bytesOf('raft'))
  })
})

const byDistanceTo = (key: string) => (left: Pick<RoomWithServices, 'self'>, right: Pick<RoomWithServices, 'self'>) =>
  ((idOf(left.self) ^ idOf(key)) >>> 0) - ((idOf(right.self) ^ idOf(key)) >>> 0)

describe('a distributed hash table', () => {
  it('stores values locally while no other member is present, for those that join later', async () => {
    const network = new InMemoryNetwork()
    const first = await join(network)
    expect(await first.dht.put('lesson', bytesOf('raft'))).toEqual([])
    const second = await join(network)
    await eventually(() => [first.peers.size, second.peers.size]).toEqual([1, 1])
    expect(await second.dht.get('lesson')).toEqual(bytesOf('raft'))
  })
  it('is encrypted in a room with a password, and ignores peers without it', async () => {
    const network = new InMemoryNetwork()
    const said: Uint8Array[] = []
    const overheard = (adapter: NetworkAdapter): NetworkAdapter => ({
      ...adapter,
      send: (to, bytes) => {
        said.push(bytes)
        return adapter.send(to, bytes)
      },
    })
    const joinWith = (password: number) => join(network, new Uint8Array(32).fill(password), overheard)
    const [first, second, stranger] = [await joinWith(1), await joinWith(1), await joinWith(2)]
    await eventually(() => [first.peers.size, second.peers.size]).toEqual([1, 1])
    const value = bytesOf('what only members may read')
    expect(await first.dht.put('lesson', value)).toEqual([second.self])
    expect(await second.dht.get('lesson')).toEqual(value)
    expect(await stranger.dht.get('lesson')).toBeNull()
    expect(said.length).toBeGreaterThan(2)
    expect(said.filter(bytes => Buffer.from(bytes).includes(Buffer.from(value)))).toEqual([])
  })
  it('reports whether the key or the value is too large', async () => {
    const [room] = (await meet(1)) as [RoomWithServices]
    const key = 'k'.repeat(dhtKeyBytesMax)
    const value = new Uint8Array(dhtValueBytesMax)
    await room.dht.put(key, value)
    expect(await room.dht.get(key)).toEqual(value)
    await expect(room.dht.put(`${key}k`, value)).rejects.toThrow('key: expected 1 to 128 bytes, got 129')
    await expect(room.dht.get('')).rejects.toThrow('key: expected 1 to 128 bytes, got 0')
    await expect(room.dht.get('\ud800')).rejects.toThrow('key: expected text') // half an emoji would crash the node
    await expect(room.dht.put(key, new Uint8Array(dhtValueBytesMax + 1))).rejects.toThrow(
      'value: expected at most 32768 bytes, got 32769',
    )
  })
})

/** Distributed hash tables that exchange their messages through the test. */
class Table {
  readonly #listeners = new Map<PeerId, (from: PeerId, message: Uint8Array) => void>()
  readonly #peers = new Map<PeerId, RoomPeer>()

  async seat(): Promise<{ self: PeerId; dht: DistributedHashTable }> {
    const self = peerIdOfKey(await generateKeyPair())
    const everyone = this.#peers
    everyone.set(self, {
      id: self,
      name: '',
      route: 'table',
      presence: null,
      isReachable: true,
      roundTripMs: 0,
      firstSeenMs: 0,
    })
    const dht = new DistributedHashTable({
      self,
      get peers() {
        return new Map([...everyone].filter(([id]) => id !== self))
      },
      on: () => () => {},
      discovery: 'online',
      onLeave: () => {},
      beforeLeave: () => {},
      channel: () => ({
        send: async (to, message) => queueMicrotask(() => this.#listeners.get(to)!(self, message)),
        onMessage: listener => {
          this.#listeners.set(self, listener)
          return () => {}
        },
      }),
    })
    return { self, dht }
  }

  /** Adds a hostile member, which answers each message as it likes. Returns how it sends others. */
  async seatLiar(respond: (message: Message<Kademlia>) => Uint8Array | null): Promise<{
    self: PeerId
    send(to: PeerId, message: Message<Kademlia>): void
  }> {
    const { self } = await this.seat()
    const send = (to: PeerId, message: Message<Kademlia>) => this.#listeners.get(to)!(self, encode(schema, message))
    this.#listeners.set(self, (from, bytes) => {
      const answered = respond(decode(schema, bytes, 'message'))
      if (answered !== null) queueMicrotask(() => this.#listeners.get(from)!(self, answered))
    })
    return { self, send }
  }
}

const schema = schemasOf(kademlia().schema).message

/** A member that knows nothing about any value, and names these peers. */
const knowsOnly =
  (...closestPeers: readonly PeerId[]) =>
  (message: Message<Kademlia>): Uint8Array | null =>
    message.type === 'findValue'
      ? encode(schema, {
          type: 'findValueReply',
          callId: message.callId,
          response: { copy: null, closestPeers },
        })
      : null

describe.concurrent('a distributed hash table with hostile members', () => {
  it("times out on a member that drops requests, and then returns the others' answer", async () => {
    const table = new Table()
    const keeper = await table.seat()
    await keeper.dht.put('lesson', bytesOf('raft'))
    const asker = await table.seat()
    await table.seatLiar(() => null)
    await expect(asker.dht.get('lesson', { timeoutMs: 300 })).rejects.toThrow('lookup: not within 300 ms')
    expect(await asker.dht.get('lesson')).toEqual(bytesOf('raft'))
  })
  it.each([
    ['nothing', new Uint8Array(0)],
    ['a length without its data', Uint8Array.of(255, 255, 255, 127)],
    ['malformed bytes', new Uint8Array(60_000).fill(3)],
  ])('skips a member that answers %s', async (_, nonsense) => {
    const table = new Table()
    const [asker, honest] = [await table.seat(), await table.seat()]
    await table.seatLiar(() => nonsense)
    expect(await asker.dht.put('lesson', bytesOf('raft'))).toEqual([honest.self])
    expect(await honest.dht.get('lesson')).toEqual(bytesOf('raft'))
  })
  it('does not wait for peers that a member invents', async () => {
    const table = new Table()
    const [asker, keeper] = [await table.seat(), await table.seat()]
    await table.seatLiar(knowsOnly(...Array.from({ length: 20 }, (_, index) => peerId(`invented ${index}`))))
    await keeper.dht.put('lesson', bytesOf('raft'))
    expect(await asker.dht.get('lesson', { timeoutMs: 1000 })).toEqual(bytesOf('raft'))
  })
  it('stores a bounded number of values', async () => {
    const table = new Table()
    const victim = await table.seat()
    const stored: boolean[] = []
    const { send } = await table.seatLiar(message => {
      if (message.type === 'storeReply') stored.push(message.response)
      return null
    })
    const version = { value: 'bGllcw', sequence: 1, signature: null }
    for (let callId = 0; callId <= valuesMax; callId++)
      send(victim.self, { type: 'store', version, lifetimeMs: 60_000, key: `${callId}`, callId })
    await eventually(() => stored).toEqual([...Array(valuesMax).fill(true), false])
  })
  it.each([0, 2 ** 52 - 2 ** 40, 2 ** 52, 2 ** 52 + 2 ** 41, uintMax])(
    'replaces a value with the sequence number %d',
    async sequence => {
      const table = new Table()
      const [keeper, writer] = [await table.seat(), await table.seat()]
      const { send } = await table.seatLiar(knowsOnly())
      const version = { value: 'cmFmdA', sequence, signature: null }
      send(keeper.self, { type: 'store', key: 'lesson', version, lifetimeMs: 60_000, callId: 1 })
      expect(await keeper.dht.get('lesson')).toEqual(bytesOf('raft'))
      await writer.dht.put('lesson', bytesOf('gossip'))
      expect(await keeper.dht.get('lesson')).toEqual(bytesOf('gossip'))
    },
  )
})
