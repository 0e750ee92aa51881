// Goal: a random fault schedule and the list of its faults give the same run. Method: every scenario of several labs.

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
    'frequent random faults over %s, repeated as a list, give the same run',
    scenario => {
      const faultSchedule = { ...worst, everyMs: [5, 40], untilMs: 400 } as const
      for (let seed = 1; seed <= 2; seed++)
        expectSameRunAsList({ lab, scenario, seed, faultSchedule, nodeCount: 5, durationMs: 600 })
    },
  )

  test('the random faults of a whole run, repeated as a list, give the same run', () => {
    const durationMs = plannedDurationMs(baseScenarioOf(lab), worst)
    expectSameRunAsList({ lab, seed: 1, faultSchedule: worst, durationMs })
  })
})
