// Keeps every member of a large room connected to the hosts. Introductions reach only two hops, so this gives any two
// members a common neighbor to signal through.

import type { PeerId } from '../../../engine/core/ids.ts'
import { startInterval } from '../../base/async/unthrottled-timers.ts'
import { connectionLifetimeMsMin } from '../../connections/connection-manager.ts'
import { hostsAmong } from '../../discovery/nostr/rendezvous-hosts.ts'
import type { Room } from '../../room/room.ts'
import { fullMeshNeighborsMax } from '../../transport/network-adapter.ts'

/** Any message opens a connection and keeps it for a minute, so an empty one is enough. */
export function stayConnectedWithHosts(room: Room, introducedPeers: () => readonly PeerId[]): void {
  const channel = room.channel('tabswarm hosts', {
    isTransient: () => true,
    reportsUndelivered: false,
    inspection: { isUpkeep: true },
  })
  const stop = startInterval(connectionLifetimeMsMin / 2, () => {
    const [{ self, peers }, introduced] = [room, introducedPeers()]
    if (introduced.length <= fullMeshNeighborsMax) return
    for (const host of hostsAmong([self, ...introduced.filter(peer => peers.get(peer)?.isReachable)]))
      if (host !== self) void channel.send(host, null)
  })
  room.onLeave(stop)
}
