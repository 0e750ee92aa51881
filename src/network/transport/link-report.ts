// What a peer knows about its link to another one, for an inspector. Times are readings of `performance.now()`.

import type { PeerRoute } from './network-adapter.ts'

/** How a link came about. A tunnel has no session descriptions and no ICE path. */
export interface LinkSetup {
  /** The signaling adapter that carried the negotiation, or that carries the tunnel. */
  readonly signaling: PeerRoute
  /** When that adapter discovered the peer. For a much later dial, when the dial began. */
  readonly foundMs: number
  readonly openedMs: number
  readonly webRtc?: WebRtcSetup
}

export interface WebRtcSetup {
  /** Weak, because a closed connection counts toward the browser's limit until it is collected. */
  readonly connection: WeakRef<RTCPeerConnection>
  describedMs: number | null
  /** The offer and the answer together, in our compact form. */
  descriptionBytes: number
  pathFoundMs: number | null
}

export interface LinkReport {
  readonly setup: LinkSetup | null
  /** When the peer's greeting completed the link. */
  readonly verifiedMs: number
  sentBytes: number
  receivedBytes: number
}
