// Mutants of HotStuff: each replaces one decision function by a wrong one.

import type { Mutant } from '../../lab/define-lab.ts'
import { faultyMax } from '../../protocol-families/byzantine-replicas/decision-functions.ts'
import type { HotStuffDecisions } from './decision-functions.ts'
import type { HotStuffOptions } from './node-state.ts'

export const mutants: readonly Mutant<HotStuffOptions, HotStuffDecisions>[] = [
  {
    name: 'smallQuorums',
    description: 'Believes two of four replicas, instead of three.',
    breaks: 'R1',
    demonstration: { scenario: 'busy', seed: 1, hasRandomFaults: true },
    decisions: { quorum: replicas => 2 * faultyMax(replicas) },
  },
  {
    name: 'commitsAtOnce',
    description: 'Sells a seat after one proof, instead of three.',
    breaks: 'R1',
    options: { viewChangeTimeoutMs: 50 },
    demonstration: { scenario: 'busy', seed: 276, hasRandomFaults: true },
    decisions: { committedOf: (_first, _second, third) => third },
  },
  {
    name: 'ignoresLock',
    description: 'Votes for whatever a new leader begins with.',
    breaks: 'R1',
    scenario: 'next-leader-lies',
    decisions: { isSafe: () => true },
  },
  {
    name: 'believesStates',
    description: 'Takes over the data of another replica without any proof.',
    breaks: 'R2',
    demonstration: { scenario: 'left-behind' },
    decisions: { isStateAccepted: () => true },
  },
  {
    name: 'believesRequests',
    description: 'Executes requests that their clients have not signed.',
    breaks: 'R3',
    scenario: 'invented-request',
    decisions: { isRequestAccepted: () => true },
  },
  {
    name: 'believesOneReply',
    description: 'A client believes the first answer, whoever gives it.',
    breaks: 'R4',
    demonstration: { scenario: 'busy', seed: 27, hasRandomFaults: true },
    decisions: { repliesNeeded: () => 1 },
  },
  {
    name: 'repeatsRequests',
    description: 'Executes a request again when its client sends it again.',
    breaks: 'R5',
    demonstration: { scenario: 'busy', seed: 2, hasRandomFaults: true },
    decisions: { cachedAnswer: () => undefined },
  },
  {
    name: 'tellsEverybody',
    description: 'Sends each vote to all others, and not only to the leader.',
    breaks: 'R6',
    scenario: 'one-seat',
    decisions: { receiversOfVotes: (_leader, replicas) => replicas },
  },
  {
    name: 'keepsAllBlocks',
    description: 'Never throws an old block away.',
    breaks: 'R7',
    scenario: 'left-behind',
    decisions: { isBlockKept: () => true },
  },
  {
    name: 'keepsTimeout',
    description: 'Gives each new leader as little time as the one before.',
    breaks: 'R8',
    scenario: 'slow-network',
    decisions: { viewChangeTimeoutMs: baseMs => baseMs },
  },
  {
    name: 'ignoresStates',
    description: 'A replica that is far behind does not take over the data of others.',
    breaks: 'R9',
    scenario: 'left-behind',
    decisions: { isStateAccepted: () => false },
  },
  {
    name: 'neverLocks',
    description: 'Does not bind itself to a block for which it has seen two proofs.',
    breaks: 'R12',
    scenario: 'next-leader-lies',
    decisions: { lockAfter: locked => locked },
  },
  {
    name: 'believesCertificates',
    description: 'Believes a proof without checking the signatures.',
    breaks: 'R13',
    demonstration: { scenario: 'busy', seed: 1, hasRandomFaults: true },
    decisions: { isCertificateAccepted: () => true },
  },
  {
    name: 'ignoresViews',
    description: 'Sells a seat after three proofs, although they are from different leaders.',
    breaks: 'R14',
    scenario: 'slow-network',
    decisions: { committedOf: (first, _second, third) => (third === undefined ? undefined : first) },
  },
  {
    name: 'joinsOne',
    description: 'Gives its leader up as soon as one other replica does, which may be a liar.',
    breaks: 'R15',
    scenario: 'silent-leader',
    decisions: { othersNeededToJoin: () => 1 },
  },
  {
    name: 'ignoresAnswers',
    description: 'A client believes an answer once two replicas have replied, whatever they say.',
    breaks: 'R16',
    scenario: 'lying-answers',
    decisions: { isSameReply: () => true },
  },
  {
    name: 'restartsTimer',
    description: 'Gives its leader more time whenever a message comes.',
    breaks: 'R17',
    scenario: 'silent-leader',
    decisions: { keepsTimer: () => false },
  },
  {
    name: 'savesNothing',
    description: 'Keeps its votes only in memory, so that a crash erases them.',
    breaks: 'R18',
    scenario: 'silent-leader',
    decisions: { mustSave: () => false },
  },
]
