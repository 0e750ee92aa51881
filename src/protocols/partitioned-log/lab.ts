// The lab of the partitioned log.

import { defaultFaultSchedule } from '../../faults/fault-schedule.ts'
import { defineLab } from '../../lab/full-lab.ts'
import { labWithoutRules } from './lab-without-rules.ts'
import { mutants } from './mutants.ts'
import { rules } from './rules.ts'

export default defineLab({
  ...labWithoutRules,
  rules,
  mutants,
  faultSchedule: defaultFaultSchedule,
  variedOptions: {
    delivery: ['atLeastOnce', 'exactlyOnce', 'atMostOnce'],
    readBy: ['group', 'group', 'group', 'everybody'],
    partitionCount: [2, 3, 5],
    assignor: ['sticky', 'range', 'roundRobin'],
  },
  explorationBounds: { requests: [{ type: 'post', name: 'Mia', address: 'Rome', effort: 1 }] },
})
