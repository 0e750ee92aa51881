// Rooms over in-memory adapters that tests join, and leave at their end.

import { vi } from 'vitest'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { Subroom } from '../../../../src/network/app/subroom/subroom.ts'
import { InMemoryNetwork } from '../../../../src/network/discovery/in-memory.ts'
import { Room, type RoomOptions } from '../../../../src/network/room/room.ts'
import type { RoomLike } from '../../../../src/network/room/room-like.ts'
import { type RoomWithServices, withServices } from '../../../../src/services/join-room.ts'
import { eventually } from '../eventually.ts'

const rooms: Room[] = []

export async function leaveRooms(): Promise<void> {
  vi.useRealTimers()
  await Promise.all(rooms.splice(0).map(room => room.leave()))
}

export function join(
  network: InMemoryNetwork,
  id: PeerId,
  { wireVersion, ...options }: Partial<RoomOptions> & { readonly wireVersion?: number } = {},
): RoomWithServices {
  const adapter = network.adapter(id, { wireVersion })
  const room = withServices(new Room({ adapter, name: `${id}'s name`, ...options }))
  rooms.push(room)
  return room
}

export async function joinPair(): Promise<[RoomWithServices, RoomWithServices]> {
  const network = new InMemoryNetwork()
  const pair: [RoomWithServices, RoomWithServices] = [join(network, peerId('ann')), join(network, peerId('bob'))]
  await eventually(() => pair.map(room => room.peers.size)).toEqual([1, 1])
  return pair
}

type Join = (network: InMemoryNetwork, id: PeerId) => RoomLike & Pick<Room, 'leave'>

function roomKind(kind: string, joinOne: Join) {
  async function joinPair(): Promise<[ReturnType<Join>, ReturnType<Join>]> {
    const network = new InMemoryNetwork()
    const first = joinOne(network, peerId('ann'))
    const second = joinOne(network, peerId('bob'))
    await eventually(() => [first.peers.size, second.peers.size]).toEqual([1, 1])
    return [first, second]
  }
  return { kind, join: joinOne, joinPair }
}

/** For the tests of what rooms and subrooms have in common. Leaving such a subroom leaves its parent room. */
export const roomKinds = [
  roomKind('room', join),
  roomKind('subroom', (network, id) => {
    const room = join(network, id)
    const subroom = new Subroom(room, 'test')
    subroom.onLeave(() => room.leave())
    return subroom
  }),
]
