// Each member's presence says what it is doing. It is an object of flags, such as `{ isInCall: true }`.

import type { Room, RoomPeer } from 'tabswarm'

type Flag = 'isInCall' | 'isMuted' | 'hasVideo' | 'isVoting'
type Flags = Partial<Record<Flag, boolean>>

const ownFlags = new WeakMap<Room, Flags>()

export function setFlags(room: Room, changes: Flags): void {
  const flags = { ...ownFlags.get(room), ...changes }
  ownFlags.set(room, flags)
  room.setPresence(flags)
}

/** A peer's presence can be any JSON value. */
export const hasFlag = ({ presence }: RoomPeer, flag: Flag): boolean => (presence as Flags | null)?.[flag] === true
