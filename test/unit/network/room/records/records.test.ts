// Records reach every member and converge on each author's latest value.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { bytesOf, int, text } from '../../../../../src/engine/core/schema.ts'
import { decodeOrNull } from '../../../../../src/network/base/encoding/schema-codec.ts'
import type { RoomNetworkAdapter } from '../../../../../src/network/connections/sessions/room-network-adapter.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { roomMessage } from '../../../../../src/network/messaging/messages.ts'
import { reconcileIntervalMs, recordsMessage } from '../../../../../src/network/room/record-replication.ts'
import {
  absentBytesMax,
  ownerAuthor,
  RecordStore,
  recordBytesMax,
} from '../../../../../src/network/room/records/store.ts'
import { SimulatedLinks } from '../../connections/sessions/simulated-links.ts'
import { delayed } from '../../discovery/delayed-adapter.ts'
import { advanceTimeUntilSettled } from '../../simulated-time.ts'
import { join, leaveRooms } from '../in-memory-rooms.ts'

const [ann, bob, cleo, dan] = ['ann', 'bob', 'cleo', 'dan'].map(peerId) as [PeerId, PeerId, PeerId, PeerId]
const settle = () => vi.advanceTimersByTimeAsync(200)
let network: InMemoryNetwork

beforeEach(() => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
})
afterEach(leaveRooms)

const motto = (id: PeerId, adapter: RoomNetworkAdapter = network.adapter(id)) => {
  const room = join(network, id, { adapter })
  return { room, records: room.records('motto', text) }
}

it('pushes a change to everyone and tells subscribers', async () => {
  const [first, second] = [motto(ann), motto(bob)]
  const authors: PeerId[] = []
  second.records.subscribe(author => authors.push(author))
  await settle()
  first.records.publish('hello')
  expect(first.records.get(ann)).toBe('hello')
  await settle()
  expect([...second.records.all]).toEqual([[ann, 'hello']])
  expect(authors).toEqual([ann])
})

it('works as an external store, with an unbound subscribe and a stable snapshot', () => {
  const { records } = motto(ann)
  const { subscribe } = records
  const snapshots = [records.all]
  subscribe(() => snapshots.push(records.all))
  records.publish('hello')
  expect(snapshots.map(snapshot => [...snapshot.values()])).toEqual([[], ['hello']])
  expect(records.all).toBe(snapshots[1])
})

it('reaches a newcomer after its author has left, through a member that never opened the topic', async () => {
  const author = motto(ann)
  join(network, bob)
  author.records.publish('hello')
  await settle()
  await author.room.leave()
  const newcomer = motto(cleo)
  await settle()
  expect(newcomer.records.get(ann)).toBe('hello')
})

it.each([
  ['is still queued', 0],
  ['is being signed', 30],
])('sends a record that %s when its author leaves', async (_, waitMs) => {
  const sign = () => new Promise<Uint8Array>(resolve => setTimeout(resolve, 50, new Uint8Array()))
  const recordStore = new RecordStore({ self: ann, roomId: '', signer: { sign, verify: () => true } })
  const [author, { records }] = [join(network, ann, { recordStore }), motto(bob)]
  await settle()
  author.records('motto', text).publish('goodbye')
  if (waitMs > 0) await vi.advanceTimersByTimeAsync(waitMs)
  void author.leave()
  expect([author.signal.aborted, author.peers.size]).toEqual([true, 0])
  await settle()
  expect(records.get(ann)).toBe('goodbye')
})

it('spreads hop by hop along a chain of links', async () => {
  const chain = [ann, bob, cleo, dan]
  const peers = chain.map((id, index) => {
    const inner = network.adapter(id)
    const linked = (peers: readonly PeerId[]) => peers.filter(peer => Math.abs(chain.indexOf(peer) - index) === 1)
    return motto(id, {
      ...inner,
      open: ({ receive, peersChanged }) => inner.open({ receive, peersChanged: all => peersChanged(linked(all)) }),
    })
  })
  await settle()
  peers[0]!.records.publish('hello')
  await settle()
  expect(peers[3]!.room.peers.has(ann)).toBe(false)
  expect(peers[3]!.records.get(ann)).toBe('hello')
})

it('does not announce a record to the neighbors that announced it', async () => {
  motto(ann).records.publish('hello')
  motto(bob)
  await settle()
  const inner = network.adapter(cleo)
  const sent: string[] = []
  const newcomer = motto(cleo, {
    ...inner,
    send(to, bytes) {
      const frame = decodeOrNull(roomMessage, bytes, 'room')
      if (frame?.type === 'background') sent.push(decodeOrNull(recordsMessage, frame.bytes, 'records')!.type)
      return inner.send(to, bytes)
    },
  })
  await settle()
  expect([newcomer.records.get(ann), sent]).toEqual(['hello', ['want']])
})

it('coalesces a burst of changes', async () => {
  const [first, second] = [motto(ann), motto(bob)]
  const changed = vi.fn()
  second.records.subscribe(changed)
  await settle()
  for (let count = 1; count <= 100; count++) {
    first.records.publish(`${count}`)
    await vi.advanceTimersByTimeAsync(1)
  }
  await settle()
  expect(second.records.get(ann)).toBe('100')
  expect(changed.mock.calls.length).toBeLessThan(10)
})

it('repairs a lost push by comparing digests', async () => {
  const inner = network.adapter(ann)
  let isLossy = false
  const [first, second] = [
    motto(ann, { ...inner, send: (to, bytes) => (isLossy ? undefined : inner.send(to, bytes)) }),
    motto(bob),
  ]
  await settle()
  isLossy = true
  first.records.publish('hello')
  await settle()
  isLossy = false
  expect(second.records.get(ann)).toBeUndefined()
  await vi.advanceTimersByTimeAsync(reconcileIntervalMs)
  expect(second.records.get(ann)).toBe('hello')
})

it('fetches a record only once when the round trip takes seconds', async () => {
  const links = new SimulatedLinks()
  links.delayMs = (from, to) => ([from, to].includes(ann) ? 800 : 700)
  const holders = [ann, bob].map(id => motto(id, links.adapter(id)))
  holders[0]!.records.publish('hello')
  await vi.advanceTimersByTimeAsync(10_000)
  const recordStore = new RecordStore({ self: cleo, roomId: '' })
  const receive = vi.spyOn(recordStore, 'receive')
  const newcomer = join(network, cleo, { adapter: links.adapter(cleo), recordStore })
  await vi.advanceTimersByTimeAsync(10_000)
  expect(receive).toHaveBeenCalledTimes(1)
  await advanceTimeUntilSettled(Promise.all([newcomer.leave(), ...holders.map(({ room }) => room.leave())]))
})

it('asks the author for a record that a neighbor announced but never sent', async () => {
  const inner = network.adapter(bob)
  motto(bob, {
    ...inner,
    send: (to, bytes) => (Buffer.from(bytes).includes('hello') ? undefined : inner.send(to, bytes)),
  })
  motto(ann, delayed(network.adapter(ann), 20)).records.publish('hello')
  await settle()
  const newcomer = motto(cleo)
  await settle()
  expect(newcomer.records.get(ann)).toBeUndefined()
  await vi.advanceTimersByTimeAsync(reconcileIntervalMs / 2)
  expect(newcomer.records.get(ann)).toBe('hello')
})

it('asks another holder for a record as soon as the link to the first one closes', async () => {
  const inner = network.adapter(bob)
  const silent = motto(bob, {
    ...inner,
    send: (to, bytes) => (to === cleo && Buffer.from(bytes).includes('hello') ? undefined : inner.send(to, bytes)),
  })
  motto(dan, delayed(network.adapter(dan), 20))
  const author = motto(ann)
  author.records.publish('hello')
  await settle()
  await author.room.leave()
  const newcomer = motto(cleo)
  await settle()
  expect(newcomer.records.get(ann)).toBeUndefined()
  await silent.room.leave()
  await settle()
  expect(newcomer.records.get(ann)).toBe('hello')
})

it('gives an author its record back after a reload', async () => {
  const before = motto(ann)
  motto(bob)
  before.records.publish('before')
  await settle()
  await before.room.leave()
  await settle()
  const after = motto(ann)
  await settle()
  expect(after.records.get(ann)).toBe('before')
})

it('continues above earlier versions after a reload, even if the clock went back', async () => {
  const [before, other] = [motto(ann), motto(bob)]
  before.records.publish('before')
  await settle()
  await before.room.leave()
  await settle()
  vi.setSystemTime(Date.now() - 3_600_000)
  const after = motto(ann)
  after.records.publish('after')
  await settle()
  expect([after.records.get(ann), other.records.get(ann)]).toEqual(['after', 'after'])
})

it("accepts an update that the owner's fast device published while this one was asleep", async () => {
  const name = { author: ownerAuthor, topic: 'agenda' }
  const signature = new Uint8Array()
  const store = new RecordStore({ self: ann, roomId: '', signer: { sign: () => signature, verify: () => true } })
  store.publish(name, Uint8Array.of(1))
  vi.setSystemTime(Date.now() + 3_600_000) // The monotonic clock stands still.
  await store.receive({ ...name, version: Date.now() + 60_000, value: Uint8Array.of(2), signature }, 30_000)
  expect(store.get(name)!.value).toEqual(Uint8Array.of(2))
})

it('breaks a tie between equal versions the same way in any order', async () => {
  const name = { author: ann, topic: 'motto' }
  const twins = [1, 2].map(byte => ({ ...name, version: 7, value: Uint8Array.of(byte), signature: new Uint8Array() }))
  const winners = [twins, twins.toReversed()].map(async order => {
    const store = new RecordStore({ self: bob, roomId: '' })
    for (const twin of order) await store.receive(twin)
    return store.get(name)!.value
  })
  expect(await winners[0]).toEqual(await winners[1])
})

it('hides a value that does not match the schema, and refuses to publish one', async () => {
  const [first, second] = [motto(ann), motto(bob)]
  first.records.publish('hello')
  await settle()
  const numbers = second.room.records('motto', int)
  expect(numbers.all.size).toBe(0)
  expect(() => numbers.publish('hello' as never)).toThrow('motto')
})

it('limits the size of a record and of all records of one author', () => {
  const room = join(network, ann)
  const publish = (topic: string, length: number) =>
    room.records(topic, bytesOf(2 * recordBytesMax)).publish(new Uint8Array(length))
  const largest = recordBytesMax - 3 // The length prefix takes three bytes.
  expect(() => publish('0', largest + 1)).toThrow('share a file instead')
  for (const topic of '012345') publish(topic, largest)
  expect(() => publish('6', largest)).toThrow('reuse a topic')
  publish('5', largest)
})

it('evicts the oldest records of absent authors, and does not fetch them again', async () => {
  const store = new RecordStore({ self: ann, roomId: '' })
  const value = new Uint8Array(recordBytesMax)
  store.isPresent = () => true
  for (let version = 1; version <= 60; version++)
    await store.receive({ author: peerId(`peer${version}`), topic: 'large', version, value, signature: value })
  const [oldest] = store.all()
  store.isPresent = () => false
  store.evict()
  const kept = store.all()
  expect(kept.length * recordBytesMax).toBeLessThan(absentBytesMax + recordBytesMax)
  expect(kept.at(-1)!.version).toBe(60)
  expect(store.get(oldest!)).toBeUndefined()
  expect(store.wants(oldest!)).toBe(false)
})
