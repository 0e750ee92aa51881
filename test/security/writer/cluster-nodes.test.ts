// Guarantee (node operator): a peer speaks only for its own nodes, and cannot corrupt other runs.

import { expect, it, vi } from 'vitest'
import { encode, schemasOf } from '../../../src/engine/core/codec.ts'
import { memberIds, type PeerId, peerId } from '../../../src/engine/core/ids.ts'
import { digest } from '../../../src/engine/core/state-digest.ts'
import { runManifest, wallTimeMsMax } from '../../../src/services/cluster/manifest.ts'
import { clusterMessage, clusterRequest, clusterResponse } from '../../../src/services/cluster/messages.ts'
import { effectsProtocol, effectsSchema } from '../../unit/engine/host/effects-on-request-protocol.ts'
import { advanceTimeUntilSettled as settle } from '../../unit/network/simulated-time.ts'
import { type ClusterPage, nodePlacementOf, pagesWithFakeTimers } from '../../unit/services/cluster/in-memory-pages.ts'

const pages = pagesWithFakeTimers()
const [n1, n2, n3] = memberIds(3) as [PeerId, PeerId, PeerId]
const schemas = { request: clusterRequest, response: clusterResponse, message: clusterMessage }

/** Eve runs n3. */
async function start() {
  const all = await settle(pages.start(['ann', 'bob', 'eve'], { name: 'test', protocol: effectsProtocol }))
  const [ann, bob, eve] = all as [ClusterPage, ClusterPage, ClusterPage]
  return { ann, bob, eve, channel: eve.room.channel('cluster test', schemas), runId: ann.cluster.manifest.id }
}

it("drops messages in another node's name, for another run, or with invalid content", async () => {
  const { ann, channel, runId } = await start()
  const told = (total: number) => encode(schemasOf(effectsSchema).message, { type: 'told', total })
  const message = { type: 'nodeMessage', runId, from: n3, to: n1, cause: 0, bytes: told(1) } as const
  for (const change of [{ from: n2 }, { runId: 'other' }, { bytes: Uint8Array.of(255) }]) {
    await channel.send(ann.room.self, { ...message, ...change })
    await settle(channel.request(ann.room.self, { ...message, ...change }))
  }
  await channel.send(ann.room.self, { ...message, bytes: told(2) })
  await vi.advanceTimersByTimeAsync(10_000)
  expect(ann.cluster.node(n1).heard).toEqual([{ from: n3, total: 2 }])
})

it.each([
  ['a step', { type: 'step', node: n2, input: { type: 'peers', peers: [] }, effects: digest([]) }],
  ['a crash', { type: 'fault', fault: { type: 'crash', node: n2, disk: 'lost' } }],
  ['a lost message', { type: 'lost', from: n1, to: n2, message: { type: 'told', total: 1 }, reason: 'cut' }],
  ['a removal', { type: 'fault', fault: { type: 'leave', node: n2 } }],
  ['nonsense', { type: 'step', node: n3, input: 7 }],
])("does not record %s from the wrong peer's log, and keeps recording", async (_, event) => {
  const { ann, channel, runId } = await start()
  const recording = ann.cluster.record()
  await vi.advanceTimersByTimeAsync(500)
  const entries = new TextEncoder().encode(JSON.stringify({ index: 1, atMs: 0, cause: null, ...event }))
  const batch = { logId: 1, position: 0, isCheckpoint: false, entries, watermarkMs: 0 }
  await channel.send(ann.room.self, { type: 'lastEntries', runId, ...batch })
  await settle(ann.cluster.request(n2, { type: 'keep', amount: 5 }))
  await vi.advanceTimersByTimeAsync(1000)
  expect(ann.warnings).toEqual([expect.stringContaining('eve: its log cannot be recorded')])
  expect(recording.node(n2)).toMatchObject({ total: 5, peers: [n1, n3] })
  expect(recording.events).not.toContainEqual(expect.objectContaining(event))
})

it('ignores a manifest that moves a node of a running cluster', async () => {
  const { ann, eve } = await start()
  const { manifest } = ann.cluster
  const nodes = [...manifest.nodes, { id: peerId('n4'), isBot: true, diskId: 0 }].map(node => ({
    ...node,
    peer: eve.room.self,
  }))
  eve.room.records('tabswarm run test', runManifest).publish({ ...manifest, nodes })
  await vi.advanceTimersByTimeAsync(2000)
  expect(nodePlacementOf(ann)).toBe('n1@ann n2@bob n3@eve')
})

it('a false time does not carry over into the next run', async () => {
  const { ann, bob, eve, channel } = await start()
  await settle(Promise.all([ann.room.leave(), bob.room.leave(), eve.cluster.close()]))
  channel.onRequest(() => ({ type: 'time', nowUs: wallTimeMsMax * 1000 }))
  const { cluster } = await settle(pages.open('cyd', { name: 'test', protocol: effectsProtocol }))
  expect(cluster.nowMs).toBeGreaterThan(10 ** 12)
  await settle(eve.room.leave())
  await settle(cluster.restart())
  expect(Math.abs(cluster.manifest.startMs - Date.now())).toBeLessThan(1000)
})
