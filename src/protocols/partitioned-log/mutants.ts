// Mutants of the partitioned log: each replaces one decision function by a wrong one.

import type { Mutant } from '../../lab/define-lab.ts'
import type { PartitionedLogDecisions } from './decision-functions.ts'
import type { PartitionedLogOptions } from './protocol.ts'

export const mutants: readonly Mutant<PartitionedLogOptions, PartitionedLogDecisions>[] = [
  {
    name: 'beginsAtTheEnd',
    description: 'A new clerk begins with the notes that come from now on.',
    breaks: 'R1',
    scenario: 'one-goes-home',
    decisions: { firstOffset: ({ entries }) => entries.length },
  },
  {
    name: 'commitsTooEarly',
    description: 'A clerk ticks off all notes that it has fetched.',
    breaks: 'R1',
    demonstration: { scenario: 'one-goes-home' },
    options: { workMs: 2_000 },
    decisions: { offsetToCommit: ({ offset, notes }) => offset + notes.length },
  },
  {
    name: 'waitsForever',
    description: 'A clerk keeps its queues, however long it is silent.',
    breaks: 'R1',
    scenario: 'one-goes-home',
    decisions: { isSilent: () => false },
  },
  {
    name: 'writesAgain',
    description: 'An address is written whatever was committed.',
    breaks: 'R2',
    scenario: 'together-with-the-tick',
    decisions: { isNext: () => true },
  },
  {
    name: 'believesOldReaders',
    description: 'Also who has lost a queue can say how far it is done.',
    breaks: 'R4',
    scenario: 'one-goes-home',
    decisions: { isReader: () => true },
  },
  {
    name: 'forgetsTicks',
    description: 'Believes the latest word of a clerk, also if an earlier one comes late.',
    breaks: 'R4',
    demonstration: { scenario: 'post-office', seed: 7, hasRandomFaults: true },
    decisions: { isProgress: (offset, committedOffset) => offset !== committedOffset },
  },
  {
    name: 'commitsOneTooMany',
    description: 'A clerk also ticks off the note that it has only begun.',
    breaks: 'R6',
    scenario: 'queue-by-name',
    decisions: { offsetToCommit: ({ offset }) => offset + 1 },
  },
]
