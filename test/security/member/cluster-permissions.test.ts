// Guarantee (member): a member cannot take a role. Eve's page ignores the cluster's permissions; the others enforce them.

import { expect, it, vi } from 'vitest'
import { memberIds, type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { record, uintMax } from '../../../src/engine/core/schema.ts'
import { runIdSchema, runManifest } from '../../../src/services/cluster/manifest.ts'
import type { ClusterPermissions } from '../../../src/services/cluster/options.ts'
import { withServices } from '../../../src/services/join-room.ts'
import { sharedFaults } from '../../../src/services/shared-faults.ts'
import { effectsProtocol as protocol } from '../../unit/engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settle } from '../../unit/network/simulated-time.ts'
import { type ClusterPage, nodePlacementOf, pagesWithFakeTimers } from '../../unit/services/cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const [n1, n2] = memberIds(2) as [PeerId, PeerId]
const isInstructor = (peer: PeerId) => peer === 'ann'
const strict = { mayStart: isInstructor, mayJoin: isInstructor, mayInject: isInstructor, mayRequest: isInstructor }

async function start(permissions: ClusterPermissions = strict) {
  const options = { name: 'test', protocol, permissions, nodes: 2, acceptsJoins: true }
  const [ann, bob] = (await settle(pages.start(['ann', 'bob'], options))) as [ClusterPage, ClusterPage]
  return { ann, bob, options, eve: await settle(pages.open('eve', { name: 'test', protocol })) }
}

it('a member cannot restart the run, add nodes to it, or show a newcomer another one', async () => {
  const { ann, bob, eve, options } = await start()
  const { manifest } = ann.cluster
  await expect(bob.cluster.restart()).rejects.toThrow('permission')
  const nodes = [...manifest.nodes, { id: peerId('n3'), peer: eve.room.self, isBot: false, diskId: 0 }]
  eve.room.records('tabswarm run test', runManifest).publish({ ...manifest, nodes })
  await vi.advanceTimersByTimeAsync(3000)
  await settle(eve.cluster.restart())
  const cyd = await settle(pages.open('cyd', options))
  await vi.advanceTimersByTimeAsync(3000)
  expect([ann, bob, cyd].map(({ cluster }) => cluster.manifest)).toEqual([manifest, manifest, manifest])
})

it('a member cannot inject faults', async () => {
  const { ann, bob, eve } = await start()
  eve.cluster.injectFault({ type: 'crash', node: n2, disk: 'lost' })
  eve.cluster.injectFault({ type: 'cut', from: null, to: null })
  eve.cluster.injectFault({ type: 'join', node: peerId('bot') })
  await vi.advanceTimersByTimeAsync(2000)
  await settle(ann.cluster.request(n1, { type: 'keep', amount: 1 }))
  await vi.advanceTimersByTimeAsync(100)
  expect([nodePlacementOf(bob), bob.cluster.node(n2).heard]).toEqual(['n1@ann n2@bob', [{ from: n1, total: 1 }]])
})

it("an app's cluster ignores faults unless the app allows them", async () => {
  const rooms = { ann: withServices(pages.join('ann')), bob: withServices(pages.join('bob')) }
  const options = { name: 'test', nodes: 2, participants: [peerId('ann'), peerId('bob')] }
  const [ann, bob] = await settle(
    Promise.all([rooms.ann.createCluster(protocol, options), rooms.bob.joinCluster(protocol, options)]),
  )
  const eve = await settle(pages.open('eve', { name: 'test', protocol }))
  eve.cluster.injectFault({ type: 'crash', node: n2, disk: 'lost' })
  eve.cluster.injectFault({ type: 'cut', from: null, to: null })
  await vi.advanceTimersByTimeAsync(2000)
  await settle(ann.request(n1, { type: 'keep', amount: 1 }))
  await vi.advanceTimersByTimeAsync(100)
  expect([eve.warnings, bob.node(n2)?.heard]).toEqual([[], [{ from: n1, total: 1 }]])
})

it('a member that may disturb the network cannot remove a node', async () => {
  const { ann, bob, eve } = await start({
    ...strict,
    mayInject: (peer, fault) => isInstructor(peer) || !('node' in fault),
  })
  eve.cluster.injectFault({ type: 'cut', from: null, to: null })
  await vi.advanceTimersByTimeAsync(1000)
  eve.cluster.injectFault({ type: 'leave', node: n2 })
  await vi.advanceTimersByTimeAsync(1000)
  await settle(ann.cluster.request(n1, { type: 'keep', amount: 1 }))
  await vi.advanceTimersByTimeAsync(100)
  expect([ann.cluster.members, bob.cluster.node(n2).heard]).toEqual([[n1, n2], []])
})

it('a member cannot freeze the faults or the run with the largest possible counters', async () => {
  const { ann, bob, eve } = await start({})
  const { manifest } = ann.cluster
  const network = [{ type: 'cut', from: null, to: null } as const]
  const conditions = { version: uintMax, author: eve.room.self, network, removed: [] }
  eve.room
    .records('tabswarm faults test', record({ scope: runIdSchema, faults: sharedFaults }))
    .publish({ scope: manifest.id, faults: conditions })
  eve.room.records('tabswarm run test', runManifest).publish({ ...manifest, id: 'frozen', generation: uintMax })
  await vi.advanceTimersByTimeAsync(2000)
  ann.cluster.injectFault({ type: 'heal' })
  await settle(ann.cluster.request(n1, { type: 'keep', amount: 1 }))
  await vi.advanceTimersByTimeAsync(100)
  expect(bob.cluster.node(n2).heard).toEqual([{ from: n1, total: 1 }])
  await settle(ann.cluster.restart())
  await vi.advanceTimersByTimeAsync(1000)
  expect(bob.cluster.manifest).toMatchObject({ author: 'ann', generation: 1 })
})

it('only members that run a node or have permission can send requests', async () => {
  const { bob, eve } = await start()
  const outcomes = [bob, eve].map(({ cluster }) => cluster.request(n1, { type: 'keep', amount: 1 }))
  expect((await settle(Promise.all(outcomes))).map(({ type }) => type)).toEqual(['answered', 'refused'])
})
