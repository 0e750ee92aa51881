// Periodic republishing runs at a pace that leaves the page's uplink usable, and handover is paced by its replies.

// @module-tag full

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { decode, encode } from '../../../../src/engine/core/codec.ts'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { messageSchema, RoomKademlia, type StoreMessage } from '../../../../src/services/dht/kademlia.ts'
import { dhtOptions } from '../../../../src/services/node/protocol-options.ts'

const { bucketSize: replicationFactor, republishRate, lifetimeMs: valueLifetimeMs } = dhtOptions
const large = 'A'.repeat(40_000)
/** How many large values the rate allows in this time. */
const allowedIn = (seconds: number) =>
  Math.floor((republishRate.burst + seconds * republishRate.perSecond) / large.length)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('handover keeps three large values in flight, and sends the next when one is confirmed', async () => {
  const page = await startPage()
  for (let key = 0; key < 100; key++) page.store(`${key}`, large)
  page.leave(members[0]!)
  await vi.advanceTimersByTimeAsync(2000)
  expect(page.copies).toHaveLength(3)
  page.confirm(page.copies[0]!)
  expect(page.copies).toHaveLength(4)
})

it('a silent member does not hold up the copies for the others, and gets its own once it answers', async () => {
  let silent = members[1]
  const page = await startPage({ confirmsAtOnce: true, isSilent: peer => peer === silent })
  for (let key = 0; key < 100; key++) page.store(`${key}`, large)
  for (const peer of [members[0]!, ...members.slice(3)]) page.leave(peer)
  await vi.advanceTimersByTimeAsync(60_000)
  const countFor = (peer: PeerId) => page.copies.filter(({ to }) => to === peer).length
  expect(countFor(members[2]!)).toBe(100)
  expect(countFor(members[1]!)).toBeLessThanOrEqual(3)
  silent = undefined
  await vi.advanceTimersByTimeAsync(20_000)
  expect(new Set(page.copies.filter(({ to }) => to === members[1]).map(({ key }) => key)).size).toBe(100)
})

it('republishing after five to ten minutes stays within the rate limit', async () => {
  const page = await startPage()
  for (let key = 0; key < 300; key++) page.store(`${key}`, large, members[key % 3])
  await vi.advanceTimersByTimeAsync(7 * 60_000)
  expect(page.copiedKeys().length).toBeGreaterThan(allowedIn(60))
  expect(page.copiedKeys().length).toBeLessThanOrEqual(allowedIn(120))
})

it('republished copies go to the closest members, even if those joined last', async () => {
  const page = await startPage({ confirmsAtOnce: true })
  const keys = await page.distantKeys(20)
  for (const key of keys) page.store(key, 'AA')
  await vi.advanceTimersByTimeAsync(10 * 60_000)
  for (const key of keys) {
    const receivers = page.copies.filter(copy => copy.key === key).map(({ to }) => to)
    expect(new Set(receivers)).toEqual(new Set(await page.closestPeers(key)))
  }
})

const members = memberIds(20)

async function startPage({ confirmsAtOnce = false, isSilent = (_: PeerId): boolean => false } = {}) {
  const copies: (StoreMessage & { readonly to: PeerId })[] = []
  const send = (to: PeerId, bytes: Uint8Array) => {
    const message = decode(messageSchema, bytes, 'message')
    if (message.type === 'store') copies.push({ ...message, to })
    if (isSilent(to)) return
    if (message.type === 'store' && confirmsAtOnce) setTimeout(() => confirm({ ...message, to }), 10)
    if (message.type === 'ping' && confirmsAtOnce)
      setTimeout(
        () =>
          node.receive(to, encode(messageSchema, { type: 'pingReply', callId: message.callId, response: undefined })),
        10,
      )
    if (message.type !== 'findNode') return
    setTimeout(() => {
      node.receive(to, encode(messageSchema, { type: 'findNodeReply', callId: message.callId, response: [] }))
    }, 10)
  }
  const confirm = ({ to, callId }: (typeof copies)[number]) =>
    node.receive(to, encode(messageSchema, { type: 'storeReply', callId, response: true }))
  const on = vi.fn()
  const room = {
    self: peerId('ann'),
    peers: new Map(members.map(id => [id, { id, isReachable: true }])),
    on,
    onLeave() {},
  }
  const node = new RoomKademlia(room as never, { send } as never)
  await vi.advanceTimersByTimeAsync(0)
  return {
    copies,
    copiedKeys: () => [...new Set(copies.map(({ key }) => key))],
    closestPeers: (key: string) => node.closestPeers(key),
    confirm,
    leave(id: PeerId): void {
      room.peers.delete(id)
      on.mock.lastCall![1]({ id })
    },
    store(key: string, value: string, from = members[0]!): void {
      const version = { value, sequence: Date.now(), signature: null }
      node.receive(from, encode(messageSchema, { type: 'store', callId: 1, key, lifetimeMs: valueLifetimeMs, version }))
    },
    /** To which eight others are closer. */
    async distantKeys(count: number): Promise<string[]> {
      const keys: string[] = []
      for (let number = 0; keys.length < count; number++)
        if ((await node.closestPeers(`${number}`)).length === replicationFactor) keys.push(`${number}`)
      return keys
    },
  }
}
