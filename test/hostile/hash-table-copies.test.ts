// Goal: a member cannot make the copies that a page passes on use up the places for that page's own values, or its uplink.
// Method: one node of the hash table, in simulated time, whose lookups the test answers.

import { expect, it, onTestFinished, vi } from 'vitest'
import { decode, encode, schemasOf } from '../../src/core/codec.ts'
import { memberIds, type PeerId, peerId } from '../../src/core/ids.ts'
import type { Message } from '../../src/core/protocol.ts'
import { kademlia } from '../../src/protocols/kademlia/protocol.ts'
import type { Kademlia } from '../../src/protocols/kademlia/schemas.ts'
import { handOverRate, RoomKademlia, replicationFactor } from '../../src/swarm/dht/kademlia.ts'

const { message: schema } = schemasOf(kademlia().vocabulary)

it('a copy never has the full lifetime, by which others recognize an own value', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [eve, lifetimeMs] = [peerId('eve'), 24 * 3_600_000]
  const sendAsEve = (message: Message<Kademlia>) => node.receive(eve, encode(schema, message))
  const renew = () => {
    const version = { value: 'AA', sequence: Date.now(), signature: null }
    sendAsEve({ type: 'store', callId: 1, key: 'key', lifetimeMs, version })
  }
  const copyLifetimesMs: number[] = []
  const send = (_to: PeerId, bytes: Uint8Array) => {
    const message = decode(schema, bytes, 'message')
    if (message.type === 'store') copyLifetimesMs.push(message.lifetimeMs)
    if (message.type !== 'findNode') return
    setTimeout(() => {
      renew()
      sendAsEve({ type: 'findNodeReply', callId: message.callId, answer: [] })
    }, 100)
  }
  const room = { self: peerId('ann'), peers: new Map([[eve, {}]]), on() {}, onLeave() {} }
  const node = new RoomKademlia(room as never, { send } as never)
  renew()
  await vi.advanceTimersByTimeAsync(20 * 60_000)
  expect(copyLifetimesMs).not.toEqual([])
  expect(Math.max(...copyLifetimesMs)).toBeLessThan(lifetimeMs)
})

it('large values that belong elsewhere are handed over slowly, and after the small ones', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const [members, on, large] = [memberIds(20), vi.fn(), 'A'.repeat(40_000)]
  const handedOver = new Set<string>()
  const send = (to: PeerId, bytes: Uint8Array) => {
    const message = decode(schema, bytes, 'message')
    if (message.type === 'store') handedOver.add(message.key)
    if (message.type === 'findNode')
      setTimeout(() => node.receive(to, encode(schema, { type: 'findNodeReply', callId: message.callId, answer: [] })))
  }
  const room = { self: peerId('ann'), peers: new Map(members.map(id => [id, {}])), on, onLeave() {} }
  const node = new RoomKademlia(room as never, { send } as never)
  const keys: string[] = []
  for (let number = 0; keys.length < 25; number++)
    if ((await node.closestPeers(`${number}`)).length === replicationFactor) keys.push(`${number}`)
  for (const key of keys) {
    const version = { value: key === keys.at(-1) ? 'AA' : large, sequence: Date.now(), signature: null }
    node.receive(members[0]!, encode(schema, { type: 'store', callId: 1, key, lifetimeMs: 3_600_000, version }))
  }
  await vi.advanceTimersByTimeAsync(100)
  const [, membersChanged] = on.mock.lastCall!
  membersChanged()
  await vi.advanceTimersByTimeAsync(500)
  expect(handedOver).toEqual(new Set([keys.at(-1), ...keys.slice(0, Math.floor(handOverRate.capacity / large.length))]))
  await vi.advanceTimersByTimeAsync(60_000)
  expect(handedOver).toEqual(new Set(keys))
})
