// Channels, records and presence accept Standard Schema validators.

import * as v from 'valibot'
import { afterEach, describe, expect, expectTypeOf, it, onTestFinished, vi } from 'vitest'
import { z } from 'zod'
import { MalformedError } from '../../../../../src/engine/core/byte-reader-writer.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { text } from '../../../../../src/engine/core/schema.ts'
import type { Validator } from '../../../../../src/network/base/encoding/validator.ts'
import { InMemoryNetwork } from '../../../../../src/network/discovery/in-memory.ts'
import { joinRoom } from '../../../../../src/services/join-room.ts'
import { eventually } from '../../eventually.ts'
import { join, joinPair, leaveRooms } from '../../room/in-memory-rooms.ts'

afterEach(leaveRooms)

const double = (count: number) => 2 * count
const parseUrl = (url: string) => new URL(url).host

const zod = {
  order: z.object({
    items: z.array(z.object({ count: z.number().transform(double) })),
    note: z.string().optional(),
    isGift: z.boolean().default(false),
  }),
  length: z.string().transform(word => word.length),
  host: z.string().transform(parseUrl),
  slow: z.string().refine(async () => true),
  gaps: z.array(z.string().optional()),
  bytes: z.instanceof(Uint8Array),
  nothing: z.void(),
  anything: z.unknown(),
}

const valibot = {
  order: v.object({
    items: v.array(v.object({ count: v.pipe(v.number(), v.transform(double)) })),
    note: v.optional(v.string()),
    isGift: v.optional(v.boolean(), false),
  }),
  length: v.pipe(
    v.string(),
    v.transform(word => word.length),
  ),
  host: v.pipe(v.string(), v.transform(parseUrl)),
  slow: v.pipeAsync(
    v.string(),
    v.checkAsync(async () => true),
  ),
  gaps: v.array(v.optional(v.string())),
  bytes: v.instance(Uint8Array),
  nothing: v.void(),
  anything: v.unknown(),
}

/** `unchecked` is the same channel without a schema, as a buggy or malicious peer would use it. */
async function openChannel(message: Validator<unknown>) {
  const [ann, bob] = await joinPair()
  const received: unknown[] = []
  bob.channel('test', { message }).onMessage((_, value) => received.push(value))
  return { sender: ann.channel('test', { message }), unchecked: ann.channel('test'), received }
}

describe.each([
  ['Zod', zod],
  ['Valibot', valibot],
])('with %s', (_, schemas) => {
  it('applies defaults and transforms to a message once', async () => {
    const { sender, received } = await openChannel(schemas.order)
    await sender.broadcast({ items: [{ count: 1 }], note: undefined })
    await sender.send(peerId('bob'), { items: [], isGift: true })
    await eventually(() => received).toStrictEqual([
      { items: [{ count: 2 }], isGift: false },
      { items: [], isGift: true },
    ])
  })

  it('names the invalid field of an outgoing message', async () => {
    const { sender } = await openChannel(schemas.order)
    const sending = sender.broadcast({ items: [{ count: 1 }, { count: 'two' }] })
    await expect(sending).rejects.toThrow(MalformedError)
    await expect(sending).rejects.toThrow(/^message\.items\.1\.count: .*number/)
  })

  it('drops an invalid incoming message, and one that makes the validator throw', async () => {
    const { unchecked, received } = await openChannel(schemas.host)
    for (const message of [7, Uint8Array.of(7), 'no URL', 'https://example.org/']) await unchecked.broadcast(message)
    await eventually(() => received).toEqual(['example.org'])
  })

  it('rejects an outgoing message that makes the validator throw', async () => {
    const { sender } = await openChannel(schemas.host)
    await expect(sender.broadcast('no URL')).rejects.toThrow(/Invalid URL|threw an exception/)
  })

  it('refuses to send with an asynchronous validator', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const { sender } = await openChannel({ '~standard': schemas.slow['~standard'] })
    await expect(sender.broadcast('hello')).rejects.toThrow('message: expected a synchronous validator')
    await eventually(() => warn.mock.calls).toHaveLength(1)
  })

  it('warns once when an asynchronous validator drops incoming messages', async () => {
    const warn = vi.spyOn(console, 'warn').mockImplementation(() => {})
    onTestFinished(() => warn.mockRestore())
    const { unchecked, received } = await openChannel(schemas.slow)
    await Promise.all([unchecked.broadcast('one'), unchecked.broadcast('two')])
    await eventually(() => warn.mock.calls).toEqual([['message: asynchronous validators are not supported']])
    expect(received).toEqual([])
  })

  it('rejects a message that JSON would change', async () => {
    const { sender } = await openChannel(schemas.anything)
    await expect(sender.broadcast({ at: new Date() })).rejects.toThrow(
      'message.at: expected JSON, got an instance of Date',
    )
    await expect(sender.broadcast([new Uint8Array()])).rejects.toThrow('an instance of Uint8Array')
  })

  it('rejects a message that would be invalid on arrival', async () => {
    const { sender } = await openChannel(schemas.gaps)
    await expect(sender.broadcast(['a', undefined])).rejects.toThrow(/^message\.1: .*null/)
  })

  it('sends bytes, up to the size limit of a message', async () => {
    const { sender, received } = await openChannel(schemas.bytes)
    await expect(sender.broadcast(new Uint8Array(256 * 1024))).rejects.toThrow(RangeError)
    await sender.broadcast(new Uint8Array(254 * 1024))
    await eventually(() => received.map(bytes => (bytes as Uint8Array).length)).toEqual([254 * 1024])
  })

  it('transforms requests and responses, and allows empty ones', async () => {
    const [ann, bob] = await joinPair()
    const lengths = { request: schemas.length, response: schemas.length }
    bob.channel('lengths', lengths).onRequest(length => 'x'.repeat(length + 1))
    expect(await ann.channel('lengths', lengths).request(bob.self, 'four')).toBe(5)

    const empty = { request: schemas.nothing, response: schemas.nothing }
    bob.channel('empty', empty).onRequest(() => {})
    expect(await ann.channel('empty', empty).request(bob.self, undefined)).toBeUndefined()
  })

  it('refuses an invalid request, and reports an invalid response as an unknown outcome', async () => {
    const [ann, bob] = await joinPair()
    bob.channel('test', { request: schemas.length }).onRequest(length => length)
    const channel = ann.channel('test', { response: schemas.length })
    await expect(channel.request(bob.self, 7)).rejects.toMatchObject({ outcome: 'refused' })
    await expect(channel.request(bob.self, 'four')).rejects.toMatchObject({ outcome: 'unknown' })
  })

  it('transforms a record for its author and for the others', async () => {
    const [ann, bob] = await joinPair()
    const [own, others] = [ann.records('word', schemas.length), bob.records('word', schemas.length)]
    expect(() => own.publish(7 as never)).toThrow(/^word: /)
    own.publish('four')
    expect(own.get(ann.self)).toBe(4)
    await eventually(() => others.get(ann.self)).toBe(4)
  })

  it('validates presence on both sides', async () => {
    const network = new InMemoryNetwork()
    const ann = join(network, peerId('ann'))
    const bob = join(network, peerId('bob'), { presence: schemas.order })
    expect(() => bob.setPresence({ items: 7 })).toThrow(/^presence\.items: /)
    ann.setPresence({ items: [{ count: 1 }] })
    await eventually(() => bob.peers.get(ann.self)?.presence).toEqual({ items: [{ count: 2 }], isGift: false })
    ann.setPresence({ items: 7 })
    await eventually(() => bob.peers.get(ann.self)?.presence).toBeNull()
  })
})

it('infers the input type for sending and the output type for receiving', async () => {
  const room = await joinRoom({ room: 'types', storage: 'memory', presence: z.object({ x: z.number() }) })
  onTestFinished(() => room.leave())
  expectTypeOf(room.setPresence).parameter(0).toEqualTypeOf<{ x: number } | null>()

  const channel = room.channel('test', { request: zod.length, response: valibot.length, message: zod.order })
  expectTypeOf(channel.request).parameter(1).toEqualTypeOf<string>()
  expectTypeOf(channel.request).returns.resolves.toEqualTypeOf<number>()
  expectTypeOf(channel.onRequest).parameter(0).parameter(0).toEqualTypeOf<number>()
  expectTypeOf(channel.onRequest).parameter(0).returns.toEqualTypeOf<string | Promise<string>>()
  expectTypeOf(channel.broadcast).parameter(0).toEqualTypeOf<z.input<typeof zod.order>>()
  expectTypeOf(channel.onMessage).parameter(0).parameter(1).toEqualTypeOf<z.output<typeof zod.order>>()

  const builtIn = room.channel('test', { message: text, isTransient: message => message.length > 0 })
  expectTypeOf(builtIn.broadcast).parameter(0).toEqualTypeOf<string>()
  expectTypeOf(builtIn.request).parameter(1).toBeUnknown()

  const records = room.records('test', valibot.length)
  expectTypeOf(records.publish).parameter(0).toEqualTypeOf<string>()
  expectTypeOf(records.get).returns.toEqualTypeOf<number | undefined>()
})
