// Checks that properties give a verdict on a run that ends with all nodes down. The tests use the base scenario, with a
// crash of each node.

import { expect, test } from 'vitest'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { runExperiment } from '../../../src/lab/experiment.ts'
import { sampleLabFolders } from './all-labs.ts'

const crashMs = 3_000

test.each(sampleLabFolders)('the properties of $folder give a verdict on a cluster that is down', ({ lab }) => {
  const scenario = lab.scenarios.find(({ name }) => name === lab.baseScenario)!
  const faults = memberIds(scenario.nodeCount).map(
    node => ({ atMs: crashMs, fault: { type: 'crash', node, disk: 'synced' } }) as const,
  )
  const { properties } = runExperiment({ lab, seed: 1, faults, durationMs: crashMs + 100 })
  expect(properties.filter(({ verdict }) => verdict.type === 'violated')).toEqual([])
})
