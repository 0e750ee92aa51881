// A member of a room, as applications see it.

import type { PeerId } from '../../engine/core/ids.ts'
import type { PeerRoute } from '../network-adapters/network-adapter.ts'

/** What a member tells the others about itself. It can change while the member is in the room. */
export interface MemberProfile {
  readonly name: string
  /** JSON, or empty. */
  readonly presence: string
}

export interface RoomPeer<Presence = unknown> {
  readonly id: PeerId
  readonly name: string
  /** What the member last passed to `setPresence`; null if nothing, or if it does not match the room's `presence` schema. */
  readonly presence: Presence | null
  readonly route: PeerRoute
  /** Null until the first ping is answered. */
  readonly roundTripMs: number | null
  /** By this page's clock. */
  readonly firstSeenMs: number
}
