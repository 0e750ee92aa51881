// The remote procedure call lab, with its mutants and display names.

import { defineLab, type Mutant, msg, quickRestartFaultSchedule } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type Client, type RemoteCallDecisions, type RemoteCallOptions, remoteCall } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<RemoteCallOptions, RemoteCallDecisions>[] = [
  {
    name: 'newKeyForEachAttempt',
    title: 'New key per attempt',
    description: 'The client generates a new idempotency key for every retry.',
    breaks: 'at-most-once',
    scenario: 'order-with-a-number',
    decisions: { keyOf: (order, attempt) => 10 * order + attempt },
  },
  {
    name: 'forgetsKeys',
    title: 'Keys not persisted',
    description: 'The server keeps idempotency keys only in memory and loses them in a crash.',
    breaks: 'at-most-once',
    scenario: 'crash-after-payment',
    afterRestart: saved =>
      saved.type === 'server'
        ? { ...saved, seats: saved.seats.map((seat: object) => ({ ...seat, key: null })) }
        : saved,
  },
  {
    name: 'sharesKeys',
    title: 'Keys shared between clients',
    description: 'The server matches idempotency keys without checking which client sent them.',
    breaks: 'accurate-outcome',
    scenario: 'order-with-a-number',
    decisions: { isSameOrder: (seat, _client, key) => seat.key === key },
  },
  {
    name: 'checksSeatsFirst',
    title: 'Late duplicate check',
    description: 'The server replies “sold out” before checking whether the order already has a seat.',
    breaks: 'accurate-outcome',
    scenario: 'order-with-a-number',
    options: { seatCount: 2 },
    decisions: { isSoldOut: free => free === 0 },
  },
  {
    name: 'takesSilenceForNo',
    title: 'Timeout treated as failure',
    description: 'The client reports that an order failed when its outcome is unknown.',
    breaks: 'accurate-outcome',
    scenario: 'ask-only-once',
    decisions: { reportTimeout: (ctx, requestId) => ctx.refuse(requestId, 'no answer in time') },
  },
  {
    name: 'countsFromOne',
    title: 'Reused call IDs',
    description: 'A restarted client numbers its queries from 1 again and matches an old reply to a new query.',
    breaks: 'accurate-outcome',
    demonstration: { scenario: 'three-clients', seed: 146, hasRandomFaults: true },
    decisions: { queryId: (_random, latest) => latest + 1 },
  },
  {
    name: 'testsWithAllCalls',
    title: 'Unlimited trial calls',
    description: 'The half-open circuit breaker lets every call through instead of just one.',
    breaks: 'circuit-breaker',
    scenario: 'circuit-breaker',
    decisions: { canCall: ({ status }) => status !== 'open' },
  },
  {
    name: 'staysOpen',
    title: 'Breaker stuck open',
    description: 'The circuit breaker never becomes half-open.',
    breaks: 'termination',
    scenario: 'circuit-breaker',
    decisions: { breakerAfterPause: breaker => breaker },
  },
  {
    name: 'waitsNoLonger',
    title: 'Constant backoff',
    description: 'The client does not increase its backoff after each failure.',
    breaks: 'retry-policy',
    demonstration: { scenario: 'three-clients', seed: 2, hasRandomFaults: true },
    options: { backoff: 'exponential' },
    decisions: { backoffFactor: () => 1 },
  },
]

export default defineLab({
  title: 'Remote procedure calls',
  description:
    'See why a timeout leaves a call’s outcome unknown, and how to retry without charging twice or overloading the server.',
  setup:
    'Clients buy tickets by calling pay() on a server. After a timeout, a client cannot tell whether the call ran. A retry may rescue the purchase, but it can also charge twice or overload the server.',
  parameters: [
    { name: 'semantics', label: msg('Semantics') },
    { name: 'backoff', label: msg('Backoff') },
    { name: 'hasCircuitBreaker', label: msg('Breaker') },
  ],
  fixes: [{ property: 'at-most-once', label: msg('send an idempotency key'), options: { semantics: 'exactlyOnce' } }],
  paper: { title: 'Implementing Remote Procedure Calls (1984)', url: 'https://doi.org/10.1145/2080.357392' },
  usedBy: ['gRPC', 'Stripe', 'AWS SDKs'],
  terms: ['rpc', 'timeout', 'retry', 'at-least-once', 'at-most-once', 'idempotency-key', 'backoff', 'circuit-breaker'],
  protocol: remoteCall,
  scenarios,
  baseScenario: 'three-clients',
  eventTexts: {
    paid: 'The server charges {client} for seat {seat}.',
    recognised: 'The server recognizes {client}’s idempotency key and does not charge again.',
    timedOut: '{node}’s call times out.',
    breakerOpened: '{node}’s circuit breaker opens, so its calls fail immediately.',
    breakerClosed: 'The trial call succeeds, so {node}’s circuit breaker closes.',
    answeredFromMemory: '{node} falls back to its cached seat count, {count}.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    {
      label: msg('Call pay()'),
      target: node => node.role === 'client' && -node.orders.size,
      request: 'pay',
      // The order number is the idempotency key, so it must be new. A client forgets finished orders, but time moves on.
      values: ({ node, nowMs }) => ({ order: 1_000 + ((Math.floor(nowMs) + (node as Client).orders.size) % 900_000) }),
      describeResponse: (seat: number) => ({ sentence: msg('The call returned seat {seat}.', { seat }) }),
    },
    { label: msg('Drop the server’s responses'), target: ({ role }) => role === 'server', fault: 'cut' },
  ],
  onRealPeers: { options: { timeoutMs: 2_000 } },
  /**
   * Faults are frequent, because a late reply matters only if the client restarts and calls again before it arrives.
   */
  faultSchedule: { ...quickRestartFaultSchedule, everyMs: [5, 60] },
  variedOptions: {
    semantics: ['atMostOnce', 'exactlyOnce', 'exactlyOnce', 'atLeastOnce'],
    seatCount: [30, 1_000],
    backoff: ['exponentialWithJitter', 'exponential', 'none'],
    hasCircuitBreaker: [true, true, false],
  },
  tradeoffs: [
    {
      appliesTo: ({ semantics }) => semantics === 'atLeastOnce',
      givesUp: ['at-most-once'],
      reason: 'With at-least-once semantics, the server executes a retry as a new call.',
    },
  ],
  explorationBounds: { requests: [{ type: 'pay', order: 7 }] },
  displayNames: {
    // Messages and timers
    request: 'request',
    response: 'response',
    id: 'call ID',
    timeout: 'timeout',
    tryAgain: 'retry',
    halfOpen: 'half-open',
    // Requests and events
    pay: 'buy a ticket',
    order: 'order number',
    seat: 'seat',
    latestQueryId: 'latest query ID',
    isCurrent: 'up to date',
    recognised: 'duplicate detected',
    timedOut: 'timed out',
    breakerOpened: 'breaker opened',
    breakerClosed: 'breaker closed',
    answeredFromMemory: 'answered from cache',
    'reason.too many are waiting': 'too many calls are pending',
    'reason.come back later': 'the circuit breaker is open',
    'reason.asked again': 'a newer request replaced this one',
    'reason.sold out': 'sold out',
    // Node state
    saved: 'on disk',
    seats: 'seats sold',
    orders: 'pending orders',
    calls: 'pending calls',
    attempt: 'attempt',
    breaker: 'circuit breaker',
    'status.closed': 'closed',
    'status.open': 'open',
    'status.halfOpen': 'half-open',
    failures: 'consecutive failures',
    probe: 'trial call',
    // Options
    semantics: 'call semantics',
    'semantics.atMostOnce': 'at-most-once',
    'semantics.atLeastOnce': 'at-least-once',
    'semantics.exactlyOnce': 'exactly-once',
    attemptsMax: 'maximum attempts',
    backoff: 'backoff',
    'backoff.none': 'none',
    'backoff.exponential': 'exponential',
    'backoff.exponentialWithJitter': 'with jitter',
    firstBackoffMs: 'initial backoff (ms)',
    hasCircuitBreaker: 'circuit breaker',
    breakerOpenMs: 'time the breaker stays open (ms)',
    seatCount: 'seats',
  },
})
