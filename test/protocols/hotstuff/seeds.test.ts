// Seeds that once failed, because a replica that had entered a view did not answer those that still asked for it.

import { expect, test } from 'vitest'
import { withFaultSchedule } from '../../../src/lab/find-counterexample.ts'
import { worstFaultScheduleOf } from '../../../src/lab/full-lab.ts'
import lab from '../../../src/protocols/hotstuff/lab.ts'
import { runAndCollectFailures } from '../run-many-seeds.ts'

/** The other rules would take most of the time. */
const withOneRule = { ...lab, rules: lab.rules.filter(({ id }) => id === 'R8') }

test.each([
  [185, 'a partition has dropped a `newView`'],
  [440, 'its leader has forgotten in a crash who wants it'],
])('[R8] seed %i: a view begins although %s', seed => {
  const broken: string[] = []
  runAndCollectFailures(withFaultSchedule(withOneRule, worstFaultScheduleOf(lab), seed), broken)
  expect(broken).toEqual([])
})
