// Goal: a member cannot make the copies that a page passes on use up the places for that page's own values. Method: one node of the
// hash table, in simulated time, and a member that renews its value just before it ends the lookup for the copy.

import { expect, it, onTestFinished, vi } from 'vitest'
import { decode, encode, schemasOf } from '../../src/core/codec.ts'
import { type PeerId, peerId } from '../../src/core/ids.ts'
import type { Message } from '../../src/core/protocol.ts'
import { kademlia } from '../../src/protocols/kademlia/protocol.ts'
import type { Kademlia } from '../../src/protocols/kademlia/schemas.ts'
import { RoomKademlia } from '../../src/swarm/dht/kademlia.ts'

it('a copy never has the full lifetime, by which others recognize an own value', async () => {
  vi.useFakeTimers()
  onTestFinished(() => void vi.useRealTimers())
  const { message: schema } = schemasOf(kademlia().vocabulary)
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
