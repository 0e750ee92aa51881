// Goal: no member of a room can disturb the others. Method: peers with the whole network stack, one of which sends valid
// messages in unfriendly sequences.

import { afterEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../src/network/encoding/schema-codec.ts'
import { json } from '../../src/network/encoding/value-schemas.ts'
import { slowestHopTimeoutMs } from '../../src/network/gossip/broadcast.ts'
import { newSeed } from '../../src/network/identity/ed25519-key-pair.ts'
import { type RoomMessage, roomMessage } from '../../src/network/messaging/messages.ts'
import { InMemoryNetwork } from '../../src/network/network-adapters/in-memory.ts'
import { adapterPeersMax } from '../../src/network/network-adapters/network-adapter.ts'
import { defaultLimits } from '../../src/network/room/limits.ts'
import { pingIntervalMs } from '../../src/network/room/membership.ts'
import type { Room } from '../../src/network/room/room.ts'
import { collectGarbage } from '../support/collect-garbage.ts'
import { eventually } from '../unit/network/eventually.ts'
import { join, joinPair, leaveRooms } from '../unit/network/room/in-memory-rooms.ts'
import { joinAsRealPeer, securityTestNetwork, startRelayInAnotherProcess, useRelayProcess } from './real-network.ts'

useRelayProcess()
afterEach(leaveRooms)

async function joinThree() {
  const relay = await startRelayInAnotherProcess()
  const room = crypto.randomUUID()
  const [ann, bob] = [await joinAsRealPeer({ relay, room }), await joinAsRealPeer({ relay, room })]
  const eve = await joinAsRealPeer({ relay, room, address: securityTestNetwork })
  await eventually(() => [ann, bob, eve].map(({ peers }) => peers.size)).toEqual([2, 2, 2])
  return { relay, room, ann, bob, eve }
}

/** The slowest of ten answers. */
async function slowestResponseMs(from: Room, to: Room): Promise<number> {
  const stop = to.channel('echo').onRequest(bytes => bytes)
  let slowestMs = 0
  for (let number = 0; number < 10; number++) {
    const askedMs = performance.now()
    await from.channel('echo').request(to.self, Uint8Array.of(number))
    slowestMs = Math.max(slowestMs, performance.now() - askedMs)
  }
  stop()
  return slowestMs
}

describe('the others notice nothing of a member that', () => {
  it('opens streams and questions, fills them, and never ends them', async () => {
    const { ann, bob, eve } = await joinThree()
    ann.on('stream', () => {}) // a page that never reads
    ann.channel('slow').onRequest(() => new Promise(() => {}))
    for (let number = 0; number < 32; number++)
      void eve
        .stream(ann.self, { name: `${number}` })
        .getWriter()
        .write(new Uint8Array(2_000_000))
        .catch(() => {})
    for (let number = 0; number < 300; number++)
      eve
        .channel('slow')
        .request(ann.self, new Uint8Array(200_000))
        .catch(() => {})
    expect(await slowestResponseMs(bob, ann)).toBeLessThan(3000)
    expect(await slowestResponseMs(ann, bob)).toBeLessThan(3000)
    expect([ann, bob].map(({ peers }) => peers.size)).toEqual([2, 2])
  })

  it('cancels each of its questions at once: no more of them are answered at the same time', async () => {
    const network = new InMemoryNetwork()
    const ann = join(network, peerId('ann'))
    let running = 0
    ann.channel('slow').onRequest(async () => {
      running++
      return await new Promise(() => {})
    })
    const adapter = network.adapter(peerId('eve'))
    adapter.open({ receive: () => {}, peersChanged: () => {} })
    const send = (message: RoomMessage) => adapter.send(ann.self, encodeWithSchema(roomMessage, message))
    send({ type: 'hello', name: 'Eve', presence: '', session: 0, number: 0, expectsReply: true })
    for (let call = 0; call < 1000; call++) {
      send({ type: 'request', call, channel: 'slow', size: 2, bytes: new Uint8Array(2) })
      send({ type: 'cancel', call })
    }
    await eventually(() => running).toBe(defaultLimits.concurrentRequestsMax)
  })

  it('cancels its questions while they are being answered: they do not stay in memory', async () => {
    const [ann, eve] = await joinPair()
    const cancellation = new AbortController()
    let question: WeakRef<AbortSignal> | undefined
    ann.channel('slow').onRequest(async (_, { signal }) => {
      question = new WeakRef(signal) // the bytes of a question are kept together with its signal
      cancellation.abort()
      await new Promise(resolve => signal.addEventListener('abort', resolve))
      return null
    })
    const asked = eve.channel('slow').request(ann.self, new Uint8Array(64_000), { signal: cancellation.signal })
    await expect(asked).rejects.toThrow('aborted')
    await new Promise(setImmediate) // a weak reference keeps its target until the end of the task
    collectGarbage()
    expect(question!.deref()).toBeUndefined()
  })

  it('is many members, none of which exceeds a limit: their streams end, and those of others are read', async () => {
    const network = new InMemoryNetwork()
    const ann = join(network, peerId('ann'), { limits: { bufferedBytesMax: 10_000_000 } })
    const bob = join(network, peerId('bob'))
    const streams = new Map<string, ReadableStream<Uint8Array>>()
    ann.on('stream', ({ from, readable }) => streams.set(from, readable))
    const strangers = Array.from({ length: 20 }, (_, number) => join(network, peerId(`eve${number}`)))
    await eventually(() => ann.peers.size).toBe(21)
    const writer = bob.stream(ann.self, { name: 'homework' }).getWriter()
    await writer.write(Uint8Array.of(1))
    const ends = strangers.map(eve => {
      const hostile = eve.stream(ann.self, { name: 'full' }).getWriter()
      hostile.write(new Uint8Array(2_000_000)).catch(() => {})
      return hostile.closed.catch(String)
    })
    expect(await Promise.race(ends)).toMatch('no memory left')
    await writer.write(Uint8Array.of(2))
    await writer.close()
    expect(new Uint8Array(await new Response(streams.get(bob.self)).arrayBuffer())).toEqual(Uint8Array.of(1, 2))
  })

  it('asks for large answers and reads none of them: they are dropped, and others get theirs', async () => {
    const network = new InMemoryNetwork()
    const adapter = network.adapter(peerId('ann'))
    const ann = join(network, adapter.self, {
      adapter: {
        ...adapter,
        send(to, bytes) {
          adapter.send(to, bytes)
          return to === 'bob' ? undefined : new Promise(() => {}) // the others do not read
        },
      },
      limits: { bufferedBytesMax: 50_000_000 },
    })
    ann.channel('book').onRequest(() => new Uint8Array(5_000_000))
    const bob = join(network, peerId('bob'))
    const strangers = Array.from({ length: 4 }, (_, number) => join(network, peerId(`eve${number}`)))
    await eventually(() => ann.peers.size).toBe(5)
    const reasons: string[] = []
    for (const eve of strangers)
      for (let number = 0; number < 15; number++)
        eve
          .channel('book')
          .request(ann.self, 'first')
          .catch(({ message }: Error) => reasons.push(message))
    await eventually(() => reasons).toContain('too many answers are unread')
    await eventually(() => reasons).toContain('this page has no memory left')
    expect((await bob.channel('book').request(ann.self, 'first')).length).toBe(5_000_000)
  })

  it('changes its name with every message: it is still one member, and no page draws as often', async () => {
    const network = new InMemoryNetwork()
    const ann = join(network, peerId('ann'))
    const events: string[] = []
    for (const event of ['peer-join', 'peer-leave', 'peer-change'] as const)
      ann.on(event, ({ name }) => events.push(`${event} ${name}`))
    const adapter = network.adapter(peerId('eve'))
    adapter.open({ receive: () => {}, peersChanged: () => {} })
    const send = (message: RoomMessage) => adapter.send(ann.self, encodeWithSchema(roomMessage, message))
    send({ type: 'hello', name: 'Eve 0', presence: '', session: 0, number: 0, expectsReply: true })
    for (let number = 1; number < 3000; number++)
      send({ type: 'heartbeat', name: `Eve ${number}`, presence: '', session: 0, number, heard: [] })
    await eventually(() => events.at(-1)).toBe('peer-change Eve 2999')
    expect(events[0]).toBe('peer-join Eve 0')
    expect(events.length).toBeLessThan(100)
    expect(events.filter(event => !event.startsWith('peer-change'))).toHaveLength(1)
  })
})

it.each<{ name: string; message: RoomMessage }>([
  { name: 'hellos', message: { type: 'hello', name: '', presence: '', session: 0, number: 0, expectsReply: true } },
  { name: 'streams of gossip', message: { type: 'gossip', isFirst: true, bytes: new Uint8Array(0) } },
])('a member that sends thousands of $name, each of which takes a page long, is banned', async ({ message }) => {
  const network = new InMemoryNetwork()
  const ann = join(network, peerId('ann'))
  const banned: string[] = []
  ann.on('peer-ban', ({ peer }) => banned.push(peer))
  const adapter = network.adapter(peerId('eve'))
  adapter.open({ receive: () => {}, peersChanged: () => {} })
  for (let count = 0; count < 3000; count++) adapter.send(ann.self, encodeWithSchema(roomMessage, message))
  await eventually(() => banned).toContain('eve')
})

it('a member that reads nothing holds up nobody who waits until all can take more, for more than some seconds', async () => {
  const network = new InMemoryNetwork()
  const adapter = network.adapter(peerId('ann'))
  const ann = join(network, adapter.self, {
    adapter: {
      ...adapter,
      send(to, bytes) {
        adapter.send(to, bytes)
        return to === 'eve' ? new Promise(() => {}) : undefined
      },
    },
  })
  for (const name of ['bob', 'eve']) join(network, peerId(name))
  await eventually(() => ann.peers.size).toBe(2)
  vi.useFakeTimers()
  let isSent = false
  void ann.broadcast(Uint8Array.of(1)).then(() => {
    isSent = true
  })
  await vi.advanceTimersByTimeAsync(slowestHopTimeoutMs)
  expect(isSent).toBe(true)
})

it('a member that leaves and returns has no more messages than before, and is banned', async () => {
  const relay = await startRelayInAnotherProcess()
  const room = crypto.randomUUID()
  const limits = { messagesPerSecondMax: 0, messageBurstMax: 350 }
  const ann = await joinAsRealPeer({ relay, room, limits })
  const banned: string[] = []
  ann.on('peer-ban', ({ peer }) => banned.push(peer))
  const seed = newSeed()
  for (let visit = 0; visit < 2; visit++) {
    const eve = await joinAsRealPeer({ relay, room, seed, address: securityTestNetwork })
    await eventually(() => [ann.peers.size, eve.peers.size]).toEqual([1, 1])
    expect(banned).toEqual([])
    await Promise.all(Array.from({ length: 200 }, () => eve.send(ann.self, new Uint8Array(1))))
    if (visit === 1) await eventually(() => banned).toEqual([eve.self])
    await eve.leave()
    await eventually(() => ann.peers.size).toBe(0)
  }
})

it('a stream that nobody reads, sent a byte at a time, ends when the memory for its chunks exceeds the limit', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const ann = join(network, peerId('ann'), { limits: { bufferedBytesMax: 50_000 } })
  const eve = join(network, peerId('eve'))
  ann.on('stream', () => {})
  await vi.advanceTimersByTimeAsync(0)
  const writer = eve.stream(ann.self, { name: 'bytes' }).getWriter()
  for (let number = 0; number < 500; number++) await writer.write(Uint8Array.of(0))
  await vi.advanceTimersByTimeAsync(pingIntervalMs)
  await expect(writer.write(Uint8Array.of(0))).rejects.toThrow('no memory left')
})

it('empty streams that nobody reads count towards the limit of memory, also after their sender has left', async () => {
  vi.useFakeTimers()
  const network = new InMemoryNetwork()
  const ann = join(network, peerId('ann'), { limits: { bufferedBytesMax: 50_000 } })
  const eve = join(network, peerId('eve'))
  const unread: ReadableStream[] = []
  ann.on('stream', ({ readable }) => unread.push(readable))
  await vi.advanceTimersByTimeAsync(0)
  for (let number = 0; number < 30; number++) await eve.stream(ann.self, { name: 'empty' }).close()
  void eve.leave()
  await vi.advanceTimersByTimeAsync(pingIntervalMs)
  await expect(unread[0]!.getReader().read()).rejects.toThrow('no memory left')
})

it.each([
  { excess: 'bytes', bufferedBytesMax: 50_000, visits: 24 },
  { excess: 'visits', bufferedBytesMax: 1_000_000, visits: adapterPeersMax + 1 },
])(
  'the unread streams of too many $excess of a former member end, not that of a present one',
  async ({ bufferedBytesMax, visits }) => {
    vi.useFakeTimers()
    const network = new InMemoryNetwork()
    const ann = join(network, peerId('ann'), { limits: { bufferedBytesMax } })
    const unread: ReadableStream[] = []
    ann.on('stream', ({ readable }) => unread.push(readable))
    const bob = join(network, peerId('bob'))
    for (let visit = 0; visit < visits; visit++) {
      const eve = join(network, peerId('eve'))
      await vi.advanceTimersByTimeAsync(0)
      await eve.stream(ann.self, { name: 'empty' }).close()
      await eve.leave()
      await vi.advanceTimersByTimeAsync(0)
    }
    await bob.stream(ann.self, { name: 'photo' }).getWriter().write(new Uint8Array(10_000))
    await vi.advanceTimersByTimeAsync(pingIntervalMs)
    await expect(unread[0]!.getReader().read()).rejects.toThrow('no memory left')
    expect((await unread.at(-1)!.getReader().read()).value).toHaveLength(10_000)
  },
)

it('the longest text that a channel without schemas carries does not block a page for seconds', () => {
  const text = 'x'.repeat(16_000_000)
  const bytes = encodeWithSchema(json, text)
  const cpuBefore = process.cpuUsage()
  expect(decodeOrNull(json, bytes, 'question')?.length).toBe(text.length)
  expect(process.cpuUsage(cpuBefore).user / 1000).toBeLessThan(500)
})
