// Mutants of load balancing: each replaces one decision function by a wrong one.

import type { Mutant } from '../../lab/define-lab.ts'
import type { LoadBalancingDecisions, LoadBalancingOptions } from './protocol.ts'

export const mutants: readonly Mutant<LoadBalancingOptions, LoadBalancingDecisions>[] = [
  {
    name: 'trustsTheQueue',
    description: 'Believes that whoever was sent to a server is still in its queue.',
    breaks: 'R1',
    scenario: 'a-till-closes',
    decisions: { isForgotten: () => false },
  },
  {
    name: 'letsOthersGoAhead',
    description: 'Puts whoever comes right behind the one who is being served.',
    breaks: 'R2',
    scenario: 'one-after-the-other',
    decisions: { placeInQueue: length => Math.min(length, 1) },
  },
  {
    name: 'neverGivesUpAServer',
    description: 'Also sends guests to servers that do not answer.',
    breaks: 'R3',
    scenario: 'a-till-closes',
    decisions: { mayServe: () => true },
  },
  {
    name: 'countsOnlyWhoWaits',
    description: 'Takes a server for free while it serves its only guest.',
    breaks: 'R4',
    scenario: 'to-the-shortest',
    decisions: { loadOf: guestCount => Math.max(0, guestCount - 1) },
  },
  {
    name: 'hashesTheVisit',
    description: 'Looks for a server with the number of the visit, and not with that of the guest.',
    breaks: 'R6',
    demonstration: { scenario: 'busy-lunch' },
    options: { strategy: 'consistentHashing' },
    decisions: { hashedNumber: (_guest, visit) => visit },
  },
  {
    name: 'countsFromOne',
    description: 'After a crash, begins again with guest number 1.',
    breaks: 'R7',
    demonstration: { scenario: 'busy-lunch', hasRandomFaults: true },
    decisions: { firstId: () => 1 },
  },
  {
    name: 'takesTheLongerQueue',
    description: 'Compares two queues the wrong way round.',
    breaks: 'R8',
    scenario: 'to-the-shorter-of-two',
    decisions: { loadOf: guestCount => -guestCount },
  },
  {
    name: 'weighsByTime',
    description: 'Takes the time that a server needs for its weight, so the slow one has the most turns.',
    breaks: 'R9',
    scenario: 'fewer-turns-for-the-slow',
    decisions: { weightOf: (isSlow, slowFactor) => (isSlow ? slowFactor : 1) },
  },
  {
    name: 'forgetsWhoIsOnTheWay',
    description: 'Sends a guest to another server while they are still on the way to the first one.',
    breaks: 'R10',
    scenario: 'busy-lunch',
    decisions: { isForgotten: isInQueue => !isInQueue },
  },
]
