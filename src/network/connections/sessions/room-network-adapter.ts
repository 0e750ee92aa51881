// Network adapter with the optional capabilities that a room uses where they exist.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { VersionTracker } from '../../base/versions/version-tracker.ts'
import type { LinkReport } from '../../transport/link-report.ts'
import type { DialRule, NetworkAdapter, NetworkAdapterListener, PeerRoute } from '../../transport/network-adapter.ts'
import type { TrafficTap } from '../../transport/traffic-tap.ts'
import type { SessionEnd, SessionStatus } from '../sessions/peer-session.ts'
import type { Delivery } from '../sessions/resend-buffer.ts'

export interface RoomAdapterListener extends NetworkAdapterListener {
  /** The peer's reachability or round-trip time has changed. */
  statusChanged?(peer: PeerId): void
  /** Called just before `peersChanged` stops listing the peer. */
  sessionEnded?(peer: PeerId, end: SessionEnd): void
}

export interface RoomNetworkAdapter extends NetworkAdapter {
  /** Where the adapter reports peers of other versions. */
  readonly versions?: VersionTracker
  /** Where the adapter reports its own messages. The room adds the others. */
  readonly tap?: TrafficTap
  open(listener: RoomAdapterListener): () => void
  /** The caller must not modify the bytes afterward. */
  send(to: PeerId, bytes: Uint8Array, delivery?: Delivery): Promise<void> | undefined
  statusOf?(peer: PeerId): SessionStatus | undefined
  /** Forgets messages that the peer has not acknowledged, so that they are not sent again. */
  discard?(peer: PeerId, shouldDiscard: (bytes: Uint8Array) => boolean): void
  routeTo?(peer: PeerId): PeerRoute | null
  linkTo?(peer: PeerId): LinkReport | null
  pauseReading?(peer: PeerId, delayMs: number): void
  ban?(peer: PeerId): void
  /** Discovered peers without a connection. */
  unconnectedPeers?(): readonly PeerId[]
  /** Whether the peer has been discovered, even if it has left since. */
  hasMet?(peer: PeerId): boolean
  /** Connects with a peer for as long as messages are exchanged with it; false where that is impossible. */
  keepConnected?(peer: PeerId): boolean
  /** Closes all connections and stops looking for peers until `resume`. */
  suspend?(): void
  resume?(): void
  /** Call it again whenever the rule's answers change. */
  setDialRule?(ruleFor: (peer: PeerId) => DialRule): void
}
