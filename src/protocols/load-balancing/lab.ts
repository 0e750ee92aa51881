// The load balancing lab, with its mutants and display names.

import { defaultFaultSchedule, defineLab, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { describeNode, mainActions, workload } from './main-actions.ts'
import { properties } from './properties.ts'
import { type LoadBalancingDecisions, type LoadBalancingOptions, loadBalancing } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<LoadBalancingOptions, LoadBalancingDecisions>[] = [
  {
    name: 'trustsTheQueue',
    title: 'Lost requests not resent',
    description: 'The balancer assumes that a server still has every request that it was sent.',
    breaks: 'eventually-served',
    scenario: 'a-till-closes',
    decisions: { isForgotten: () => false },
  },
  {
    name: 'letsOthersGoAhead',
    title: 'LIFO queue',
    description: 'A server puts each new request ahead of those that are already waiting.',
    breaks: 'fifo-queues',
    scenario: 'one-after-the-other',
    decisions: { withRequest: (queue, id) => queue.toSpliced(1, 0, id) },
  },
  {
    name: 'neverGivesUpAServer',
    title: 'Health checks ignored',
    description: 'The balancer keeps using servers that have failed a health check.',
    breaks: 'health-checks',
    scenario: 'a-till-closes',
    decisions: { isHealthy: () => true },
  },
  {
    name: 'countsOnlyWhoWaits',
    title: 'Active request not counted',
    description: 'The balancer treats a server as idle while it is serving its only request.',
    breaks: 'work-conservation',
    scenario: 'to-the-shortest',
    decisions: { loadOf: requests => Math.max(0, requests.length - 1) },
  },
  {
    name: 'hashesTheRequest',
    title: 'Wrong hash key',
    description: 'The balancer hashes the request ID instead of the client ID.',
    breaks: 'session-affinity',
    demonstration: { scenario: 'busy-lunch' },
    options: { strategy: 'consistentHashing' },
    decisions: { hashedNumber: (_client, id) => id },
  },
  {
    name: 'countsFromOne',
    title: 'Reused request IDs',
    description: 'A restarted balancer numbers its requests from 1 again.',
    breaks: 'unique-request-ids',
    demonstration: { scenario: 'busy-lunch', hasRandomFaults: true },
    decisions: { firstId: () => 1 },
  },
  {
    name: 'takesTheLongerQueue',
    title: 'Inverted comparison',
    description: 'The balancer picks the more loaded of two servers.',
    breaks: 'shorter-queue-chosen',
    scenario: 'to-the-shorter-of-two',
    decisions: { loadOf: requests => -requests.length },
  },
  {
    name: 'weighsByTime',
    title: 'Inverted weights',
    description: 'The balancer weights servers by service time, so the slowest gets the most requests.',
    breaks: 'fair-shares',
    scenario: 'fewer-turns-for-the-slow',
    decisions: { weightOf: (isSlow, slowFactor) => (isSlow ? slowFactor : 1) },
  },
  {
    name: 'forgetsWhoIsOnTheWay',
    title: 'Premature reassignment',
    description: 'The balancer reassigns a request that is still in flight to its server.',
    breaks: 'justified-reassignment',
    scenario: 'busy-lunch',
    decisions: { isForgotten: isInQueue => !isInQueue },
  },
]

export default defineLab({
  title: 'Load balancing',
  description: 'Compare round robin, least connections and the power of two choices when one server is slow.',
  setup:
    'A load balancer spreads requests over four servers, each of which handles one request at a time. Server n5 is slower than the rest, so the balancer’s strategy determines the worst latency.',
  parameters: [
    { name: 'strategy', label: msg('Strategy') },
    { name: 'slowFactor', label: msg('n5 slowdown'), values: [1, 2, 3] },
  ],
  paper: { title: 'The Power of Two Choices (2001)', url: 'https://doi.org/10.1109/71.963420' },
  usedBy: ['NGINX', 'HAProxy', 'Envoy'],
  terms: ['round-robin', 'latency', 'least-connections', 'power-of-two-choices', 'consistent-hashing'],
  protocol: loadBalancing,
  scenarios,
  baseScenario: 'busy-lunch',
  eventTexts: {
    joined: 'The balancer sends client {client}’s request to {server}.',
    left: '{server} completes client {client}’s request, with a latency of {spentMs} ms.',
    moved: 'The balancer reassigns the requests that {server} can no longer serve ({count} in total).',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  onRealPeers: { workload, quorum: () => 2, describeNode },
  faultSchedule: defaultFaultSchedule,
  variedOptions: {
    strategy: [
      'leastConnections',
      'sharedQueue',
      'twoChoices',
      'roundRobin',
      'weightedRoundRobin',
      'consistentHashing',
      'random',
    ],
  },
  explorationBounds: { requests: [{ type: 'sendRequest', client: 1 }] },
  displayNames: {
    // Messages and timers
    enqueue: 'REQUEST',
    finished: 'RESPONSE',
    requestQueue: 'HEALTH_CHECK',
    queue: 'queue',
    check: 'health check',
    served: 'request served',
    // Requests and events
    sendRequest: 'send a request',
    client: 'client',
    slowDown: 'slow down',
    factor: 'slowdown factor',
    slowness: 'slowdown factor',
    spentMs: 'latency (ms)',
    joined: 'request assigned',
    left: 'request completed',
    moved: 'requests reassigned',
    id: 'request ID',
    ids: 'request IDs',
    // Node state
    nextId: 'next request ID',
    requests: 'pending requests',
    arrivedMs: 'arrived at (ms)',
    sentMs: 'sent at (ms)',
    startedMs: 'service started at (ms)',
    credits: 'round robin credits',
    unanswered: 'pending health checks',
    silent: 'unhealthy servers',
    'reason.all queues are full': 'all queues are full',
    // Options
    strategy: 'strategy',
    'strategy.roundRobin': 'round robin',
    'strategy.weightedRoundRobin': 'weighted round robin',
    'strategy.random': 'random',
    'strategy.leastConnections': 'least connections',
    'strategy.twoChoices': 'power of two choices',
    'strategy.sharedQueue': 'shared queue',
    'strategy.consistentHashing': 'consistent hashing',
    serviceMs: 'service time (ms)',
    slowFactor: 'slowdown factor of n5',
    checkMs: 'health check interval (ms)',
  },
})
