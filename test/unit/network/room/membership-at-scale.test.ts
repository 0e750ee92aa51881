// Large rooms with the whole network stack on a virtual clock. `npm run bench membership` prints the measured figures.

// @module-tag ci

import { createHash } from 'node:crypto'
import { describe, expect, it, vi } from 'vitest'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { CommonJoinOptions } from '../../../../src/network/app/join/join-room.ts'
import { unsentBytesMax } from '../../../../src/network/base/limits/unsent-bytes.ts'
import { largeRoomNeighborsMax, neighborsOf } from '../../../../src/network/connections/topology.ts'
import { MemberTable } from '../../../../src/network/messaging/gossip/member-table.ts'
import { ownerKey } from '../../../../src/network/room/roster/owner-key.ts'
import { isEndurance } from '../../../support/tiers.ts'
import { SimulatedClass, type SimulatedPage } from './simulated-class.ts'

// All peers share one thread, so each signature is verified once for all of them.
vi.mock(import('../../../../src/network/base/identity/ed25519-key-pair.ts'), async importOriginal => {
  const original = await importOriginal()
  const results = new Map<string, Promise<boolean>>()
  const isSignedBy: typeof original.isSignedBy = (peer, bytes, signature) => {
    const key = peer + Buffer.concat([signature, bytes]).toString('latin1')
    if (!results.has(key)) results.set(key, original.isSignedBy(peer, bytes, signature))
    return results.get(key)!
  }
  return { ...original, isSignedBy }
})

const benchmarkSizes = process.env.TABSWARM_ROOM_SIZES?.split(',').map(Number)
const timeout = 3_600_000

type Pages = readonly SimulatedPage[]

class Hall extends SimulatedClass {
  /** The subject of every `peer-leave` event, on any page. */
  readonly leaves: PeerId[] = []

  get all(): Pages {
    return [...this.pages]
  }

  async enter(index: number, options?: CommonJoinOptions): Promise<SimulatedPage> {
    const seed = new Uint8Array(createHash('sha256').update(`${index}`).digest())
    const page = await this.join(seed, `Student ${index}`, options)
    page.room.on('peer-leave', ({ id }) => this.leaves.push(id))
    return page
  }

  /** Returns the seconds that it took, and fails if they exceed the limit. */
  async within(secondsMax: number, condition: () => boolean): Promise<number> {
    let elapsedMs = 0
    for (; !condition() && elapsedMs < 1000 * secondsMax; elapsedMs += 100) await this.clock.advance(100)
    expect(condition(), `${condition} within ${secondsMax} s`).toBe(true)
    return elapsedMs / 1000
  }

  partition(side: Pages): void {
    this.webRtc.partitioned = new Set(side.map(({ computer }) => computer))
    this.relay.network.partition(side.map(({ room }) => room.self))
  }

  /** The first page broadcasts. Returns the seconds until each of the others has the message. */
  async broadcastAmong([author, ...others]: Pages): Promise<number> {
    const received: PeerId[] = []
    const stops = others.map(({ room }) => room.on('broadcast', () => received.push(room.self)))
    void author!.room.broadcast('hello')
    const seconds = await this.within(5, () => received.length >= others.length)
    await this.clock.advance(2000)
    expect(received.sort()).toEqual(others.map(({ room }) => room.self).sort())
    for (const stop of stops) stop()
    return seconds
  }
}

async function openHall(size: number, { isRelayed = false, isOwned = false } = {}): Promise<Hall> {
  const [hall, key] = [new Hall('relay'), ownerKey()]
  if (isRelayed) vi.stubGlobal('RTCPeerConnection', undefined)
  const first = await hall.enter(0, isOwned ? { owner: key } : {})
  first.room.roster?.setAdmission('open')
  for (let index = 1; index < size; index++) await hall.enter(index, isOwned ? { owner: key.id } : {})
  await hall.within(60, () => reachOnlyEachOther(hall.all))
  await hall.clock.advance(80_000) // The connections that the final topology does not need are released.
  expect(hall.leaves).toEqual([])
  return hall
}

function reachOnlyEachOther(pages: Pages): boolean {
  const ids = new Set(pages.map(({ room }) => room.self))
  return pages.every(({ room }) => {
    const reachable = [...room.peers.values()].filter(({ isReachable }) => isReachable)
    return reachable.length === ids.size - 1 && reachable.every(({ id }) => ids.has(id))
  })
}

const listOnlyEachOther = (pages: Pages): boolean =>
  pages.every(({ room }) => room.peers.size === pages.length - 1) && reachOnlyEachOther(pages)

const areNeighbors = (one: SimulatedPage, other: SimulatedPage): boolean =>
  (one.room.peers.get(other.room.self)?.route ?? 'others') !== 'others'

// Filling a room takes much of the time, so all the measurements share one.
it.each(benchmarkSizes ?? (isEndurance ? [16, 64] : [16]))(
  'a room of %i meets its targets',
  { timeout },
  async size => {
    const hall = await openHall(size)
    const { all, clock, webRtc } = hall
    const report = (what: string, value: number, unit = 's') =>
      benchmarkSizes && process.stdout.write(`${size} peers: ${what}: ${value.toFixed(1)} ${unit}\n`)

    webRtc.sentBytes.clear()
    await clock.advance(40_000)
    const idleBytesPerSecond = Math.max(...webRtc.sentBytes.values()) / 40
    report('the busiest idle peer sends', idleBytesPerSecond, 'B/s')
    expect(webRtc.sentBytes.size).toBe(size)
    expect(idleBytesPerSecond).toBeLessThan(500)
    report('a broadcast reaches everyone', await hall.broadcastAmong(all))

    // The first table to receive a message reports a departure that has not happened.
    const receive = vi.spyOn(MemberTable.prototype, 'receive')
    await hall.within(10, () => receive.mock.contexts.length > 0)
    const table = receive.mock.contexts[0] as MemberTable
    receive.mockRestore()
    const victim = all.findLast(({ room }) => table.isNeighbor(room.self))!.room.self
    table.mark(victim, 'departed')
    report('a false suspicion is refuted', await hall.within(2, () => table.get(victim)!.status === 'alive'))
    await clock.advance(5000)
    expect(reachOnlyEachOther(all)).toBe(true)

    const halves = [all.slice(0, size / 2), all.slice(size / 2)]
    for (const seconds of [25, 70]) {
      expect(hall.leaves).toEqual([])
      hall.partition(halves[0]!)
      await clock.advance(1000 * seconds)
      expect(halves.map(seconds > 45 ? listOnlyEachOther : reachOnlyEachOther)).toEqual([true, true])
      hall.partition([])
      report(`convergence after a partition of ${seconds} s`, await hall.within(10, () => reachOnlyEachOther(all)))
      await hall.broadcastAmong(all)
      await clock.advance(15_000)
    }

    const [vanished, rest] = [all.slice(0, size / 3), all.slice(size / 3)]
    for (const page of vanished) hall.setOnline(page, false)
    const leftRest = new Set<PeerId>()
    for (const { room } of rest) room.on('peer-leave', ({ id }) => leftRest.add(id))
    const vanishedMs = performance.now()
    report('a vanished third is unreachable', await hall.within(20, () => reachOnlyEachOther(rest)))
    await hall.broadcastAmong(rest)
    await hall.within(45, () => listOnlyEachOther(rest))
    report('a vanished third has left', (performance.now() - vanishedMs) / 1000)
    expect(leftRest.size).toBe(vanished.length)
  },
)

it('a crowd opens few links, and its members hear of several newcomers at a time', { timeout }, async () => {
  const size = 32
  const hall = new Hall('relay')
  const connected = vi.spyOn(MemberTable.prototype, 'connected')
  const receive = vi.spyOn(MemberTable.prototype, 'receive')
  for (let index = 0; index < size; index++) {
    await hall.enter(index)
    await hall.clock.advance(100)
  }
  await hall.within(3, () => reachOnlyEachOther(hall.all))
  await hall.clock.advance(3000)
  expect(connected.mock.calls.length / size).toBeLessThan(1.5 * largeRoomNeighborsMax)
  expect(receive.mock.calls.filter(([, { type }]) => type === 'entries').length / size).toBeLessThan(size)
  expect(hall.leaves).toEqual([])
})

describe.each(isEndurance ? [16, 64] : [16])('in a room of %i', { timeout }, size => {
  it('a blackout of 30 s makes nobody leave, and presence catches up', async () => {
    const hall = await openHall(size)
    const [sleeper, ...rest] = hall.all as [SimulatedPage, ...Pages]
    hall.setOnline(sleeper, false)
    await hall.clock.advance(15_000)
    expect([[sleeper], rest].map(reachOnlyEachOther)).toEqual([true, true])
    for (const { room } of hall.all) room.setPresence(room.self)
    await hall.clock.advance(15_000)
    hall.setOnline(sleeper, true)
    await hall.within(10, () => reachOnlyEachOther(hall.all))
    await hall.within(1, () =>
      hall.all.every(({ room }) => [...room.peers.values()].every(peer => peer.presence === peer.id)),
    )
    await hall.clock.advance(50_000)
    expect(hall.leaves).toEqual([])
  })

  it('a restart of the relay that carries every link makes nobody leave', async () => {
    const hall = await openHall(size, { isRelayed: true })
    hall.relay.restart()
    await hall.clock.advance(60_000)
    expect(hall.leaves).toEqual([])
    expect(reachOnlyEachOther(hall.all)).toBe(true)
    await hall.broadcastAmong(hall.all)
  })

  it('only the newcomer announces itself, and its goodbye is noticed quickly', async () => {
    const hall = await openHall(size)
    const receive = vi.spyOn(MemberTable.prototype, 'receive')
    const joinedMs = Date.now()
    const newcomer = await hall.enter(size)
    await hall.within(5, () => reachOnlyEachOther(hall.all))
    await hall.broadcastAmong(hall.all.toReversed())
    await hall.clock.advance(30_000)
    const entries = receive.mock.calls.flatMap(([, message]) => ('entries' in message ? message.entries : []))
    const changes = entries.filter(
      ({ announcement, status }) => announcement.incarnation >= joinedMs || status !== 'alive',
    )
    expect(new Set(changes.map(({ announcement }) => announcement.member))).toEqual(new Set([newcomer.room.self]))
    await hall.leave(newcomer)
    await hall.within(4, () => listOnlyEachOther(hall.all))
    expect(hall.leaves).toEqual(Array(size).fill(newcomer.room.self))
  })

  it('a newcomer lists everyone within half a second, and no links open but its own', async () => {
    const hall = await openHall(size)
    const connected = vi.spyOn(MemberTable.prototype, 'connected')
    const { room } = await hall.enter(size)
    await hall.within(0.5, () => room.peers.size === size)
    await hall.within(1, () => reachOnlyEachOther(hall.all))
    await hall.clock.advance(30_000)
    const neighbors = neighborsOf(room.self, room.peers.keys())
    const others = connected.mock.calls.map(([peer]) => peer).filter(peer => peer !== room.self)
    expect(new Set(others)).toEqual(neighbors)
  })

  it('a member that vanishes with all of its neighbors is noticed', async () => {
    const hall = await openHall(size)
    const orphan = hall.all[0]!
    const rest = hall.all.filter(page => page !== orphan && !areNeighbors(orphan, page))
    for (const page of hall.all) if (!rest.includes(page)) hall.setStalled(page, true) // The relay still lists them.
    await hall.within(25, () => reachOnlyEachOther(rest))
    await hall.within(45, () => listOnlyEachOther(rest))
  })

  it('a member that goes offline and returns is listed again', async () => {
    const hall = await openHall(size)
    const [page, ...rest] = hall.all as [SimulatedPage, ...Pages]
    page.room.disconnect()
    await hall.within(4, () => [[page], rest].every(listOnlyEachOther))
    page.room.reconnect()
    await hall.within(10, () => reachOnlyEachOther(hall.all))
    await hall.broadcastAmong(hall.all)
  })

  it('an idle stream outlives its connection, but fails once the other end has dropped it', async () => {
    const hall = await openHall(size)
    const [reader, ...rest] = hall.all as [SimulatedPage, ...Pages]
    const writer = rest.find(page => !areNeighbors(reader, page))!
    const failed = vi.fn()
    reader.room.on('stream', ({ readable }) => void readable.getReader().read().catch(failed))
    writer.room.stream(reader.room.self, { name: 'idle' })
    await hall.within(5, () => areNeighbors(reader, writer))
    await hall.within(70, () => !areNeighbors(reader, writer))
    expect(failed).not.toHaveBeenCalled()
    hall.setOnline(writer, false) // Its goodbyes are lost.
    writer.room.disconnect()
    await hall.clock.advance(1000)
    hall.setOnline(writer, true)
    writer.room.reconnect()
    await hall.within(20, () => failed.mock.calls.length > 0 && reachOnlyEachOther(hall.all))
  })

  it('everyone drops a member that the owner removes', async () => {
    const hall = await openHall(size, { isOwned: true })
    const rest = hall.all.slice(0, -1)
    rest[0]!.room.roster!.remove(hall.all.at(-1)!.room.self)
    await hall.within(2, () => listOnlyEachOther(rest))
    await hall.broadcastAmong(rest.toReversed())
  })
})

it('a member finds new neighbors when a partition takes all of its own', { timeout }, async () => {
  const hall = await openHall(24)
  const orphan = hall.all[0]!
  const rest = hall.all.filter(page => !areNeighbors(orphan, page))
  hall.partition(rest)
  await hall.clock.advance(20_000)
  expect(reachOnlyEachOther(rest)).toBe(true)
})

it('gossip keeps only non-transient broadcasts for an unreachable member', { timeout }, async () => {
  const hall = await openHall(14)
  const [sleeper, ...rest] = hall.all as [SimulatedPage, ...Pages]
  const channelOf = ({ room }: SimulatedPage) =>
    room.channel<never, never, string>('moves', { isTransient: move => move === 'transient' })
  const received = new Set<string>()
  channelOf(sleeper).onMessage((_, move) => received.add(move))
  hall.setStalled(sleeper, true)
  await hall.within(15, () => reachOnlyEachOther(rest))
  for (const page of rest) for (const move of ['transient', 'kept']) void channelOf(page).broadcast(move)
  await hall.clock.advance(10_000) // Gossipsub offers a message to its neighbors for a few seconds.
  hall.setStalled(sleeper, false)
  await hall.within(10, () => reachOnlyEachOther(hall.all))
  await hall.clock.advance(2000)
  expect([...received]).toEqual(['kept'])
})

it('gossip neither waits for an unreachable neighbor nor overflows its session', {
  timeout,
  tags: ['full'],
}, async () => {
  const hall = await openHall(14)
  const author = hall.all[0]!
  const sleeper = hall.all.find(page => areNeighbors(author, page))!
  hall.setStalled(sleeper, true)
  await hall.within(10, () => !author.room.peers.get(sleeper.room.self)!.isReachable)
  const startMs = performance.now()
  for (let sentBytes = 0; sentBytes <= unsentBytesMax; sentBytes += 250_000)
    await hall.clock.advanceUntilSettled(author.room.broadcast(new Uint8Array(250_000)))
  expect(performance.now() - startMs).toBeLessThan(10_000)
  hall.setStalled(sleeper, false)
  await hall.within(10, () => reachOnlyEachOther(hall.all))
  expect(hall.leaves).toEqual([])
})
