// Values are republished to the closest members, at a pace that leaves the page's uplink usable.

// @module-tag full

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { decode, encode } from '../../../../src/engine/core/codec.ts'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { RoomKademlia } from '../../../../src/services/dht/kademlia.ts'
import type { StoreMessage } from '../../../../src/services/dht/open-put.ts'
import {
  messageSchema,
  replicationFactor,
  republishRate,
  valueLifetimeMs,
} from '../../../../src/services/dht/room-protocol.ts'

const large = 'A'.repeat(40_000)
/** How many large values the rate allows in this time. */
const allowedIn = (seconds: number) =>
  Math.floor((republishRate.capacity + seconds * republishRate.perSecond) / large.length)

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('large values that belong elsewhere are handed over slowly, and a small one does not wait for them', async () => {
  const page = await startPage()
  const keys = await page.distantKeys(25)
  for (const key of keys) page.store(key, key === keys.at(-1) ? 'AA' : large)
  page.membersChanged()
  await vi.advanceTimersByTimeAsync(1500)
  expect(page.copiedKeys()).toEqual([...keys.slice(0, allowedIn(1.5)), keys.at(-1)])
  await vi.advanceTimersByTimeAsync(60_000)
  expect(new Set(page.copiedKeys())).toEqual(new Set(keys))
})

it('the rate limit also applies to republishing after five to ten minutes', async () => {
  const page = await startPage()
  for (let key = 0; key < 300; key++) page.store(`${key}`, large, members[key % 3])
  await vi.advanceTimersByTimeAsync(7 * 60_000)
  expect(page.copiedKeys().length).toBeGreaterThan(allowedIn(60))
  expect(page.copiedKeys().length).toBeLessThanOrEqual(allowedIn(120))
})

it('copies go to the closest members, even if those joined last', async () => {
  const page = await startPage()
  const keys = await page.distantKeys(20)
  for (const key of keys) page.store(key, 'AA')
  page.membersChanged()
  await vi.advanceTimersByTimeAsync(5000)
  for (const key of keys) {
    const receivers = page.copies.filter(copy => copy.key === key).map(({ to }) => to)
    expect(new Set(receivers)).toEqual(new Set(await page.closestPeers(key)))
  }
})

const members = memberIds(20)

async function startPage() {
  const copies: (StoreMessage & { readonly to: PeerId })[] = []
  const send = (to: PeerId, bytes: Uint8Array) => {
    const message = decode(messageSchema, bytes, 'message')
    if (message.type === 'store') copies.push({ ...message, to })
    if (message.type !== 'findNode') return
    setTimeout(() => {
      node.receive(to, encode(messageSchema, { type: 'findNodeReply', callId: message.callId, response: [] }))
    }, 10)
  }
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
    membersChanged: () => on.mock.lastCall![1]({ id: peerId('departed') }),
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
