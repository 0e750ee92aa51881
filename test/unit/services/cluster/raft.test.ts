// Live Raft as an application would use it: with a peer that connects slowly, and for a long time.

import { expect, it, vi } from 'vitest'
import { propertiesOverMemoryLimit } from '../../../../src/lab/live-property-verdicts.ts'
import { createCluster } from '../../../../src/services/cluster/open-cluster.ts'
import { defaultWindowEvents } from '../../../../src/services/cluster/recording/recording.ts'
import { usedHeapBytes } from '../../../support/collect-garbage.ts'

import { advanceTimeUntil, advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { pagesWithFakeTimers } from './in-memory-pages.ts'
import { get, liveRaft, put, violatedSafetyOf } from './live-raft.ts'

const pages = pagesWithFakeTimers()
const { protocol, workload, check } = liveRaft(100)

it('a peer that connects slowly waits for the cluster, so no acknowledged write is lost', async () => {
  const ann = await settle(pages.open('ann', { protocol }, createCluster))
  await vi.advanceTimersByTimeAsync(3000)
  expect(await settle(put(ann.cluster, 'seat 0', 'ann'))).toBe(true)
  pages.cut('zed')
  const opened = vi.fn()
  const opening = pages.open('zed', { protocol })
  void opening.then(opened)
  await vi.advanceTimersByTimeAsync(20_000)
  expect(opened).not.toHaveBeenCalled()
  pages.cut()
  const zed = await settle(opening)
  expect(await settle(get(zed.cluster, 'seat 0'))).toBe('ann')
  expect(await settle(put(zed.cluster, 'seat 1', 'zed'))).toBe(true)
  expect(await settle(get(ann.cluster, 'seat 1'))).toBe('zed')
})

it('a node whose disk was evicted does not help elect a leader that lacks an acknowledged write', async () => {
  const [ann, bob, cyd] = await settle(pages.start(['ann', 'bob', 'cyd'], { protocol }))
  pages.cut('cyd')
  await vi.advanceTimersByTimeAsync(10_000)
  expect(await settle(put(ann!.cluster, 'seat', 'ann'))).toBe(true)
  await settle(bob!.room.leave())
  pages.cut('ann')
  await settle(pages.open('bob', { protocol }))
  await vi.advanceTimersByTimeAsync(10_000)
  pages.cut()
  await vi.advanceTimersByTimeAsync(15_000)
  expect(await settle(get(cyd!.cluster, 'seat'))).toBe('ann')
})

it('outlasts three recording windows with flat memory, and a newcomer is then up to date within 2 s', {
  tags: ['full'],
  timeout: 1_800_000,
}, async () => {
  const [ann, bob] = await settle(pages.start(['ann', 'bob', 'cyd'], { protocol }))
  const recording = ann!.cluster.record()
  const run = check(ann!.cluster, recording)
  bob!.cluster.startLoad(workload)
  const heapBytes: number[] = []
  recording.on('slide', () => heapBytes.push(usedHeapBytes()))
  await advanceTimeUntil(() => recording.offset > 5 * defaultWindowEvents)
  // The window slides by half. The first two windows are a warm-up, in which the peers' own logs and the monitors fill up.
  const growthBytes = heapBytes.at(-1)! - heapBytes.at(-7)!
  console.log(`Heap after each slide, in MiB: ${heapBytes.map(bytes => (bytes / 2 ** 20).toFixed(1)).join(' ')}`)
  expect(growthBytes).toBeLessThan(2 * 2 ** 20)
  expect(propertiesOverMemoryLimit(run.propertyVerdicts.reportsAt(run.history.length))).toEqual(['linearizability'])
  expect([violatedSafetyOf(run), recording.firstGapIndex, ann!.warnings]).toEqual([[], null, []])

  expect(await settle(put(bob!.cluster, 'seat', 'bob'))).toBe(true)
  const arrivalMs = performance.now()
  const commitIndex = Math.min(...recording.members.map(node => recording.node(node)!.commitIndex))
  const dan = await settle(pages.open('dan', { protocol }))
  const lateRecording = dan.cluster.record()
  const lateRun = check(dan.cluster, lateRecording)
  await advanceTimeUntil(() => lateRecording.isCaughtUp)
  expect(await settle(get(dan.cluster, 'seat'))).toBe('bob')
  expect(performance.now() - arrivalMs).toBeLessThan(2000)
  for (const node of recording.members)
    expect(lateRecording.node(node)!.commitIndex).toBeGreaterThanOrEqual(commitIndex)
  expect([violatedSafetyOf(lateRun), lateRecording.firstGapIndex, dan.warnings]).toEqual([[], 0, []])
})
