// The members of one room on the virtual clock of `usePlayingClasses`, with the real topology and gossip.

import { generateKeyPair, peerIdOfKey } from '../../../../src/network/base/identity/ed25519-key-pair.ts'
import { openGossipNetwork } from '../../../../src/network/messaging/gossip/gossipsub.ts'
import { Room } from '../../../../src/network/room/room.ts'
import { type RoomWithServices, withServices } from '../../../../src/services/join-room.ts'
import { OverlayNetwork } from '../classroom/overlay-network.ts'
import { settled, until, wait } from '../classroom/playing-class.ts'

export type Rooms = readonly [RoomWithServices, ...RoomWithServices[]]

export const isSlow = (_member: unknown, index: number): boolean => index % 5 === 4

/** Calls `use` once the room has formed and gone quiet, and then closes it. */
export async function withOverlayRooms(
  size: number,
  use: (rooms: Rooms, network: OverlayNetwork) => Promise<void>,
): Promise<void> {
  const network = new OverlayNetwork()
  const keys = await Promise.all(Array.from({ length: size }, generateKeyPair))
  const rooms = keys.map((privateKey, number) => {
    const room = new Room({
      adapter: network.adapter(peerIdOfKey(privateKey)),
      name: `Member ${number}`,
      openGossip: (listener, topic) =>
        openGossipNetwork({ privateKey, topic: topic?.name ?? 'room', meshDegree: topic?.meshDegree, listener }),
    })
    return withServices(room)
  })
  for (const { self } of rooms.filter(isSlow)) network.slowDown(self)
  try {
    await until(() => rooms.every(({ peers }) => peers.size === size - 1))
    await wait(5000)
    await use(rooms as unknown as Rooms, network)
  } finally {
    await settled(Promise.all(rooms.map(room => room.leaveAtOnce())))
  }
}
