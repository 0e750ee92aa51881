// Scenarios for sagas. The orchestrator is a travel agent, and each service has one thing to book.

import { healthyNetwork, networkLatency, peerId, type Scenario, type Workload } from '../../protocol.ts'
import type { Saga, SagaOptions } from './protocol.ts'

const [orchestrator, flight, hotel, car] = [peerId('n1'), peerId('n2'), peerId('n3'), peerId('n4')]
const saga = { nodeCount: 4, network: networkLatency(30, 50), saveMs: [5, 5] } as const
const bookAt = (atMs: number, node: typeof orchestrator, traveler: string) =>
  ({ atMs, node, request: { type: 'book', traveler } }) as const

/** Each client books a trip, or sometimes a single service, and then cancels it to make room for the next. */
const travelers: Workload<Saga, { readonly client: string; count: number; nodeIndex: number }> = {
  clientCount: 3,
  thinkTimeMs: [20, 200],
  attemptTimeoutMs: 1_500,
  initialMemory: client => ({ client, count: 0, nodeIndex: 0 }),
  nextOperation(memory, random, { members, nowMs, endMs }) {
    if (endMs - nowMs < 2_000) return null
    const value = `${memory.client}-${memory.count >> 1}`
    if (memory.count++ % 2 === 1) return { f: 'cancel', value }
    memory.nodeIndex = random.chance(0.2) ? random.between(1, members.length - 1) : 0
    return { f: memory.nodeIndex > 0 ? 'part' : 'saga', value }
  },
  requestFor: (_memory, { f, value }) => ({ type: f === 'cancel' ? 'cancel' : 'book', traveler: value as string }),
  chooseNode: ({ nodeIndex }, members) => members[nodeIndex]!,
  // A booking that is never canceled would make every later saga fail.
  completeOrRetry: (_memory, { f }, outcome) => (f === 'cancel' && outcome.type === 'unknown' ? 'again' : outcome),
}

export const scenarios: readonly Scenario<Saga, SagaOptions>[] = [
  {
    name: 'no-failures',
    title: 'Normal case',
    description:
      'Lena asks the orchestrator, n1, for a flight (n2), a hotel (n3) and a car (n4). All three are available, and nothing fails.',
    ...saga,
    durationMs: 1_000,
    script: [bookAt(100, orchestrator, 'Lena')],
    keyMoments: [
      {
        name: 'step-logged',
        title: 'Saga log',
        caption:
          '{n2} has committed the flight. {n1} logs that step before it starts the next, so that it can resume the saga after a crash.',
        when: { node: orchestrator, receives: 'bookReply' },
      },
      {
        name: 'all-steps-done',
        title: 'Completed',
        caption:
          'All three local transactions have committed, so the saga is complete. No service had to hold a lock while it waited for another.',
        when: { emits: 'completed' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'agent-crashes',
    title: 'Orchestrator crash',
    isOpening: true,
    description:
      'Lena asks the orchestrator, n1, for a flight (n2), a hotel (n3) and a car (n4). The orchestrator will crash partway through the saga.',
    ...saga,
    durationMs: 8_000,
    script: [bookAt(100, orchestrator, 'Lena'), bookAt(2_000, car, 'Tom')],
    triggeredFaults: [
      { when: { node: hotel, emits: 'booked' }, fault: () => ({ type: 'crash', node: orchestrator, disk: 'synced' }) },
      {
        when: { node: hotel, emits: 'booked' },
        afterMs: 6_000,
        fault: () => ({ type: 'restart', node: orchestrator }),
      },
    ],
    keyMoments: [
      {
        name: 'flight-booked',
        title: 'First step',
        caption:
          '{n2} books the flight in a local transaction and commits immediately. Unlike two-phase commit, a saga has no prepare phase.',
        when: { node: flight, emits: 'booked' },
      },
      {
        name: 'half-a-journey',
        title: 'Crash',
        caption:
          '{n1} crashes just as the hotel commits, so its log shows only the flight. With no isolation, other clients can already see both bookings.',
        when: { fault: 'crash' },
      },
      {
        name: 'tom-has-the-car',
        title: 'No isolation',
        caption:
          'Tom books the only car without waiting, because Lena’s saga holds no lock on the car. Her saga can no longer complete.',
        when: { node: car, emits: 'booked' },
        isOpening: true,
      },
      {
        name: 'no-car-left',
        title: 'Step fails',
        caption:
          '{n1} restarts and resumes from its log. Repeating the hotel step is harmless, but the car step fails, so the saga must be aborted.',
        when: { node: orchestrator, receives: 'bookReply', fields: { response: false } },
      },
      {
        name: 'taken-back',
        title: 'Compensation',
        caption:
          'The flight and hotel are already committed and cannot be rolled back. Instead, each service runs a compensating transaction that cancels its booking.',
        when: { emits: 'compensated' },
        count: 2,
      },
    ],
  },
  {
    name: 'answer-lost',
    title: 'Lost reply',
    description:
      'The orchestrator books a trip for Lena. The hotel (n3) will commit its step, but its replies will be lost.',
    ...saga,
    durationMs: 4_000,
    script: [bookAt(100, orchestrator, 'Lena'), { atMs: 2_000, fault: { type: 'heal' } }],
    triggeredFaults: [
      { when: { node: flight, emits: 'booked' }, fault: () => ({ type: 'cut', from: hotel, to: orchestrator }) },
    ],
    keyMoments: [
      {
        name: 'hotel-booked',
        title: 'Lost reply',
        caption:
          '{n3} commits the hotel booking, but its reply is lost. The orchestrator cannot tell whether the step took effect.',
        when: { node: hotel, emits: 'booked' },
      },
      {
        name: 'agent-gives-up',
        title: 'Timeout',
        caption:
          'After three timeouts, the orchestrator aborts the saga. The hotel step may have committed, so it needs compensation too.',
        when: { node: hotel, receives: 'compensate' },
        isOpening: true,
      },
      {
        name: 'all-given-back',
        title: 'Acknowledged',
        caption:
          'The orchestrator retries the compensation until the link heals and the hotel acknowledges it. Only then can the orchestrator remove the saga from its log.',
        when: { emits: 'undone' },
      },
    ],
  },
  {
    name: 'cancellation-first',
    title: 'Compensation arrives first',
    description:
      'The orchestrator books a trip for Lena. Its requests to the car service (n4) will be delayed long enough for their compensation to overtake them.',
    ...saga,
    durationMs: 4_000,
    script: [bookAt(100, orchestrator, 'Lena')],
    triggeredFaults: [
      {
        when: { node: flight, emits: 'booked' },
        fault: () => ({ type: 'delay', from: orchestrator, to: car, lowMs: 2_500, highMs: 2_500 }),
      },
      {
        when: { node: hotel, emits: 'booked' },
        afterMs: 800,
        fault: () => ({ type: 'delay', from: orchestrator, to: car, lowMs: 30, highMs: 30 }),
      },
    ],
    keyMoments: [
      {
        name: 'cancelled-unseen',
        title: 'Early compensation',
        caption:
          'The car step times out, and its compensation reaches {n4} before the booking does. {n4} has nothing to undo but records that this saga was aborted.',
        when: { node: car, receives: 'compensate' },
      },
      {
        name: 'booking-late',
        title: 'Late request',
        caption:
          'The delayed BOOK finally arrives, and {n4} rejects it. Otherwise the car would stay booked forever, for a saga that has already ended.',
        when: { node: car, receives: 'book' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'car-taken',
    title: 'Failed step and compensation',
    description:
      'Tom books the only car directly from n4. Lena then asks the orchestrator for a flight, a hotel and a car, in that order.',
    ...saga,
    durationMs: 2_000,
    script: [bookAt(100, car, 'Tom'), bookAt(500, orchestrator, 'Lena')],
    keyMoments: [
      {
        name: 'car-says-no',
        title: 'Step fails',
        caption:
          '{n4} rejects the last step because Tom has the car. By now, Lena’s flight and hotel have already committed.',
        when: { node: car, receives: 'book', fields: { traveler: 'Lena' } },
      },
      {
        name: 'undone',
        title: 'Compensation',
        caption:
          'The orchestrator has compensated for both committed steps. Lena ends up with nothing, although other clients could briefly see her bookings.',
        when: { emits: 'undone' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'flight-first',
    title: 'Irreversible step first',
    description:
      'Lena’s flight is nonrefundable, and the saga books it first. Tom gets the only car before her saga starts.',
    ...saga,
    durationMs: 2_000,
    options: { finalPart: 'first' },
    breaks: ['eventual-atomicity'],
    script: [bookAt(100, car, 'Tom'), bookAt(500, orchestrator, 'Lena')],
    keyMoments: [
      {
        name: 'no-money-back',
        title: 'No refund',
        caption:
          'The car step fails. The hotel compensates, but {n2} cannot, so Lena is left with only a flight. Every step before a step that may fail needs a compensation.',
        when: { emits: 'undone' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'flight-last',
    title: 'Irreversible step last (pivot)',
    description:
      'Lena’s flight is nonrefundable, so the saga books it last. Tom gets the only car before her saga starts.',
    ...saga,
    durationMs: 2_000,
    options: { finalPart: 'last' },
    script: [bookAt(100, car, 'Tom'), bookAt(500, orchestrator, 'Lena')],
    keyMoments: [
      {
        name: 'flight-not-booked',
        title: 'Clean abort',
        caption:
          'The car step fails before the flight is booked, so only the hotel needs compensation. The irreversible step, called the pivot, belongs after every other step that may fail.',
        when: { emits: 'undone' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'each-tells-the-next',
    title: 'Choreography',
    description:
      'With choreography, n1 only starts Lena’s saga, and each service triggers the next step itself. Tom gets the only car first.',
    ...saga,
    durationMs: 4_000,
    options: { coordination: 'choreography' },
    script: [bookAt(100, car, 'Tom'), bookAt(600, orchestrator, 'Lena')],
    keyMoments: [
      {
        name: 'passes-it-on',
        title: 'Next step',
        caption:
          '{n2} commits the flight and calls {n3} directly, which commits the hotel. No orchestrator is involved between the steps.',
        when: { node: hotel, emits: 'booked' },
      },
      {
        name: 'back-the-same-way',
        title: 'Compensation',
        caption:
          'The car step fails, and the failure travels back along the chain, with each service compensating for its own step. No single node knows how far the saga has progressed.',
        when: { node: flight, emits: 'compensated' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'many-travellers',
    title: 'Random workload',
    description: 'Three clients book and cancel trips and single services, while the network loses 5% of all messages.',
    nodeCount: 4,
    network: { everywhere: { ...healthyNetwork.everywhere, lossPerMille: 50 } },
    durationMs: 5_000,
    options: { timeoutMs: 100 },
    workload: travelers,
  },
]
