// Rooms and their members, without a network.

import { expect, it } from 'vitest'
import { type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { decodeOrNull, encodeWithSchema } from '../../../src/network/base/encoding/schema-codec.ts'
import { relayServerMessage } from '../../../src/network/discovery/relay-protocol.ts'
import { relayLimits } from '../../../src/server/limits.ts'
import { type RoomMember, RoomRegistry } from '../../../src/server/room-registry.ts'

const [ann, bob, eve] = [peerId('ann'), peerId('bob'), peerId('eve')] as const

function member(peer: PeerId, bufferedBytes = 0) {
  const told: string[] = []
  const taken: RoomMember = {
    peer,
    send(said) {
      told.push(
        said.type === 'members' ? `here ${said.peers}` : 'peer' in said ? `${said.type} ${said.peer}` : said.type,
      )
    },
    network: '192.0.2.1',
    bufferedBytes,
    disconnect: reason => told.push(reason),
    replace: () => told.push('replaced'),
  }
  return { taken, told }
}

it('members get the member list, arrivals and departures of their own room only', () => {
  const rooms = new RoomRegistry(relayLimits)
  const [first, second, elsewhere] = [member(ann), member(bob), member(eve)]
  rooms.join('a', first.taken)
  rooms.join('b', elsewhere.taken)
  rooms.join('a', second.taken)
  rooms.leave('a', second.taken)
  rooms.leave('a', second.taken)
  expect(first.told).toEqual(['here ', 'joined bob', 'left bob'])
  expect(second.told).toEqual(['here ann'])
  expect(elsewhere.told).toEqual(['here '])
  expect(rooms.memberOf('a', eve)).toBeNull()
})

it("rejoining replaces a member's old connection, which can no longer remove the member", () => {
  const rooms = new RoomRegistry(relayLimits)
  const [watcher, former, present] = [member(ann), member(bob), member(bob)]
  rooms.join('a', watcher.taken)
  rooms.join('a', former.taken)
  rooms.join('a', present.taken)
  rooms.leave('a', former.taken)
  expect(former.told).toEqual(['here ann', 'replaced'])
  expect(watcher.told).toEqual(['here ', 'joined bob', 'left bob', 'joined bob'])
  expect(rooms.memberOf('a', bob)).toBe(present.taken)
})

it('does not let a client of another version, which cannot be told to yield, replace a member', () => {
  const rooms = new RoomRegistry(relayLimits)
  const current = member(bob)
  rooms.join('a', current.taken)
  expect(rooms.join('a', { ...member(bob).taken, otherVersion: 0 })).toBe(false)
  expect(rooms.memberOf('a', bob)).toBe(current.taken)
})

it('refuses newcomers to a full room but not returning members, and removes empty rooms', () => {
  const rooms = new RoomRegistry({ ...relayLimits, membersPerRoomMax: 1 })
  const members = [member(ann), member(bob), member(ann)].map(({ taken }) => taken)
  expect(members.map(each => rooms.join('a', each))).toEqual([true, false, true])
  expect([rooms.roomCount, rooms.members]).toEqual([1, [members[2]]])
  rooms.leave('a', members[2]!)
  expect(rooms.roomCount).toBe(0)
})

it('by default admits 320 members from one address, and the next one only after another has left', () => {
  const rooms = new RoomRegistry(relayLimits)
  const members = Array.from({ length: 321 }, (_, number) => member(peerId(`student${number}`)).taken)
  const [last, next] = members.slice(-2) as [RoomMember, RoomMember]
  let memberList: Uint8Array | undefined
  last.send = message => (memberList ??= encodeWithSchema(relayServerMessage, message))
  expect(members.map(each => rooms.join('a', each))).toEqual([...Array(320).fill(true), false])
  expect(decodeOrNull(relayServerMessage, memberList!, 'relay')).toHaveProperty('peers.length', 319)
  rooms.leave('a', last)
  expect(rooms.join('a', next)).toBe(true)
})

it.each([
  { bufferedBytesMax: 100, disconnected: [] },
  { bufferedBytesMax: 99, disconnected: [ann] },
  { bufferedBytesMax: 49, disconnected: [ann, eve] },
])('disconnects the largest members until the rest fit in $bufferedBytesMax bytes', ({ disconnected, ...limits }) => {
  const rooms = new RoomRegistry({ ...relayLimits, ...limits })
  const members = [member(ann, 50), member(bob, 20), member(eve, 30)]
  for (const { taken } of members) rooms.join(taken.peer, taken)
  rooms.enforceMemoryLimit()
  const dropped = members.filter(({ told }) => told.includes('the relay is out of memory'))
  expect(dropped.map(({ taken }) => taken.peer)).toEqual(disconnected)
})
