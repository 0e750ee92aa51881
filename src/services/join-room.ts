// The public `joinRoom`: a room from the network layer with files, a hash table, media and clusters attached. Each
// service uses only the room's public API and loads its implementation on first use.

import type { Protocol, ProtocolSchema } from '../engine/core/protocol.ts'
import { type JoinOptions, joinRoom as joinCoreRoom } from '../network/app/join/join-room.ts'
import type { Room } from '../network/room/room.ts'
import type { RoomCluster } from './cluster/cluster.ts'
import type { ClusterOptions, RunSettings } from './cluster/options.ts'
import { DistributedHashTable } from './dht/distributed-hash-table.ts'
import { RoomFiles } from './files/room-files.ts'
import { RoomMedia } from './media/room-media.ts'

/** A group of connected peers, as returned by `joinRoom`. */
export interface RoomWithServices<Presence = unknown, Libp2p = unknown> extends Room<Presence> {
  /** A libp2p node that can dial the members. Undefined unless the room was joined with the `libp2p` option. */
  readonly libp2p: Libp2p
  /** Files that the members share with each other. */
  readonly files: RoomFiles
  /** A distributed hash table whose values are stored by the members. */
  readonly dht: DistributedHashTable
  /** Cameras, microphones and screens that the members share. */
  readonly media: RoomMedia
  /** Starts the protocol on the peers that are waiting in `joinCluster`, or resumes it after a reload. Call it on one peer only. */
  createCluster<V extends ProtocolSchema, Node>(
    protocol: Protocol<V, Node>,
    options?: Omit<ClusterOptions, 'protocol'> & RunSettings,
  ): Promise<RoomCluster<V, Node>>
  /** Waits for another peer's cluster and joins it. It never starts one, however long the room seems empty. */
  joinCluster<V extends ProtocolSchema, Node>(
    protocol: Protocol<V, Node>,
    options?: Omit<ClusterOptions, 'protocol'>,
  ): Promise<RoomCluster<V, Node>>
}

/**
 * Joins a room. The promise resolves as soon as this peer is ready, which is usually before it has found anyone else.
 * Listen for `peer-join` to learn when other members connect.
 */
export async function joinRoom<Presence = unknown, Libp2p = unknown>(
  options: JoinOptions<Presence, Libp2p>,
): Promise<RoomWithServices<Presence, Libp2p>> {
  return withServices(await joinCoreRoom(options)) as RoomWithServices<Presence, Libp2p>
}

/** An app's cluster accepts faults only from the members that the app names. */
const withoutFaults = <Options extends Pick<ClusterOptions, 'permissions'>>(options: Options | undefined) => ({
  ...options,
  permissions: { ...options?.permissions, mayInject: options?.permissions?.mayInject ?? (() => false) },
})

export function withServices<Presence>(room: Room<Presence>): RoomWithServices<Presence> {
  const loadClusters = () => import('./cluster/open-cluster.ts')
  const createCluster: RoomWithServices['createCluster'] = async (protocol, options) =>
    await (await loadClusters()).createCluster(room, { ...withoutFaults(options), protocol })
  const joinCluster: RoomWithServices['joinCluster'] = async (protocol, options) =>
    await (await loadClusters()).joinCluster(room, { ...withoutFaults(options), protocol })
  return Object.assign(room, {
    files: new RoomFiles(room),
    dht: new DistributedHashTable(room),
    media: new RoomMedia(room),
    createCluster,
    joinCluster,
  })
}
