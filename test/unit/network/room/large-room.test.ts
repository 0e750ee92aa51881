// Tests connections, delivery and failure detection in rooms that are too large for a full mesh.

// @module-tag full

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import { generateKeyPair } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { largeRoomNeighborsMax } from '../../../../src/network/connections/topology.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { decodeBroadcast } from '../../../../src/network/messaging/gossip/broadcast-message.ts'
import type { BroadcastCopies } from '../../../../src/network/messaging/gossip/gossipsub.ts'
import { MemberTable } from '../../../../src/network/messaging/gossip/member-table.ts'
import { roomMessage } from '../../../../src/network/messaging/messages.ts'
import type { RoomOptions } from '../../../../src/network/room/room.ts'
import { fullMeshNeighborsMax } from '../../../../src/network/transport/network-adapter.ts'
import { eventually } from '../eventually.ts'
import { advanceTimeUntil, advanceTimeUntilSettled, longSimulation } from '../simulated-time.ts'
import { join, leaveRooms } from './in-memory-rooms.ts'
import { enter, enterWithKey, type Guest, leaveLargeRooms, PartialMeshNetwork } from './large-in-memory-rooms.ts'

// All members share one thread. In real time, a busy machine has delays that would decide the outcome.
beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  vi.useRealTimers()
  await leaveLargeRooms()
})

const large = 30

const seen = (all: readonly Guest[]) => all.map(({ room }) => room.peers.size)
const linksOf = ({ room }: Guest) =>
  [...room.peers.values()].filter(({ route }) => route === 'memory').map(({ id }) => id)
const farFrom = ({ room }: Guest) => [...room.peers.values()].find(({ route }) => route === 'others')!.id

async function enterLarge(place = new PartialMeshNetwork(), options: Partial<RoomOptions> = {}): Promise<Guest[]> {
  const all = await enter(place, large, options)
  await advanceTimeUntil(() => seen(all).every(count => count === large - 1))
  return all
}

/** Until each of them sees one member fewer. */
async function msUntilMissed(rest: readonly Guest[]): Promise<number> {
  const begunMs = performance.now()
  await advanceTimeUntil(() => seen(rest).every(count => count === large - 2))
  return performance.now() - begunMs
}

describe('a room of thirty', longSimulation, () => {
  it('receives the broadcasts that a member has awaited just before it leaves', async () => {
    const [{ room }, ...rest] = (await enterLarge()) as [Guest, ...Guest[]]
    for (const number of [1, 2]) await room.broadcast(Uint8Array.of(number))
    await room.leave()
    await advanceTimeUntil(() => rest.every(({ broadcasts }) => broadcasts.length === 2))
  })
  it('everyone sees everyone by name with at most eight connections, and receives a broadcast once', async () => {
    const all = await enterLarge()
    for (const guest of all) {
      expect(linksOf(guest).length).toBeLessThanOrEqual(largeRoomNeighborsMax)
      expect(new Set([...guest.room.peers.values()].map(({ name }) => name)).size).toBe(large - 1)
    }
    for (const [number, { room }] of all.entries()) await room.broadcast(Uint8Array.of(number))
    for (const { room, broadcasts } of all) {
      const expected = all.flatMap((other, number) => (other.room === room ? [] : [`${other.room.self} ${number}`]))
      await eventually(() => broadcasts.toSorted()).toEqual(expected.sort())
    }
    await all[0]!.room.broadcast(Uint8Array.of(100)) // a duplicate would have arrived by now
    for (const { broadcasts } of all.slice(1)) await eventually(() => broadcasts.length).toBe(large)
  })
  it('a channel broadcast reaches everyone once, with its author', async () => {
    const all = await enterLarge()
    const received: string[] = []
    for (const { room } of all) room.channel('x').onMessage((from, bytes) => received.push(`${from} ${bytes}`))
    await all[3]!.room.channel('x').broadcast(Uint8Array.of(9))
    await eventually(() => received.length).toBe(large - 1)
    expect(new Set(received)).toEqual(new Set([`${all[3]!.room.self} 9`]))
  })
  it('a broadcast travels over a sparse mesh, and each member knows which neighbors sent it', async () => {
    const all = await enterLarge()
    const hasMesh = (guest: Guest) =>
      Boolean(guest.gossip?.meshNeighbors().size) && linksOf(guest).every(id => guest.gossip!.subscribers().has(id))
    await advanceTimeUntil(() => all.every(hasMesh))
    const copies = new Map<PeerId, BroadcastCopies & { author: PeerId }>()
    for (const guest of all)
      guest.onGossip = (author, bytes, senders) => {
        if (decodeBroadcast(bytes)?.type === 'broadcast') copies.set(guest.room.self, { ...senders, author })
      }
    await all[0]!.room.broadcast(Uint8Array.of(1))
    await eventually(() => copies.size).toBe(large - 1)
    await eventually(() => [...copies.values()].some(({ duplicatesFrom }) => duplicatesFrom.size > 0)).toBe(true)
    for (const { room, gossip } of all.slice(1)) {
      const { author, firstFrom, duplicatesFrom } = copies.get(room.self)!
      expect(author).toBe(all[0]!.room.self)
      expect(duplicatesFrom).not.toContain(firstFrom)
      const others = [...room.peers.keys()]
      expect(others).toEqual(expect.arrayContaining([firstFrom, ...duplicatesFrom, ...gossip!.meshNeighbors()]))
      expect(gossip!.meshNeighbors().size).toBeLessThan(others.length)
    }
  })
  it('a message to an unconnected peer opens a connection, and only that peer receives it', async () => {
    const [first, ...rest] = (await enterLarge()) as [Guest, ...Guest[]]
    const far = farFrom(first)
    const other = rest.find(({ room }) => room.self === far)!.room
    const received: string[] = []
    other.on('message', ({ from, message }) => received.push(`${from} ${message}`))
    other.channel('echo').onRequest(bytes => bytes)
    await first.room.send(far, Uint8Array.of(5))
    expect(await first.room.channel('echo').request(far, Uint8Array.of(6))).toEqual(Uint8Array.of(6))
    expect(received).toEqual([`${first.room.self} 5`])
    expect(first.room.peers.get(far)?.route).toBe('memory')
  })
  it('non-neighbors detect a departure sooner than silence, with no false positives', async () => {
    const [first, ...rest] = (await enterLarge()) as [Guest, ...Guest[]]
    const left: string[] = []
    for (const { room } of rest) room.on('peer-leave', ({ id }) => left.push(id))
    await advanceTimeUntilSettled(first.room.leave())
    expect(await msUntilMissed(rest)).toBeLessThan(6000)
    expect(new Set(left)).toEqual(new Set([first.room.self]))
  })
  it('silence between two neighbors affects no other member', async () => {
    const place = new PartialMeshNetwork()
    const all = await enterLarge(place)
    const ends = [all[0]!.room.self, linksOf(all[0]!)[0]!] as const
    const affected = new Set<PeerId>()
    for (const { room } of all) {
      room.on('peer-leave', () => affected.add(room.self))
      room.on('peer-change', ({ isReachable }) => isReachable || affected.add(room.self))
    }
    place.breakLinks(link => ends.every(end => link.includes(end)))
    const untilMs = performance.now() + 30_000
    await advanceTimeUntil(() => performance.now() > untilMs)
    expect(affected).toEqual(new Set(ends))
  })
})

it('a room of thirteen never loads gossipsub', async () => {
  const all = await enter(new PartialMeshNetwork(), fullMeshNeighborsMax + 1)
  await eventually(() => seen(all)).toEqual(all.map(() => fullMeshNeighborsMax))
  await all[0]!.room.broadcast(Uint8Array.of(1))
  await eventually(() => all.slice(1).map(({ broadcasts }) => broadcasts.length)).toEqual(
    Array(fullMeshNeighborsMax).fill(1),
  )
  expect(all.map(({ gossips }) => gossips)).toEqual(Array(fullMeshNeighborsMax + 1).fill(0))
})

it('broadcasts above the limit are dropped, and their author stays', longSimulation, async () => {
  // Everybody verifies each broadcast within the limit.
  const size = fullMeshNeighborsMax + 2
  const all = await enter(new PartialMeshNetwork(), size, {
    limits: { messagesPerSecondMax: 10, messageBurstMax: 200 },
  })
  await advanceTimeUntil(() => seen(all).every(count => count === size - 1))
  const [first, ...rest] = all as [Guest, ...Guest[]]
  const onBanned = vi.fn()
  for (const { room } of rest) room.on('peer-ban', onBanned)
  for (let number = 0; number < 1000; number++) void first.room.broadcast(new Uint8Array(1))
  await advanceTimeUntil(() => rest.every(({ broadcasts }) => broadcasts.length > 100))
  first.room.setPresence('later') // If it is over the limit too, a digest repairs it.
  await advanceTimeUntil(() => rest.every(({ room }) => room.peers.get(first.room.self)?.presence === 'later'))
  expect(onBanned).not.toHaveBeenCalled()
  for (const { broadcasts } of rest) expect(broadcasts.length).toBeLessThan(400)
})

it('a connection is kept for a member that only sends messages over it', async () => {
  const network = new InMemoryNetwork()
  const keepConnected = vi.fn(() => true)
  const ann = join(network, peerId('ann'), { adapter: { ...network.adapter(peerId('ann')), keepConnected } })
  const bob = join(network, peerId('bob'))
  onTestFinished(leaveRooms)
  await advanceTimeUntil(() => bob.peers.size === 1)
  await bob.send(ann.self, Uint8Array.of(1))
  await bob.channel('votes').send(ann.self, 1)
  await vi.advanceTimersByTimeAsync(1)
  expect(keepConnected.mock.calls).toEqual([[bob.self], [bob.self]])
})

it('a quick reload is reported to neighbors and to the others, before the next broadcast', longSimulation, async () => {
  const [place, key] = [new PartialMeshNetwork(), await generateKeyPair()]
  const others = [...(await enter(place, fullMeshNeighborsMax + 3))]
  const before = enterWithKey(place, key)
  await advanceTimeUntil(() => seen([before, ...others]).every(count => count === others.length))
  expect(linksOf(before).length).toBeLessThan(others.length)
  const events = others.map(({ room }) => {
    const names: string[] = []
    for (const name of ['peer-leave', 'peer-join', 'broadcast'] as const) room.on(name, () => names.push(name))
    return names
  })
  await before.room.leave()
  const { room } = enterWithKey(place, key)
  await advanceTimeUntil(() => room.peers.size === others.length)
  await room.broadcast(Uint8Array.of(1))
  await advanceTimeUntil(() => events.every(names => names.includes('broadcast')))
  expect(events).toEqual(others.map(() => ['peer-leave', 'peer-join', 'broadcast']))
})

it('a member is not dropped over a suspicion that it never got to see', longSimulation, async () => {
  const place = new PartialMeshNetwork()
  const received = vi.spyOn(MemberTable.prototype, 'receive')
  onTestFinished(() => received.mockRestore())
  const adapters = vi.spyOn(place, 'adapter')
  const all = await enter(place, fullMeshNeighborsMax + 2)
  await advanceTimeUntil(() => seen(all).every(count => count === all.length - 1))
  const bob = all[0]!
  const adapterOfEve = adapters.mock.results.find(({ value }) => value.self === linksOf(bob)[0])!.value
  const [peer, left] = [farFrom(bob), vi.fn()]
  bob.room.on('peer-leave', left)
  for (let number = 0; number < 8; number++) {
    const entry = (received.mock.contexts[0] as MemberTable).get(peer)!
    const suspicion = {
      type: 'membership',
      message: { type: 'entries', entries: [{ ...entry, status: 'departed' }] },
    } as const
    adapterOfEve.send(bob.room.self, encodeWithSchema(roomMessage, suspicion))
    const nextMs = performance.now() + 3000
    await advanceTimeUntil(() => performance.now() > nextMs)
  }
  expect(left).not.toHaveBeenCalled()
})
