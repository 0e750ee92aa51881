// Events of a room, with their payloads.

import type { PeerId } from '../../engine/core/ids.ts'
import type { BroadcastCopies } from '../gossip/gossipsub.ts'
import type { IncomingStream } from '../messaging/byte-streams.ts'
import type { RoomPeer } from '../messaging/room-peer.ts'
import type { DirectConnectionFailure } from '../webrtc/negotiation.ts'

/** Event names are nouns: either the thing that arrived, or a subject and what happened to it. */
export interface RoomEvents<Presence = unknown> {
  'peer-join': RoomPeer<Presence>
  'peer-leave': RoomPeer<Presence>
  /** The name, presence, route or round-trip time of a peer changed. */
  'peer-change': RoomPeer<Presence>
  /** JSON or bytes of `room.send`. The type is not checked. */
  message: { readonly from: PeerId; readonly message: any }
  broadcast: { readonly from: PeerId; readonly message: any }
  /** A broadcast arrived, and over whom; emitted before its content. The channel is empty for `room.broadcast`. */
  delivery: BroadcastCopies & { readonly author: PeerId; readonly channel: string }
  stream: IncomingStream & { readonly from: PeerId }
  /** A peer exceeded a limit, or violated a protocol. */
  'peer-ban': { readonly peer: PeerId; readonly reason: string }
  /** A relay was joined or lost, or could not be reached. */
  'relay-change': { readonly url: string; readonly isJoined: boolean; readonly error: string | null }
  /** The browser went online or offline. When it goes online, pending retries start at once. */
  'network-change': { readonly isOnline: boolean }
  /** A connection attempt failed. */
  warning: { readonly subject: string; readonly reason: string; readonly failure: DirectConnectionFailure | null }
}
