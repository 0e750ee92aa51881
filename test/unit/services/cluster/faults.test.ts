// Faults injected into a live cluster, which must take effect on every peer even if nobody records the run.

// @module-tag ci

import { expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { networkFaultsMax } from '../../../../src/services/shared-faults.ts'
import { effectsProtocol } from '../../engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { type ClusterPage, nodePlacementOf, pagesWithFakeTimers } from './in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const options = { protocol: effectsProtocol }
const [n1, n2, n3] = memberIds(3) as [PeerId, PeerId, PeerId]
const start = async () =>
  (await settle(pages.start(['ann', 'bob', 'cyd'], options))) as [ClusterPage, ClusterPage, ClusterPage]

async function inject({ cluster }: ClusterPage, ...faults: Fault[]): Promise<void> {
  for (const fault of faults) cluster.injectFault(fault)
  await vi.advanceTimersByTimeAsync(200)
}

/** The nodes that hear a broadcast from the sender's node. */
async function receiversOf(sender: ClusterPage, others: readonly ClusterPage[]): Promise<PeerId[]> {
  const heardCount = ({ cluster }: ClusterPage) => cluster.node(cluster.ownNode!)?.heard.length
  const before = others.map(heardCount)
  void sender.cluster.request(sender.cluster.ownNode!, { type: 'keep', amount: 1 })
  await vi.advanceTimersByTimeAsync(200)
  return others.filter((page, index) => heardCount(page) !== before[index]).map(({ cluster }) => cluster.ownNode!)
}

it('applies a partition on every peer until it is healed, even across reloads', async () => {
  const [ann, bob, cyd] = await start()
  await inject(cyd, { type: 'partition', groups: [[n1, n2], [n3]] })
  expect(await receiversOf(ann, [bob, cyd])).toEqual([n2])
  await settle(cyd.room.leave())
  const again = await settle(pages.open('cyd', { ...options, storage: cyd.storage }))
  await vi.advanceTimersByTimeAsync(500)
  expect(await receiversOf(again, [ann, bob])).toEqual([])
  await inject(bob, { type: 'heal' })
  expect(await receiversOf(again, [ann, bob])).toEqual([n1, n2])
})

it('keeps faults and removed nodes after every tab was closed, and tells newcomers about them', async () => {
  const [ann, bob] = await start()
  await inject(ann, { type: 'leave', node: n3 }, { type: 'cut', from: n1, to: n2 })
  await settle(pages.close())
  const annAgain = await settle(pages.open('ann', { ...options, storage: ann.storage }))
  expect(annAgain.cluster.members).toEqual([n1, n2])
  const bobAgain = await settle(pages.open('bob', { ...options, storage: bob.storage }))
  const newcomer = await settle(pages.open('dan', options))
  await vi.advanceTimersByTimeAsync(1500)
  expect([newcomer.cluster.members, await receiversOf(annAgain, [bobAgain])]).toEqual([[n1, n2], []])
})

it('shows a newcomer the faults in effect after their author has lost permission', async () => {
  const injectors = new Set(['ann', 'bob'])
  const limited = { ...options, permissions: { mayInject: (peer: PeerId) => injectors.has(peer) } }
  const [, bob] = await settle(pages.start(['ann', 'bob', 'cyd'], limited))
  await inject(bob!, { type: 'leave', node: n3 })
  injectors.delete('bob')
  const newcomer = await settle(pages.open('dan', limited))
  await vi.advanceTimersByTimeAsync(1500)
  expect(newcomer.cluster.members).toEqual([n1, n2])
})

it('agrees on the network after both sides of a real partition have changed it', async () => {
  const [ann, bob, cyd] = await start()
  pages.cut('ann')
  await inject(ann, { type: 'cut', from: null, to: n2 })
  await inject(bob, { type: 'cut', from: null, to: n3 })
  pages.cut()
  await vi.advanceTimersByTimeAsync(1000)
  expect([await receiversOf(ann, [bob, cyd]), await receiversOf(bob, [ann, cyd])]).toEqual([[n2], [n1]])
})

it("crashes and restarts another peer's node", async () => {
  const [ann, bob] = await start()
  await settle(ann.cluster.request(n2, { type: 'keep', amount: 3 }))
  await inject(ann, { type: 'crash', node: n2, disk: 'synced' })
  expect(bob.cluster.node(n2)).toBe(undefined)
  await inject(ann, { type: 'restart', node: n2 })
  expect(bob.cluster.node(n2).total).toBe(3)
})

it('removes a node, even an unreachable one, and brings it back with an empty disk', async () => {
  const [ann, bob] = await start()
  await settle(ann.cluster.request(n2, { type: 'keep', amount: 3 }))
  pages.cut('bob')
  await inject(ann, { type: 'leave', node: n2 })
  expect(ann.cluster.node(n1).peers).toEqual([n3])
  pages.cut()
  await vi.advanceTimersByTimeAsync(1000)
  expect(bob.cluster.node(n2)).toBe(undefined)
  await inject(ann, { type: 'join', node: n2 })
  expect([ann.cluster.node(n1).peers, bob.cluster.node(n2).total]).toEqual([[n2, n3], 0])
})

it('adds a bot on the peer that injects the join', async () => {
  const [ann, bob] = await start()
  await inject(bob, { type: 'join', node: peerId('extra') })
  expect(nodePlacementOf(ann)).toBe('n1@ann n2@bob n3@cyd extra@bob(bot)')
  expect(bob.cluster.node(peerId('extra')).peers).toEqual([n1, n2, n3])
})

it('warns about faults that it cannot inject', async () => {
  const [ann, bob] = await start()
  await bob.cluster.close()
  await vi.advanceTimersByTimeAsync(200)
  await inject(ann, { type: 'pause', node: peerId('n4') }, { type: 'pause', node: n2 })
  expect(ann.warnings).toEqual(['fault: this peer may not inject it', 'fault: n2 is unreachable'])
})

it('limits how many links have faults, but not how often a fault is replaced', async () => {
  const [ann] = await start()
  const links = memberIds(networkFaultsMax)
  await inject(ann, ...links.map(to => ({ type: 'cut', from: n1, to }) as const))
  await inject(ann, { type: 'mend', from: n1, to: n2 })
  expect(ann.warnings).toEqual([])
  await inject(ann, { type: 'cut', from: n2, to: n1 })
  expect(ann.warnings).toEqual([expect.stringContaining('faults.network')])
})
