// Guarantee: a member cannot impersonate another one, or get it blamed, by replaying or delaying its signed broadcasts.
// The test plays the role of gossipsub.

import { afterEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../../src/network/encoding/schema-codec.ts'
import { sessionsPerAuthorMax } from '../../../src/network/gossip/author-sessions.ts'
import { failureCheckIntervalMs } from '../../../src/network/gossip/broadcast.ts'
import type { BroadcastContent, BroadcastMessage } from '../../../src/network/gossip/broadcast-message.ts'
import { failureTimeoutMs, heartbeatIntervalMs } from '../../../src/network/gossip/failure-detector.ts'
import type { GossipListener, GossipNetwork } from '../../../src/network/gossip/gossipsub.ts'
import { untypedMessage } from '../../../src/network/messaging/channel-registry.ts'
import { roomMessage } from '../../../src/network/messaging/messages.ts'
import { InMemoryNetwork } from '../../../src/network/network-adapters/in-memory.ts'
import type { RoomLimits } from '../../../src/network/room/limits.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'

afterEach(leaveRooms)

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')]
const heartbeat = { type: 'heartbeat', presence: '' } as const

/** Ann is connected with none of the others. */
async function joinLargeRoom(others: readonly PeerId[], limits: Partial<RoomLimits> = {}) {
  vi.useFakeTimers()
  let listener!: GossipListener
  const published: Uint8Array[] = []
  const network = new InMemoryNetwork()
  const room = join(network, ann, {
    adapter: { ...network.adapter(ann), unconnectedPeers: () => others },
    limits,
    async openGossip(opened) {
      listener = opened
      const publish = async (bytes: Uint8Array) => void published.push(bytes)
      const ignored = { connected() {}, disconnected() {}, async close() {} }
      return { ...ignored, subscribers: () => new Set([eve]), publish } as unknown as GossipNetwork
    },
  })
  await vi.advanceTimersByTimeAsync(0)
  const hear = (author: PeerId, number: number, content: BroadcastContent) => {
    const bytes = encodeWithSchema(roomMessage, { ...content, session: 1, number, name: '', heard: [] })
    if (listener.shouldForward(author, bytes))
      listener.received(author, bytes, { firstFrom: author, duplicatesFrom: new Set() })
  }
  /** Eve passes on a broadcast of Bob. */
  const forward = (session: number, number: number, heard: number[] = []) => {
    const content = {
      type: 'broadcast',
      channel: '',
      bytes: encodeWithSchema(untypedMessage, Uint8Array.of(number)),
      name: '',
    } as const
    const bytes = encodeWithSchema(roomMessage, { ...content, session, number, heard })
    const isForwarded = listener.shouldForward(bob, bytes)
    if (isForwarded) listener.received(bob, bytes, { firstFrom: eve, duplicatesFrom: new Set() })
    return isForwarded
  }
  const nextHeartbeat = async () => {
    await vi.advanceTimersByTimeAsync(heartbeatIntervalMs)
    return decodeOrNull(roomMessage, published.at(-1)!, 'heartbeat') as BroadcastMessage
  }
  return { room, network, hear, forward, nextHeartbeat }
}

it('duplicates are not charged to their author', async () => {
  const { room, hear } = await joinLargeRoom([bob], { messageBurstMax: 100 })
  const numbers = Array.from({ length: 101 }, (_, number) => number)
  for (const number of numbers) {
    hear(bob, number, heartbeat)
    await vi.advanceTimersByTimeAsync(1)
  }
  for (const number of numbers) hear(bob, number, heartbeat)
  expect([...room.peers.keys()]).toEqual([bob])
})

it("a replay from before a reload does not stop us from acknowledging the author's current session", async () => {
  const { forward, nextHeartbeat } = await joinLargeRoom([bob])
  const [earlier, current] = [1, 2]
  forward(current, 0)
  forward(earlier, 0)
  expect((await nextHeartbeat()).heard).toContain(current)
})

it('replays from many earlier sessions neither hide nor duplicate current broadcasts', async () => {
  const { room, forward, nextHeartbeat } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...message))
  const heard = [(await nextHeartbeat()).session]
  const current = sessionsPerAuthorMax
  forward(current, 0, heard)
  for (let earlier = 0; earlier < current; earlier++) forward(earlier, 9)
  forward(current, 1)
  forward(current, 0, heard)
  expect(received).toEqual([0, 1])
})

it('replays from before we joined are not delivered, and do not get their author banned', async () => {
  const { room, forward, nextHeartbeat } = await joinLargeRoom([bob], { messageBurstMax: 100 })
  const events: (number | string)[] = []
  room.on('broadcast', ({ message }) => events.push(...message))
  room.on('peer-ban', ({ peer }) => events.push(peer))
  const heard = [(await nextHeartbeat()).session]
  const forwarded = Array.from({ length: 200 }, (_, number) => forward(1, number))
  await vi.advanceTimersByTimeAsync(1) // The author's account refills.
  forward(1, 200, heard)
  expect(events).toEqual([200])
  expect(forwarded.filter(Boolean)).toHaveLength(100)
})

it('delayed broadcasts neither keep a departed member listed nor bring it back', async () => {
  const { room, forward, nextHeartbeat } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...message))
  forward(1, 0, [(await nextHeartbeat()).session])
  forward(1, 9)
  await vi.advanceTimersByTimeAsync(failureTimeoutMs - 1000)
  forward(1, 1)
  await vi.advanceTimersByTimeAsync(1000 + failureCheckIntervalMs)
  expect(room.peers.has(bob)).toBe(false)
  forward(1, 2)
  expect(room.peers.has(bob)).toBe(false)
  expect(received).toEqual([0, 9, 1])
})

it("a delayed heartbeat does not roll back its author's presence", async () => {
  const { room, hear } = await joinLargeRoom([bob])
  hear(bob, 0, heartbeat)
  hear(bob, 3, { type: 'broadcast', channel: '', bytes: new Uint8Array(0) })
  for (const number of [2, 1]) hear(bob, number, { ...heartbeat, presence: `${number}` })
  expect(room.peers.get(bob)!.presence).toBe(2)
})

it('a burst of delayed broadcasts does not get their author banned', async () => {
  const { room, hear, forward } = await joinLargeRoom([bob], { messagesPerSecondMax: 10, messageBurstMax: 100 })
  hear(bob, 0, heartbeat)
  const forwarded = Array.from({ length: 200 }, (_, index) => forward(1, index + 1)).filter(Boolean)
  expect(forwarded).toHaveLength(99)
  await vi.advanceTimersByTimeAsync(100)
  hear(bob, 201, { type: 'heartbeat', presence: '"back"' })
  expect(room.peers.get(bob)?.presence).toBe('back')
})

it('the first broadcast of a member that is banned on arrival is not delivered', async () => {
  const { room, hear } = await joinLargeRoom([bob, eve])
  const authors: PeerId[] = []
  room.on('peer-join', ({ id }) => id === eve && room.ban(id, 'not on the list'))
  room.on('broadcast', ({ from }) => authors.push(from))
  for (const author of [eve, bob])
    hear(author, 1, { type: 'broadcast', channel: '', bytes: encodeWithSchema(untypedMessage, 'hello') })
  expect(authors).toEqual([bob])
})

it('a member known only through gossip gets its route as soon as it connects', async () => {
  const { room, network, hear } = await joinLargeRoom([bob])
  hear(bob, 1, heartbeat)
  expect(room.peers.get(bob)?.route).toBe('others')
  network.adapter(bob).open({ receive() {}, peersChanged() {} })
  await vi.advanceTimersByTimeAsync(0)
  expect(room.peers.get(bob)?.route).toBe('link')
})

it("a stale connection from before a reload does not hide the new page's broadcasts", async () => {
  const { room, network, forward, nextHeartbeat } = await joinLargeRoom([eve])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...message))
  join(network, bob)
  const heard = [(await nextHeartbeat()).session]
  expect(room.peers.get(bob)?.route).toBe('link')
  forward(2, 0, heard)
  expect(received).toEqual([0])
})

/** Bob's first session has proven itself. Returns the later `peer-leave` and `peer-join` events. */
async function watchBob() {
  const { room, forward, nextHeartbeat } = await joinLargeRoom([bob])
  const heard = [(await nextHeartbeat()).session]
  forward(1, 0, heard)
  const events: string[] = []
  for (const name of ['peer-leave', 'peer-join'] as const) room.on(name, () => events.push(name))
  await vi.advanceTimersByTimeAsync(1)
  return { events, forward, heard }
}

it('a reload is reported once, whatever is replayed from other sessions', async () => {
  const { events, forward, heard } = await watchBob()
  forward(9, 0)
  expect(events).toEqual([])
  for (const number of [1, 2]) for (const session of [2, 1]) forward(session, number, heard)
  expect(events).toEqual(['peer-leave', 'peer-join'])
})

it('a broadcast that is delayed until its author has reloaded and connected is dropped', async () => {
  const { room, network, forward, nextHeartbeat } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(...message))
  forward(1, 0, [(await nextHeartbeat()).session])
  await vi.advanceTimersByTimeAsync(1)
  join(network, bob)
  await vi.advanceTimersByTimeAsync(1)
  forward(1, 1)
  expect(received).toEqual([0])
})
