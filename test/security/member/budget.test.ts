// Guarantee: one member's traffic is bounded and attributed. A member over its budget is slowed down, the others are not,
// and only a member that ignores its pauses is banned.

import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { bytesOf, uint } from '../../../src/engine/core/schema.ts'
import { nextTask } from '../../../src/network/base/async/sleep.ts'
import { encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { pauseMsMax, pauseMsMin } from '../../../src/network/base/limits/budget.ts'
import { timeSliceMs } from '../../../src/network/base/limits/time-slice.ts'
import { sendWindowBytes } from '../../../src/network/connections/sessions/resend-buffer.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { slowestHopTimeoutMs } from '../../../src/network/messaging/gossip/broadcast.ts'
import type { GossipListener } from '../../../src/network/messaging/gossip/gossipsub.ts'
import {
  introductionsChannelName,
  type RoomMessage,
  recordsChannelName,
  roomMessage,
} from '../../../src/network/messaging/messages.ts'
import type { RequestError } from '../../../src/network/messaging/request-response.ts'
import { defaultLimits, type RoomLimits } from '../../../src/network/room/limits.ts'
import { recordsMessage } from '../../../src/network/room/record-replication.ts'
import { type RecordSigner, RecordStore } from '../../../src/network/room/records/store.ts'
import { Room } from '../../../src/network/room/room.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { joinAsRealPeer, startRelayInAnotherProcess, useRelayProcess } from '../real-network.ts'

const [bob, eve] = [peerId('bob'), peerId('eve')]
const profile = { name: 'eve', presence: '', session: 1, number: 0 }
const hello: RoomMessage = { type: 'hello', epoch: 0, ...profile, expectsReply: true }
const message = (length = 1, channel = 'test'): RoomMessage => ({
  type: 'message',
  channel,
  bytes: new Uint8Array(length),
})
const request = (call: number): RoomMessage => ({
  type: 'request',
  call,
  channel: 'test',
  size: 1,
  bytes: Uint8Array.of(0),
})
const times = <T>(count: number, create: (index: number) => T): T[] =>
  Array.from({ length: count }, (_, index) => create(index))

describe('with simulated time', () => {
  beforeEach(() => void vi.useFakeTimers())
  afterEach(() => void vi.useRealTimers())

  /** Ann's room, and raw connections to it. Her adapter records pauses, and leaves it to the test to honor them. */
  async function openRoom(limits: Partial<RoomLimits> = {}, signer?: RecordSigner) {
    const network = new InMemoryNetwork()
    const inner = network.adapter(peerId('ann'))
    const pauses: { peer: PeerId; ms: number }[] = []
    const stalled = new Set<PeerId>()
    const openGossip = vi.fn((_: GossipListener) => new Promise<never>(() => {}))
    const ann = new Room({
      limits,
      openGossip,
      recordStore: new RecordStore({ self: inner.self, roomId: '', signer }),
      adapter: {
        ...inner,
        unconnectedPeers: () => [peerId('far away')],
        pauseReading: (peer, ms) => pauses.push({ peer, ms }),
        send: (to, bytes) => inner.send(to, bytes) ?? (stalled.has(to) ? new Promise(() => {}) : undefined),
      },
    })
    onTestFinished(() => ann.leave())
    const banned: PeerId[] = []
    ann.on('peer-ban', ({ peer }) => banned.push(peer))
    const connect = async (id: PeerId) => {
      const adapter = network.adapter(id)
      const leave = adapter.open({ receive() {}, peersChanged() {} })
      const send = async (...messages: RoomMessage[]) => {
        for (const message of messages) void adapter.send(ann.self, encodeWithSchema(roomMessage, message))
        await vi.advanceTimersByTimeAsync(0)
      }
      await send(hello)
      return { send, leave }
    }
    const join = async (id: PeerId) => {
      const room = new Room({ adapter: network.adapter(id) })
      onTestFinished(() => room.leave())
      await vi.advanceTimersByTimeAsync(0)
      return room
    }
    const honorPause = () => vi.advanceTimersByTimeAsync(pauses.splice(0).at(-1)?.ms ?? 0)
    const channel = ann.channel('test', { message: uint, request: uint })
    return {
      ann,
      channel,
      pauses,
      banned,
      stalled,
      connect,
      join,
      honorPause,
      gossip: () => openGossip.mock.calls[0]![0],
    }
  }

  describe('traffic', () => {
    it('pauses a member above its burst, and bans it once it keeps sending', async () => {
      const { connect, pauses, banned } = await openRoom({ messagesPerSecondMax: 100, messageBurstMax: 10 })
      const { send } = await connect(eve)
      await send(...times(9, () => message()))
      expect(pauses).toEqual([])
      await send(message())
      expect(pauses).toEqual([{ peer: eve, ms: pauseMsMin }])
      await send(...times(399, () => message()))
      expect(banned).toEqual([])
      await send(message())
      expect(banned).toEqual([eve])
    })

    it('is not refilled by reconnecting', async () => {
      const { connect, banned } = await openRoom({ messagesPerSecondMax: 0, messageBurstMax: 30 })
      const first = await connect(eve)
      await first.send(...times(20, () => message()))
      first.leave()
      expect(banned).toEqual([])
      await (await connect(eve)).send(...times(20, () => message()))
      expect(banned).toEqual([eve])
    })

    it('never bans a member that honors its pauses, however large its messages are', async () => {
      const { connect, pauses, banned, honorPause } = await openRoom({ byteBurstMax: 5000, bytesPerSecondMax: 1000 })
      const { send } = await connect(eve)
      for (let count = 0; count < 10; count++) {
        await honorPause()
        await send(message(250_000))
      }
      expect(pauses[0]!.ms).toBeCloseTo(pauseMsMax, -1)
      expect(banned).toEqual([])
    })

    it('does not apply lowered limits to messages that a neighbor forwards', async () => {
      const { connect, banned } = await openRoom({ byteBurstMax: 5000, bytesPerSecondMax: 100 })
      const { send } = await connect(eve)
      await send(...times(20, (): RoomMessage => ({ type: 'gossip', isFirst: false, rpcs: [new Uint8Array(6000)] })))
      await send(...times(20, () => message(6000, introductionsChannelName)))
      expect(banned).toEqual([])
      await send(...times(20, () => message(6000)))
      expect(banned).toEqual([eve])
    })
  })

  describe('processing time', () => {
    it('limits one member to its share of the page, and does not pause the others', async () => {
      const { channel, connect, pauses, honorPause } = await openRoom()
      channel.onMessage(from => void vi.advanceTimersByTime(from === eve ? 100 : 0))
      const [attacker, honest] = [await connect(eve), await connect(bob)]
      const startMs = performance.now()
      for (let count = 0; count < 600; count++) {
        await attacker.send(message())
        await honest.send(message())
        expect(pauses.filter(({ peer }) => peer === bob)).toEqual([])
        await honorPause()
      }
      const { processingBurstMsMax, processingMsPerSecondMax } = defaultLimits
      const allowedMs = processingBurstMsMax + ((performance.now() - startMs) / 1000) * processingMsPerSecondMax
      expect(60_000).toBeLessThanOrEqual(allowedMs)
      expect(60_000).toBeGreaterThan(0.95 * allowedMs)
    })

    it('never bans a member because this page is slow, even without flow control', async () => {
      const { channel, connect, pauses, banned } = await openRoom()
      channel.onMessage(() => void vi.advanceTimersByTime(5000))
      await (await connect(bob)).send(...times(50, () => message()))
      expect(Math.max(...pauses.map(({ ms }) => ms))).toBe(pauseMsMax)
      expect(banned).toEqual([])
    })

    it('charges gossip to its author rather than to the neighbor that forwarded it', async () => {
      const { ann, connect, pauses, gossip } = await openRoom()
      const neighbor = await connect(bob)
      ann.channel('test', { message: uint }).onMessage(from => void vi.advanceTimersByTime(from === eve ? 1000 : 0))
      const forward = (author: PeerId, number: number) => {
        const content = {
          type: 'broadcast',
          channel: 'test',
          bytes: Uint8Array.of(0),
          isTransient: false,
          newcomers: [],
        } as const
        const bytes = encodeWithSchema(roomMessage, { ...content, ...profile, number })
        const isAccepted = gossip().shouldForward(author, bytes)
        const firstFrom = number === 0 ? author : bob // The first one proves that the session is current.
        if (isAccepted) gossip().received(author, bytes, { firstFrom, duplicatesFrom: new Set() })
        return isAccepted
      }
      expect(times(20, number => forward(eve, number)).filter(Boolean).length).toBeLessThan(10)
      expect(forward(peerId('far away'), 0)).toBe(true)
      await neighbor.send(message())
      expect(pauses).toEqual([])
    })

    it('runs deferred work in time slices for each member, in order', async () => {
      const { ann } = await openRoom()
      const done: unknown[] = []
      const work = (name: unknown) => () => {
        done.push(name)
        vi.advanceTimersByTime(timeSliceMs / 5)
      }
      const otherTask = nextTask()
      const flood = times(100, number => ann.charge(eve, work(number)))
      await Promise.all([ann.charge(bob, work(bob)), otherTask])
      expect(done).toEqual([0, 1, 2, 3, 4, bob])
      await Promise.all(flood)
      expect(done.filter(name => name !== bob)).toEqual(times(100, number => number))
    })

    it('includes the signature checks of records that had to wait in a queue', async () => {
      const verify = vi.fn(() => {
        vi.advanceTimersByTime(1)
        return false
      })
      const limits = { processingBurstMsMax: 10, processingMsPerSecondMax: 10 }
      const { connect, pauses } = await openRoom(limits, { sign: () => new Uint8Array(), verify })
      const { send } = await connect(eve)
      const record = { author: bob, topic: 'forged', version: 1, value: new Uint8Array(), signature: new Uint8Array() }
      const bytes = encodeWithSchema(recordsMessage, { type: 'record', record, ageMs: 0 })
      await send(...times(20, (): RoomMessage => ({ type: 'background', channel: recordsChannelName, bytes })))
      expect(verify).toHaveBeenCalledTimes(20)
      await send(message())
      expect(pauses.at(-1)).toEqual({ peer: eve, ms: expect.closeTo(1000, -2) })
    })

    it('includes encoding a response after an await', async () => {
      const { ann, connect, pauses } = await openRoom({ processingBurstMsMax: 10, processingMsPerSecondMax: 10 })
      const response = { ...uint, write: () => void vi.advanceTimersByTime(20) }
      ann.channel('test', { request: uint, response }).onRequest(async () => 0)
      const { send } = await connect(eve)
      await send(request(0))
      await send(message())
      expect(pauses).toEqual([{ peer: eve, ms: 1000 }])
    })
  })

  it.each([
    ['responses', request(0)],
    ['messages that a handler sends', message()],
  ])('charges %s to the member that caused them', async (_, trigger) => {
    const { ann, channel, connect, pauses, banned } = await openRoom({ byteBurstMax: 5000, bytesPerSecondMax: 1000 })
    channel.onRequest(() => new Uint8Array(100_000))
    channel.onMessage(from => void ann.send(from, new Uint8Array(100_000)))
    const { send } = await connect(eve)
    await send(trigger)
    await send({ type: 'cancel', call: 1 })
    expect(pauses.at(-1)).toEqual({ peer: eve, ms: pauseMsMax })
    expect(banned).toEqual([])
  })

  it('charges records to the member that keeps asking for them', async () => {
    const { ann, connect, pauses, banned } = await openRoom({ byteBurstMax: 250_000, bytesPerSecondMax: 1000 })
    ann.records('large', bytesOf(100_000)).publish(new Uint8Array(100_000))
    const { send } = await connect(eve)
    const bytes = encodeWithSchema(recordsMessage, { type: 'want', names: [{ author: ann.self, topic: 'large' }] })
    const fetchRecord = async () => {
      await send({ type: 'background', channel: recordsChannelName, bytes })
      await send({ type: 'cancel', call: 1 })
    }
    await fetchRecord()
    await fetchRecord()
    expect(pauses).toEqual([])
    await fetchRecord()
    expect([pauses, banned]).toEqual([[{ peer: eve, ms: pauseMsMax }], []])
  })

  describe('retained bytes', () => {
    const finishedStream = (stream: number, chunkCount = 1, chunkBytes = 6000): RoomMessage[] => [
      { type: 'open', stream, name: 'unread', size: null },
      ...times(chunkCount, (): RoomMessage => ({ type: 'chunk', stream, bytes: new Uint8Array(chunkBytes) })),
      { type: 'finish', stream },
    ]
    function unreadStreams(room: Room) {
      const streams: ReadableStream<Uint8Array>[] = []
      room.on('stream', ({ readable }) => streams.push(readable))
      return async (index: number) => (await streams[index]!.getReader().read()).value?.length
    }

    it('count unread streams until they are read, even across connections', async () => {
      const { ann, connect } = await openRoom({ retainedBytesMax: 10_000 })
      const read = unreadStreams(ann)
      const first = await connect(eve)
      await first.send(...finishedStream(0))
      first.leave()
      const second = await connect(eve)
      await second.send(...finishedStream(1))
      await (await connect(bob)).send(...finishedStream(2))
      await expect(read(1)).rejects.toThrow('too much is unread')
      expect([await read(0), await read(2)]).toEqual([6000, 6000])
      await second.send(...finishedStream(3))
      expect(await read(3)).toBe(6000)
    })

    it('include the overhead of tiny chunks, which are read in one step', async () => {
      const { ann, connect } = await openRoom({ retainedBytesMax: 50_000 })
      const read = unreadStreams(ann)
      await (await connect(eve)).send(...finishedStream(0, 500, 1), ...finishedStream(1, 100, 1))
      await expect(read(0)).rejects.toThrow('too much is unread')
      expect(await read(1)).toBe(100)
    })

    it('count requests until they are answered, and leave room for small ones', async () => {
      const { ann, join } = await openRoom({ retainedBytesMax: 1_000_000 })
      ann.channel('slow').onRequest(() => new Promise(resolve => setTimeout(resolve, 1000, 'done')))
      const channel = (await join(eve)).channel('slow')
      const ask = (length: number) =>
        channel.request(ann.self, new Uint8Array(length)).catch(error => (error as RequestError).outcome)
      for (let round = 0; round < 2; round++) {
        const outcomes = Promise.all([999_000, 100_000, 10_000].map(ask))
        await vi.advanceTimersByTimeAsync(1000)
        expect(await outcomes).toEqual(['done', 'refused', 'done'])
      }
    })

    it('count responses that the member does not read, while others still get theirs', async () => {
      const { ann, join, stalled } = await openRoom({ retainedBytesMax: 1_000_000 })
      ann.channel('book').onRequest(() => new Uint8Array(600_000))
      const [attacker, honest] = [
        (await join(eve)).channel('book'),
        (await join(bob)).channel<number, Uint8Array>('book'),
      ]
      stalled.add(eve)
      attacker.request(ann.self, 1).catch(() => {})
      await expect(attacker.request(ann.self, 2)).rejects.toThrow('too many answers are unread')
      for (const number of [1, 2]) {
        expect((await honest.request(ann.self, number)).length).toBe(600_000)
        await vi.advanceTimersByTimeAsync(0)
      }
    })

    it('count responses that the member never finishes', async () => {
      const { ann, join } = await openRoom({ retainedBytesMax: 1_000_000 })
      const other = await join(eve)
      other.channel('book').onRequest(() => new Uint8Array(600_000))
      const ask = () =>
        ann
          .channel<number, Uint8Array>('book')
          .request(eve, 1)
          .then(({ length }) => length, String)
      expect(await Promise.all([ask(), ask()])).toEqual([600_000, expect.stringMatching('too many large answers')])
      expect(await ask()).toBe(600_000)
    })

    it('count a canceled request while its handler is still running', async () => {
      const { channel, connect } = await openRoom()
      const handler = vi.fn(() => new Promise(() => {}))
      channel.onRequest(handler)
      await (await connect(eve)).send(
        ...times(1000, (call): RoomMessage[] => [request(call), { type: 'cancel', call }]).flat(),
      )
      expect(handler).toHaveBeenCalledTimes(defaultLimits.concurrentRequestsMax)
    })
  })

  it('coalesces the events of a member that keeps changing its name', async () => {
    const { ann, connect } = await openRoom()
    const { send } = await connect(eve)
    const names: string[] = []
    ann.on('peer-change', ({ name }) => names.push(name))
    await send(
      ...times(
        3000,
        (number): RoomMessage => ({ type: 'profile', ...profile, name: `${number}`, number, newcomers: [] }),
      ),
    )
    await vi.advanceTimersByTimeAsync(100)
    expect(names.at(-1)).toBe('2999')
    expect(names.length).toBeLessThan(5)
  })

  it('does not let a member that reads nothing hold up a broadcast indefinitely', async () => {
    const { ann, join, stalled } = await openRoom()
    await join(eve)
    stalled.add(eve)
    const sent = vi.fn()
    void ann.broadcast(1).then(sent)
    await vi.advanceTimersByTimeAsync(slowestHopTimeoutMs)
    expect(sent).toHaveBeenCalled()
  })
})

describe('over real connections, a member that floods', () => {
  useRelayProcess()

  async function joinTwo(limits: Partial<RoomLimits>, handle = () => {}) {
    const [relay, room] = [await startRelayInAnotherProcess(), crypto.randomUUID()]
    const [ann, flooder] = [await joinAsRealPeer({ relay, room, limits }), await joinAsRealPeer({ relay, room })]
    await eventually(() => [ann.peers.size, flooder.peers.size]).toEqual([1, 1])
    const events: unknown[] = []
    ann.channel<never, never, [number]>('numbers').onMessage((_, [number]) => {
      events.push(number)
      handle()
    })
    for (const name of ['peer-ban', 'peer-leave'] as const) ann.on(name, () => events.push(name))
    const send = (number: number, padding = '') => flooder.channel('numbers').send(ann.self, [number, padding])
    return { flooder, send, events }
  }
  const spin = () => {
    for (const endMs = performance.now() + 0.2; performance.now() < endMs; );
  }

  it.each([
    ['messages', { messagesPerSecondMax: 1000, messageBurstMax: 100 }, () => {}],
    ['processing time', { processingMsPerSecondMax: 200, processingBurstMsMax: 10 }, spin],
  ])('has to wait when it runs out of %s, and loses nothing', async (_, limits, handle) => {
    const { send, events } = await joinTwo(limits, handle)
    const startMs = performance.now()
    for (let number = 0; number < 1100; number++) await send(number, 'x'.repeat(2000))
    expect(events.length).toBeGreaterThan(1100 - sendWindowBytes / 2000)
    await eventually(() => events).toEqual(times(1100, number => number))
    expect(performance.now() - startMs).toBeGreaterThan(990)
  })

  it('and then leaves does not stay listed while its backlog is read', async () => {
    const { flooder, send, events } = await joinTwo({ messagesPerSecondMax: 10, messageBurstMax: 350 })
    for (let number = 0; number < 1000; number++) void send(number)
    await eventually(() => events.length).toBeGreaterThanOrEqual(250)
    flooder.disconnect() // Like closing the page. `leave()` would wait for the backlog to be read.
    await eventually(() => events.at(-1)).toBe('peer-leave')
    expect(events.slice(0, 250)).toEqual(times(250, number => number))
  })
})
