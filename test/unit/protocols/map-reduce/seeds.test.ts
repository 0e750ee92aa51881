// A seed that once failed.

import { expect, test } from 'vitest'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { withFaultSchedule } from '../../../../src/lab/find-counterexample.ts'
import lab from '../../../../src/protocols/map-reduce/lab.ts'
import { runAndCollectFailures } from '../run-many-seeds.ts'

test('checks a job’s last result against its own input when the next job starts in the same step', () => {
  const failures: string[] = []
  runAndCollectFailures(withFaultSchedule(lab, worstFaultScheduleOf(lab), 4), failures)
  expect(failures).toEqual([])
})
