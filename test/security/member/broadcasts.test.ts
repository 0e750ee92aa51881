// Guarantee: a member cannot impersonate another one, or get it blamed, by replaying or delaying its signed broadcasts.
// The test plays the role of gossipsub.

import { afterEach, expect, it, vi } from 'vitest'
import type { PeerId } from '../../../src/engine/core/ids.ts'
import { encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { untypedMessage } from '../../../src/network/messaging/channel-registry.ts'
import { sessionsPerAuthorMax } from '../../../src/network/messaging/gossip/author-sessions.ts'
import { suspicionTimeoutMs } from '../../../src/network/messaging/gossip/failure-detector.ts'
import { bob, cleo, eve, joinLargeRoom } from '../../unit/network/messaging/gossip/scripted-gossip.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'

afterEach(leaveRooms)

const profile = { type: 'profile', presence: '' } as const

it('duplicates are not charged to their author', async () => {
  const { room, hear } = await joinLargeRoom([bob], { messageBurstMax: 100 })
  const numbers = Array.from({ length: 101 }, (_, number) => number)
  for (const number of numbers) {
    hear(bob, number, profile)
    await vi.advanceTimersByTimeAsync(1)
  }
  for (const number of numbers) hear(bob, number, profile)
  expect([...room.peers.keys()]).toEqual([eve, bob])
})

it("a replay from before a reload does not stop us from acknowledging the author's current session", async () => {
  const { forward, announce, nextNewcomers } = await joinLargeRoom([bob])
  const [earlier, current] = [1, 2]
  forward(current, 0)
  forward(earlier, 0)
  for (const session of [earlier, current, earlier]) await announce({ session, incarnation: session })
  expect(await nextNewcomers()).toContain(current)
})

it('replays from many earlier sessions neither hide nor duplicate current broadcasts', async () => {
  const { room, forward, proof } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...(message as Uint8Array)))
  const current = sessionsPerAuthorMax
  forward(current, 0, proof)
  for (let earlier = 0; earlier < current; earlier++) forward(earlier, 9)
  forward(current, 1)
  forward(current, 0, proof)
  expect(received).toEqual([0, 1])
})

it('replays from before we joined are not delivered, and do not get their author banned', async () => {
  const { room, forward, proof } = await joinLargeRoom([bob], { messageBurstMax: 100 })
  const events: (number | string)[] = []
  room.on('broadcast', ({ message }) => events.push(...(message as Uint8Array)))
  room.on('peer-ban', ({ peer }) => events.push(peer))
  const forwarded = Array.from({ length: 200 }, (_, number) => forward(1, number))
  await vi.advanceTimersByTimeAsync(1) // The author's account refills.
  forward(1, 200, proof)
  expect(events).toEqual([200])
  expect(forwarded.filter(Boolean)).toHaveLength(100)
})

it('delayed broadcasts neither keep a departed member listed nor bring it back', async () => {
  const { room, announce, forward, proof } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...(message as Uint8Array)))
  forward(1, 0, proof)
  forward(1, 9)
  await announce({}, 'departed')
  await vi.advanceTimersByTimeAsync(suspicionTimeoutMs - 1000)
  forward(1, 1)
  await vi.advanceTimersByTimeAsync(1000)
  expect(room.peers.has(bob)).toBe(false)
  for (const number of [2, 10]) forward(1, number)
  expect(room.peers.has(bob)).toBe(false)
  expect(received).toEqual([0, 9, 1])
})

it("a delayed profile does not roll back its author's presence", async () => {
  const { room, hear } = await joinLargeRoom([bob])
  hear(bob, 0, profile)
  hear(bob, 3, { type: 'broadcast', channel: '', bytes: new Uint8Array(0), isTransient: false })
  for (const number of [2, 1]) hear(bob, number, { ...profile, presence: `${number}` })
  expect(room.peers.get(bob)!.presence).toBe(2)
})

it('replayed announcements neither revert a name nor bring a member back', async () => {
  const { room, announce, sentEntriesOf } = await joinLargeRoom([bob])
  for (const incarnation of [2, 1]) await announce({ incarnation, name: `${incarnation}` })
  expect(room.peers.get(bob)?.name).toBe('2')
  await announce({ incarnation: 2 }, 'departed')
  await vi.advanceTimersByTimeAsync(120_000)
  for (const incarnation of [1, 2]) await announce({ incarnation })
  expect(room.peers.has(bob)).toBe(false)
  expect(sentEntriesOf(bob).at(-1)?.status).toBe('departed')
})

it('a burst of delayed broadcasts does not get their author banned', async () => {
  const { room, hear, forward } = await joinLargeRoom([bob], { messagesPerSecondMax: 10, messageBurstMax: 100 })
  hear(bob, 0, profile)
  const forwarded = Array.from({ length: 200 }, (_, index) => forward(1, index + 1)).filter(Boolean)
  expect(forwarded).toHaveLength(99)
  await vi.advanceTimersByTimeAsync(100)
  hear(bob, 201, { type: 'profile', presence: '"back"' })
  expect(room.peers.get(bob)?.presence).toBe('back')
})

it('the first broadcast of a member that is banned on arrival is not delivered', async () => {
  const { room, hear } = await joinLargeRoom([bob, cleo])
  const authors: PeerId[] = []
  room.on('peer-join', ({ id }) => id === cleo && room.ban(id, 'not on the list'))
  room.on('broadcast', ({ from }) => authors.push(from))
  for (const author of [cleo, bob])
    hear(author, 1, {
      type: 'broadcast',
      channel: '',
      bytes: encodeWithSchema(untypedMessage, 'hello'),
      isTransient: false,
    })
  expect(authors).toEqual([bob])
})

it('a member known only through gossip gets its route as soon as it connects', async () => {
  const { room, network, hear } = await joinLargeRoom([bob])
  hear(bob, 1, profile)
  expect(room.peers.get(bob)?.route).toBe('others')
  network.adapter(bob).open({ receive() {}, peersChanged() {} })
  await vi.advanceTimersByTimeAsync(0)
  expect(room.peers.get(bob)?.route).toBe('link')
})

it("a stale connection from before a reload does not hide the new page's broadcasts", async () => {
  const { room, network, forward, proof } = await joinLargeRoom([cleo])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...(message as Uint8Array)))
  join(network, bob)
  await vi.advanceTimersByTimeAsync(1)
  expect(room.peers.get(bob)?.route).toBe('link')
  forward(2, 0, proof)
  expect(received).toEqual([0])
})

/** Bob's first session has proven itself. Returns the later `peer-leave` and `peer-join` events. */
async function watchBob() {
  const { room, forward, proof } = await joinLargeRoom([bob])
  forward(1, 0, proof)
  const events: string[] = []
  for (const name of ['peer-leave', 'peer-join'] as const) room.on(name, () => events.push(name))
  await vi.advanceTimersByTimeAsync(1)
  return { events, forward, proof }
}

it('a reload is reported once, whatever is replayed from other sessions', async () => {
  const { events, forward, proof } = await watchBob()
  forward(9, 0)
  expect(events).toEqual([])
  for (const number of [1, 2]) for (const session of [2, 1]) forward(session, number, proof)
  expect(events).toEqual(['peer-leave', 'peer-join'])
})

it('a broadcast that is delayed until its author has reloaded and connected is dropped', async () => {
  const { room, network, forward, proof } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...(message as Uint8Array)))
  forward(1, 0, proof)
  await vi.advanceTimersByTimeAsync(1)
  join(network, bob)
  await vi.advanceTimersByTimeAsync(1)
  forward(1, 1)
  expect(received).toEqual([0])
})
