// The Chord lab, with its mutants and display names.

import { churnFaultSchedule, defineLab, type Mutant, msg } from '../../protocol.ts'
import { crashReplica, phoneBookActions } from '../shared/distributed-hash-tables/main-actions.ts'
import type { ChordDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type ChordNode, type ChordOptions, chord } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<ChordOptions, ChordDecisions>[] = [
  {
    name: 'ignoresNewcomers',
    title: 'Successor never updated',
    description: 'A node keeps its successor even when another node joins between them.',
    breaks: 'ring-converges',
    demonstration: { scenario: 'newcomer' },
    decisions: { isCloserSuccessor: (candidate, _self, successor) => candidate === successor },
  },
  {
    name: 'trustsHints',
    title: 'Unverified successor',
    description:
      'A node adopts its successor’s predecessor without contacting that node first, as in the original protocol.',
    breaks: 'live-successor',
    demonstration: { scenario: 'newcomer' },
    decisions: {
      followHint(node, hint, ctx) {
        node.successors = [hint, ...node.successors]
        ctx.call(hint, { type: 'stabilize' })
      },
    },
  },
  {
    name: 'namesFarNodes',
    title: 'Farthest finger first',
    description: 'A node suggests the preceding nodes that are farthest from the target first.',
    breaks: 'closest-preceding-node',
    demonstration: { scenario: 'newcomer' },
    decisions: { nextHops: known => known },
  },
  {
    name: 'knowsOnlyNeighbors',
    title: 'No finger table',
    description: 'A node never looks beyond its successor list.',
    breaks: 'fingers-converge',
    demonstration: { scenario: 'newcomer' },
    decisions: { nextFingerDistance: () => null },
  },
  {
    name: 'endsBeforeKey',
    title: 'Wrong end of the lookup',
    description: 'A lookup stops at a node that precedes the key instead of at its successor.',
    breaks: 'lookup-correctness',
    demonstration: { scenario: 'ask-the-next' },
    decisions: { holdersAmong: successors => successors },
  },
  {
    name: 'storesOneCopy',
    title: 'Single replica',
    description: 'A node stores each value only on the key’s first successor.',
    breaks: 'replication',
    decisions: { copyHolders: holders => holders.slice(0, 1) },
  },
  {
    name: 'deletesTooEarly',
    title: 'Early handoff',
    description: 'A node acknowledges a write, or deletes its replica, before enough other nodes have the value.',
    breaks: 'durability',
    demonstration: { scenario: 'busy-phone-book', hasRandomFaults: true },
    decisions: { isSafe: () => true },
  },
  {
    name: 'asksOnlyTheFirst',
    title: 'Replicas not checked',
    description: 'A lookup reports a missing key as soon as the first successor lacks it.',
    breaks: 'values-found',
    scenario: 'newcomer',
    decisions: { isConclusive: () => true },
  },
  {
    name: 'keepsLatestArrival',
    title: 'No version check',
    description: 'A node overwrites its value with any version that arrives, even an older one.',
    breaks: 'monotonic-versions',
    demonstration: { scenario: 'busy-phone-book', seed: 2 },
    decisions: { isNewer: () => true },
  },
]

export default defineLab({
  title: 'Chord DHT',
  description: 'Store keys on an identifier ring, and use finger tables to find them in a logarithmic number of hops.',
  setup:
    'Nodes and keys are hashed onto an identifier ring, and each key is stored on its successor, the first node clockwise. Finger tables give lookups shortcuts across the ring, and stabilization repairs the ring when nodes join or fail.',
  parameters: [
    { name: 'successorCount', label: msg('Successors'), values: [1, 2, 3, 4] },
    { name: 'fixFingersMs', label: msg('Finger refresh (ms)'), values: [500, 2_000, 3_000, 60_000] },
  ],
  paper: { title: 'Chord (2003)', url: 'https://pdos.csail.mit.edu/papers/ton:chord/paper-ton.pdf' },
  usedBy: ['CFS', 'RELOAD (RFC 6940)'],
  terms: ['dht', 'successor', 'finger-table', 'hop', 'identifier-ring', 'stabilization', 'lookup', 'replica'],
  protocol: chord,
  scenarios,
  baseScenario: 'busy-phone-book',
  eventTexts: {
    located: '{node} reaches the successor of {key} in {hops, plural, one {# hop} other {# hops}}.',
    stored: '{node} stores a replica of {key}.',
    movedAway: '{node} deletes its replica of {key}, which now belongs to other nodes.',
    lostSuccessor: '{node} gets no reply from its successor {peer} and moves on to the next one.',
  },
  papers: () => import('./paper-reproductions.ts'),
  diagram,
  names,
  properties,
  mutants,
  mainActions: [...phoneBookActions<ChordNode>(({ successors }) => successors.length > 0), crashReplica],
  onRealPeers: {
    options: { stabilizeMs: 1_000, fixFingersMs: 6_000, moveMs: 4_000, timeoutMs: 2_000 },
    initialNodes: 8,
    quorum: () => 1,
  },
  alternatives: { protocols: ['kademlia', 'search'], scenario: 'phone-book' },
  faultSchedule: churnFaultSchedule,
  // Shorter intervals than the defaults, because a test run ends five seconds after its last fault.
  variedOptions: { successorCount: [2, 3], stabilizeMs: [100], fixFingersMs: [500], moveMs: [500] },
  displayNames: {
    // Messages
    ping: 'check_predecessor',
    pingReply: 'check_predecessor reply',
    stabilize: 'stabilize',
    stabilizeReply: 'stabilize reply',
    findSuccessor: 'find_successor',
    findSuccessorReply: 'find_successor reply',
    store: 'store',
    storeReply: 'store reply',
    nextHops: 'closest preceding nodes',
    // Timers, requests and events
    fixFingers: 'fix_fingers',
    move: 'replica repair',
    located: 'successor found',
    stored: 'replica stored',
    movedAway: 'replica handed off',
    lostSuccessor: 'successor lost',
    hops: 'hops',
    // State of a node
    predecessor: 'predecessor',
    successors: 'successor list',
    fingers: 'finger table',
    goal: 'goal',
    join: 'join',
    asked: 'queried nodes',
    holders: 'replica nodes',
    answeredHolders: 'replicas that replied',
    copy: 'replica',
    confirmedCount: 'acknowledgments',
    'reason.too few nodes have answered': 'too few nodes replied',
    'reason.too few nodes have confirmed their copies': 'too few replicas acknowledged the write',
    // Options
    successorCount: 'successor list length and replicas (r)',
    stabilizeMs: 'stabilization interval (ms)',
    fixFingersMs: 'finger refresh interval (ms)',
    moveMs: 'replica repair interval (ms)',
  },
})
