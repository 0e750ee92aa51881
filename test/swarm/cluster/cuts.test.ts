// Faults, migrations and reloads while pages are cut off from each other. Time is simulated.

import 'fake-indexeddb/auto'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../src/core/ids.ts'
import { browserClusterStore, memoryClusterStore } from '../../../src/swarm/cluster/durable-store.ts'
import { effectsProtocol } from '../../host/effects-on-request-protocol.ts'
import { advanceTimeUntil, advanceTimeUntilSettled as settled } from '../simulated-time.ts'
import { type ClusterPage, InMemoryPages, nodePlacementOf, slowClusterStore } from './in-memory-pages.ts'

type Page = ClusterPage<any, any>

let pages: InMemoryPages
beforeEach(() => {
  pages = new InMemoryPages()
  vi.useFakeTimers()
})
afterEach(async () => {
  await settled(pages.close())
  vi.useRealTimers()
})

const [n1, n2, n3] = [peerId('n1'), peerId('n2'), peerId('n3')]
const options = { nodes: 2, protocol: () => effectsProtocol }
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)

async function open(name: string, store = memoryClusterStore(), isObserver = false): Promise<Page> {
  const page = await settled(pages.open(name, { ...options, store, isObserver }))
  await wait(1000)
  return page
}

async function reload({ room, store }: Page): Promise<Page> {
  await settled(room.leave())
  return await open(room.self, store)
}

/** The second node arrives at Bob, whose answer is lost. */
async function cutDuringMigration(ann: Page): Promise<Page> {
  const bob = await settled(pages.open('bob', { ...options, store: slowClusterStore(50) }))
  await advanceTimeUntil(() => ann.cluster.node(n2) === undefined)
  pages.cut('bob')
  await wait(1000)
  return bob
}

it('a node whose page is cut off is not recorded as crashed, since it runs on', async () => {
  const [ann] = [await open('ann'), await open('bob')]
  pages.cut('bob')
  await wait(1000)
  ann.cluster.injectFault({ type: 'crash', node: n2, disk: 'synced' })
  await wait(1000)
  pages.cut()
  await wait(1000)
  expect(ann.cluster.livenessCore).toEqual([n1, n2])
  expect(ann.troubles).toEqual([expect.stringContaining('not injected')])
})

it('a node whose page is cut off cannot join a second time', async () => {
  const [ann] = [await open('ann'), await open('bob')]
  pages.cut('bob')
  await wait(1000)
  ann.cluster.injectFault({ type: 'join', node: n2 })
  expect(nodePlacementOf(ann)).toBe('n1@ann')
})

it('a node that migrates is not restarted on its former page', async () => {
  const ann = await open('ann')
  await cutDuringMigration(ann)
  ann.cluster.injectFault({ type: 'restart', node: n2 })
  expect(ann.cluster.node(n2)).toBe(undefined)
})

it('a node is recorded again after its former page has reloaded, run it, and offered it again', async () => {
  const first = await open('ann')
  const bob = await cutDuringMigration(first)
  const ann = await reload(first)
  pages.cut()
  await wait(6000)
  bob.cluster.ask(n2, { type: 'keep', amount: 7 })
  await wait(4000)
  expect([ann, bob].map(({ cluster }) => cluster.node(n2)?.total)).toEqual([7, 7])
})

it('a page keeps the disk of a node that has returned to it after the end of the log that it is given', async () => {
  const [ann, bob] = [await open('ann'), await open('bob')]
  const cyd = await open('cyd', memoryClusterStore(), true)
  pages.cut('cyd')
  await settled(bob.cluster.close().then(() => bob.room.leave()))
  await settled(ann.room.leave())
  pages.cut()
  await open('ann', ann.store)
  expect(nodePlacementOf(cyd)).toBe('n1@ann n2@ann')
})

it('a page that reloads while a node migrates from it does not start it, although its new page is away', async () => {
  const [ann, cyd] = [await open('ann'), await open('cyd', memoryClusterStore(), true)]
  const bob = await settled(pages.open('bob', { ...options, store: slowClusterStore(50) }))
  await advanceTimeUntil(() => ann.cluster.node(n2) === undefined)
  await settled(ann.room.leave())
  await wait(1000)
  await settled(bob.room.leave())
  await open('ann', ann.store)
  expect(nodePlacementOf(cyd)).toBe('n1@ann')
})

it('a page returns with its disks after it has been in two other epochs', async () => {
  const [ann, first] = [await open('ann'), await open('bob')]
  pages.cut('bob', 'cyd')
  await settled(first.room.leave())
  const cyd = await open('cyd')
  const second = await open('bob', first.store)
  await settled(cyd.room.leave())
  await reload(second)
  pages.cut()
  await wait(1000)
  expect(nodePlacementOf(ann)).toBe('n1@ann n2@bob')
})

it('a pause ends although the coordinator does not know of it', async () => {
  const [, , cyd] = [await open('ann'), await open('bob'), await open('cyd')]
  const dan = await open('dan')
  pages.cut('cyd', 'dan')
  await wait(4000)
  await settled(cyd.room.leave())
  pages.cut()
  await wait(11_000)
  expect(dan.cluster.livenessCore).toEqual([n1, n2])
})

it('a node that has joined has a disk before it saves anything, and none when it has left', async () => {
  const { cluster, store } = await open('ann')
  cluster.injectFault({ type: 'join', node: n3 })
  cluster.injectFault({ type: 'leave', node: n1 })
  expect([...(await store.load('test'))!.disks.keys()]).toEqual([n2, n3])
})

it('a pause ends when the page of the node has resumed the cluster alone', async () => {
  const first = await open('cyd')
  await open('ann', memoryClusterStore(), true)
  const bob = await open('bob', memoryClusterStore(), true)
  pages.cut('cyd')
  await wait(4000)
  await reload(first)
  pages.cut()
  await wait(1000)
  expect(bob.cluster.livenessCore).toEqual([n1, n2])
})

it('IndexedDB tells which disks were last saved for a migration, also in a copy', async () => {
  vi.useRealTimers()
  const store = browserClusterStore('ann')
  const disk = new Uint8Array([1])
  await store.reset('test', {
    epoch: { generation: 0, startedMs: 0, id: 'a'.repeat(32) },
    config: '',
    members: [n1, n2],
    disks: new Map(),
  })
  const { id } = (await store.load('test'))!.epoch
  for (const node of [n1, n2]) await store.saveDisk('test', id, node, disk, true)
  await store.saveDisk('test', id, n2, null)
  await store.reset('copy', (await store.load('test'))!)
  const { disks, offeredNodes } = (await store.load('copy'))!
  expect([[...disks.values()], offeredNodes]).toEqual([[disk, null], new Set([n1])])
  vi.useFakeTimers() // in which the pages are closed
})
