// Creating, joining, restarting and leaving a live cluster.

import { describe, expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { answered } from '../../../../src/engine/core/request-outcome.ts'
import { sleep } from '../../../../src/network/base/async/sleep.ts'
import { createCluster, joinCluster, joinOrCreateCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { requestTimeoutMs } from '../../../../src/services/cluster/requests.ts'
import { SavedDisks } from '../../../../src/services/cluster/saved-disks.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import { collectGarbage } from '../../../support/collect-garbage.ts'
import { countingProtocol } from '../../engine/core/counting-protocol.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { beforeWrites } from '../../storage/test-storage.ts'
import { type ClusterPage, nodePlacementOf, pagesWithFakeTimers, slowDisk } from './in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const options = { protocol: effectsProtocol }
const [n1, n2, n3] = memberIds(3) as [PeerId, PeerId, PeerId]
const wait = (ms: number) => vi.advanceTimersByTimeAsync(ms)
const start = async (names: string, settings: object = {}) =>
  (await settle(pages.start(names.split(' '), { ...options, ...settings }))) as [ClusterPage, ClusterPage, ClusterPage]
const keep = ({ cluster }: ClusterPage, node: PeerId, amount: number) =>
  settle(cluster.request(node, { type: 'keep', amount }))

describe('starting a run', () => {
  it.each([
    ['ann', {}, 'n1@ann n2@ann(bot) n3@ann(bot)'],
    ['ann bob cyd dan', {}, 'n1@ann n2@bob n3@cyd n4@dan'],
    ['ann bob', { nodes: 5 }, 'n1@ann n2@bob n3@ann(bot) n4@bob(bot) n5@ann(bot)'],
    ['ann bob cyd', { nodes: ['left', 'right'] }, 'left@ann right@bob'],
    ['ann bob', { nodes: (count: number) => count + 1 }, 'n1@ann n2@bob n3@ann(bot)'],
    ['ann', { nodes: 2, isClient: true }, 'n1@ann(bot) n2@ann(bot)'],
  ])('gives %s with %j the nodes %s', async (names, settings, placement) => {
    for (const page of await start(names, settings)) expect(nodePlacementOf(page)).toBe(placement)
  })

  it('waits for a slow participant, leaves out an absent one, and starts all nodes at the same instant', async () => {
    const startTimes: number[] = []
    const protocol: typeof effectsProtocol = {
      ...effectsProtocol,
      start(ctx, disk) {
        startTimes.push(performance.now())
        return effectsProtocol.start(ctx, disk)
      },
    }
    const participants = ['ann', 'bob', 'cyd', 'dan'].map(peerId)
    const opening = [pages.open('ann', { protocol, participants }, createCluster), pages.open('bob', { protocol })]
    await wait(2000)
    opening.push(pages.open('dan', { protocol, storage: slowDisk(100) }))
    await wait(2000)
    expect(startTimes).toEqual([])
    const [ann] = await settle(Promise.all(opening))
    expect(nodePlacementOf(ann!)).toBe('n1@ann n2@bob n3@dan')
    expect(startTimes).toEqual(Array(3).fill(startTimes[0]))
  })

  it('delivers messages that arrive before their receiver has started', async () => {
    const storage = beforeWrites(memoryStorage(), (_, changes) => changes.length > 1 && sleep(2000)) // starting a run
    const opening = pages.open('bob', { ...options, storage })
    const ann = await settle(pages.open('ann', { ...options, participants: ['ann', 'bob'].map(peerId) }, createCluster))
    await keep(ann, n1, 7)
    expect((await settle(opening)).cluster.node(n2)!.heard).toEqual([{ from: n1, total: 7 }])
  })

  it('keeps clusters with different names apart', async () => {
    const [ann, bob] = await start('ann bob')
    const joining = joinCluster(bob.room, { ...options, name: 'second' })
    const second = await settle(createCluster(ann.room, { ...options, name: 'second' }))
    await keep(ann, n1, 7)
    await settle(second.request(n1, { type: 'keep', amount: 9 }))
    expect([bob.cluster, await joining].map(cluster => cluster.node(n2)!.heard)).toEqual([
      [{ from: n1, total: 7 }],
      [{ from: n1, total: 9 }],
    ])
  })

  it('refuses to create a cluster that exists, or to join one with another protocol', async () => {
    await start('ann', { name: 'shared' })
    const bob = pages.join('bob')
    await wait(500)
    await expect(settle(createCluster(bob, { ...options, name: 'shared' }))).rejects.toThrow('already exists')
    await expect(settle(joinCluster(bob, { protocol: countingProtocol, name: 'shared' }))).rejects.toThrow(
      'runs effects-on-request, not counting',
    )
  })

  it('stops waiting to join when the signal aborts or the room is left', async () => {
    const room = pages.join('ann')
    const controller = new AbortController()
    const aborted = joinCluster(room, { ...options, signal: controller.signal })
    controller.abort(new Error('cancelled'))
    await expect(aborted).rejects.toThrow('cancelled')
    const left = joinCluster(room, options)
    void room.leave()
    await expect(settle(left)).rejects.toThrow('closed before')
  })

  it('joins only the run with the given ID', async () => {
    const [ann] = await start('ann', { runId: 'first' })
    const joining = pages.open('bob', { ...options, runId: 'second' })
    await wait(1000)
    await ann.cluster.close()
    await settle(createCluster(ann.room, { ...options, runId: 'second' }))
    expect((await settle(joining)).cluster).toMatchObject({ manifest: { id: 'second' }, ownNode: n2 })
  })
})

describe('runs that were created separately', () => {
  async function meet(open: typeof createCluster) {
    pages.cut('zed')
    const ann = await settle(pages.open('ann', options, open))
    await wait(100)
    const zed = await settle(pages.open('zed', options, open))
    await keep(zed, n1, 5)
    const events: string[] = []
    for (const name of ['run', 'conflict'] as const)
      for (const { cluster } of [ann, zed]) cluster.on(name, ({ author }) => events.push(`${name} by ${author}`))
    pages.cut()
    await wait(2000)
    return { zed, events: events.sort() }
  }

  it('both keep their data, and report the conflict', async () => {
    const { zed, events } = await meet(createCluster)
    expect(events).toEqual(['conflict by ann', 'conflict by zed'])
    expect(zed.cluster.node(n1)!.total).toBe(5)
  })

  it('give way to the older one if they are throwaway', async () => {
    const { zed, events } = await meet(joinOrCreateCluster)
    expect(events).toEqual(['run by ann'])
    expect(zed.cluster.waitingPeers).toEqual(['zed'])
  })

  it('settle on one if throwaway pages open at the same moment', async () => {
    const all = await settle(
      Promise.all(['ann', 'bob', 'cyd'].map(name => pages.open(name, options, joinOrCreateCluster))),
    )
    await wait(2000)
    expect(new Set(all.map(({ cluster }) => cluster.manifest.id)).size).toBe(1)
    expect(all.map(({ cluster }) => cluster.ownNode).sort()).toEqual([n1, n2, n3])
  })
})

describe('a latecomer', () => {
  it('gets a node when the creator restarts, even though it was not among the original participants', async () => {
    const [ann] = await start('ann bob')
    await settle(pages.open('cyd', options))
    await settle(ann.cluster.restart())
    expect(nodePlacementOf(ann)).toBe('n1@ann n2@bob n3@cyd')
  })

  it('is a client until the next run, which any peer can start', async () => {
    const [ann] = await start('ann bob', { config: 'first' })
    const cyd = await settle(pages.open('cyd', options))
    expect(await keep(cyd, n2, 3)).toEqual(answered(3))
    await wait(100)
    expect([cyd.cluster.ownNode, ann.cluster.waitingPeers]).toEqual([null, ['cyd']])
    await settle(cyd.cluster.restart())
    await wait(100)
    expect([nodePlacementOf(ann), ann.cluster.config]).toEqual(['n1@cyd n2@ann n3@bob', 'first'])
    expect(await keep(ann, n2, 1)).toEqual(answered(1))
  })

  it('keeps the number of nodes that the creator chose when it restarts the run', async () => {
    await start('ann', { nodes: 5 })
    const bob = await settle(pages.open('bob', options))
    await settle(bob.cluster.restart())
    expect(nodePlacementOf(bob)).toBe('n1@bob n2@ann n3@bob(bot) n4@ann(bot) n5@bob(bot)')
  })

  it('gets a new node if the run accepts joins, even when several arrive together', async () => {
    const [ann] = await start('ann', { nodes: 1, acceptsJoins: true })
    const late = await settle(Promise.all(['bob', 'cyd'].map(name => pages.open(name, options))))
    await settle(pages.open('dan', { ...options, isClient: true }))
    await wait(2000)
    expect(nodePlacementOf(ann)).toBe('n1@ann n2@bob n3@cyd')
    expect(late[0]!.cluster.node(n2)).toMatchObject({ peers: [n1, n3], initialMembers: [n1] })
    await keep(ann, n3, 4)
    expect(ann.cluster.node(n1)).toMatchObject({ peers: [n2, n3], heard: [{ from: n3, total: 4 }] })
  })

  it('waits for a node until the author of the run returns', async () => {
    const [ann] = await start('ann bob', { nodes: 2, acceptsJoins: true })
    await settle(ann.room.leave())
    const cyd = await settle(pages.open('cyd', options))
    await wait(5000)
    expect(cyd.cluster.ownNode).toBe(null)
    await settle(pages.open('ann', { ...options, storage: ann.storage }))
    await wait(2000)
    expect(cyd.cluster.ownNode).toBe(n3)
  })

  it("takes the run's time from its peers, not from its own wall clock", async () => {
    const [ann] = await start('ann')
    await wait(5000)
    vi.setSystemTime(Date.now() - 3_600_000)
    const bob = await settle(pages.open('bob', options))
    expect(bob.cluster.nowMs).toBe(ann.cluster.nowMs)
  })
})

describe('a peer that leaves', () => {
  it('keeps its node, which restarts from its disk after a reload', async () => {
    const [ann, bob] = await start('ann bob cyd')
    await keep(ann, n2, 5)
    await settle(bob.room.leave())
    await wait(30_000)
    expect(nodePlacementOf(ann)).toBe('n1@ann n2@bob n3@cyd')
    expect((await keep(ann, n2, 1)).type).toBe('refused')
    await settle(pages.open('bob', { ...options, storage: bob.storage }))
    await wait(100)
    expect(await keep(ann, n2, 1)).toEqual(answered(6))
  })

  it('can cost the run its quorum, until a restart', async () => {
    const [ann, bob, cyd] = await start('ann bob cyd')
    const quorums: boolean[] = []
    ann.cluster.on('change', () => quorums.push(ann.cluster.hasQuorum))
    await bob.cluster.close()
    await wait(1000)
    expect(ann.cluster.hasQuorum).toBe(true)
    await settle(cyd.room.leave())
    await wait(10_000)
    expect(quorums.at(-1)).toBe(false)
    await settle(ann.cluster.restart())
    expect(quorums.at(-1)).toBe(true)
  })

  it('resumes the run after every tab was closed, and tells newcomers about it', async () => {
    const [ann, bob] = await start('ann bob')
    await keep(ann, n1, 4)
    await keep(ann, n2, 5)
    await settle(pages.close())
    await settle(pages.open('bob', { ...options, storage: bob.storage }))
    const cyd = await settle(pages.open('cyd', options))
    expect(await keep(cyd, n2, 1)).toEqual(answered(6))
    const again = await settle(pages.open('ann', { ...options, storage: ann.storage }, createCluster))
    expect(again.cluster.node(n1)!.total).toBe(4)
  })

  it('follows a restart that it missed, without its old disk', async () => {
    const [ann, bob] = await start('ann bob')
    await keep(ann, n2, 5)
    await settle(bob.room.leave())
    await settle(ann.cluster.restart({ participants: [ann.room.self] }))
    const { cluster } = await settle(pages.open('bob', { ...options, storage: bob.storage }))
    await wait(1000)
    expect([cluster.manifest.id, cluster.node(n2)]).toEqual([ann.cluster.manifest.id, undefined])
  })

  it('does not start a node whose disk is unreadable', async () => {
    const [ann] = await start('ann')
    await settle(ann.room.leave())
    await new SavedDisks(ann.storage, ann.room, effectsProtocol.name, 'cluster').save(
      ann.cluster.manifest.id,
      'node n1',
      Uint8Array.of(255),
    )
    const { cluster } = await settle(pages.open('ann', { ...options, storage: ann.storage }))
    cluster.injectFault({ type: 'cut', from: n2, to: n3 })
    expect([cluster.node(n1), cluster.node(n2)?.total]).toEqual([undefined, 0])
    expect(cluster.nodes.map(({ hasLostDisk }) => hasLostDisk)).toEqual([true, false, false])
  })

  it('keeps its node down if its disk is gone, and every peer learns why', async () => {
    const [ann, bob, cyd] = await start('ann bob cyd')
    await keep(ann, n2, 5)
    await settle(bob.room.leave())
    const evicted = await settle(pages.open('bob', options))
    const recording = ann.cluster.record()
    await wait(2000)
    for (const page of [ann, evicted]) {
      expect(page.cluster.nodes[1]).toMatchObject({ hasLostDisk: true, isReachable: false })
      expect(page.warnings).toEqual([expect.stringMatching(/^n2: its disk was evicted/)])
      expect(await keep(page, n2, 1)).toEqual({ type: 'refused', reason: 'n2 has lost its disk' })
    }
    expect(recording.events).toContainEqual(
      expect.objectContaining({ fault: { type: 'crash', node: n2, disk: 'synced' } }),
    )

    await settle(evicted.room.leave())
    const reloaded = await settle(pages.open('bob', { ...options, storage: evicted.storage }))
    await cyd.cluster.close()
    await wait(1000)
    expect([reloaded.cluster.node(n2), ann.cluster.hasQuorum]).toEqual([undefined, false])
    await settle(ann.cluster.restart())
    await wait(100)
    expect(await keep(ann, n2, 1)).toEqual(answered(1))
  })

  it('does not mistake its old node for a new one after losing its disk and finding an outdated manifest', async () => {
    const [ann, bob] = await start('ann bob', { nodes: 2, acceptsJoins: true })
    await settle(bob.room.leave())
    await settle(pages.open('cyd', options))
    await wait(1000)
    await keep(ann, n3, 5)
    await settle(pages.close())
    await settle(pages.open('bob', { ...options, storage: bob.storage }))
    const { cluster } = await settle(pages.open('cyd', options))
    expect(cluster.members).toEqual([n1, n2])
    await settle(pages.open('ann', { ...options, storage: ann.storage }))
    await wait(2000)
    expect([cluster.ownNode, cluster.node(n3)]).toEqual([n3, undefined])
  })

  it('reports a saved run that it cannot read, and leaves it untouched', async () => {
    const [{ room, storage, cluster }] = await start('ann')
    await settle(room.leave())
    await new SavedDisks(storage, room, effectsProtocol.name, 'cluster').save(
      cluster.manifest.id,
      'header',
      Uint8Array.of(9),
    )
    const [table] = await storage.tables('clusters/')
    const before = await storage.read(table!)
    await settle(
      expect(pages.open('ann', { ...options, storage }, createCluster)).rejects.toMatchObject({ code: 'newer' }),
    )
    expect(await storage.read(table!)).toEqual(before)
  })

  it('starts its node if it reloads between getting ready and receiving the manifest', async () => {
    const storage = memoryStorage()
    const room = pages.join('bob')
    joinCluster(room, { ...options, storage }).catch(() => {})
    const opening = pages.open('ann', { ...options, participants: ['ann', 'bob', 'cyd'].map(peerId) }, createCluster)
    await wait(2000)
    await settle(room.leave())
    const ann = await settle(opening)
    await settle(pages.open('bob', { ...options, storage }))
    await wait(100)
    expect([nodePlacementOf(ann), await keep(ann, n2, 1)]).toEqual(['n1@ann n2@bob n3@ann(bot)', answered(1)])
  })

  it('keeps its disks in a room without storage when it closes the cluster and joins again', async () => {
    const room = pages.join('ann')
    const first = await settle(createCluster(room, options))
    await settle(first.request(n1, { type: 'keep', amount: 4 }))
    await first.close()
    expect((await settle(joinCluster(room, options))).node(n1)!.total).toBe(4)
  })

  it('does not leave a closed cluster in the memory of its room', async () => {
    const room = pages.join('ann')
    const reference = await (async () => {
      const cluster = await settle(createCluster(room, options))
      cluster.record()
      await cluster.close()
      return new WeakRef(cluster)
    })()
    await wait(1000)
    collectGarbage()
    expect(reference.deref()).toBe(undefined)
  })
})

describe('a request', () => {
  it('is refused if it is invalid or its node does not exist', async () => {
    const [ann] = await start('ann bob')
    expect(await keep(ann, n2, -1)).toMatchObject({ type: 'refused', reason: expect.stringContaining('amount') })
    expect(await keep(ann, peerId('n9'), 1)).toEqual({ type: 'refused', reason: 'n9 is not a member' })
  })

  it.each([n1, n2])('to %s has an unknown outcome after a timeout or an abort', async node => {
    const [{ cluster }] = await start('ann bob')
    cluster.injectFault({ type: 'pause', node })
    const controller = new AbortController()
    const aborted = cluster.request(node, { type: 'keep', amount: 1 }, controller)
    const unanswered = cluster.request(node, { type: 'keep', amount: 1 })
    controller.abort()
    expect((await aborted).type).toBe('unknown')
    await wait(requestTimeoutMs)
    expect((await unanswered).type).toBe('unknown')
  })
})

it('reports a listener that throws, without stopping the node', async () => {
  const [ann] = await start('ann')
  ann.cluster.watch(() => expect.unreachable('listener bug'))
  expect(await keep(ann, n1, 2)).toEqual(answered(2))
  expect(ann.warnings[0]).toContain('listener bug')
})
