// Guarantee: one run cannot corrupt another. A class's runs neither evict what other rooms have stored nor fill the disk.

import { setImmediate } from 'node:timers/promises'
import { afterEach, expect, it } from 'vitest'
import { memberIds, peerId } from '../../../src/engine/core/ids.ts'
import { InMemoryNetwork } from '../../../src/network/discovery/in-memory.ts'
import { createCluster } from '../../../src/services/cluster/open-cluster.ts'
import { SavedDisks, storedClustersMax } from '../../../src/services/cluster/saved-disks.ts'
import { localPeersMax } from '../../../src/services/page/swarm-members.ts'
import type { KeyValueStorage } from '../../../src/storage/storage.ts'
import { effectsProtocol } from '../../unit/engine/host/effects-on-request-protocol.ts'
import { eventually } from '../../unit/network/eventually.ts'
import { join, leaveRooms } from '../../unit/network/room/in-memory-rooms.ts'
import { memoryDisk } from '../../unit/storage/test-storage.ts'

const [ann, disk] = [{ id: 'room', self: peerId('ann') }, Uint8Array.of(7)]

afterEach(leaveRooms)

async function startRuns(storage: KeyValueStorage, count: number): Promise<void> {
  const room = join(new InMemoryNetwork(), peerId('instructor'), { id: crypto.randomUUID(), storage })
  for (let run = 0; run < count; run++) {
    const cluster = await createCluster(room, { protocol: effectsProtocol, name: `class ${run}`, runId: 'run' })
    await cluster.close()
  }
}

it("a class's runs evict other classes' runs, but never votes or other clusters", async () => {
  const storage = memoryDisk()
  const stores = (['class', 'vote', 'cluster'] as const).map(kind => new SavedDisks(storage, ann, kind, kind))
  const loadDisks = () => Promise.all(stores.map(async store => (await store.load())?.values.get('n1')))
  for (const store of stores) await store.reset('run', [{ key: 'n1', value: disk }])
  await startRuns(storage, storedClustersMax - 1)
  expect(await loadDisks()).toEqual([disk, disk, disk])
  await startRuns(storage, 2)
  await eventually(loadDisks).toEqual([undefined, disk, disk])
})

it('the peers of one page do not evict each other’s disks for the same cluster', async () => {
  const storage = memoryDisk()
  const storesOf = (name: string) =>
    memberIds(localPeersMax).map(self => new SavedDisks(storage, { id: 'room', self }, name, 'lab'))
  const stores = ['proof-of-stake', 'proof-of-work'].flatMap(storesOf)
  for (const store of stores) await store.reset('run', [{ key: 'n1', value: disk }])
  await setImmediate() // Eviction continues in the background, but needs only microtasks on this disk.
  expect(await storage.tables('')).toHaveLength(stores.length)
})

it('a disk that is saved after the eviction of its cluster is deleted when the next one starts', async () => {
  const storage = memoryDisk()
  await new SavedDisks(storage, ann, 'evicted', 'cluster').save('run', 'n1', disk)
  await new SavedDisks(storage, ann, 'next', 'cluster').reset('run', [])
  await eventually(() => storage.tables('')).toEqual(['clusters/room/ann/next'])
})
