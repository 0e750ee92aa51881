// Mutants of the lock: each replaces one decision function by a wrong one.

import type { Mutant } from '../../lab/define-lab.ts'
import type { LeaseLockDecisions, LeaseLockOptions } from './node-state.ts'

export const mutants: readonly Mutant<LeaseLockOptions, LeaseLockDecisions>[] = [
  {
    name: 'acceptsOldNumbers',
    description: 'The storage accepts every number.',
    breaks: 'R1',
    scenario: 'lock-with-a-number',
    decisions: { isAccepted: () => true },
  },
  {
    name: 'forgetsReaders',
    description: 'The storage does not remember the number of whoever reads, only of whoever writes.',
    breaks: 'R7',
    scenario: 'wakes-up-earlier',
    decisions: { highestAfterRead: highest => highest },
  },
  {
    name: 'lendsTwice',
    description: 'Lends the lock to whoever asks.',
    breaks: 'R3',
    demonstration: { scenario: 'wakes-up-earlier' },
    decisions: { canLend: () => true },
  },
  {
    name: 'sameNumber',
    description: 'Lends the lock with the same number each time.',
    breaks: 'R3',
    scenario: 'lock-with-a-number',
    decisions: { nextToken: () => 1 },
  },
  {
    name: 'ignoresTheTime',
    description: 'An author saves without looking whether its time is over.',
    breaks: 'R6',
    demonstration: { scenario: 'lock-with-a-number' },
    options: { workMs: 11_000 },
    decisions: { leaseEndMs: () => Number.MAX_SAFE_INTEGER },
  },
]
