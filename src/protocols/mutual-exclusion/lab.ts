// The mutual exclusion lab, with its mutants and display names.

import { majority } from '../../algorithms.ts'
import { defaultFaultSchedule, defineLab, type MainAction, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  type MutualExclusionDecisions,
  type MutualExclusionNode,
  type MutualExclusionOptions,
  mutualExclusion,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<MutualExclusionOptions, MutualExclusionDecisions>[] = [
  {
    name: 'majorityIsEnough',
    title: 'Majority of replies',
    description: 'A node enters after a majority has replied, instead of waiting for every node.',
    breaks: 'mutual-exclusion',
    scenario: 'all-say-yes',
    decisions: { isGranted: (grants, asked) => grants >= majority(asked) },
  },
  {
    name: 'forgetsTheHolder',
    title: 'Every request granted',
    description: 'The coordinator grants a request even while another node holds the lock.',
    breaks: 'mutual-exclusion',
    scenario: 'one-has-the-key',
    decisions: { canGrant: () => true },
  },
  {
    name: 'copiesTheToken',
    title: 'Token duplicated',
    description: 'A node treats a retransmitted token as a new one.',
    breaks: 'mutual-exclusion',
    demonstration: { scenario: 'busy-flat', seed: 1, hasRandomFaults: true },
    options: { algorithm: 'tokenRing' },
    decisions: { isNewToken: () => true },
  },
  {
    name: 'ignoresOtherClocks',
    title: 'Clock not advanced',
    description: 'A node does not advance its Lamport clock when it receives a request.',
    breaks: 'timestamp-order',
    demonstration: { scenario: 'busy-flat', seed: 1 },
    decisions: { clockAfter: clock => clock },
  },
  {
    name: 'ignoresNames',
    title: 'No tie-breaker',
    description: 'Two nodes with equal timestamps each defer the other’s request and deadlock.',
    breaks: 'starvation-freedom',
    scenario: 'all-say-yes',
    decisions: { isEarlier: (one, other) => one.timestamp <= other.timestamp },
  },
  {
    name: 'servesTheLatest',
    title: 'Last in, first out',
    description: 'The coordinator grants the newest request in its queue instead of the oldest.',
    breaks: 'bounded-waiting',
    demonstration: { scenario: 'busy-flat' },
    options: { algorithm: 'centralCoordinator' },
    decisions: { nextInLine: waiting => waiting.at(-1) },
  },
]

const entry = {
  target: node => node.ownRequest === null,
  request: 'enter',
  describeResponse: () => ({ sentence: msg('Access to the critical section was granted.') }),
} satisfies Partial<MainAction<MutualExclusionNode>>

export default defineLab({
  title: 'Distributed mutual exclusion',
  description:
    'Guard a critical section with Ricart-Agrawala, a central coordinator or a token ring, and see how each one stalls.',
  setup:
    'Several nodes share a resource, and at most one may be in the critical section at a time. They have no shared memory, so they coordinate with messages. The three algorithms differ in cost, in fairness and in which failures block them.',
  parameters: [
    { name: 'algorithm', label: msg('Algorithm') },
    { name: 'nodes', label: msg('Nodes'), values: [4, 5, 6] },
  ],
  paper: { title: 'Ricart and Agrawala (1981)', url: 'https://doi.org/10.1145/358527.358537' },
  terms: [
    'critical-section',
    'ricart-agrawala',
    'lamport-clock',
    'timestamp',
    'token-ring',
    'token',
    'fairness',
    'coordinator',
    'timeout',
  ],
  protocol: mutualExclusion,
  scenarios,
  baseScenario: 'busy-flat',
  eventTexts: {
    entered: '{node} enters the critical section.',
    left: '{node} leaves the critical section.',
    letsWait: '{node} defers {peer}’s request, because another request comes first.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    { ...entry, label: msg('Enter the critical section') },
    { ...entry, label: msg('Request from two nodes at once'), nodeCount: 2 },
    { label: msg('Pause a node'), fault: 'pause' },
  ],
  onRealPeers: { options: { tokenPauseMs: 1_000, retryMs: 2_000 } },
  /**
   * One unresponsive node blocks all the others, so faults are short. A node often returns while another is still in
   * the critical section.
   */
  faultSchedule: {
    ...defaultFaultSchedule,
    everyMs: [10, 150],
    weights: { ...defaultFaultSchedule.weights, heal: 12, duplicate: 5, reorder: 8, crash: 8, restart: 30, resume: 15 },
  },
  variedOptions: { algorithm: ['ricartAgrawala', 'centralCoordinator', 'tokenRing'], insideMs: [20, 300] },
  /** Explores two requests, and one lap of the token. */
  explorationBounds: {
    requests: [{ type: 'enter' }, { type: 'enter' }],
    depth: 30,
    messagesInFlightMax: 2,
    stateConstraint: ({ saved }) => saved.tokenNumber <= 3,
  },
  displayNames: {
    // Messages and timers
    grant: 'REPLY / GRANT',
    leave: 'end of critical section',
    passToken: 'token handoff',
    retry: 'retransmission',
    timestamp: 'timestamp',
    // Requests and events
    enter: 'enter the critical section',
    entered: 'entered',
    left: 'left',
    letsWait: 'request deferred',
    // State of a node
    saved: 'on disk',
    clock: 'Lamport clock',
    holder: 'lock holder',
    tokenNumber: 'token number',
    ownRequest: 'own request',
    grantedBy: 'permission from',
    waiting: 'deferred requests',
    'reason.this node has asked already': 'this node already has a request in progress',
    // Options
    algorithm: 'algorithm',
    'algorithm.ricartAgrawala': 'Ricart-Agrawala',
    'algorithm.centralCoordinator': 'central coordinator',
    'algorithm.tokenRing': 'token ring',
    insideMs: 'time in the critical section (ms)',
    tokenPauseMs: 'idle token hold time (ms)',
    retryMs: 'retransmission interval (ms)',
    isInside: 'in critical section',
  },
})
