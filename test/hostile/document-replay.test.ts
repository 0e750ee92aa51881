// Goal: a broadcast that a member delivers after its author has reloaded reaches no other document. Method: rooms whose gossip the
// test delivers, and simulated time.

import { afterEach, expect, it, vi } from 'vitest'
import { type PeerId, peerId } from '../../src/core/ids.ts'
import type { GossipListener, GossipNetwork } from '../../src/swarm/gossip/gossipsub.ts'
import { InMemoryNetwork } from '../../src/swarm/network-adapters/in-memory.ts'
import { InMemoryRooms, insertText, textOf } from '../documents/in-memory-rooms.ts'
import { join as joinRoom, leaveRooms } from '../swarm/room/in-memory-rooms.ts'

afterEach(leaveRooms)

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')]

/** Eve is the only path between Ann and Bob. */
function roomsBehindEve() {
  const listeners = new Map<PeerId, GossipListener>()
  const gossip = { withheld: null as (() => void)[] | null }
  const join = (self: PeerId, other: PeerId) => {
    const deliver = (bytes: Uint8Array) => {
      const listener = listeners.get(other)
      if (listener?.shouldForward(self, bytes, eve))
        listener.received(self, bytes, { firstFrom: eve, duplicatesFrom: new Set() })
    }
    const publish = async (bytes: Uint8Array) => {
      if (gossip.withheld === null) setTimeout(deliver, 5, bytes)
      else gossip.withheld.push(() => deliver(bytes))
    }
    const network = new InMemoryNetwork()
    return joinRoom(network, self, {
      adapter: { ...network.adapter(self), unconnectedPeers: () => [other] },
      async openGossip(listener) {
        listeners.set(self, listener)
        return { subscribers: () => new Set([eve]), publish, close: async () => {} } as unknown as GossipNetwork
      },
    })
  }
  return { join, gossip }
}

const settle = () => vi.advanceTimersByTimeAsync(10_000)

it('a deletion that is held back until its author has opened another document first is applied to its own', async () => {
  vi.useFakeTimers()
  const { join, gossip } = roomsBehindEve()
  const rooms = new InMemoryRooms()
  const [annsRoom, bobsRoom] = [join(ann, bob), join(bob, ann)]
  const [pad, notice] = [rooms.open(bobsRoom, {}, 'pad'), rooms.open(bobsRoom, {}, 'notice')]
  const [annsPad, annsNotice] = [rooms.open(annsRoom, {}, 'pad'), rooms.open(annsRoom, {}, 'notice')]
  await settle()
  annsPad.document.doc.clientID = annsNotice.document.doc.clientID // as Eve could write the pad
  insertText(annsNotice, 'not cancelled')
  insertText(annsPad, 'spam')
  await settle()
  expect([textOf(pad), textOf(notice)]).toEqual(['spam', 'not cancelled'])

  const withheld: (() => void)[] = []
  gossip.withheld = withheld
  annsPad.document.doc.getText('text').delete(0, 4)
  await vi.advanceTimersByTimeAsync(100)
  gossip.withheld = null
  await Promise.all([annsRoom.leave(), settle()])
  const reloaded = join(ann, bob)
  await settle()
  rooms.open(reloaded, {}, 'notice')
  rooms.open(reloaded, {}, 'pad')
  await settle()
  for (const deliver of withheld) deliver()
  expect([textOf(pad), textOf(notice)]).toEqual(['', 'not cancelled'])
})
