// The remote-call lab.

import { defineLab } from '../../lab/full-lab.ts'
import { labWithoutRules } from './lab-without-rules.ts'
import { mutants } from './mutants.ts'
import { rules } from './rules.ts'

export default defineLab({
  ...labWithoutRules,
  rules,
  mutants,
  hasVisibleRequestForm: true,
  variedOptions: {
    semantics: ['atMostOnce', 'exactlyOnce'],
    seatCount: [30, 1_000],
    backoff: ['exponentialWithJitter', 'exponential', 'none'],
  },
  explorationBounds: { requests: [{ type: 'pay', order: 7 }] },
})
