// The actors lab.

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
    supervision: ['restart', 'restart', 'restartAll', 'stop', 'resume'],
    whileAsking: ['goesOn', 'goesOn', 'waits'],
  },
  rulesGivenUpBy: ({ supervision, whileAsking }) => [
    ...(supervision === 'resume' ? ['R2'] : []),
    ...(whileAsking === 'waits' ? ['R6'] : []),
  ],
  explorationBounds: { requests: [{ type: 'order', dish: 'souffle' }] },
})
