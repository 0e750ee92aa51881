// A silent member stays in `room.peers` long after it has become unreachable. Services keep its state until it leaves, but
// use these functions to give new work only to members that answer, and to fail over as soon as one stops.

import type { PeerId } from '../engine/core/ids.ts'
import type { RoomPeer } from '../network/messaging/room-peer.ts'

/** One very slow member must not stretch everyone's deadlines without bound. */
const roundTripMsMax = 4000

/** A room, or a group within one. */
export interface Membership {
  readonly self: PeerId
  readonly peers: ReadonlyMap<PeerId, RoomPeer>
  on(name: 'peer-join' | 'peer-change' | 'peer-leave', listener: (peer: RoomPeer) => void): () => void
}

/** A room or a group that this peer can leave. */
export interface NodeMembership extends Membership {
  onLeave(handler: () => void): void
}

/** A peer can always reach itself. */
export const canReach = (room: Membership, id: PeerId): boolean =>
  id === room.self || room.peers.get(id)?.isReachable === true

export const reachablePeers = ({ peers }: Membership): PeerId[] =>
  [...peers.values()].filter(({ isReachable }) => isReachable).map(({ id }) => id)

/** Add this to a deadline once for each round trip that it has to cover. */
export function slowestRoundTripMs({ peers }: Membership): number {
  const times = [...peers.values()].map(({ isReachable, roundTripMs }) => (isReachable ? (roundTripMs ?? 0) : 0))
  return Math.ceil(Math.min(Math.max(0, ...times), roundTripMsMax))
}

/** Calls the listener when a member joins, goes silent, answers again or leaves. Returns a function that unsubscribes. */
export function watchReachability(room: Membership, listener: (id: PeerId, isReachable: boolean) => void): () => void {
  const reachable = new Set(reachablePeers(room))
  const report = (id: PeerId, isReachable: boolean) => {
    reachable[isReachable ? 'add' : 'delete'](id)
    listener(id, isReachable)
  }
  const stops = [
    room.on('peer-join', ({ id, isReachable }) => report(id, isReachable)),
    room.on('peer-change', ({ id, isReachable }) => isReachable !== reachable.has(id) && report(id, isReachable)),
    room.on('peer-leave', ({ id }) => report(id, false)),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}

/** Gives a request a signal that is aborted once the member is unreachable, so that the caller can ask another. */
export async function whileReachable<Result>(
  room: Membership,
  member: PeerId,
  request: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const silent = new AbortController()
  if (!canReach(room, member)) silent.abort()
  const stop = room.on('peer-change', ({ id, isReachable }) => id === member && !isReachable && silent.abort())
  return await request(silent.signal).finally(stop)
}
