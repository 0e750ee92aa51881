// The two-phase commit lab, with its mutants and display names.

import { defineLab, type Mutant, msg, quickRestartFaultSchedule, type Text } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  type TwoPhaseCommitDecisions,
  type TwoPhaseCommitNode,
  type TwoPhaseCommitOptions,
  twoPhaseCommit,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<TwoPhaseCommitOptions, TwoPhaseCommitDecisions>[] = [
  {
    name: 'givesUpWaiting',
    title: 'Abort while in doubt',
    description: 'A participant that has voted yes aborts when its decision request times out.',
    breaks: 'agreement',
    scenario: 'agent-crashes',
    decisions: { outcomeFrom: response => response ?? 'aborted' },
  },
  {
    name: 'guessesOutcome',
    title: 'Abort presumed too early',
    description: 'The coordinator reports a transaction as aborted while it is still collecting votes.',
    breaks: 'agreement',
    scenario: 'agent-crashes',
    options: { inDoubtMs: 1 },
    decisions: { outcomeWithoutRecord: () => 'aborted' },
  },
  {
    name: 'forgetsTooEarly',
    title: 'Commit record deleted early',
    description: 'The coordinator deletes a commit record after the first acknowledgment.',
    breaks: 'agreement',
    demonstration: { scenario: 'many-travellers', seed: 4 },
    decisions: { unconfirmedAfter: () => new Set() },
  },
  {
    name: 'commitsByMajority',
    title: 'Majority commit',
    description: 'The coordinator commits as soon as a majority has voted yes.',
    breaks: 'commit-validity',
    decisions: { canCommit: (yesVotes, participants) => yesVotes * 2 > participants },
  },
  {
    name: 'ignoresLocks',
    title: 'Locks ignored',
    description: 'A participant books a resource that is locked by a prepared transaction.',
    breaks: 'durability',
    scenario: 'agent-crashes',
    decisions: { mustWait: () => false },
  },
  {
    name: 'votesYesWhenBooked',
    title: 'Yes vote for a booked resource',
    description: 'A participant votes yes although its resource is already booked.',
    breaks: 'durability',
    scenario: 'car-taken',
    decisions: { canPrepare: (_isBooked, isLocked) => !isLocked },
  },
  {
    name: 'losesLocks',
    title: 'No prepare record',
    description: 'A participant forgets its yes vote when it restarts.',
    breaks: 'atomicity',
    scenario: 'agent-crashes',
    afterRestart: saved => (saved.type === 'participant' ? { ...saved, prepared: null } : saved),
  },
  {
    name: 'keepsRecords',
    title: 'Commit record never deleted',
    description: 'The coordinator ignores acknowledgments and keeps every commit record.',
    breaks: 'termination',
    decisions: { unconfirmedAfter: (_peer, unconfirmed) => unconfirmed },
  },
  {
    name: 'changesItsVote',
    title: 'Yes vote after abort',
    description: 'A participant tells a peer that the transaction has aborted and then votes yes on a delayed PREPARE.',
    breaks: 'abort-is-final',
    demonstration: { scenario: 'many-travellers', seed: 1, hasRandomFaults: true },
    decisions: { latestVoteAfterAbort: (_transaction, latestVote) => latestVote },
  },
]

function describeNode(node: TwoPhaseCommitNode): Text | null {
  if (node.role === 'coordinator') return null
  const { prepared, traveler } = node.saved
  if (prepared !== null) return msg('Your node voted yes. It is in doubt until it learns the decision.')
  return traveler === null
    ? msg('Your resource is free, so your node will vote yes.')
    : msg('Your resource is booked for {traveler}, so your node will vote no.', { traveler })
}

export default defineLab({
  title: 'Two-phase commit',
  description:
    'Commit a transaction on several nodes or on none, and see why participants block when the coordinator crashes.',
  setup:
    'A coordinator books a flight, a hotel and a car in one transaction. It first asks each participant to prepare and commits only if all of them vote yes. The participants must reach the same outcome even if nodes crash.',
  parameters: [
    { name: 'timeoutMs', label: msg('Timeout (ms)'), values: [50, 100, 500, 2_000] },
    { name: 'inDoubtMs', label: msg('Query interval (ms)'), values: [50, 400, 1_000, 2_000] },
  ],
  paper: { title: 'Transaction Management in R* (1986)', url: 'https://doi.org/10.1145/7239.7266' },
  usedBy: ['PostgreSQL', 'MySQL (XA)', 'Spanner'],
  terms: ['transaction', 'coordinator', 'participant', 'prepare', 'in-doubt', 'commit', 'abort', 'lock'],
  protocol: twoPhaseCommit,
  scenarios,
  baseScenario: 'many-travellers',
  eventTexts: {
    prepared: '{node} locks its resource for {traveler} and votes yes.',
    committed: '{node} commits {traveler}’s transaction.',
    aborted: '{node} aborts the transaction.',
  },
  diagram,
  names,
  properties,
  mutants,
  exercises: () => import('./exercises.ts'),
  mainActions: [
    {
      label: msg('Start a transaction'),
      target: ({ role }) => role === 'coordinator',
      request: 'book',
      values: ({ user }) => ({ traveler: user }),
      describeResponse: (isCommitted: boolean) =>
        isCommitted
          ? { sentence: msg('Committed: every participant voted yes.') }
          : { sentence: msg('Aborted: a participant voted no, or did not vote in time.'), isNegative: true },
    },
    {
      label: msg('Cancel all bookings'),
      target: ({ role }) => role === 'participant',
      request: 'cancel',
      nodeCount: Infinity,
      describeResponse: () => ({ sentence: msg('The committed bookings are canceled.') }),
      onOwnNode: [
        {
          label: msg('Cancel your booking'),
          target: node => node.role === 'participant' && node.saved.traveler !== null,
          nodeCount: 1,
          describeResponse: () => ({ sentence: msg('Your resource is free for the next transaction.') }),
        },
      ],
    },
    { label: msg('Crash a participant'), target: ({ role }) => role === 'participant', fault: 'crash', isToggle: true },
  ],
  onRealPeers: { options: { timeoutMs: 3_000, inDoubtMs: 2_000 }, describeNode },
  alternatives: { protocols: ['saga'], scenario: 'agent-crashes' },
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: { inDoubtMs: [10, 100] },
  explorationBounds: { requests: [{ type: 'book', traveler: 'Lena' }] },
  displayNames: {
    // Messages and timers
    prepareReply: 'VOTE',
    decide: 'DECISION',
    decideReply: 'ACK',
    getOutcomeReply: 'DECISION-REQ reply',
    undecided: 'undecided',
    inDoubt: 'in-doubt timeout',
    // Requests and events
    book: 'book',
    cancel: 'cancel a booking',
    journey: 'book a trip',
    part: 'book one service',
    traveler: 'traveler',
    isCommitted: 'committed',
    // Node state
    participant: 'participant',
    'role.coordinator': 'coordinator',
    'role.participant': 'participant',
    saved: 'on disk',
    startCount: 'number of starts',
    transactionCount: 'transactions since startup',
    voting: 'collecting votes',
    participants: 'participants',
    yesVotes: 'yes votes',
    waiting: 'waiting clients',
    latestVote: 'last transaction voted on',
    latestCommit: 'last transaction committed',
    'reason.there are no participants': 'there are no participants',
    'reason.too many are waiting': 'too many clients are waiting for the lock',
    // Options
    inDoubtMs: 'in-doubt query interval (ms)',
  },
})
