// Options of a live cluster, and the part of a room that it needs.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../engine/core/protocol.ts'
import type { RoomPeer } from '../../network/messaging/room-peer.ts'
import type { Channel, ChannelOptions } from '../../network/messaging/typed-channel.ts'
import type { ClusterStore } from './hosting/durable-store.ts'
import type { ClusterPermissions } from './permissions.ts'

export interface ClusterRoom {
  readonly self: PeerId
  readonly peers: ReadonlyMap<PeerId, RoomPeer>
  on(name: 'peer-join' | 'peer-leave', listener: (peer: RoomPeer) => void): () => void
  channel<A, B, N>(name: string, options: ChannelOptions<A, B, N>): Channel<A, B, N>
  onLeave(leaveHandler: () => Promise<void> | void): () => void
}

export interface RoomClusterOptions<V extends ProtocolSchema, Node> {
  readonly room: ClusterRoom
  /** Pages that use the same name join the same cluster. */
  readonly name: string
  /**
   * Creates the protocol from the configuration text of the page that started the cluster. Throws where the text is not
   * supported.
   */
  readonly protocol: (config: string) => Protocol<V, Node>
  readonly config: string
  /** Number of nodes, named `n1` and so on, or their names. */
  readonly nodes: number | readonly PeerId[]
  /**
   * Each participant who hosts no node adds one, which belongs to it: it is away while its participant is, and the cluster
   * resumes without it. By default the nodes are distributed, and all of them resume together.
   */
  readonly hasNodePerParticipant?: boolean
  readonly store: ClusterStore
  /** An observer hosts no nodes. */
  readonly isObserver?: boolean
  /** How long to look for an existing cluster before starting one. */
  readonly discoveryMs?: number
  /** By default the participants are equal: each may start the cluster anew, and inject faults. */
  readonly permissions?: ClusterPermissions
}

export class ClusterError extends Error {
  override readonly name = 'ClusterError'
}
