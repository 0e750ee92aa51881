// Guarantee: one run cannot corrupt another. A class's runs neither evict what other rooms have stored nor fill the disk.

import 'fake-indexeddb/auto'
import { openDB } from 'idb'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/network-adapters/in-memory.ts'
import { browserClusterStore, storedClustersMax } from '../../../src/services/cluster/hosting/durable-store.ts'
import { createCluster } from '../../../src/services/cluster/open-cluster.ts'
import { effectsProtocol } from '../../unit/engine/host/effects-on-request-protocol.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'

const [node, disk] = [peerId('n1'), Uint8Array.of(7)]
const stored = { id: 'run', createdMs: 5, disks: new Map([[node, disk]]) }

beforeEach(() => void vi.stubGlobal('indexedDB', new IDBFactory()))
afterEach(leaveRooms)

async function startRuns(count: number): Promise<void> {
  const room = join(new InMemoryNetwork(), peerId('instructor'), { id: crypto.randomUUID() })
  for (let run = 0; run < count; run++) {
    const cluster = await createCluster(room, { protocol: effectsProtocol, name: `class ${run}`, runId: 'run' })
    await cluster.close()
  }
}

it("a class's runs evict other classes' runs, but never votes or other clusters", async () => {
  const stores = (['class', 'vote', 'cluster'] as const).map(kind => browserClusterStore(kind, kind))
  const loadDisks = () => Promise.all(stores.map(async store => (await store.load('kept'))?.disks.get(node)))
  for (const store of stores) await store.reset('kept', stored)
  await startRuns(storedClustersMax - 1)
  expect(await loadDisks()).toEqual([disk, disk, disk])
  await startRuns(2)
  expect(await loadDisks()).toEqual([undefined, disk, disk])
})

it('a disk that is saved after the eviction of its cluster is deleted when the next one starts', async () => {
  const store = browserClusterStore('ann')
  await store.saveDisk('evicted', stored.id, node, disk)
  await store.reset('next', stored)
  const database = await openDB('tabswarm disks')
  expect(await database.getAllKeys('disks')).toEqual([['ann', 'next', stored.id, node]])
})
