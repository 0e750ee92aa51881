// The saga lab, with its mutants and display names.

import { defineLab, type Mutant, msg, quickRestartFaultSchedule } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type SagaDecisions, type SagaNode, type SagaOptions, saga } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<SagaOptions, SagaDecisions>[] = [
  {
    name: 'forgetsSagas',
    title: 'No saga log',
    description: 'The orchestrator forgets its sagas when it restarts.',
    breaks: 'eventual-atomicity',
    demonstration: { scenario: 'many-travellers', seed: 3, hasRandomFaults: true },
    afterRestart: saved => (saved.type === 'orchestrator' ? { ...saved, sagas: new Map() } : saved),
  },
  {
    name: 'takesSilenceForNo',
    title: 'Timeout treated as failure',
    description: 'The orchestrator does not compensate for a step that timed out, although it may have committed.',
    breaks: 'eventual-atomicity',
    demonstration: { scenario: 'many-travellers', seed: 35 },
    decisions: { stepsToCompensate: booked => booked },
  },
  {
    name: 'cancelsOnce',
    title: 'Compensation not retried',
    description: 'The orchestrator sends each compensation once, even if it is never acknowledged.',
    breaks: 'eventual-atomicity',
    demonstration: { scenario: 'many-travellers', seed: 1 },
    decisions: { mustRetry: () => false },
  },
  {
    name: 'promisesTooEarly',
    title: 'Early success',
    description: 'The orchestrator reports success before the last step has run.',
    breaks: 'accurate-outcome',
    scenario: 'car-taken',
    decisions: { isComplete: remaining => remaining.length <= 1 },
  },
  {
    name: 'sellsTwice',
    title: 'Double booking',
    description: 'A service accepts a booking without checking availability.',
    breaks: 'no-double-booking',
    scenario: 'agent-crashes',
    decisions: { isFree: () => true },
  },
  {
    name: 'acceptsLateBookings',
    title: 'Booking after compensation',
    description: 'A service accepts a delayed booking for a saga that it has already compensated.',
    breaks: 'compensation-is-final',
    scenario: 'cancellation-first',
    decisions: { isNew: () => true },
  },
]

/** A saga is canceled at the orchestrator, and a single booking at the service that made it. */
function travelerToCancel(node: SagaNode): string | undefined {
  if (node.role === 'orchestrator') return [...node.saved.sagas.values()].find(({ isUndoing }) => !isUndoing)?.traveler
  return node.saved.owner?.sagaId === null ? node.saved.owner.traveler : undefined
}

export default defineLab({
  title: 'Sagas',
  description: 'Run a long transaction as a series of local ones, and compensate for them when a later step fails.',
  setup:
    'A saga books a flight, a hotel and a car as three local transactions that each commit immediately. If a step fails, compensation undoes the earlier steps. No locks are held between steps, so there is no isolation.',
  parameters: [
    { name: 'coordination', label: msg('Coordination') },
    { name: 'finalPart', label: msg('Nonrefundable flight') },
  ],
  fixes: [
    {
      property: 'eventual-atomicity',
      label: msg('book the nonrefundable flight last'),
      options: { finalPart: 'last' },
    },
  ],
  paper: { title: 'Sagas (1987)', url: 'https://doi.org/10.1145/38713.38742' },
  usedBy: ['Temporal', 'AWS Step Functions', 'Apache Seata'],
  terms: [
    'saga',
    'transaction',
    'compensation',
    'orchestrator',
    'choreography',
    'isolation',
    'commit',
    'timeout',
    'lock',
  ],
  protocol: saga,
  scenarios,
  baseScenario: 'many-travellers',
  eventTexts: {
    booked: '{node} commits a booking for {traveler}.',
    compensated: '{node} compensates by canceling {traveler}’s booking.',
    completed: '{traveler}’s saga has completed every step.',
    undone: '{traveler}’s saga has been aborted.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    {
      label: msg('Start a saga'),
      target: ({ role }) => role === 'orchestrator',
      request: 'book',
      values: ({ user }) => ({ traveler: user }),
      describeResponse: (isBooked: boolean) =>
        isBooked
          ? { sentence: msg('The saga completed every step.') }
          : {
              sentence: msg('A service was already booked or did not answer, so the earlier steps are compensated.'),
              isNegative: true,
            },
    },
    {
      label: msg('Cancel and compensate'),
      target: node => travelerToCancel(node) !== undefined,
      request: 'cancel',
      nodeCount: Infinity,
      values: ({ node }) => ({ traveler: travelerToCancel(node) }),
      describeResponse: () => ({ sentence: msg('The cancellation was accepted.') }),
      onOwnNode: [{ nodeCount: 1 }],
    },
    {
      label: msg('Crash the last service'),
      target: ({ role }, id) => role === 'service' && Number(id.slice(1)),
      fault: 'crash',
      isToggle: true,
    },
  ],
  onRealPeers: { options: { timeoutMs: 2_000 } },
  alternatives: { protocols: ['two-phase-commit'], scenario: 'agent-crashes' },
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: {
    attemptsMax: [1, 3],
    coordination: ['orchestration', 'choreography'],
    finalPart: ['none', 'none', 'last'],
  },
  explorationBounds: { requests: [{ type: 'book', traveler: 'Lena' }] },
  displayNames: {
    bookReply: 'BOOK reply',
    compensateReply: 'COMPENSATE reply',
    cancel: 'cancel a booking',
    saga: 'trip',
    sagaId: 'trip',
    part: 'single service',
    traveler: 'traveler',
    compensated: 'compensated',
    completed: 'saga completed',
    undone: 'saga aborted',
    service: 'service',
    'role.orchestrator': 'orchestrator',
    'role.service': 'service',
    saved: 'on disk',
    startCount: 'number of starts',
    sagaCount: 'sagas since startup',
    sagas: 'saga log',
    remaining: 'remaining steps',
    isUndoing: 'compensating',
    owner: 'booked by',
    latestSagaId: 'latest saga',
    requestIds: 'waiting clients',
    'reason.there are no companies': 'there are no services',
    'reason.the flight is paid for good': 'the flight is nonrefundable',
    'reason.too many journeys': 'too many sagas are active',
    attemptsMax: 'attempts per step',
    finalPart: 'nonrefundable flight (pivot)',
    'finalPart.none': 'off',
    'finalPart.first': 'booked first',
    'finalPart.last': 'booked last',
    next: 'later steps',
    coordination: 'coordination',
    'coordination.orchestration': 'orchestration',
    'coordination.choreography': 'choreography',
  },
})
