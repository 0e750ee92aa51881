// A member of a room, as applications see it.

import type { PeerId } from '../../engine/core/ids.ts'
import type { PeerRoute } from '../transport/network-adapter.ts'

/** What a member tells the others about itself. It can change while the member is in the room. */
export interface MemberProfile {
  readonly name: string
  /** JSON, or empty. */
  readonly presence: string
}

/** A snapshot of another member of the room. */
export interface RoomPeer<Presence = unknown> {
  /** The member's authenticated ID. */
  readonly id: PeerId
  /** The display name that the member chose. It is neither unique nor verified. */
  readonly name: string
  /** The member's latest presence. It is null if the member has set none or the value does not match the `presence` schema. */
  readonly presence: Presence | null
  /** How data reaches the member, such as `direct` or `relay`. */
  readonly route: PeerRoute
  /** False after a few seconds of silence. Messages to the member are kept until it is reachable again or leaves. */
  readonly isReachable: boolean
  /** The measured round-trip time, or null before the first measurement. */
  readonly roundTripMs: number | null
  /** When this page first saw the member, according to the page's own clock. */
  readonly firstSeenMs: number
}
