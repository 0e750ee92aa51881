// Checks that a random fault schedule and the list of its faults give the same run. The tests use every scenario of
// several labs.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { baseScenarioOf, plannedDurationMs, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, runExperiment, withListedFaults } from '../../../src/lab/experiment.ts'
import { sampleLabFolders, withoutRules } from '../protocols/all-labs.ts'

function expectSameRunAsList(random: Experiment): void {
  const report = runExperiment(random)
  expect(runExperiment(withListedFaults(random, report)).digest, `seed ${random.seed}`).toBe(report.digest)
}

describe.each(sampleLabFolders.map(({ folder, lab }) => [folder, withoutRules(lab)] as const))('%s', (_name, lab) => {
  const worst = worstFaultScheduleOf(lab)

  test.each(lab.scenarios.map(({ name }) => name))(
    'replaying frequent random faults in %s from a list reproduces the run',
    scenario => {
      const faultSchedule = { ...worst, everyMs: [5, 40], untilMs: 400 } as const
      for (let seed = 1; seed <= 2; seed++)
        expectSameRunAsList({ lab, scenario, seed, faultSchedule, nodeCount: 5, durationMs: 600 })
    },
  )

  test('replaying a whole run’s random faults from a list reproduces it', () => {
    const durationMs = plannedDurationMs(baseScenarioOf(lab), worst)
    expectSameRunAsList({ lab, seed: 1, faultSchedule: worst, durationMs })
  })
})
