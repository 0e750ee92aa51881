// Goal: whatever honest pages have been through, none shows a violation of a rule. Method: Raft with clients, in the random
// histories of `random-histories.test.ts`.

import { expect, it } from 'vitest'
import { protocolOptionsOf } from '../../../src/lab/experiment.ts'
import { liveTraceHeader } from '../../../src/lab/live-run.ts'
import { RecordedRun } from '../../../src/lab/recorded-run.ts'
import raftLab from '../../../src/protocols/raft/lab.ts'
import { keyValueWorkload } from '../../../src/protocols/raft/workload.ts'
import { isSoak } from '../../soak.ts'
import { longSimulation } from '../simulated-time.ts'
import { historySeeds, runHistory } from './random-history.ts'

/** Slow, so that a history has few steps. */
const raftOptions = { heartbeatIntervalMs: 900, electionTimeoutMs: [1500, 3000] } as const
const parameters = { scenario: raftLab.scenarios[0]!.name, mutant: null, options: raftOptions }

it.each(historySeeds(isSoak ? 40 : 1))(
  'no page shows a violation of Raft in the history of seed %i',
  longSimulation,
  async seed => {
    const { allPages, story } = await runHistory(seed, {
      protocol: raftLab.protocol(protocolOptionsOf(raftLab, parameters)),
      request: { type: 'getLeader' },
      workload: { ...keyValueWorkload(2), thinkTimeMs: [200, 600] },
      changesMembers: false,
    })
    for (const { cluster } of allPages) {
      const header = liveTraceHeader({ lab: raftLab, cluster, parameters, backend: 'tabs', nowMs: cluster.nowMs })
      const { ruleVerdicts, divergence } = new RecordedRun(raftLab, { header, events: cluster.events })
      const broken = ruleVerdicts.reportsAt(cluster.events.length).filter(({ verdict }) => verdict.type === 'broken')
      expect({ broken, divergence }, story).toEqual({ broken: [], divergence: null })
    }
  },
)
