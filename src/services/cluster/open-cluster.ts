// Creating and joining a cluster are separate operations, because silence never proves that no cluster exists: a peer
// with a slow connection sees an empty room at first.

import { utf8Length } from '../../engine/core/bytes.ts'
import type { ProtocolSchema } from '../../engine/core/protocol.ts'
import { raceWithSignal } from '../../network/base/async/deadline.ts'
import { waitAtMost } from '../../network/base/async/sleep.ts'
import { RoomCluster } from './cluster.ts'
import { ClusterError, type ClusterOptions, type ClusterRoom, type RunSettings } from './options.ts'
import { SavedDisks } from './saved-disks.ts'

/** Leaves room for the prefixes of the cluster's channel and record topics. */
const nameBytesMax = 48

/** Starts a new run, or resumes the run that this peer was in before a reload. Exactly one peer should call this. */
export function createCluster<V extends ProtocolSchema, Node>(
  room: ClusterRoom,
  options: ClusterOptions<V, Node> & RunSettings,
): Promise<RoomCluster<V, Node>> {
  return open(room, options, false, async cluster => {
    await cluster.createRun()
    await cluster.opened
    const { author, generation } = cluster.manifest
    // After a restart, the author is whichever peer restarted the run.
    if (author !== room.self && generation === 0 && options.runId === undefined)
      throw new ClusterError('This cluster already exists. Join it instead, or use a different name.')
  })
}

/** Waits until the cluster is found or the signal aborts. It never starts a run. */
export function joinCluster<V extends ProtocolSchema, Node>(
  room: ClusterRoom,
  options: ClusterOptions<V, Node>,
): Promise<RoomCluster<V, Node>> {
  return open(room, options, false, async () => {})
}

/**
 * For throwaway demos only. Starts a run if none is found within `discoveryMs`, and abandons it, with all its data, if an
 * older one turns up.
 */
export function joinOrCreateCluster<V extends ProtocolSchema, Node>(
  room: ClusterRoom,
  { discoveryMs = 500, ...options }: ClusterOptions<V, Node> & RunSettings & { readonly discoveryMs?: number },
): Promise<RoomCluster<V, Node>> {
  return open(room, options, true, async cluster => {
    await waitAtMost(discoveryMs, cluster.opened)
    await cluster.createRun()
  })
}

async function open<V extends ProtocolSchema, Node>(
  room: ClusterRoom,
  options: ClusterOptions<V, Node> & RunSettings,
  isThrowaway: boolean,
  start: (cluster: RoomCluster<V, Node>) => Promise<void>,
): Promise<RoomCluster<V, Node>> {
  const { protocol, runId, signal = new AbortController().signal } = options
  const { name = typeof protocol === 'function' ? '' : protocol.name } = options
  if (name === '' || utf8Length(name) > nameBytesMax)
    throw new ClusterError(`A cluster needs a name of 1 to ${nameBytesMax} bytes.`)
  signal.throwIfAborted()
  const kind = isThrowaway ? 'lab' : runId === undefined ? 'cluster' : 'class'
  const disks = new SavedDisks(options.storage ?? room.storage, room, name, kind)
  const cluster = new RoomCluster({ ...options, room, name, disks, isThrowaway })
  try {
    await raceWithSignal(signal, Promise.all([start(cluster), cluster.opened]))
    return cluster
  } catch (error) {
    await cluster.close()
    throw error
  }
}
