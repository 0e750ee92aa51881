// This lab demonstrates the eight fallacies of distributed computing.

import { defineLab, type MainAction, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  type FallaciesDecisions,
  type FallaciesNode,
  type FallaciesOptions,
  fallacies,
  fallaciesProtocol,
  subjects,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<FallaciesOptions, FallaciesDecisions>[] = [
  {
    name: 'believesInReliableNetworks',
    title: 'No retries',
    description: 'The server polls each laptop only once.',
    breaks: 'retries',
    scenario: 'believe-nothing',
    decisions: fallacies.reliable,
  },
  {
    name: 'believesThatLatencyIsZero',
    title: 'Sequential requests',
    description: 'The server waits for each reply before it polls the next laptop.',
    breaks: 'parallel-requests',
    scenario: 'believe-nothing',
    decisions: fallacies.noLatency,
  },
  {
    name: 'believesThatBandwidthIsInfinite',
    title: 'Full-size photos',
    description: 'The server requests full-size photos instead of thumbnails.',
    breaks: 'bandwidth-limit',
    scenario: 'believe-nothing',
    decisions: fallacies.endlessBandwidth,
  },
  {
    name: 'believesInSecureNetworks',
    title: 'No sender check',
    description: 'The server accepts a photo without checking that its owner sent it.',
    breaks: 'authenticity',
    scenario: 'believe-nothing',
    decisions: fallacies.secure,
  },
  {
    name: 'believesThatTopologyIsFixed',
    title: 'Fixed peer list',
    description: 'The server polls only the laptops that were present at startup.',
    breaks: 'retries',
    scenario: 'believe-nothing',
    decisions: fallacies.fixedTopology,
  },
  {
    name: 'believesInOneAdministrator',
    title: 'Retries after refusal',
    description: 'The server treats FORBIDDEN as a temporary error and retries.',
    breaks: 'no-retry-after-refusal',
    scenario: 'believe-nothing',
    decisions: fallacies.oneAdministrator,
  },
  {
    name: 'believesThatTransportIsFree',
    title: 'No caching',
    description: 'The server downloads every photo again in every round.',
    breaks: 'no-redundant-transfer',
    scenario: 'believe-nothing',
    decisions: fallacies.noCost,
  },
  {
    name: 'believesInEqualComputers',
    title: 'No timeout',
    description: 'The server shows nothing until every photo has arrived.',
    breaks: 'bounded-wait',
    scenario: 'believe-nothing',
    decisions: fallacies.homogeneous,
  },
  {
    name: 'cachesOlderPhotos',
    title: 'No version check',
    description: 'The server keeps the last photo to arrive, even if it is older.',
    breaks: 'monotonic-versions',
    demonstration: { scenario: 'photos-arrive-late' },
    decisions: { isNewer: (version, cachedVersion) => version !== cachedVersion },
  },
  {
    name: 'cachesForbiddenPhotos',
    title: 'Ignores refusal',
    description: 'The server shows a delayed photo that arrives after its owner’s FORBIDDEN.',
    breaks: 'refusal-respected',
    demonstration: { scenario: 'photos-arrive-late' },
    decisions: { isAllowed: () => true },
  },
  {
    name: 'forgetsItsNo',
    title: 'Refusal not saved',
    description: 'A laptop forgets its privacy setting when it restarts.',
    breaks: 'durable-refusal',
    demonstration: { scenario: 'busy-wall', seed: 9, hasRandomFaults: true },
    afterRestart: saved => (saved.type === 'owner' ? { ...saved, isPrivate: false } : saved),
  },
]

const isSharing = (node: FallaciesNode) => node.role === 'owner' && !node.saved.isPrivate

const mainActions: readonly MainAction<FallaciesNode>[] = [
  {
    label: msg('Take a new photo'),
    target: isSharing,
    request: 'takePhoto',
    values: ({ node }) => ({
      subject: subjects[node.role === 'owner' ? (subjects.indexOf(node.saved.subject) + 1) % subjects.length : 0],
    }),
    describeResponse: () => ({ sentence: msg('The photo is saved on the laptop. The server has yet to fetch it.') }),
  },
  { label: msg('Drop a laptop’s messages'), target: isSharing, fault: 'cut' },
  { label: msg('Pause a laptop'), target: isSharing, fault: 'pause' },
]

export default defineLab({
  title: 'Fallacies of distributed computing',
  description: 'Build a small application on eight false assumptions about the network, and watch each one fail.',
  setup:
    'A server, n1, polls laptops for their latest photos and shows them on a photo wall. Each fallacy, such as “the network is reliable”, allows a shortcut in the server’s code. The shortcut works on an ideal network and fails on a real one.',
  parameters: [
    { name: 'fallacy', label: msg('Fallacy') },
    { name: 'askMs', label: msg('Poll interval (ms)'), values: [100, 500, 1_500, 3_000] },
  ],
  fixes: [
    'retries',
    'parallel-requests',
    'bandwidth-limit',
    'authenticity',
    'no-retry-after-refusal',
    'no-redundant-transfer',
    'bounded-wait',
  ].map(property => ({ property, label: msg('drop the assumption'), options: { fallacy: 'none' as const } })),
  paper: {
    title: 'Deutsch and Gosling (1994–1997)',
    url: 'https://en.wikipedia.org/wiki/Fallacies_of_distributed_computing',
  },
  terms: ['timeout', 'latency', 'bandwidth', 'retry', 'round-trip-time'],
  protocol: fallaciesProtocol,
  scenarios,
  baseScenario: 'busy-wall',
  eventTexts: {
    shown: 'The server shows the wall to a viewer. Photos shown: {count}. Missing: {missing}.',
    cached: 'The server puts {owner}’s photo on the wall: {subject}.',
    refused: '{owner} denies access, so the server stops polling that laptop.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  onRealPeers: { options: { askMs: 3_000 } },
  explorationBounds: { requests: [{ type: 'look' }] },
  displayNames: {
    // Timers
    poll: 'poll',
    requestTimeout: 'request timeout',
    // Requests and events
    look: 'view the wall',
    takePhoto: 'take a photo',
    forbid: 'stop sharing',
    subject: 'subject',
    cached: 'photo added',
    refused: 'access denied',
    count: 'photos',
    // Data and state
    owner: 'laptop',
    version: 'version',
    knownVersion: 'cached version',
    isSmall: 'thumbnail',
    isPrivate: 'private',
    saved: 'on disk',
    id: 'ID',
    firstPeers: 'initial peers',
    asked: 'polled',
    unasked: 'not yet polled',
    pendingReads: 'waiting viewers',
    nextReadId: 'next viewer ID',
    'reason.there is a crowd at the wall': 'too many viewers are waiting',
    // Options
    fallacy: 'fallacy',
    'fallacy.none': 'none',
    askMs: 'poll interval (ms)',
    timeoutMs: 'request timeout (ms)',
  },
})
