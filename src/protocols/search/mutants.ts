// Mutants of search: each replaces one decision function by a wrong one.

import type { Mutant } from '../../lab/define-lab.ts'
import type { SearchDecisions, SearchOptions } from './protocol.ts'

export const mutants: readonly Mutant<SearchOptions, SearchDecisions>[] = [
  {
    name: 'answersAnything',
    description: 'Answers with any value that the node has.',
    breaks: 'R1',
    demonstration: { scenario: 'busy-phone-book', seed: 9 },
    decisions: { valueFor: values => [...values.values()][0] },
  },
  {
    name: 'keepsLimit',
    description: 'Passes on questions without counting how far they have come.',
    breaks: 'R2',
    demonstration: { scenario: 'phone-book' },
    decisions: { nextHopsLeft: hopsLeft => hopsLeft },
  },
  {
    name: 'repeatsQuestions',
    description: 'Passes on each question as often as it arrives.',
    breaks: 'R3',
    demonstration: { scenario: 'phone-book' },
    decisions: { mayPassOn: () => true },
  },
  {
    name: 'announcesNothing',
    description: 'Does not tell the index what it has.',
    breaks: 'R4',
    options: { method: 'central-index' },
    decisions: { keysToAnnounce: () => [] },
  },
  {
    name: 'keepsNeighbours',
    description: 'Keeps neighbours that have left.',
    breaks: 'R6',
    demonstration: { scenario: 'busy-phone-book', seed: 4, hasRandomFaults: true },
    decisions: { hasLeft: () => false },
  },
  {
    name: 'neverGivesUp',
    description: 'Waits an hour for an answer.',
    breaks: 'R7',
    decisions: { searchMs: () => 3_600_000 },
  },
]
