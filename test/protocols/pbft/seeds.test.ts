// Seeds that once failed.

import { expect, test } from 'vitest'
import { withFaultSchedule } from '../../../src/lab/find-counterexample.ts'
import { worstFaultScheduleOf } from '../../../src/lab/full-lab.ts'
import lab from '../../../src/protocols/pbft/lab.ts'
import { runAndCollectFailures } from '../run-many-seeds.ts'

test.each([['R13', 64, 'a restarted replica executes in a later view what it had executed before']])(
  '[%s] seed %i: %s',
  (rule, seed) => {
    const withOneRule = { ...lab, rules: lab.rules.filter(({ id }) => id === rule) } // faster
    const broken: string[] = []
    runAndCollectFailures(withFaultSchedule(withOneRule, worstFaultScheduleOf(lab), seed), broken)
    expect(broken).toEqual([])
  },
)
