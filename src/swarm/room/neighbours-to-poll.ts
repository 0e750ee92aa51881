// The members that a page may ask periodically without opening connections, or keeping those open that a large room no longer needs.

import type { PeerId } from '../../core/ids.ts'
import { neighboursOf } from '../connections/topology.ts'
import type { RoomPeer } from '../messaging/room-peer.ts'
import { viaOtherPeers } from '../network-adapters/network-adapter.ts'

export interface PolledRoom {
  readonly self: PeerId
  readonly peers: ReadonlyMap<PeerId, RoomPeer>
}

/** Its connected neighbours in the topology, or all connected members if there is none. */
export function neighboursToPoll({ self, peers }: PolledRoom): readonly PeerId[] {
  const isConnected = (id: PeerId) => peers.get(id)!.route !== viaOtherPeers
  const neighbours = [...neighboursOf(self, peers.keys())].filter(isConnected)
  return neighbours.length > 0 ? neighbours : [...peers.keys()].filter(isConnected)
}
