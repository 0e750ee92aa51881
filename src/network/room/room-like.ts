// What a service needs from a room. Rooms and subrooms both provide it, so a service that asks for no more runs in either.

import type { Room, RoomEvents } from './room.ts'

export type RoomLikeEvents = Pick<RoomEvents, 'peer-join' | 'peer-change' | 'peer-leave' | 'stream'>

export interface RoomLike
  extends Pick<
    Room,
    | 'id'
    | 'self'
    | 'name'
    | 'peers'
    | 'peerOf'
    | 'isConnected'
    | 'storage'
    | 'signal'
    | 'channel'
    | 'records'
    | 'stream'
    | 'openGossipsub'
    | 'sessionOf'
    | 'charge'
    | 'ban'
    | 'onLeave'
    | 'reportConnectionProblem'
    | 'reportStorageError'
  > {
  on<Name extends keyof RoomLikeEvents>(name: Name, listener: (event: RoomLikeEvents[Name]) => void): () => void
}
