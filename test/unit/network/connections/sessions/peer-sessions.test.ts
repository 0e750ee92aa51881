// The delivery guarantee and failure detection of peer sessions, as rooms see them, over links that stall and break.

import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../../../../src/engine/core/ids.ts'
import { toError } from '../../../../../src/engine/core/to-error.ts'
import { parseOwner } from '../../../../../src/network/app/join/ownership.ts'
import { unsentBytesMax } from '../../../../../src/network/base/limits/unsent-bytes.ts'
import { encodeFrame } from '../../../../../src/network/connections/sessions/frames.ts'
import { lingerTimeoutMs, peerSessions } from '../../../../../src/network/connections/sessions/peer-sessions.ts'
import { Room } from '../../../../../src/network/room/room.ts'
import { ownerKey } from '../../../../../src/network/room/roster/owner-key.ts'
import { sessionTimeoutMs } from '../../../../../src/network/transport/network-adapter.ts'
import { advanceTimeUntil, advanceTimeUntilSettled } from '../../simulated-time.ts'
import { SimulatedLinks } from './simulated-links.ts'

const [ann, bob, cal] = [peerId('ann'), peerId('bob'), peerId('cal')] as const
const advance = vi.advanceTimersByTimeAsync
const numbersBelow = (length: number) => Array.from({ length }, (_, number) => number)
let network: SimulatedLinks

beforeEach(() => {
  vi.useFakeTimers()
  network = new SimulatedLinks()
  network.delayMs = () => 20
})
afterEach(() => void vi.useRealTimers())

function watch(room: Room) {
  const received: unknown[] = []
  const events: string[] = []
  const unreachable = new Set<PeerId>()
  for (const type of ['message', 'broadcast'] as const) room.on(type, ({ message }) => received.push(message))
  room.on('peer-leave', ({ id }) => events.push(`${id} left`))
  room.on('peer-leave', ({ id }) => unreachable.delete(id))
  room.on('undelivered', ({ count }) => events.push(`${count} undelivered`))
  room.on('peer-change', ({ id, isReachable }) => {
    if (isReachable !== unreachable.has(id)) return
    events.push(`${id} ${isReachable ? 'back' : 'unreachable'}`)
    unreachable[isReachable ? 'delete' : 'add'](id)
  })
  return { room, received, events }
}

function join(id: PeerId, links = network.links(id)) {
  const adapter = peerSessions(links)
  return { adapter, links, ...watch(new Room({ adapter })) }
}

async function joinPair() {
  const pair = [join(ann), join(bob)] as const
  await advanceTimeUntil(() => pair.every(({ room }) => room.peers.size === 1))
  await advance(1000)
  return pair
}

async function timeUntil(condition: () => boolean): Promise<number> {
  const startMs = performance.now()
  await advanceTimeUntil(condition)
  return performance.now() - startMs
}

describe('delivery', () => {
  it.each([true, false])('loses nothing in a blackout of 30 seconds (link replaced: %s)', async isReplaced => {
    const [a, b] = await joinPair()
    for (const number of numbersBelow(400)) {
      if (number === 25) network.silent.add(bob)
      if (number === 325) network.silent.clear()
      if (number === 325 && isReplaced) network.replaceLink(ann, bob)
      await a.room.send(bob, number)
      await b.room.broadcast(number)
      await advance(100)
    }
    expect([a.received, b.received]).toEqual([numbersBelow(400), numbersBelow(400)])
    expect(a.events).toEqual(['bob unreachable', 'bob back'])
    expect(a.room.peers.get(bob)!.roundTripMs).toBe(40)
  })

  it('delivers each message once even if links break while the session is resuming', async () => {
    const [a, b] = await joinPair()
    for (const number of numbersBelow(200)) {
      await a.room.send(bob, number)
      await advance((number * 7) % 50)
      network.replaceLink(ann, bob)
    }
    await advance(100)
    expect(b.received).toEqual(numbersBelow(200))
    expect(a.events).toEqual([])
  })

  it('completes a request and a stream after a blackout, but honors an explicit timeout', async () => {
    const [a, b] = await joinPair()
    const handler = vi.fn(value => value)
    b.room.channel('echo').onRequest(handler)
    const read = new Promise<ArrayBuffer>(resolve =>
      b.room.on('stream', ({ readable }) => resolve(new Response(readable).arrayBuffer())),
    )
    network.silent.add(bob)
    const response = a.room.channel('echo').request(bob, 'hello')
    const writer = a.room.stream(bob, { name: 'file' }).getWriter()
    void writer.write(new Uint8Array(3_000_000)).then(() => writer.close())
    const timedOut = vi.fn()
    a.room.channel('other').request(bob, 'quick', { timeoutMs: 5000 }).catch(timedOut)
    expect(await timeUntil(() => timedOut.mock.calls.length > 0)).toBeLessThan(7500)
    await advance(23_000)
    network.silent.clear()
    network.replaceLink(ann, bob)
    expect(await advanceTimeUntilSettled(response)).toBe('hello')
    expect((await advanceTimeUntilSettled(read)).byteLength).toBe(3_000_000)
    expect(handler).toHaveBeenCalledOnce()
  })

  it.each([
    { blackoutMs: 30_000, outcome: 'closed' },
    { blackoutMs: 60_000, outcome: 'StreamError' },
  ])('reports $outcome for a stream that ends in a blackout of $blackoutMs ms', async ({ blackoutMs, outcome }) => {
    const [a, b] = await joinPair()
    b.room.on('stream', () => {})
    network.silent.add(bob)
    const settled = vi.fn()
    const writer = a.room.stream(bob, { name: 'log' }).getWriter()
    await writer.write(new Uint8Array(1000))
    writer.close().then(
      () => settled('closed'),
      error => settled(toError(error).name),
    )
    await advance(30_000)
    expect(settled).not.toHaveBeenCalled()
    await advance(blackoutMs - 30_000)
    network.silent.clear()
    await advance(1000)
    expect(settled.mock.calls).toEqual([[outcome]])
  })

  it.each([0, 1])('does not time out a request that waits behind a slow transfer by peer %i', async sender => {
    const pair = await joinPair()
    const [a, b] = pair
    a.room.channel('echo').onRequest(value => value)
    network.bytesPerSecond = 32_000
    for (const _ of numbersBelow(4)) void pair[sender]!.room.broadcast(new Uint8Array(250_000))
    expect(await advanceTimeUntilSettled(b.room.channel('echo').request(ann, 1, { timeoutMs: 5000 }))).toBe(1)
    expect([...a.events, ...b.events]).toEqual([])
  })

  it('times out a request whose handler hangs, even on a slow link', async () => {
    network.delayMs = () => 1000
    const [a, b] = await joinPair()
    b.room.channel('stuck').onRequest(() => new Promise(() => {}))
    const failed = vi.fn()
    a.room.channel('stuck').request(bob, 1).catch(failed)
    expect(await timeUntil(() => failed.mock.calls.length > 0)).toBe(12_000)
  })

  it('drops transient messages for an unreachable peer, but not for a change of route', async () => {
    const [a, b] = await joinPair()
    const channel = a.room.channel('', { isTransient: message => message !== 'kept' })
    await channel.send(bob, 'rerouted')
    network.replaceLink(ann, bob)
    await advance(100)
    network.silent.add(bob)
    await channel.send(bob, 'in flight')
    await channel.send(bob, 'kept')
    await advance(10_000)
    await channel.broadcast('while unreachable')
    network.silent.clear()
    network.replaceLink(ann, bob)
    await advance(100)
    await channel.send(bob, 'afterward')
    await advance(100)
    expect(b.received).toEqual(['rerouted', 'kept', 'afterward'])
  })

  it('makes a direct sender wait for an unreachable peer once the window is full', async () => {
    const [a, b] = await joinPair()
    network.silent.add(bob)
    let sentCount = 0
    const sendAll = async () => {
      for (; sentCount < 100; sentCount++) await a.room.send(bob, new Uint8Array(250_000))
    }
    void sendAll()
    await advance(20_000)
    expect(sentCount).toBe(4)
    network.silent.clear()
    await advance(5000)
    expect(b.received).toHaveLength(100)
  })

  it('never makes a broadcast wait for an unreachable peer, which leaves when its buffer overflows', async () => {
    const [a] = await joinPair()
    const c = join(cal)
    network.silent.add(bob)
    await advance(8000)
    const fittingCount = Math.floor(unsentBytesMax / 250_100)
    const broadcast = () => advanceTimeUntilSettled(a.room.broadcast(new Uint8Array(250_000)))
    const startMs = performance.now()
    for (const _ of numbersBelow(fittingCount)) await broadcast()
    expect(performance.now() - startMs).toBeLessThan(2000)
    expect(a.events).toEqual(['bob unreachable'])
    await broadcast()
    await advance(100)
    expect(a.events).toEqual(['bob unreachable', `${fittingCount + 1} undelivered`, 'bob left'])
    expect(c.received).toHaveLength(fittingCount + 1)
  })

  it('reports undelivered messages by what their channel declares, whatever its name is', async () => {
    const [a] = await joinPair()
    const channels: string[] = []
    a.room.on('undelivered', ({ channel }) => channels.push(channel))
    network.silent.add(bob)
    await a.room.channel('vote tally').send(bob, 'lost')
    await a.room.channel('feature', { reportsUndelivered: false }).send(bob, 'lost')
    await advance(sessionTimeoutMs + 5000)
    expect(channels).toEqual(['vote tally'])
  })

  it('gives a reloaded peer none of the messages for its earlier page', async () => {
    const [a] = await joinPair()
    network.silent.add(bob)
    await a.room.send(bob, 'old')
    const reloaded = join(bob)
    network.silent.clear()
    await advance(200)
    await a.room.send(bob, 'new')
    await advance(100)
    expect(a.events).toEqual(['1 undelivered', 'bob left'])
    expect(reloaded.received).toEqual(['new'])
  })

  it('exchanges no backlog with a peer that was removed while it was unreachable', async () => {
    const key = ownerKey()
    const open = async (id: PeerId, owner: typeof key | string) =>
      watch(new Room(await parseOwner(owner).open({ adapter: network.adapter(id), roomId: 'class' })))
    const [a, b] = [await open(ann, key), await open(bob, key.id)]
    a.room.roster!.setAdmission('open')
    await advanceTimeUntil(() => a.room.peers.has(bob) && b.room.peers.has(ann))
    network.silent.add(bob)
    await advance(8000)
    await a.room.send(bob, 'secret')
    await b.room.send(ann, 'spam')
    a.room.roster!.remove(bob)
    await advance(1000)
    network.silent.clear()
    await advanceTimeUntil(() => !b.room.peers.has(ann))
    await advance(1000)
    expect([a.received, b.received]).toEqual([[], []])
  })
})

describe('failure detection', () => {
  it('marks a silent peer as unreachable within seconds, and lets it leave after 45', async () => {
    const [a, b] = await joinPair()
    network.silent.add(bob)
    await a.room.send(bob, 'lost')
    expect(await timeUntil(() => a.events.length > 0)).toBeLessThanOrEqual(4000)
    await advance(40_000)
    expect(a.events).toEqual(['bob unreachable'])
    await advance(2000)
    expect(a.events).toEqual(['bob unreachable', '1 undelivered', 'bob left'])
    network.silent.clear()
    await advance(1000)
    expect([a.room.peers.size, b.room.peers.size, b.events.at(-1), b.received]).toEqual([1, 1, 'ann left', []])
  })

  it('notices on both sides that a link works in only one direction', async () => {
    const [a, b] = await joinPair()
    network.delayMs = from => (from === ann ? 60_000 : 20)
    await advance(15_000)
    expect([a.events, b.events]).toEqual([['bob unreachable'], ['ann unreachable']])
  })

  it('keeps a peer reachable at a round trip of six seconds', async () => {
    network.delayMs = () => 3000
    const [a, b] = await joinPair()
    await advance(120_000)
    expect([a.events, b.events, a.room.peers.get(bob)!.roundTripMs]).toEqual([[], [], 6000])
  })

  it('sends one frame every two seconds on an idle link, and keeps both round-trip times current', async () => {
    const adapters = [network.links(ann), network.links(bob)].map(links => ({ links, adapter: peerSessions(links) }))
    for (const { adapter } of adapters) adapter.open({ receive: () => {}, peersChanged: () => {} })
    await advance(1000)
    network.delayMs = () => 30
    const send = vi.spyOn(adapters[0]!.links, 'send')
    await advance(60_000)
    expect(send.mock.calls.length).toBeLessThanOrEqual(36)
    expect([bob, ann].map((peer, at) => adapters[at]!.adapter.statusOf!(peer)!.roundTripMs)).toEqual([60, 60])
  })

  it('does not blame a peer for the time that this page was suspended', async () => {
    const [a] = await joinPair()
    network.silent.add(bob)
    await a.room.send(bob, 'before')
    const now = performance.now.bind(performance)
    vi.spyOn(performance, 'now').mockImplementation(() => now() + 600_000)
    await advance(1000)
    expect(a.events).toEqual([])
  })

  it('believes a reported departure only if the link stops working', async () => {
    const [a] = await joinPair()
    network.listenerOf(ann).departed!(bob)
    await advance(100)
    network.replaceLink(ann, bob)
    await advance(100)
    expect(a.events).toEqual([])
    network.listenerOf(ann).departed!(bob)
    network.silent.add(bob)
    await advance(3000)
    expect(a.events).toEqual(['bob left'])
  })

  it('slows down a peer that floods control frames', async () => {
    const pauseReading = vi.fn()
    join(ann, { ...network.links(ann), pauseReading })
    const { links } = join(bob)
    await advance(10_000)
    expect(pauseReading).not.toHaveBeenCalled()
    for (const _ of numbersBelow(300)) void links.send(ann, encodeFrame({ type: 'ack', received: 0 }))
    await advance(100)
    expect(pauseReading).toHaveBeenCalled()
  })
})

describe('leaving', () => {
  it('delivers the last messages and the goodbye, even across a change of route', async () => {
    const [a, b] = await joinPair()
    await a.room.send(bob, 'last')
    const closed = vi.fn()
    void a.room
      .leave()
      .then(() => a.adapter.closed)
      .then(closed)
    await b.room.send(ann, 'too late')
    network.replaceLink(ann, bob)
    expect(await timeUntil(() => closed.mock.calls.length > 0)).toBeLessThan(100)
    expect([b.received, b.events]).toEqual([['last'], ['1 undelivered', 'ann left']])
  })

  it('waits for as long as a slow peer keeps reading', async () => {
    const [a, b] = await joinPair()
    network.bytesPerSecond = 32_000
    await a.room.send(bob, new Uint8Array(200_000))
    void a.room.leave()
    await advanceTimeUntilSettled(a.adapter.closed)
    expect([b.received.length, b.events]).toEqual([1, ['ann left']])
  })

  it('stops waiting for a slow peer that goes silent', async () => {
    const [a] = await joinPair()
    network.bytesPerSecond = 32_000
    await a.room.send(bob, new Uint8Array(200_000))
    void a.room.leave()
    await advance(3000)
    network.silent.add(bob)
    const startMs = performance.now()
    await advanceTimeUntilSettled(a.adapter.closed)
    expect(performance.now() - startMs).toBeLessThan(2 * lingerTimeoutMs)
  })

  it.each([
    ['is leaving too', 20],
    ['is silent', lingerTimeoutMs],
  ])('waits for a peer that %s for %i ms', async (condition, waitMs) => {
    const [a, b] = await joinPair()
    if (condition === 'is silent') network.silent.add(bob)
    for (const { room } of [a, b]) void room.leave()
    const startMs = performance.now()
    await advanceTimeUntilSettled(a.adapter.closed)
    expect(performance.now() - startMs).toBe(waitMs)
  })

  it('loses the messages that are sent while a peer has gone offline', async () => {
    const [a, b] = await joinPair()
    b.room.disconnect()
    await a.room.send(bob, 'lost')
    await advance(100)
    expect(a.events).toEqual(['1 undelivered', 'bob left'])
    b.room.reconnect()
    await advance(200)
    expect([a.room.peers.size, b.received]).toEqual([1, []])
  })
})
