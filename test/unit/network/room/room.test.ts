// Rooms over in-memory adapters: membership, messages, streams, and hostile members.

import { afterEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { record, uint } from '../../../../src/engine/core/schema.ts'
import { toError } from '../../../../src/engine/core/to-error.ts'
import { encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import { float } from '../../../../src/network/base/encoding/value-schemas.ts'
import type { RoomNetworkAdapter } from '../../../../src/network/connections/sessions/room-network-adapter.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { streamCreditBytes } from '../../../../src/network/messaging/byte-streams.ts'
import { untypedMessage } from '../../../../src/network/messaging/channel-registry.ts'
import { roomMessage } from '../../../../src/network/messaging/messages.ts'
import { defaultLimits } from '../../../../src/network/room/limits.ts'
import { Room, type RoomOptions } from '../../../../src/network/room/room.ts'
import { eventually } from '../eventually.ts'
import { join, joinPair, leaveRooms, roomKinds } from './in-memory-rooms.ts'

afterEach(leaveRooms)

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')] as const

describe('membership', () => {
  it('peers appear with name and route, and leave', async () => {
    const network = new InMemoryNetwork()
    const room = join(network, ann)
    const log: string[] = []
    room.on('peer-join', peer => log.push(`+${peer.id} ${peer.name} ${peer.route}`))
    room.on('peer-leave', peer => log.push(`-${peer.id}`))
    const other = join(network, bob)
    await eventually(() => room.peers.get(bob)?.isReachable).toBe(true)
    await other.leave()
    await eventually(() => log).toEqual(["+bob bob's name link", '-bob'])
    expect(room.peers.size).toBe(0)
  })
  it('a name cannot reverse or break the sentence around it', async () => {
    const network = new InMemoryNetwork()
    const room = join(network, ann)
    join(network, eve, { name: 'Eve\u202e\n' })
    await eventually(() => room.peers.get(eve)?.name).toBe('Eve')
  })
  it('name and presence can change, and reach members that join later', async () => {
    const network = new InMemoryNetwork()
    const [room, other] = [join(network, ann), join(network, bob)]
    await eventually(() => other.peers.size).toBe(1)
    room.setPresence({ colour: 'blue', at: [0.5, 2] })
    room.setName('Anna')
    const seenBy = (member: Room) => [member.peers.get(ann)?.name, member.peers.get(ann)?.presence]
    await eventually(() => seenBy(other)).toEqual(['Anna', { colour: 'blue', at: [0.5, 2] }])
    const late = join(network, eve)
    await eventually(() => seenBy(late)).toEqual(['Anna', { colour: 'blue', at: [0.5, 2] }])
    room.setPresence(null)
    await eventually(() => [seenBy(other), seenBy(late)]).toEqual(Array(2).fill(['Anna', null]))
    expect(() => room.setPresence('x'.repeat(1100))).toThrow(RangeError)
  })
})

describe('messages', () => {
  it('send reaches one peer, broadcast reaches everyone once', async () => {
    const network = new InMemoryNetwork()
    const all = [ann, bob, eve].map(id => join(network, id))
    await eventually(() => all.map(room => room.peers.size)).toEqual([2, 2, 2])
    const received: string[] = []
    for (const room of all) {
      room.on('message', ({ from, message }) => received.push(`${from}>${room.self} ${message}`))
      room.on('broadcast', ({ from, message }) => received.push(`${from}>>${room.self} ${message}`))
    }
    await all[0]!.send(bob, Uint8Array.of(1))
    await all[1]!.broadcast(Uint8Array.of(2))
    await eventually(() => received.sort()).toEqual(['ann>bob 1', 'bob>>ann 2', 'bob>>eve 2'])
  })
  it("a broadcast arrives even if its sender's clock was set back during a reload", async () => {
    const network = new InMemoryNetwork()
    const room = join(network, ann)
    const received: string[] = []
    room.on('broadcast', ({ message }) => received.push(`${message}`))
    const clock = vi.spyOn(Date, 'now')
    for (const [number, nowMs] of [3_600_000, 0].entries()) {
      clock.mockReturnValue(nowMs)
      const other = join(network, bob)
      await eventually(() => other.peers.size).toBe(1)
      await other.broadcast(Uint8Array.of(number))
      await eventually(() => received).toHaveLength(number + 1)
      await other.leave()
    }
    clock.mockRestore()
  })
  it('a channel without schemas carries JSON and bytes, and rejects what JSON would change', async () => {
    const [room, other] = await joinPair()
    const received: unknown[] = []
    other.channel('anything').onMessage((_, value) => received.push(value))
    const values = [{ x: 1.5, tags: ['ñ', null, true] }, 'hello', 0.1, null, Uint8Array.of(1, 2)]
    for (const value of values) await room.channel('anything').broadcast(value)
    await eventually(() => received).toEqual(values)
    other.channel('anything').onRequest(question => question)
    expect(await room.channel('anything').request(bob, null)).toBe(null)
    for (const value of [Number.NaN, new Date(), { when: [new Map()] }, undefined])
      await expect(room.channel('anything').broadcast(value)).rejects.toThrow('expected JSON')
  })
  it('a channel with schemas carries fractions', async () => {
    const [room, other] = await joinPair()
    const received: number[] = []
    const schemas = { message: record({ x: float }) }
    other.channel('positions', schemas).onMessage((_, { x }) => received.push(x))
    for (const x of [0.1, -1e300, Number.POSITIVE_INFINITY]) await room.channel('positions', schemas).broadcast({ x })
    await eventually(() => received).toEqual([0.1, -1e300, Number.POSITIVE_INFINITY])
  })
  it('send and broadcast carry JSON and bytes, separately from channel messages', async () => {
    const [room, other] = await joinPair()
    const received: unknown[] = []
    other.on('message', ({ message }) => received.push(message))
    other.on('broadcast', ({ message }) => received.push(message))
    await room.channel('other').broadcast('elsewhere')
    const values = ['hello', { x: 12.7 }, null, Uint8Array.of(1, 2)]
    for (const value of values) await room.send(bob, value)
    for (const value of values) await room.broadcast(value)
    await eventually(() => received).toEqual([...values, ...values])
    await expect(room.broadcast({ x: Number.NaN })).rejects.toThrow('message.x: expected JSON')
  })
  it('a message over the limit throws', async () => {
    const [room] = await joinPair()
    await expect(room.send(bob, new Uint8Array(300_000))).rejects.toThrow('use a stream')
  })
})

describe.each(roomKinds)('channel messages of a $kind', ({ join, joinPair }) => {
  const schemas = { message: record({ count: uint }) }
  it('reach the listeners of their channel, from one peer or by broadcast, in order and once', async () => {
    const network = new InMemoryNetwork()
    const all = [ann, bob, eve].map(id => join(network, id))
    await eventually(() => all.map(room => room.peers.size)).toEqual([2, 2, 2])
    const received: string[] = []
    for (const room of all) {
      room.channel('counts', schemas).onMessage((from, { count }) => received.push(`${from}>${room.self} ${count}`))
      room.channel('other', schemas).onMessage(() => received.push('on another channel'))
    }
    const channel = all[0]!.channel('counts', schemas)
    await channel.send(bob, { count: 1 })
    await channel.broadcast({ count: 2 })
    await channel.send(bob, { count: 3 })
    await eventually(() => received.length).toBe(4)
    expect(received.filter(line => line.includes('>bob'))).toEqual(['ann>bob 1', 'ann>bob 2', 'ann>bob 3'])
    expect(received).toContain('ann>eve 2')
  })
  it('that may not be broadcast are refused by their sender, and dropped by their receiver', async () => {
    const [room, other] = await joinPair()
    const options = { ...schemas, mayBeBroadcast: ({ count }: { count: number }) => count > 1 }
    const received: number[] = []
    other.channel('counts', options).onMessage((_, { count }) => received.push(count))
    await expect(room.channel('counts', options).broadcast({ count: 0 })).rejects.toThrow('to be broadcast')
    await room.channel('counts', schemas).broadcast({ count: 0 })
    await room.channel('counts', options).send(bob, { count: 1 })
    await room.channel('counts', options).broadcast({ count: 2 })
    await eventually(() => received).toEqual([1, 2])
  })
  it('reach several listeners, each of which can unsubscribe', async () => {
    const [room, other] = await joinPair()
    const received: string[] = []
    const stop = other.channel('counts', schemas).onMessage(() => received.push('first'))
    other.channel('counts', schemas).onMessage(() => received.push('second'))
    await room.channel('counts', schemas).broadcast({ count: 1 })
    await eventually(() => received).toEqual(['first', 'second'])
    stop()
    stop()
    await room.channel('counts', schemas).broadcast({ count: 2 })
    await eventually(() => received).toEqual(['first', 'second', 'second'])
  })
  it('that are malformed are dropped, and ones over the size limit throw', async () => {
    const [room, other] = await joinPair()
    const received: number[] = []
    other.channel('counts', schemas).onMessage((_, { count }) => received.push(count))
    await room.channel('counts').broadcast(Uint8Array.of(200))
    await room.channel('counts', schemas).broadcast({ count: 7 })
    await eventually(() => received).toEqual([7])
    await expect(room.channel('counts').send(bob, new Uint8Array(300_000))).rejects.toThrow(RangeError)
    await expect(room.channel('counts').broadcast(new Uint8Array(300_000))).rejects.toThrow(RangeError)
  })
  it.each([12.7, Number.NaN, -1])('that do not match their schema are not sent: %s', async count => {
    const [room] = await joinPair()
    await expect(room.channel('counts', schemas).broadcast({ count })).rejects.toThrow(`count: expected`)
  })
})

describe.each(roomKinds)('streams of a $kind', ({ joinPair }) => {
  it('with an invalid size are refused without using a slot', async () => {
    const [room, other] = await joinPair()
    other.on('stream', () => {})
    for (let count = 0; count < defaultLimits.concurrentStreamsMax; count++)
      expect(() => room.stream(bob, { name: 'file', size: -1 })).toThrow('size: expected')
    await room.stream(bob, { name: 'file', size: 0 }).close()
  })
  it('fail to close if the receiver declines them', async () => {
    const [room] = await joinPair()
    await expect(room.stream(bob, { name: 'file' }).close()).rejects.toThrow('nobody accepts streams')
  })
  it('fail on both sides if a chunk is not a Uint8Array', async () => {
    const [room, other] = await joinPair()
    const read = new Promise(resolve =>
      other.on('stream', ({ readable }) => resolve(readable.getReader().read().catch(String))),
    )
    const written = room
      .stream(bob, { name: 'file' })
      .getWriter()
      .write(new ArrayBuffer(8) as never)
    await expect(written).rejects.toThrow('chunk: expected a Uint8Array')
    expect(await read).toContain('chunk: expected a Uint8Array')
  })
  it('deliver five megabytes intact, no faster than they are read', async () => {
    const [room, other] = await joinPair()
    const sent = Uint8Array.from({ length: 5_000_000 }, (_, index) => (index * 7) & 255)
    let written = 0
    other.on('stream', async ({ from, name, size, readable }) => {
      expect([from, name, size]).toEqual([ann, 'file', 5_000_000])
      await new Promise(resolve => setTimeout(resolve, 50))
      expect(written).toBeLessThan(1_200_000) // the window, and the chunk being written
      const got = new Uint8Array(await new Response(readable).arrayBuffer())
      expect(Buffer.compare(got, sent)).toBe(0)
      done()
    })
    let done = () => {}
    const arrived = new Promise<void>(resolve => {
      done = resolve
    })
    const writer = room.stream(bob, { name: 'file', size: sent.length }).getWriter()
    for (let at = 0; at < sent.length; at += 100_000) {
      await writer.write(sent.subarray(at, at + 100_000))
      written = at
    }
    await writer.close()
    await arrived
  })
  it('that have arrived completely can be read after their sender has left', async () => {
    const [room, other] = await joinPair()
    const arrived = new Promise<ReadableStream>(resolve => other.on('stream', ({ readable }) => resolve(readable)))
    await new Blob(['hello']).stream().pipeTo(room.stream(other.self, { name: 'greeting' }))
    other.channel('sync').onRequest(() => null)
    await room.channel('sync').request(other.self, null) // the end of the stream has arrived before it
    await room.leave()
    await eventually(() => other.peers.size).toBe(0)
    expect(await new Response(await arrived).text()).toBe('hello')
  })
  it('reach a listener that unsubscribes when it is called', async () => {
    const [room, other] = await joinPair()
    const arrived = new Promise<ReadableStream>(resolve => {
      const unsubscribe = other.on('stream', ({ readable }) => {
        unsubscribe()
        resolve(readable)
      })
    })
    await new Blob(['hello']).stream().pipeTo(room.stream(other.self, { name: 'greeting' }))
    expect(await new Response(await arrived).text()).toBe('hello')
  })
  it('fail at once if the other page does not accept any', async () => {
    const [room] = await joinPair()
    await expect(room.stream(bob, { name: 'file' }).getWriter().closed).rejects.toThrow('nobody accepts streams')
  })
  it('can be aborted by either side, and fail when the peer is lost', async () => {
    const [room, other] = await joinPair()
    const incoming: ReadableStream<Uint8Array>[] = []
    other.on('stream', ({ readable }) => incoming.push(readable))
    const [first, second, third] = ['a', 'b', 'c'].map(name => room.stream(bob, { name }).getWriter()) as [
      WritableStreamDefaultWriter,
      WritableStreamDefaultWriter,
      WritableStreamDefaultWriter,
    ]
    await eventually(() => incoming.length).toBe(3)
    void first.write(new Uint8Array(3_000_000)).catch(() => {}) // more than the window, so it waits
    await first.abort(new Error('changed my mind')).catch(() => {})
    await expect(new Response(incoming[0]).arrayBuffer()).rejects.toThrow('changed my mind')
    await incoming[1]!.cancel('enough')
    await expect(second.closed).rejects.toThrow('enough')
    await other.leave()
    await expect(third.closed).rejects.toThrow('the connection to bob was lost')
  })
})

describe('a hostile member', () => {
  const openRawMember = (network: InMemoryNetwork) => {
    const adapter = network.adapter(eve)
    adapter.open({ receive: () => {}, peersChanged: () => {} })
    return (message: Parameters<typeof roomMessage.write>[0]) =>
      adapter.send(ann, encodeWithSchema(roomMessage, message))
  }
  const guarded = (network: InMemoryNetwork, limits: RoomOptions['limits'] = {}) => {
    const bans: string[] = []
    const adapter: RoomNetworkAdapter = {
      ...network.adapter(ann),
      ban: peer => bans.push(`banned ${peer}`),
    }
    const room = join(network, ann, { adapter, limits })
    room.on('peer-ban', ({ reason }) => bans.push(reason))
    return { room, bans }
  }
  it('that sends malformed messages is ignored, and charged for them', async () => {
    const network = new InMemoryNetwork()
    const { bans } = guarded(network, { messagesPerSecondMax: 1, messageBurstMax: 10 })
    const adapter = network.adapter(eve)
    adapter.open({ receive: () => {}, peersChanged: () => {} })
    for (let number = 0; number < 22; number++) adapter.send(ann, Uint8Array.of(250, number))
    await eventually(() => bans).toEqual(['banned eve', 'more than 1 messages or 134217728 bytes a second'])
  })
  it('is ignored before it sends its hello', async () => {
    const network = new InMemoryNetwork()
    const { room } = guarded(network)
    const received: unknown[] = []
    room.on('message', event => received.push(event))
    const send = openRawMember(network)
    send({ type: 'message', channel: '', bytes: encodeWithSchema(untypedMessage, 1) })
    send({ type: 'hello', epoch: 0, name: 'eve', presence: '', session: 0, number: 0, expectsReply: false })
    send({ type: 'message', channel: '', bytes: encodeWithSchema(untypedMessage, 2) })
    await eventually(() => received).toEqual([{ from: eve, message: 2 }])
  })
  it('that exceeds the credit of a stream loses the stream, but not the room', async () => {
    const network = new InMemoryNetwork()
    const { room, bans } = guarded(network, {})
    const failures: string[] = []
    room.on(
      'stream',
      ({ readable }) => void readable.getReader().closed.catch(error => failures.push(toError(error).message)),
    )
    const send = openRawMember(network)
    send({ type: 'hello', epoch: 0, name: 'eve', presence: '', session: 0, number: 0, expectsReply: false })
    send({ type: 'open', stream: 1, name: 'flood', size: null })
    for (let sent = 0; sent <= streamCreditBytes; sent += 32_768)
      send({ type: 'chunk', stream: 1, bytes: new Uint8Array(32_768) })
    await eventually(() => failures).toEqual(['flood: the sender exceeded its credit'])
    expect(bans).toEqual([])
    expect(room.peers.size).toBe(1)
  })
})

it('leaving runs all handlers even if one throws, and then rejects with its error', async () => {
  const room = new Room({ adapter: new InMemoryNetwork().adapter(peerId('ann')) })
  const release = vi.fn()
  room.onLeave(release)
  room.onLeave(() => {
    throw new Error('of the application')
  })
  await expect(room.leave()).rejects.toThrow('of the application')
  expect(release).toHaveBeenCalledOnce()
})

it('handlers added during or after leaving run exactly once', async () => {
  const room = new Room({ adapter: new InMemoryNetwork().adapter(peerId('ann')) })
  const called: string[] = []
  room.onLeave(() => {
    called.push('before')
    room.onLeave(() => void called.push('during'))
  })
  await room.leave()
  room.onLeave(() => void called.push('after'))
  await eventually(() => called).toEqual(['before', 'during', 'after'])
})
