// A node's disk holds everything that the node has confirmed, whenever its page dies.

import { afterEach, expect, it } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { createCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { SavedDisks } from '../../../../src/services/cluster/saved-disks.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { beforeWrites, memoryDisk } from '../../storage/test-storage.ts'
import { InMemoryPages } from './in-memory-pages.ts'

const pages = new InMemoryPages()
afterEach(() => pages.close())
const n1 = peerId('n1')

it('keeps every confirmed write, whichever two writes the page dies between', async () => {
  let writesLeft = 0
  for (let writes = 0, confirmed = 0; confirmed < 3; writes++) {
    const storage = beforeWrites(
      memoryDisk(),
      () => writesLeft-- <= 0 && Promise.reject(new Error('the page has died')),
    )
    const open = () => pages.open('ann', { protocol: effectsProtocol, storage }, createCluster)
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
  const disks = new SavedDisks(memoryDisk(), { id: 'room', self: peerId('ann') }, 'name', 'cluster')
  await disks.reset('first', [])
  await disks.reset('second', [{ key: 'n1', value: Uint8Array.of(2) }])
  await disks.save('first', 'n1', Uint8Array.of(1))
  expect(await disks.load()).toMatchObject({ runId: 'second', values: new Map([['n1', Uint8Array.of(2)]]) })
})
