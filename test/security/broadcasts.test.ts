// Goal: a member of a large room cannot make others lose a third one. Method: a room whose gossip the test delivers, and simulated
// time.

import { afterEach, expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../src/network/encoding/schema-codec.ts'
import { rememberedAuthorsMax, sessionsPerAuthorMax } from '../../src/network/gossip/author-sessions.ts'
import { failureCheckIntervalMs } from '../../src/network/gossip/broadcast.ts'
import type { BroadcastContent, BroadcastMessage } from '../../src/network/gossip/broadcast-message.ts'
import {
  failureTimeoutMs,
  heartbeatIntervalMs,
  probeDelayMs,
  suspicionRate,
  suspicionTimeoutMs,
} from '../../src/network/gossip/failure-detector.ts'
import type { GossipListener, GossipNetwork } from '../../src/network/gossip/gossipsub.ts'
import { untypedMessage } from '../../src/network/messaging/channel-registry.ts'
import { nameBytesMax, payloadBytesMax, type RoomMessage, roomMessage } from '../../src/network/messaging/messages.ts'
import { InMemoryNetwork } from '../../src/network/network-adapters/in-memory.ts'
import { adapterMessageBytesMax, adapterPeersMax } from '../../src/network/network-adapters/network-adapter.ts'
import { unheardCheckIntervalMs } from '../../src/network/room/eclipse-protection.ts'
import { type RoomLimits, reloadRate } from '../../src/network/room/limits.ts'
import { join, leaveRooms } from '../unit/network/room/in-memory-rooms.ts'

afterEach(leaveRooms)

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')]
const heartbeat = { type: 'heartbeat', presence: '' } as const

/** Ann is connected with none of the others. */
async function joinLargeRoom(others: readonly PeerId[], limits: Partial<RoomLimits> = {}) {
  vi.useFakeTimers()
  let listener!: GossipListener
  const published: Uint8Array[] = []
  const network = new InMemoryNetwork()
  const keepConnected = vi.fn((_peer: PeerId) => true)
  const room = join(network, ann, {
    adapter: { ...network.adapter(ann), unconnectedPeers: () => others, keepConnected },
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
    if (listener.shouldForward(author, bytes, author))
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
    const isForwarded = listener.shouldForward(bob, bytes, eve)
    if (isForwarded) listener.received(bob, bytes, { firstFrom: eve, duplicatesFrom: new Set() })
    return isForwarded
  }
  const nextHeartbeat = async () => {
    await vi.advanceTimersByTimeAsync(heartbeatIntervalMs)
    return decodeOrNull(roomMessage, published.at(-1)!, 'heartbeat') as BroadcastMessage
  }
  return { room, network, hear, forward, nextHeartbeat, listener, keepConnected }
}

it('a newcomer connects with a member from whose heartbeats others have displaced its session', async () => {
  const { room, hear, listener, keepConnected } = await joinLargeRoom([bob, eve])
  for (let number = 0; number * heartbeatIntervalMs < 2 * unheardCheckIntervalMs; number++) {
    hear(eve, number, heartbeat)
    const bytes = encodeWithSchema(roomMessage, { ...heartbeat, session: 1, number, name: '', heard: [] })
    listener.received(bob, bytes, { firstFrom: eve, duplicatesFrom: new Set() })
    await vi.advanceTimersByTimeAsync(heartbeatIntervalMs)
  }
  expect(room.peers.has(bob)).toBe(true)
  expect(keepConnected.mock.calls).toEqual([[bob]])
})

it('broadcasts that somebody repeats do not count against the rate of their author', async () => {
  const { room, hear } = await joinLargeRoom([bob], { messageBurstMax: 100 })
  const numbers = Array.from({ length: 101 }, (_, number) => number)
  for (const number of numbers) {
    hear(bob, number, heartbeat)
    await vi.advanceTimersByTimeAsync(1)
  }
  for (const number of numbers) hear(bob, number, heartbeat)
  expect([...room.peers.keys()]).toEqual([bob])
})

it('a member that reports all others as failed, without telling them, removes only a few', async () => {
  const others = memberIds(30)
  const { room, hear } = await joinLargeRoom([eve, ...others])
  for (const peer of others) hear(peer, 0, heartbeat)
  for (const [number, peer] of others.entries()) hear(eve, number, { type: 'suspect', peer })
  await vi.advanceTimersByTimeAsync(probeDelayMs + suspicionTimeoutMs + failureCheckIntervalMs)
  expect(others.filter(peer => !room.peers.has(peer))).toHaveLength(suspicionRate.capacity)
})

it('a broadcast from before a reload, repeated, does not take from its author the proof that those of others are new', async () => {
  const { forward, nextHeartbeat } = await joinLargeRoom([bob])
  const [earlier, current] = [1, 2]
  forward(current, 0)
  forward(earlier, 0)
  expect((await nextHeartbeat()).heard).toContain(current)
})

it('heartbeats of ids that have left do not take from a newcomer the proof that broadcasts are new', async () => {
  const { forward, hear, nextHeartbeat } = await joinLargeRoom([bob])
  const session = 7
  forward(session, 0)
  for (const departed of memberIds(adapterPeersMax)) hear(departed, 0, heartbeat)
  const { heard } = await nextHeartbeat()
  expect(heard).toHaveLength(adapterPeersMax)
  expect(heard).toContain(session)
})

it('broadcasts of many earlier page loads, repeated, neither hide nor double those of the current one', async () => {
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

it('broadcasts from before a page joined, repeated, neither get their author banned nor hide its new ones', async () => {
  const { room, forward, nextHeartbeat } = await joinLargeRoom([bob], { messageBurstMax: 100 })
  const events: (number | string)[] = []
  room.on('broadcast', ({ message }) => events.push(...message))
  room.on('peer-ban', ({ peer }) => events.push(peer))
  const heard = [(await nextHeartbeat()).session]
  const forwarded = Array.from({ length: 200 }, (_, number) => forward(1, number))
  forward(1, 200, heard)
  expect(events).toEqual([200])
  expect(forwarded.filter(Boolean)).toHaveLength(100)
})

it('broadcasts that somebody has held back neither keep a member that has left, nor bring it back', async () => {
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

it('a heartbeat that somebody has held back does not give its author an earlier presence', async () => {
  const { room, hear } = await joinLargeRoom([bob])
  hear(bob, 0, heartbeat)
  hear(bob, 3, { type: 'broadcast', channel: '', bytes: new Uint8Array(0) })
  for (const number of [2, 1]) hear(bob, number, { ...heartbeat, presence: `${number}` })
  expect(room.peers.get(bob)!.presence).toBe(2)
})

it('a neighbour that floods a newcomer while it loads gossipsub does not make it deaf to the others', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const receive = vi.fn()
  const gossip = { connected() {}, disconnected() {}, receive, close: async () => {} } as unknown as GossipNetwork
  join(network, ann, { openGossip: () => new Promise(resolve => setTimeout(resolve, 100, gossip)) })
  for (const [neighbour, chunkCount] of [[eve, 1000] as const, [bob, 2] as const]) {
    const adapter = network.adapter(neighbour)
    adapter.open({ receive: () => {}, peersChanged: () => {} })
    const send = (message: RoomMessage) => adapter.send(ann, encodeWithSchema(roomMessage, message))
    send({ type: 'hello', name: '', presence: '', session: 0, number: 0, expectsReply: true })
    for (let count = 0; count < chunkCount; count++)
      send({ type: 'gossip', isFirst: count === 0, bytes: Uint8Array.of(0) })
    await vi.advanceTimersByTimeAsync(10)
  }
  await vi.advanceTimersByTimeAsync(100)
  expect(receive.mock.calls.filter(([from]) => from === bob)).toHaveLength(2)
  expect(receive.mock.calls.length).toBeLessThan(300)
})

it('broadcasts that somebody has held back, and passes on at once, do not get their author banned', async () => {
  const { room, hear, forward } = await joinLargeRoom([bob], { messagesPerSecondMax: 10, messageBurstMax: 100 })
  hear(bob, 0, heartbeat)
  const forwarded = Array.from({ length: 200 }, (_, index) => forward(1, index + 1)).filter(Boolean)
  expect(forwarded).toHaveLength(100)
  hear(bob, 201, { type: 'heartbeat', presence: '"back"' })
  expect(room.peers.get(bob)?.presence).toBe('back')
})

it('the sessions that others name leave room for the largest broadcast', () => {
  const heartbeatOf = (session: number) =>
    encodeWithSchema(roomMessage, { ...heartbeat, session, number: 0, name: '', heard: [] })
  expect(decodeOrNull(roomMessage, heartbeatOf(2 ** 32), 'heartbeat')).toBeNull()
  const longest = 'x'.repeat(nameBytesMax)
  const { session } = decodeOrNull(roomMessage, heartbeatOf(2 ** 32 - 1), 'heartbeat') as BroadcastMessage
  const fields = { session, number: 2 ** 52, name: longest, heard: Array(adapterPeersMax).fill(session) }
  const largest = {
    type: 'broadcast',
    ...fields,
    channel: longest,
    bytes: new Uint8Array(payloadBytesMax),
  } as const
  expect(encodeWithSchema(roomMessage, largest).length).toBeLessThanOrEqual(adapterMessageBytesMax)
})

it('broadcasts in the names of many ids that have left neither hide nor double those of a member', async () => {
  const { room, hear, forward, listener } = await joinLargeRoom([bob])
  const received: number[] = []
  room.on('broadcast', ({ message }) => received.push(message[0]!))
  hear(bob, 0, heartbeat)
  forward(1, 1)
  const bytes = encodeWithSchema(roomMessage, { ...heartbeat, session: 1, number: 0, name: '', heard: [] })
  for (const departed of memberIds(rememberedAuthorsMax))
    listener.received(departed, bytes, { firstFrom: eve, duplicatesFrom: new Set() })
  expect(forward(1, 1)).toBe(false)
  forward(1, 2)
  expect(received).toEqual([1, 2])
})

it('a member that is banned on arrival does not get its first broadcast through', async () => {
  const { room, hear } = await joinLargeRoom([bob, eve])
  const authors: PeerId[] = []
  room.on('peer-join', ({ id }) => id === eve && room.ban(id, 'not on the list'))
  room.on('broadcast', ({ from }) => authors.push(from))
  for (const author of [eve, bob])
    hear(author, 1, { type: 'broadcast', channel: '', bytes: encodeWithSchema(untypedMessage, 'hello') })
  expect(authors).toEqual([bob])
})

it('a member that was only heard has its route as soon as it is connected', async () => {
  const { room, network, hear } = await joinLargeRoom([bob])
  hear(bob, 1, heartbeat)
  expect(room.peers.get(bob)?.route).toBe('others')
  network.adapter(bob).open({ receive() {}, peersChanged() {} })
  await vi.advanceTimersByTimeAsync(0)
  expect(room.peers.get(bob)?.route).toBe('link')
})

it('a connection that somebody keeps alive after a reload does not hide the broadcasts of the new page', async () => {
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

it('a reload is reported once, whatever is repeated or held back of other sessions', async () => {
  const { events, forward, heard } = await watchBob()
  forward(9, 0)
  expect(events).toEqual([])
  for (const number of [1, 2]) for (const session of [2, 1]) forward(session, number, heard)
  expect(events).toEqual(['peer-leave', 'peer-join'])
})

it('a member that names a new session in each broadcast causes few events', async () => {
  const { events, forward, heard } = await watchBob()
  for (let session = 2; session < 100; session++) {
    forward(session, 0, heard)
    await vi.advanceTimersByTimeAsync(1)
  }
  expect(events).toHaveLength(2 * reloadRate.capacity)
})

it('a discovered member is heard while connected ids fill the room', async () => {
  const { room, network, hear } = await joinLargeRoom([bob])
  for (const id of memberIds(adapterPeersMax)) network.adapter(id).open({ receive() {}, peersChanged() {} })
  await vi.advanceTimersByTimeAsync(1)
  hear(bob, 0, heartbeat)
  expect([...room.peers.keys()]).toEqual([bob])
})
