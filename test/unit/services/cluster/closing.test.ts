// Pages that close a cluster, leave or join: what the others record, and that nothing runs on afterwards. Time is simulated.

import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { sleep } from '../../../../src/network/async/sleep.ts'
import raftLab from '../../../../src/protocols/raft/lab.ts'
import { memoryClusterStore } from '../../../../src/services/cluster/hosting/durable-store.ts'
import { clusterRequest, clusterResponse } from '../../../../src/services/cluster/messages.ts'
import { withServices } from '../../../../src/services/join-room.ts'
import { collectGarbage } from '../../../support/collect-garbage.ts'
import { advanceTimeUntilSettled as settled } from '../../network/simulated-time.ts'
import { type ClusterPage, InMemoryPages, lateLog, nodePlacementOf } from './in-memory-pages.ts'

const pages = new InMemoryPages()
beforeEach(() => void vi.useFakeTimers())
afterEach(async () => {
  await settled(pages.close())
  vi.useRealTimers()
})

const raft = { nodes: 5, protocol: () => raftLab.protocol({}), name: 'raft' }
const n5 = peerId('n5')

async function open(name: string): Promise<ClusterPage<any, any>> {
  const page = await settled(pages.open(name, raft))
  await vi.advanceTimersByTimeAsync(3000)
  return page
}

const faultsOf = ({ cluster }: ClusterPage<any, any>): string[] =>
  cluster.events.flatMap(event => (event.type === 'fault' ? event.fault.type : []))

it('a page that has closed the cluster and stays in the room is offered no nodes', { tags: ['extended'] }, async () => {
  const [ann, bob] = [await open('ann'), await open('bob')]
  await settled(bob.cluster.close())
  await vi.advanceTimersByTimeAsync(100)
  const faults = faultsOf(ann)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(ann.cluster.otherParticipants).toEqual([])
  expect(faultsOf(ann)).toEqual(faults)
  expect(ann.cluster.livenessCore).toHaveLength(5)
})

it('two pages that close together give all their nodes to the third', async () => {
  const [ann, bob, cyd] = [await open('ann'), await open('bob'), await open('cyd')]
  await settled(Promise.all([bob, cyd].map(({ cluster, room }) => cluster.close().then(() => room.leave()))))
  await vi.advanceTimersByTimeAsync(5000)
  expect(nodePlacementOf(ann)).toBe('n1@ann n2@ann n3@ann n4@ann n5@ann')
  expect(ann.cluster.livenessCore).toHaveLength(5)
})

it('a node whose receiver closes during the offer goes to a third page, although its own page closes, too', {
  tags: ['extended'],
}, async () => {
  const [ann, cyd] = [await open('ann'), await open('cyd')]
  const store = memoryClusterStore()
  const saveDisk = vi.fn<typeof store.saveDisk>((...disk) => sleep(30).then(() => void store.saveDisk(...disk)))
  const bob = await settled(pages.open('bob', { ...raft, store: { ...store, saveDisk } }))
  while (saveDisk.mock.calls.length === 0) await vi.advanceTimersByTimeAsync(1)
  await settled(Promise.all([ann, bob].map(({ cluster }) => cluster.close())))
  await vi.advanceTimersByTimeAsync(5000)
  expect(nodePlacementOf(cyd)).toBe('n1@cyd n2@cyd n3@cyd n4@cyd n5@cyd')
})

it('a closed cluster is not kept in memory by its room', async () => {
  const room = withServices(pages.join('ann'))
  const closedCluster = async () => {
    const cluster = await settled(room.cluster(raftLab.protocol({})))
    await settled(cluster.close())
    return new WeakRef(cluster)
  }
  const reference = await closedCluster()
  await vi.advanceTimersByTimeAsync(60_000)
  collectGarbage()
  expect(reference.deref()).toBeUndefined()
})

it.each([{ type: 'crash', node: n5, disk: 'synced' } as const, { type: 'pause', node: n5 } as const])(
  'a page that joins does not undo a $type',
  async fault => {
    const ann = await open('ann')
    ann.cluster.injectFault(fault)
    await open('bob')
    expect(nodePlacementOf(ann)).toBe('n1@ann n2@ann n3@bob n4@bob n5@ann')
    expect(ann.cluster.livenessCore).not.toContain(n5)
  },
)

it('a newcomer does not wait for the log of an epoch that is replaced meanwhile', async () => {
  const ann = await open('ann')
  const bob = await settled(pages.open('bob', raft, lateLog(2000))) // so the entries of Ann wait to be merged
  await vi.advanceTimersByTimeAsync(500)
  const channel = pages.join('cyd').channel('cluster raft', { request: clusterRequest, response: clusterResponse })
  await vi.advanceTimersByTimeAsync(100)
  const outcomes: string[] = []
  channel.request(ann.room.self, { type: 'mergedLog', from: 0 }).catch(({ message }) => outcomes.push(message))
  await vi.advanceTimersByTimeAsync(10)
  await settled(bob.cluster.startNewEpoch())
  await vi.advanceTimersByTimeAsync(500)
  expect(outcomes).toEqual([expect.stringContaining('this page has left the epoch')])
})

it('a page that leaves the room during discovery starts no nodes, and keeps what it has stored', async () => {
  const store = memoryClusterStore()
  const reset = vi.spyOn(store, 'reset')
  const opening = pages.open('ann', { ...raft, store }, room => {
    setTimeout(() => void room.leave(), 10)
    return {}
  })
  await expect(settled(opening)).rejects.toThrow('has left the cluster')
  expect(reset).not.toHaveBeenCalled()
  expect(vi.getTimerCount()).toBe(0)
})

it('a new epoch does not begin on a page that closes while its store is reset', async () => {
  const { cluster, store } = await open('ann')
  vi.spyOn(store, 'reset').mockImplementation(() => cluster.close())
  await expect(settled(cluster.startNewEpoch())).rejects.toThrow('has left the cluster')
  const { length } = cluster.events
  await vi.advanceTimersByTimeAsync(1000)
  expect(cluster.events).toHaveLength(length)
})

it('nodes that were absent in an earlier epoch are not recorded as resumed', { tags: ['extended'] }, async () => {
  const [ann, bob] = [await open('ann'), await open('bob')]
  await settled(bob.room.leave())
  await vi.advanceTimersByTimeAsync(5000)
  expect(faultsOf(ann)).toContain('pause')
  await settled(ann.cluster.startNewEpoch())
  await open('cyd')
  expect(faultsOf(ann)).toEqual(['crash', 'restart', 'crash', 'restart'])
})

it('a page that closes gives all its nodes to one that accepts them slowly', async () => {
  const [ann, bob] = [await open('ann'), await open('bob')]
  const { saveDisk } = bob.store
  bob.store.saveDisk = (...disk) => sleep(3000).then(() => void saveDisk(...disk))
  await settled(ann.cluster.close())
  await vi.advanceTimersByTimeAsync(100)
  expect(nodePlacementOf(bob)).toBe('n1@bob n2@bob n3@bob n4@bob n5@bob')
})
