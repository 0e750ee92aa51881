// Some properties are still checked after a gap in the recording. A partition and a reload must not make them look violated.

// @module-tag full

import { expect, it, vi } from 'vitest'
import { baseScenarioOf, type Lab } from '../../../../src/lab/define-lab.ts'
import { protocolOptionsOf } from '../../../../src/lab/experiment.ts'
import { LiveRun } from '../../../../src/lab/live-run.ts'
import hotstuff from '../../../../src/protocols/hotstuff/lab.ts'
import paxos from '../../../../src/protocols/paxos/lab.ts'
import pbft from '../../../../src/protocols/pbft/lab.ts'
import zab from '../../../../src/protocols/zab/lab.ts'
import { longSimulation, advanceTimeUntilSettled as settle } from '../../network/simulated-time.ts'
import { type ClusterPage, pagesWithFakeTimers } from './in-memory-pages.ts'
import { violatedSafetyOf } from './live-raft.ts'

const pages = pagesWithFakeTimers()
const slowViews = { viewChangeTimeoutMs: 2000, viewChangeTimeoutMaxMs: 8000, retransmissionMs: 1000 }

// Slow timers keep the runs short. The churn test covers Raft.
it.each<{ lab: Lab; options: Record<string, string | number> }>([
  { lab: paxos, options: { variant: 'multi' } },
  { lab: zab, options: { leaderTimeoutMs: 3000 } },
  { lab: pbft, options: { ...slowViews, statusIntervalMs: 1000 } },
  { lab: hotstuff, options: slowViews },
])('no page shows a violation of $lab.name', longSimulation, async ({ lab, options }) => {
  const { name: scenario, nodeCount: nodes, workload } = baseScenarioOf(lab)
  const parameters = { scenario, mutant: null, options }
  const protocol = lab.protocol(protocolOptionsOf(lab, parameters))
  const check = ({ cluster }: ClusterPage) => {
    const recording = cluster.record()
    return { recording, run: new LiveRun({ lab, parameters, cluster, recording, backend: () => 'tabs' }) }
  }
  const [ann, bob] = await settle(pages.start(['ann', 'bob', 'cyd'], { protocol, nodes }))
  const observers = [check(bob!)]
  bob!.cluster.startLoad({ ...workload!, thinkTimeMs: [400, 900] })
  await vi.advanceTimersByTimeAsync(2000)
  pages.cut('ann')
  await vi.advanceTimersByTimeAsync(4000)
  await settle(ann!.room.leave())
  observers.push(check(await settle(pages.open('ann', { protocol, storage: ann!.storage }))))
  await vi.advanceTimersByTimeAsync(3000)
  pages.cut()
  await vi.advanceTimersByTimeAsync(4000)
  for (const { recording, run } of observers) {
    expect(recording.firstGapIndex).not.toBe(null)
    expect([violatedSafetyOf(run), run.history.divergence]).toEqual([[], null])
  }
})
