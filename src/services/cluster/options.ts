// Options for creating and joining a live cluster.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Protocol, ProtocolSchema } from '../../engine/core/protocol.ts'
import type { Fault } from '../../engine/faults/fault.ts'
import type { RoomLike } from '../../network/room/room-like.ts'
import type { KeyValueStorage } from '../../storage/storage.ts'

export type ClusterRoom = Pick<RoomLike, 'id' | 'self' | 'storage' | 'peers' | 'on' | 'channel' | 'records' | 'onLeave'>

/** Options for creating or joining a cluster. */
export interface ClusterOptions<V extends ProtocolSchema = any, Node = any> {
  /** The protocol, or a function that builds it from a run's configuration and throws if that is not supported. @internal */
  readonly protocol: Protocol<V, Node> | ((config: string, nodeCount: number) => Protocol<V, Node>)
  /** Distinguishes the clusters of one room. At most 48 bytes. Default: the protocol's name. */
  readonly name?: string
  /** Creates or joins only the run with this ID, and ignores all others. */
  readonly runId?: string
  /** A client sends requests and can record the run, but does not get a node. */
  readonly isClient?: boolean
  /**
   * Every latecomer runs a node without asking anybody, and is a member only while it is in the room. Peers may briefly
   * disagree about the members, so the protocol must not count them. Pass the same value on every peer.
   * @internal
   */
  readonly isOpen?: boolean
  /** How many nodes must be reachable for `hasQuorum`. Default: a majority. */
  readonly quorum?: (memberCount: number, config: string) => number
  /**
   * Faults that a node has from its first step, and again after a reload. One that is injected could arrive too late.
   * @internal
   */
  readonly initialFaults?: (node: PeerId, config: string, initialMembers: readonly PeerId[]) => readonly Fault[]
  /**
   * A delay to add to every message, even while the network has no faults.
   * @internal
   */
  readonly latencyMs?: (config: string) => readonly [low: number, high: number] | undefined
  readonly permissions?: ClusterPermissions
  /** Where nodes keep their disks. Default: the room's storage. */
  readonly storage?: KeyValueStorage
  /** Cancels creating or joining. It has no effect once the cluster is open. */
  readonly signal?: AbortSignal
}

/** Settings that are chosen by the peer that starts a run. */
export interface RunSettings {
  /** Passed to `protocol` on every peer. At most 16 kB. */
  readonly config?: string
  /**
   * The number of nodes, or their names. Nodes left over become bots, and participants left over become clients.
   * Default: one node per participant, but at least three.
   */
  readonly nodes?: number | readonly PeerId[] | ((participantCount: number) => number)
  /** The peers to wait for, in node order. Default: every peer that has opened the cluster or is waiting to join it. */
  readonly participants?: readonly PeerId[]
  /** Whether to wait for a peer that has not opened the cluster yet. Default: only if `participants` names it. */
  readonly isExpected?: (peer: PeerId) => boolean
  /** Participants that are not ready within this time are left out. Slow links extend it. Default: 5 s. */
  readonly readyTimeoutMs?: number
  /** Gives each latecomer a new node. Set this only if the protocol supports joining. */
  readonly acceptsJoins?: boolean
}

/** Restricts what peers can do in a cluster. Everything except faults is allowed by default. Pass the same permissions on every peer. */
export interface ClusterPermissions {
  mayStart?(peer: PeerId): boolean
  /** Whether a latecomer may get a node. */
  mayJoin?(peer: PeerId): boolean
  mayInject?(peer: PeerId, fault: Fault): boolean
  /** Peers that run a node may always send requests. */
  mayRequest?(peer: PeerId): boolean
}

export interface ClusterWarning {
  readonly subject: string
  /** For developers. It can quote what another peer sent. */
  readonly message: string
}

export type Warn = (subject: string, reason: string) => void

/** Thrown when a cluster cannot be created, joined or restarted. */
export class ClusterError extends Error {
  override readonly name = 'ClusterError'
}
