// Checks that the commitment properties accept a step that commits twice. With a single remaining voter, the step that
// commits the joint configuration also commits the new one.

import { expect, test } from 'vitest'
import { runExperiment } from '../../../../../src/lab/experiment.ts'
import lab from '../../../../../src/protocols/raft/lab.ts'
import { requestAll, sevenServers, transferTo } from '../../../../../src/protocols/raft/scenarios/script-lines.ts'

test('[majority-commit] [snapshot-integrity] hold when one step commits the joint configuration, takes a snapshot and commits the new one', () => {
  const [n1] = sevenServers
  const scenario = {
    ...lab.scenarios.find(({ name }) => name === 'calm')!,
    script: [...transferTo(n1!, 1_000), ...requestAll(2_000, { type: 'reconfigure', voters: [n1!], learners: [] })],
  }
  const commits: unknown[] = []
  const { properties } = runExperiment({
    lab: { ...lab, scenarios: [scenario] },
    scenario: scenario.name,
    seed: 1,
    options: { snapshotThreshold: 2, trailingEntries: 0 },
    onTraceEvent(event) {
      if (event.type !== 'step') return
      const emitted = event.effects.flatMap(effect => (effect.type === 'emit' ? [effect.event] : []))
      if (emitted.filter(({ type }) => type === 'committed').length === 2) commits.push(emitted.map(({ type }) => type))
    },
  })
  expect(commits).toEqual([['committed', 'compacted', 'configurationChanged', 'committed']])
  expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
})
