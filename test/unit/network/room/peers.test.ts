// The `peers` snapshot, its subscription, and typed presence.

import { afterEach, beforeEach, expect, expectTypeOf, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { int, record } from '../../../../src/engine/core/schema.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { join, leaveRooms } from './in-memory-rooms.ts'

const settle = () => vi.advanceTimersByTimeAsync(200)

beforeEach(() => void vi.useFakeTimers())
afterEach(leaveRooms)

it('returns the same snapshot until a member changes, and then notifies subscribers', async () => {
  const network = new InMemoryNetwork()
  const ann = join(network, peerId('ann'))
  const { subscribe } = ann // React calls it unbound.
  let names: string[] = []
  const unsubscribe = subscribe(() => (names = [...ann.peers.values()].map(({ name }) => name)))
  const bob = join(network, peerId('bob'), { name: 'Bob' })
  await settle()
  const snapshot = ann.peers
  expect(ann.peers).toBe(snapshot)
  expect(names).toEqual(['Bob'])
  bob.setName('Bobby')
  await settle()
  expect([names, snapshot.get(bob.self)!.name]).toEqual([['Bobby'], 'Bob'])
  await bob.leave()
  await settle()
  expect(names).toEqual([])
  unsubscribe()
  join(network, peerId('cleo'))
  await settle()
  expect(names).toEqual([])
})

it('checks presence against its schema in both directions', async () => {
  const network = new InMemoryNetwork()
  const ann = new Room({ adapter: network.adapter(peerId('ann')), presence: record({ x: int }) })
  const bob = join(network, peerId('bob'))
  const presenceAfter = async (value: unknown) => {
    bob.setPresence(value)
    await settle()
    return ann.peers.get(bob.self)!.presence
  }
  expectTypeOf(presenceAfter).returns.resolves.toEqualTypeOf<{ readonly x: number } | null>()
  expect(await presenceAfter({ x: 3 })).toEqual({ x: 3 })
  expect(await presenceAfter({ x: 'three' })).toBeNull()
  expect(() => ann.setPresence({ x: 'three' } as never)).toThrow('presence.x')
  await ann.leave()
})
