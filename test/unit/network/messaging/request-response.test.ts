// Tests requests between members of a room: outcomes, timeouts, multipart payloads and protocol violations.

import { afterEach, describe, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { record, text, uint } from '../../../../src/engine/core/schema.ts'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import { partBytesMax } from '../../../../src/network/base/encoding/multipart-payload.ts'
import { decodeOrNull, encodeWithSchema } from '../../../../src/network/base/encoding/schema-codec.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { type RoomMessage, roomMessage } from '../../../../src/network/messaging/messages.ts'
import type { RequestProgress } from '../../../../src/network/messaging/request-response.ts'
import { eventually } from '../eventually.ts'
import { join, leaveRooms, roomKinds } from '../room/in-memory-rooms.ts'

afterEach(leaveRooms)

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')] as const

describe.each(roomKinds)('requests in a $kind', ({ kind, joinPair }) => {
  const schemas = { request: record({ question: text }), response: uint }
  it('are typed, and get typed responses', async () => {
    const [room, other] = await joinPair()
    other.channel('length', schemas).onRequest(({ question }, { from }) => `${from} ${question}`.length)
    expect(await room.channel('length', schemas).request(bob, { question: 'why?' })).toBe(8)
  })
  it('have an unknown outcome if their handler fails because a nested request was refused', async () => {
    const [room, other] = await joinPair()
    other.channel('buy').onRequest(() => other.channel('log').request(eve, 'sold'))
    await expect(room.channel('buy').request(bob, 1)).rejects.toMatchObject({ outcome: 'unknown' })
  })
  it('keep their handler when an earlier handler is removed twice', async () => {
    const [room, other] = await joinPair()
    const removeFirst = other.channel('number').onRequest(() => 1)
    removeFirst()
    other.channel('number').onRequest(() => 2)
    removeFirst()
    expect(await room.channel('number').request(bob, null)).toBe(2)
  })
  it('are refused if they had no effect, and have an unknown outcome after a failure or a lost or late response', async () => {
    const [room, other] = await joinPair()
    const channel = room.channel('fate')
    await expect(channel.request(bob, new Uint8Array(1))).rejects.toMatchObject({
      outcome: 'refused',
      message: 'no handler on this channel',
    })
    await expect(channel.request(eve, new Uint8Array(1))).rejects.toMatchObject({
      outcome: 'refused',
      message: 'eve is not in the room',
    })
    const aborted = vi.fn()
    const started: unknown[] = []
    other.channel<Uint8Array>('fate').onRequest(async (request, { signal }) => {
      if (request[0] === 1) throw new Error('it broke')
      started.push(request[0])
      signal.addEventListener('abort', aborted)
      return await new Promise<Uint8Array>(() => {})
    })
    await expect(channel.request(bob, Uint8Array.of(1))).rejects.toMatchObject({
      outcome: 'unknown',
      message: 'it broke',
    })
    await expect(channel.request(bob, Uint8Array.of(2), { timeoutMs: 20 })).rejects.toMatchObject({
      outcome: 'unknown',
      message: `${kind === 'room' ? 'fate' : 'tabswarm subroom test'}: no answer within 20 ms`,
    })
    await eventually(() => aborted.mock.calls.length).toBe(1)
    const controller = new AbortController()
    const given = channel.request(bob, Uint8Array.of(3), { signal: controller.signal })
    controller.abort()
    await expect(given).rejects.toMatchObject({ outcome: 'unknown' })
    const lost = channel.request(bob, Uint8Array.of(4))
    await eventually(() => started).toContain(4)
    await other.leave()
    await expect(lost).rejects.toMatchObject({ outcome: 'unknown' })
  })
  it.each(['no', undefined])('fail immediately if their handler rejects with the non-Error value %s', async reason => {
    const [room, other] = await joinPair()
    other.channel('fate').onRequest(() => Promise.reject(reason))
    await expect(room.channel('fate').request(bob, 1, { timeoutMs: 2000 })).rejects.toMatchObject({
      outcome: 'unknown',
      message: `${reason}`,
    })
  })
  it('that are malformed are refused', async () => {
    const [room, other] = await joinPair()
    other.channel('length', schemas).onRequest(() => 1)
    await expect(room.channel('length').request(bob, Uint8Array.of(200))).rejects.toMatchObject({ outcome: 'refused' })
  })
})

describe.each(roomKinds)('large requests in a $kind', ({ kind, joinPair }) => {
  const large = Uint8Array.from({ length: 1_000_000 }, (_, index) => (index * 31) & 255)
  it('and responses of a megabyte arrive intact, with progress', async () => {
    const [room, other] = await joinPair()
    other.channel<Uint8Array>('echo').onRequest(bytes => bytes.toReversed())
    const log: string[] = []
    const progress = ({ direction, bytes, size }: RequestProgress) => log.push(`${direction} ${bytes} of ${size}`)
    const response = await room.channel('echo').request(bob, large, { onProgress: progress })
    expect(digest(response)).toBe(digest(large.toReversed()))
    const size = 1_000_004 // with its type and length
    const header = kind === 'room' ? { request: 0, response: 0 } : { request: 9, response: 3 }
    expect(log).toContain(`request ${size + header.request} of ${size + header.request}`)
    expect(log).toContain(`response ${size + header.response} of ${size + header.response}`)
    expect(log.length).toBeGreaterThan(20)
  })
  it('do not interfere with each other', async () => {
    const [room, other] = await joinPair()
    other.channel<Uint8Array>('first').onRequest(bytes => bytes.slice(0, 1))
    const responses = await Promise.all(
      [1, 2, 3, 4].map(mark =>
        room.channel<Uint8Array, Uint8Array>('first').request(bob, new Uint8Array(300_000).fill(mark)),
      ),
    )
    expect(responses.map(([mark]) => mark)).toEqual([1, 2, 3, 4])
  })
  it('can be aborted while being sent, and the other side is notified', async () => {
    const [room, other] = await joinPair()
    const aborted = vi.fn()
    const controller = new AbortController()
    other.channel('slow').onRequest(async (_, { signal }) => {
      signal.addEventListener('abort', aborted)
      controller.abort()
      return await new Promise<Uint8Array>(() => {})
    })
    const asked = room.channel('slow').request(bob, large, { signal: controller.signal })
    await expect(asked).rejects.toMatchObject({ outcome: 'unknown' })
    await eventually(() => aborted.mock.calls.length).toBe(1)
  })
  it('over the size limit throw, as do responses', async () => {
    const [room, other] = await joinPair()
    const enormous = new Uint8Array(17_000_000)
    await expect(room.channel('echo').request(bob, enormous)).rejects.toThrow('use a stream')
    other.channel('echo').onRequest(() => enormous)
    await expect(room.channel('echo').request(bob, large)).rejects.toMatchObject({ outcome: 'unknown' })
  })
})

describe('a multipart payload that differs from its announced size', () => {
  /** A member that sends raw messages. */
  async function joinRawMember() {
    const network = new InMemoryNetwork()
    const room = join(network, ann)
    const received: RoomMessage[] = []
    const adapter = network.adapter(eve)
    adapter.open({
      peersChanged: () => {},
      receive: (_, bytes) => received.push(decodeOrNull(roomMessage, bytes, 'room')!),
    })
    const send = (message: RoomMessage) => void adapter.send(ann, encodeWithSchema(roomMessage, message))
    send({ type: 'hello', epoch: 0, name: 'eve', presence: '', session: 0, number: 0, expectsReply: false })
    await eventually(() => room.peers.size).toBe(1)
    const refusals = () =>
      received.flatMap(message => (message.type === 'refuse' ? [`${message.call} ${message.reason}`] : []))
    return { room, send, received, refusals }
  }
  it('is refused and discarded if it is a request', async () => {
    const { room, send, refusals } = await joinRawMember()
    const asked = vi.fn()
    room.channel('a').onRequest(bytes => {
      asked()
      return bytes
    })
    send({ type: 'request', call: 1, channel: 'a', size: 2, bytes: new Uint8Array(3) })
    send({ type: 'request', call: 2, channel: 'a', size: partBytesMax + 2, bytes: new Uint8Array(partBytesMax) })
    send({ type: 'part', call: 2, isResponse: false, bytes: new Uint8Array(3) })
    send({ type: 'request', call: 3, channel: 'a', size: partBytesMax + 2, bytes: new Uint8Array(partBytesMax) })
    send({ type: 'part', call: 3, isResponse: false, bytes: new Uint8Array(1) }) // a byte at a time would never end
    for (let call = 10; call < 28; call++)
      send({ type: 'request', call, channel: 'a', size: 16_000_000, bytes: new Uint8Array(partBytesMax) })
    await eventually(() => refusals()).toEqual([
      '1 the question does not have its announced size',
      '2 the question does not have its announced size',
      '3 the question does not have its announced size',
      '26 too many questions at once',
      '27 too many questions at once',
    ])
    expect(asked).not.toHaveBeenCalled()
  })
  it('gives an unknown outcome if it is a response', async () => {
    const { room, send, received } = await joinRawMember()
    const response = room.channel('a').request(eve, Uint8Array.of(1))
    await eventually(() => received.some(({ type }) => type === 'request')).toBe(true)
    const { call } = received.find(message => message.type === 'request')!
    send({ type: 'response', call, size: 2, bytes: new Uint8Array(3) })
    await expect(response).rejects.toMatchObject({
      outcome: 'unknown',
      message: 'the answer does not have its announced size',
    })
  })
})
