// How a room hosts an application's libp2p node. It names no libp2p types, so that applications that do not opt in need
// neither libp2p's declarations nor the code in app/libp2p/app-node.ts.

import type { PeerId } from '../../engine/core/ids.ts'
import type { IncomingStream } from '../messaging/byte-streams.ts'
import type { Room } from './room.ts'

/** Streams whose names start with this carry libp2p connections, and never cause a `stream` event. */
export const libp2pStreamPrefix = '/tabswarm/libp2p/1.0.0/'
export const libp2pRefusal = 'this member joined without the libp2p option'

/** What `libp2pNode()` from `tabswarm/libp2p` returns. */
export interface Libp2pSetup<Node> {
  /** Called by `joinRoom` with the member's key. */
  start(privateKey: unknown): Promise<RoomLibp2p<Node>>
}

export interface RoomLibp2p<Node> {
  readonly node: Node
  /** @internal */
  attach(room: Room): void
  /** @internal */
  acceptStream(from: PeerId, stream: IncomingStream): void
  /** @internal */
  stop(): Promise<void>
}
