// Goal: whatever honest pages have been through, none shows a violation of a rule, also of one that is checked after a gap in the
// recording. Method: consensus protocols with clients, in the random histories of `random-histories.test.ts`.

import { describe, expect, it } from 'vitest'
import { baseScenarioOf, type Lab } from '../../../src/lab/define-lab.ts'
import { protocolOptionsOf } from '../../../src/lab/experiment.ts'
import { type LiveRunParameters, liveTraceHeader } from '../../../src/lab/live-run.ts'
import { RecordedRun } from '../../../src/lab/recorded-run.ts'
import hotstuff from '../../../src/protocols/hotstuff/lab.ts'
import paxos from '../../../src/protocols/paxos/lab.ts'
import pbft from '../../../src/protocols/pbft/lab.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import zab from '../../../src/protocols/zab/lab.ts'
import { isSoak } from '../../soak.ts'
import { longSimulation } from '../simulated-time.ts'
import { historySeeds, runHistory } from './random-history.ts'

const slowViews = { viewChangeTimeoutMs: 2000, viewChangeTimeoutMaxMs: 8000, retransmissionMs: 1000 }
/** With slow timers, so that a history has few steps. */
const protocols: readonly { lab: Lab; options: LiveRunParameters['options'] }[] = [
  { lab: raft, options: { heartbeatIntervalMs: 900, electionTimeoutMs: [1500, 3000] } },
  { lab: paxos, options: { variant: 'multi' } },
  { lab: zab, options: { leaderTimeoutMs: 3000 } },
  { lab: pbft, options: { ...slowViews, statusIntervalMs: 1000 } },
  { lab: hotstuff, options: slowViews },
]

describe.each(protocols)('$lab.name', ({ lab, options }) => {
  const { name: scenario, nodeCount, workload } = baseScenarioOf(lab)
  const parameters = { scenario, mutant: null, options }

  it.each(historySeeds(isSoak ? 40 : 1))('no page shows a violation with seed %i', longSimulation, async seed => {
    const { allPages, story } = await runHistory(seed, {
      protocol: lab.protocol(protocolOptionsOf(lab, parameters)),
      nodeCount,
      request: cluster => setTimeout(cluster.startLoad({ ...workload!, thinkTimeMs: [200, 600] }), 3000),
      changesMembers: false,
    })
    for (const { cluster } of allPages) {
      const header = liveTraceHeader({ lab, cluster, parameters, backend: 'tabs', nowMs: cluster.nowMs })
      const { ruleVerdicts, divergence } = new RecordedRun(lab, { header, events: cluster.events })
      const broken = ruleVerdicts.reportsAt(cluster.events.length).filter(({ verdict }) => verdict.type === 'broken')
      expect({ broken, divergence }, story).toEqual({ broken: [], divergence: null })
    }
  })
})
