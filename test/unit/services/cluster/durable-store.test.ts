// A node's disk in IndexedDB holds everything that the node has confirmed, whenever its page dies.

import 'fake-indexeddb/auto'
import { IDBDatabase } from 'fake-indexeddb'
import { afterEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { browserClusterStore } from '../../../../src/services/cluster/hosting/durable-store.ts'
import { createCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { InMemoryPages } from './in-memory-pages.ts'

const pages = new InMemoryPages()
afterEach(() => pages.close())
const n1 = peerId('n1')

it('keeps every confirmed write, whichever two transactions the page dies between', async () => {
  const begin = IDBDatabase.prototype.transaction
  let writesLeft = 0
  vi.spyOn(IDBDatabase.prototype, 'transaction').mockImplementation(function (this: IDBDatabase, ...all) {
    if (all[1] === 'readwrite' && writesLeft-- <= 0) throw new Error('the page has died')
    return begin.apply(this, all)
  })
  for (let writes = 0, confirmed = 0; confirmed < 3; writes++) {
    const open = () =>
      pages.open('ann', { protocol: effectsProtocol, store: browserClusterStore(`${writes} writes`) }, createCluster)
    writesLeft = writes
    const page = await open().catch(() => null)
    confirmed = 0
    while ((await page?.cluster.request(n1, { type: 'keep', amount: 1 }))?.type === 'answered') confirmed++
    await pages.close()

    writesLeft = Number.POSITIVE_INFINITY
    expect((await open()).cluster.node(n1)!.total).toBe(confirmed)
    await pages.close()
  }
})

it('ignores a late save from a run that has been replaced', async () => {
  vi.restoreAllMocks()
  const store = browserClusterStore('late save')
  const second = { id: 'second', createdMs: 2, disks: new Map([[n1, Uint8Array.of(2)]]) }
  await store.reset('name', { id: 'first', createdMs: 1, disks: new Map() })
  await store.reset('name', second)
  await store.saveDisk('name', 'first', n1, Uint8Array.of(1))
  expect(await store.load('name')).toEqual(second)
})
