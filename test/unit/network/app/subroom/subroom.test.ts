// Subrooms under injected faults. The tests of rooms and adapters also run on a subroom without any.

// @module-tag ci

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { text } from '../../../../../src/engine/core/schema.ts'
import { ActiveFaults, type SubroomFault } from '../../../../../src/network/app/subroom/active-faults.ts'
import { Subroom } from '../../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { RequestError } from '../../../../../src/network/messaging/request-response.ts'
import type { Room } from '../../../../../src/network/room/room.ts'
import { join, leaveRooms } from '../../room/in-memory-rooms.ts'
import { enter, leaveLargeRooms, PartialMeshNetwork } from '../../room/large-in-memory-rooms.ts'
import { advanceTimeUntil, longSimulation, advanceTimeUntilSettled as settle } from '../../simulated-time.ts'

const ann = peerId('ann')
const bob = peerId('bob')
const cyd = peerId('cyd')
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
let network: InMemoryNetwork

beforeEach(() => {
  vi.useFakeTimers()
  network = new InMemoryNetwork()
})
afterEach(async () => {
  await leaveRooms()
  await leaveLargeRooms()
})

/** A member that answers everything, and logs what reaches it. */
class Member {
  readonly id: PeerId
  readonly room: Room
  readonly subroom: Subroom
  readonly reliable
  readonly transient
  readonly records
  readonly received: { readonly from: PeerId; readonly value: unknown }[] = []
  readonly events: string[] = []

  constructor(room: Room, faults: readonly SubroomFault[] = [], name = 'test') {
    this.id = room.self
    this.room = room
    this.subroom = new Subroom(room, name, { faults: new ActiveFaults(faults) })
    this.reliable = this.subroom.channel('reliable')
    this.transient = this.subroom.channel('transient', { isTransient: () => true })
    this.records = this.subroom.records('notes', text)
    const log = (from: PeerId, value: unknown) => this.received.push({ from, value })
    this.reliable.onMessage(log)
    this.transient.onMessage(log)
    this.reliable.onRequest((value, { from }) => log(from, value))
    this.subroom.on('stream', ({ from, name }) => log(from, name))
    this.subroom.on('peer-join', ({ id }) => this.events.push(`+${id}`))
    this.subroom.on('peer-leave', ({ id }) => this.events.push(`-${id}`))
  }

  get values(): unknown[] {
    return this.received.map(({ value }) => value)
  }
}

async function open<const Ids extends readonly PeerId[]>(...ids: Ids) {
  const rooms = ids.map(id => join(network, id))
  await wait(100)
  const members = rooms.map(room => new Member(room))
  await wait(100)
  return members as { [Index in keyof Ids]: Member }
}

function apply(members: readonly Member[], ...faults: readonly SubroomFault[]): void {
  for (const { subroom } of members) subroom.update({ faults: new ActiveFaults(faults) })
}

const idsOf = (members: readonly Member[]) => members.map(({ id }) => id)
const cut = { type: 'cut', from: ann, to: bob } as const

describe('a partition', longSimulation, () => {
  it.each([
    { size: 4, splitOff: 2 },
    { size: 20, splitOff: 10 },
    // The larger side broadcasts through the parent room's gossip, and the smaller one has few links of its own.
    { size: 20, splitOff: 3 },
  ])('of $splitOff of $size members leaks no message, record, request or stream', async ({ size, splitOff }) => {
    const guests = await enter(new PartialMeshNetwork(), size)
    await advanceTimeUntil(() => guests.every(({ room }) => room.peers.size === size - 1))
    await wait(3000)
    expect(guests.every(({ gossips }) => gossips > 0)).toBe(size > 13)
    const all = guests.map(({ room }) => new Member(room))
    const sides = [all.slice(splitOff), all.slice(0, splitOff)]
    apply(all, { type: 'partition', groups: sides.map(idsOf) })

    for (const member of all) {
      member.records.publish('record')
      void member.reliable.broadcast('broadcast')
    }
    await wait(5000)
    for (const side of sides)
      for (const { records } of side) expect([...records.all.keys()].sort()).toEqual(idsOf(side).sort())

    // These come second, because they open links that the records above must not depend on.
    const refusals: string[] = []
    for (const { id, reliable, subroom } of all)
      for (const to of idsOf(all).filter(other => other !== id)) {
        void reliable.send(to, 'message')
        reliable
          .request(to, 'request')
          .catch(error => refusals.push(error instanceof RequestError ? error.outcome : 'other'))
        if (subroom.peers.has(to)) subroom.stream(to, { name: 'stream' })
        else expect(() => subroom.stream(to, { name: 'stream' })).toThrow('is not in the room')
      }
    await wait(12_000)
    expect(refusals).toEqual(Array(2 * splitOff * (size - splitOff)).fill('refused'))
    for (const side of sides)
      for (const { id, received, records, room } of side) {
        const others = idsOf(side).filter(other => other !== id)
        const expected = others.flatMap(from =>
          ['broadcast', 'message', 'request', 'stream'].map(it => `${from} ${it}`),
        )
        expect(received.map(({ from, value }) => `${from} ${value}`).sort()).toEqual(expected.sort())
        expect([records.all.size, room.peers.size]).toEqual([side.length, size - 1])
      }

    apply(all)
    await wait(2000)
    expect(all.map(({ records, subroom }) => [records.all.size, subroom.peers.size])).toEqual(
      Array(size).fill([size, size - 1]),
    )
  })

  it('stops everything from a member that has not heard of it', async () => {
    const [unaware, other] = await open(ann, bob)
    apply([other], { type: 'partition', groups: [[ann], [bob]] })
    unaware.records.publish('record')
    void unaware.reliable.send(bob, 'message')
    void unaware.reliable.broadcast('broadcast')
    unaware.subroom.stream(bob, { name: 'stream' })
    await expect(settle(unaware.reliable.request(bob, 'request'))).rejects.toMatchObject({ outcome: 'refused' })
    await wait(12_000)
    expect([other.received, other.records.all.size]).toEqual([[], 0])
  })

  it('puts a latecomer on the first side, which passes on the records from before the partition', async () => {
    const members = await open(ann, bob)
    const partition = { type: 'partition', groups: [[ann], [bob]] } as const
    members[1].records.publish('before')
    await wait(100)
    apply(members, partition)
    members[1].records.publish('after')
    const room = join(network, cyd)
    await wait(100)
    const late = new Member(room, [partition])
    await wait(100)
    expect([[...late.subroom.peers.keys()], late.records.get(bob)]).toEqual([[ann], 'before'])
    expect([...members, late].map(({ subroom }) => subroom.isConnected)).toEqual([true, false, true])
  })
})

describe('a cut', () => {
  it('ends the session at both ends, with its requests and streams, and leaves the parent room alone', async () => {
    const members = await open(ann, bob)
    const [one, other] = members
    const aborted = vi.fn()
    other.subroom.channel('slow').onRequest((_, { signal }) => new Promise(() => (signal.onabort = aborted)))
    const request = one.subroom.channel('slow').request(bob, null)
    const { closed } = one.subroom.stream(bob, { name: 'file' }).getWriter()
    await wait(100)
    apply(members, cut)
    await expect(request).rejects.toMatchObject({ outcome: 'unknown' })
    await expect(closed).rejects.toThrow('the connection to bob was lost')
    expect([aborted.mock.calls.length, one.room.peers.has(bob)]).toEqual([1, true])
    apply(members, cut, { ...cut, type: 'mend' })
    await wait(100)
    expect([one.events, other.events]).toEqual([
      ['-bob', '+bob'],
      ['-ann', '+ann'],
    ])
  })

  it('lets records through by way of a third member', async () => {
    const members = await open(ann, bob, cyd)
    apply(members, cut)
    members[0].records.publish('hello')
    await wait(100)
    expect(members[1].records.get(ann)).toBe('hello')
  })

  it('loses nothing that is sent by the end that heals first', async () => {
    const members = await open(ann, bob)
    const [early, late] = members
    apply(members, cut)
    apply([early])
    void early.reliable.send(bob, 'message')
    const request = early.reliable.request(bob, 'request')
    await wait(1000)
    expect(late.values).toEqual([])
    apply([late])
    await settle(request)
    expect(late.values).toEqual(['message', 'request'])
  })

  it('also restarts the session at an end that never heard of it', async () => {
    const [one, other] = await open(ann, bob)
    apply([one], cut)
    apply([one])
    await wait(100)
    expect([one.events, other.events]).toEqual([
      ['-bob', '+bob'],
      ['-ann', '+ann'],
    ])
  })
})

it('a crashed member is cut off from everyone until it restarts', async () => {
  const members = await open(ann, bob, cyd)
  const crash = { type: 'crash', node: ann, disk: 'synced' } as const
  apply(members, crash)
  expect(members.map(({ subroom }) => subroom.peers.size)).toEqual([0, 1, 1])
  apply(members, crash, { type: 'restart', node: ann })
  expect(members.map(({ subroom }) => subroom.peers.size)).toEqual([2, 2, 2])
})

describe('a member that opens the subroom again', () => {
  const crashed = { faults: new ActiveFaults([{ type: 'crash', node: bob, disk: 'synced' }]) }
  const admitted = { faults: ActiveFaults.none, isMember: () => true }

  describe.each([
    ['a crash', crashed],
    ['a time outside it', { isMember: (peer: PeerId) => peer !== bob }],
  ])('after %s', (_, rules) => {
    it.each([
      { when: 'before it opens', admittedMs: 0, openedMs: 100 },
      { when: 'as it opens', admittedMs: 100, openedMs: 100 },
      { when: 'after it has opened', admittedMs: 200, openedMs: 100 },
    ])('keeps its first session and loses nothing if it is admitted $when', async ({ admittedMs, openedMs }) => {
      const [one, old] = await open(ann, bob)
      one.subroom.channel('slow').onRequest(() => new Promise(resolve => setTimeout(resolve, 500, 'answer')))
      one.subroom.update(rules)
      await old.subroom.leave()
      setTimeout(() => one.subroom.update(admitted), admittedMs)
      await wait(openedMs)
      const reopened = new Member(old.room)
      void reopened.reliable.send(ann, 'first')
      const response = reopened.subroom.channel('slow').request(ann, null).catch(String)
      await wait(200)
      void one.reliable.send(bob, 'welcome')
      expect(await settle(response)).toBe('answer')
      expect([one.events, reopened.events]).toEqual([['-bob', '+bob'], []])
      expect([one.values, reopened.values]).toEqual([['first'], ['welcome']])
    })
  })

  it('notices a later cut that it missed, although the other end had nothing to say before', async () => {
    const [one, old] = await open(ann, bob)
    one.subroom.update(crashed)
    await old.subroom.leave()
    one.subroom.update(admitted)
    await wait(100)
    const reopened = new Member(old.room)
    await wait(100)
    expect(reopened.events).toEqual([])
    apply([one], cut)
    apply([one])
    await wait(100)
    expect(reopened.events).toEqual(['-ann', '+ann'])
  })
})

describe('a delay', () => {
  it('holds back one direction, in order, and adds to the round trip', async () => {
    const members = await open(ann, bob)
    const [one, other] = members
    apply(members, { type: 'delay', from: ann, to: bob, lowMs: 500, highMs: 700 })
    for (const value of [1, 2, 3]) void one.reliable.send(bob, value)
    void other.reliable.send(ann, 'back')
    await wait(499)
    expect([one.values, other.values]).toEqual([['back'], []])
    await wait(202)
    expect([other.values, other.subroom.peers.get(ann)?.roundTripMs]).toEqual([[1, 2, 3], 600])
  })

  it('applies to a request and to its response', async () => {
    const members = await open(ann, bob)
    apply(members, { type: 'delay', from: null, to: null, lowMs: 300, highMs: 300 })
    const startMs = performance.now()
    expect(await settle(members[0].reliable.request(bob, 1).then(() => performance.now() - startMs))).toBe(600)
  })

  it('releases what it holds when the network heals', async () => {
    const members = await open(ann, bob)
    apply(members, { type: 'delay', from: null, to: null, lowMs: 2 ** 40, highMs: 2 ** 40 })
    void members[0].reliable.send(bob, 'late')
    await wait(60_000)
    expect(members[1].values).toEqual([])
    apply(members)
    expect(members[1].values).toEqual(['late'])
  })

  it('ends the session rather than hold back data without bound', async () => {
    const members = await open(ann, bob)
    apply(members, { type: 'delay', from: ann, to: bob, lowMs: 60_000, highMs: 60_000 })
    const send = async (count: number) => {
      for (let sent = 0; sent < count; sent++) await members[0].reliable.send(bob, new Uint8Array(200_000))
      await wait(100)
      return members.map(({ events }) => events.join())
    }
    expect(await send(45)).toEqual(['', ''])
    expect(await send(5)).toEqual(['-bob,+bob', '-ann,+ann'])
  })
})

it('loss drops transient messages, and only delays reliable ones', async () => {
  const members = await open(ann, bob)
  const [one, other] = members
  apply(members, { type: 'loss', from: null, to: null, perMille: 1000 })
  for (const value of [1, 2, 3]) {
    void one.transient.send(bob, 'lost')
    void one.reliable.send(bob, value)
  }
  await wait(1000)
  expect(other.values).toEqual([])
  await wait(10_000)
  expect(other.values).toEqual([1, 2, 3])
})

it('subrooms of one room share no channel or record with each other, or with the room', async () => {
  const [one, other] = await open(ann, bob)
  const neighbor = new Member(other.room, [], 'another')
  const inRoom = vi.fn()
  other.room.channel('reliable').onMessage(inRoom)
  one.records.publish('record')
  void one.reliable.broadcast('broadcast')
  await wait(6000)
  expect([other.values, other.records.get(ann)]).toEqual([['broadcast'], 'record'])
  expect([neighbor.values, neighbor.records.all.size, other.room.records('notes', text).all.size]).toEqual([[], 0, 0])
  expect(inRoom).not.toHaveBeenCalled()
})

it('a peer that is no member can neither send to a subroom nor read its records', async () => {
  const [member, outsider] = await open(ann, bob)
  member.subroom.update({ isMember: peer => peer !== bob })
  member.records.publish('record')
  void outsider.reliable.send(ann, 'message')
  await wait(12_000)
  expect([member.values, outsider.records.all.size]).toEqual([[], 0])
})
