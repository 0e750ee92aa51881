// Merges what a page's peers know about the members of a group.

import type { PeerId } from '../../../engine/core/ids.ts'
import { reachablePeers } from '../../../services/reachability.ts'
import type { RoomGroup } from '../../../services/room-group.ts'

/** A local peer's own status is always current. For the others, the peer with the most connections knows best. */
export function statusesOf<Status>(groups: readonly RoomGroup<Status>[]): ReadonlyMap<PeerId, Status> {
  const byConnections = groups.toSorted((left, right) => reachablePeers(left).length - reachablePeers(right).length)
  return new Map([
    ...byConnections.flatMap(({ statuses }) => [...statuses]),
    ...groups.map(({ self, status }) => [self, status] as const),
  ])
}
