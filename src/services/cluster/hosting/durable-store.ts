// Stores the disks of a peer's nodes, in memory or in IndexedDB, where they survive a reload.

import { openDB } from 'idb'
import type { PeerId } from '../../../engine/core/ids.ts'
import { commitTransaction } from '../../../network/async/commit-transaction.ts'

/** For each kind, across all rooms of an origin. Beyond this, the oldest is evicted. */
export const storedClustersMax = 16

/** Clusters evict only their own kind, so labs and classes cannot push out an application's data. */
export type StoredClusterKind = 'cluster' | 'lab' | 'class' | 'vote'

export interface StoredCluster {
  readonly id: string
  readonly createdMs: number
  /** Null is an empty disk. */
  readonly disks: ReadonlyMap<PeerId, Uint8Array | null>
}

export interface ClusterStore {
  load(name: string): Promise<StoredCluster | null>
  /** Atomically replaces everything stored under this name. */
  reset(name: string, cluster: StoredCluster): Promise<void>
  /** Returns null if the disk was saved synchronously. It has no effect unless `id` is the stored cluster's. */
  saveDisk(name: string, id: string, node: PeerId, disk: Uint8Array | null): Promise<void> | null
}

export function memoryClusterStore(): ClusterStore {
  const copyOf = (cluster: StoredCluster) => ({ ...cluster, disks: new Map(cluster.disks) })
  const clusters = new Map<string, ReturnType<typeof copyOf>>()
  return {
    load: async name => (clusters.has(name) ? copyOf(clusters.get(name)!) : null),
    reset: async (name, cluster) => void clusters.set(name, copyOf(cluster)),
    saveDisk(name, id, node, disk) {
      if (clusters.get(name)?.id === id) clusters.get(name)!.disks.set(node, disk)
      return null
    },
  }
}

/** `scope` identifies the room and the peer. Falls back to memory if the browser denies access to IndexedDB. */
export function browserClusterStore(
  scope: string,
  kind: StoredClusterKind = 'cluster',
  memory = memoryClusterStore(),
): ClusterStore {
  const opening = openDatabase()
  return {
    async load(name) {
      const database = await opening
      return await (database === null ? memory.load(name) : loadCluster(database, scope, name))
    },
    async reset(name, cluster) {
      const database = await opening
      await (database === null ? memory.reset(name, cluster) : resetCluster(database, [scope, name], kind, cluster))
    },
    async saveDisk(name, id, node, disk) {
      const database = await opening
      if (database === null) return void memory.saveDisk(name, id, node, disk)
      // Strict, because the node sends messages that depend on this save as soon as it resolves.
      const transaction = database.transaction('disks', 'readwrite', { durability: 'strict' })
      await commitTransaction(transaction, transaction.store.put(disk, [scope, name, id, node]))
    },
  }
}

type ClusterKey = [scope: string, name: string]
type Database = NonNullable<Awaited<ReturnType<typeof openDatabase>>>

async function openDatabase() {
  try {
    return await openDB<{
      clusters: { key: ClusterKey; value: Omit<StoredCluster, 'disks'> & { readonly kind: StoredClusterKind } }
      disks: { key: [...ClusterKey, id: string, node: PeerId]; value: Uint8Array | null }
    }>('tabswarm disks', 1, {
      upgrade(database) {
        database.createObjectStore('clusters')
        database.createObjectStore('disks')
      },
    })
  } catch {
    return null
  }
}

async function loadCluster(database: Database, scope: string, name: string): Promise<StoredCluster | null> {
  const transaction = database.transaction(['clusters', 'disks'])
  const cluster = await transaction.objectStore('clusters').get([scope, name])
  // An open transaction would block other tabs if this one froze.
  if (cluster === undefined) return await transaction.done.then(() => null)
  const { id, createdMs } = cluster
  const range = IDBKeyRange.bound([scope, name, id], [scope, name, id, []])
  const store = transaction.objectStore('disks')
  const [keys, disks] = await Promise.all([store.getAllKeys(range), store.getAll(range), transaction.done])
  return { id, createdMs, disks: new Map(keys.map(([, , , node], index) => [node, disks[index] ?? null])) }
}

async function resetCluster(
  database: Database,
  key: ClusterKey,
  kind: StoredClusterKind,
  { id, createdMs, disks }: StoredCluster,
): Promise<void> {
  const transaction = database.transaction(['clusters', 'disks'], 'readwrite', { durability: 'strict' })
  const [clusterStore, diskStore] = [transaction.objectStore('clusters'), transaction.objectStore('disks')]
  await clusterStore.delete(key)
  const [keys, clusters] = await Promise.all([clusterStore.getAllKeys(), clusterStore.getAll()])
  const newestFirst = keys
    .map((key, index) => ({ key, ...clusters[index]! }))
    .filter(other => other.kind === kind)
    .sort((left, right) => right.createdMs - left.createdMs)
  for (const { key } of newestFirst.slice(storedClustersMax - 1)) await clusterStore.delete(key)
  // This also removes disks that a running cluster has saved since it was evicted.
  const [kept, diskKeys] = await Promise.all([clusterStore.getAllKeys(), diskStore.getAllKeys()])
  const orphans = diskKeys.filter(disk => !kept.some(([scope, name]) => disk[0] === scope && disk[1] === name))
  await Promise.all(orphans.map(orphan => diskStore.delete(orphan)))
  await clusterStore.put({ id, createdMs, kind }, key)
  for (const [node, disk] of disks) await diskStore.put(disk, [...key, id, node])
  await transaction.done
}
