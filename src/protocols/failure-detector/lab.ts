// The failure detectors lab, with its mutants and display names.

import { churnFaultSchedule, defineLab, type Mutant, msg, type PeerId, type Text } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  type FailureDetectorDecisions,
  type FailureDetectorNode,
  type FailureDetectorOptions,
  failureDetector,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<FailureDetectorOptions, FailureDetectorDecisions>[] = [
  {
    name: 'believesTheLatest',
    title: 'Ignores incarnations',
    description: 'A node applies the last update it receives, even if that update is older than what it knows.',
    breaks: 'incarnation-precedence',
    decisions: {
      overrides: (claim, known) => claim.incarnation !== known.incarnation || claim.status !== known.status,
    },
  },
  {
    name: 'forgetsItsIncarnation',
    title: 'Incarnation not saved',
    description: 'A node restarts from incarnation 1 after a crash.',
    breaks: 'incarnation-ownership',
    demonstration: { scenario: 'patience' },
    decisions: { incarnationAfterRestart: () => 1 },
  },
  {
    name: 'refutesInVain',
    title: 'Refutes without incrementing',
    description: 'A node tries to refute a suspicion without raising its incarnation number.',
    breaks: 'suspicion-refuted',
    decisions: { incarnationAgainst: suspected => suspected },
  },
  {
    name: 'failsSuspectsAtOnce',
    title: 'No suspicion period',
    description: 'A node declares a suspect failed without giving it time to refute.',
    breaks: 'suspicion-timeout',
    decisions: {
      suspicionTimeoutMs: (status, { detector }) => (status === 'suspected' && detector === 'swim' ? 1 : null),
    },
  },
  {
    name: 'asksNobodyElse',
    title: 'No indirect probes',
    description: 'A node suspects a silent peer without sending any ping-req.',
    breaks: 'indirect-probing',
    decisions: { helpersFor: () => [] },
  },
  {
    name: 'pingsAnybody',
    title: 'Random probe targets',
    description: 'A node picks each target at random, so a peer can go unprobed for a long time.',
    breaks: 'round-robin-probing',
    decisions: { probeOrder: (peers, random) => [random.pick(peers)] },
  },
  {
    name: 'takesAnyAnswer',
    title: 'Accepts stale acks',
    description: 'A node counts a late ack from an earlier period toward its current probe.',
    breaks: 'suspects-only-unresponsive',
    demonstration: { scenario: 'closed-lid', seed: 8 },
    decisions: { isCurrent: () => true },
  },
  {
    name: 'isImpatient',
    title: 'Timeout too short',
    description: 'A node waits for only a quarter of the configured timeout.',
    breaks: 'heartbeat-timeout',
    demonstration: { scenario: 'patience', seed: 2 },
    options: { detector: 'timeout' },
    decisions: { allowedSilenceMs: (_intervalsMs, { timeoutMs }) => timeoutMs / 4 },
  },
  {
    name: 'neverSuspects',
    title: 'Never suspects',
    description: 'A node keeps trusting peers that have gone silent.',
    breaks: 'eventually-perfect',
    decisions: { canSuspect: () => false },
  },
]

/** The diagram shows what n1 knows, and charts its view of n2. */
const observed = (_node: unknown, id: PeerId) => id !== 'n1' && Number(id === 'n2')

function describeNode({ members }: FailureDetectorNode): Text {
  const peersWith = (wanted: string) =>
    [...members].flatMap(([peer, { status }]) => (status === wanted ? peer : [])).join(', ') || '–'
  return msg('Trusted: {trusted}. Suspected: {suspected}. Failed: {failed}.', {
    trusted: peersWith('alive'),
    suspected: peersWith('suspected'),
    failed: peersWith('failed'),
  })
}

export default defineLab({
  title: 'Failure detectors',
  description: 'Compare fixed timeouts, phi accrual and SWIM, and trade detection time against false positives.',
  setup:
    'Nodes monitor each other with heartbeats or probes, and the diagram shows what n1 believes. A short timeout detects crashes quickly but causes false positives. Phi accrual and SWIM are two ways to make fewer mistakes.',
  parameters: [
    { name: 'detector', label: msg('Detector') },
    { name: 'intervalMs', label: msg('Interval (ms)'), values: [250, 500, 1_000, 2_000] },
  ],
  paper: { title: 'SWIM (2002)', url: 'https://doi.org/10.1109/DSN.2002.1028914' },
  usedBy: ['Consul', 'Cassandra', 'Akka'],
  terms: [
    'failure-detector',
    'heartbeat',
    'timeout',
    'false-positive',
    'phi-accrual',
    'swim',
    'suspect',
    'ping',
    'gossip',
  ],
  protocol: failureDetector,
  scenarios,
  baseScenario: 'closed-lid',
  eventTexts: {
    trusted: '{node} trusts {peer}.',
    suspected: '{node} suspects {peer}.',
    failed: '{node} declares {peer} failed.',
    refuted: '{node} learns that it is suspected and refutes the suspicion with a higher incarnation number.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    { label: msg('Crash a node'), target: observed, fault: 'crash', isToggle: true },
    { label: msg('Pause a node'), target: observed, fault: 'pause' },
    { label: msg('Drop a node’s messages'), target: observed, fault: 'cut' },
  ],
  /**
   * Slow enough to watch a suspicion play out. With 250 ms periods, 16 nodes would fill the recording in seven minutes.
   */
  onRealPeers: {
    options: { intervalMs: 1_000, pingTimeoutMs: 300, suspicionMs: 4_000 },
    quorum: () => 1,
    describeNode,
  },
  faultSchedule: churnFaultSchedule,
  variedOptions: { detector: ['swim', 'swim', 'timeout', 'phi-accrual'] },
  displayNames: {
    // Messages
    heartbeat: 'heartbeat',
    origin: 'probe origin',
    target: 'probe target',
    updates: 'piggybacked updates',
    // Timers and events
    silence: 'heartbeat timeout',
    pingTimeout: 'ping timeout',
    suspicionTimeout: 'suspicion timeout',
    trusted: 'trusts',
    suspected: 'suspects',
    failed: 'declares failed',
    refuted: 'refutes suspicion',
    // State
    members: 'membership list',
    lastHeartbeatMs: 'last heartbeat (ms)',
    intervalsMs: 'recent intervals (ms)',
    copiesLeft: 'transmissions left',
    probe: 'current probe',
    isAnswered: 'acknowledged',
    unprobed: 'not yet probed',
    // Options
    detector: 'detector',
    'detector.timeout': 'fixed timeout',
    'detector.phi-accrual': 'phi accrual',
    'detector.swim': 'SWIM',
    intervalMs: 'interval (ms)',
    timeoutMs: 'fixed timeout (ms)',
    phiThreshold: 'phi threshold',
    acceptablePauseMs: 'acceptable pause (ms)',
    pingTimeoutMs: 'ping timeout (ms)',
    helperCount: 'indirect probes (k)',
    suspicionMs: 'suspicion timeout (ms)',
  },
})
