// The failure-detector lab.

import { churnFaultSchedule, defineLab, type Mutant } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type FailureDetectorDecisions, type FailureDetectorOptions, failureDetector } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<FailureDetectorOptions, FailureDetectorDecisions>[] = [
  {
    name: 'believesTheLatest',
    description: 'Believes what it heard last, even if it is older than what it knew.',
    breaks: 'incarnation-precedence',
    decisions: {
      overrides: (claim, known) => claim.incarnation !== known.incarnation || claim.status !== known.status,
    },
  },
  {
    name: 'forgetsItsIncarnation',
    description: 'Starts again with the first incarnation after a crash.',
    breaks: 'incarnation-ownership',
    demonstration: { scenario: 'patience' },
    decisions: { incarnationAfterRestart: () => 1 },
  },
  {
    name: 'refutesInVain',
    description: 'Refutes a suspicion without a higher incarnation.',
    breaks: 'suspicion-refuted',
    decisions: { incarnationAgainst: suspected => suspected },
  },
  {
    name: 'failsSuspectsAtOnce',
    description: 'Gives a suspected node no time to refute it.',
    breaks: 'suspicion-timeout',
    decisions: { suspicionMs: () => 1 },
  },
  {
    name: 'asksNobodyElse',
    description: 'Suspects a node without asking others.',
    breaks: 'indirect-probing',
    decisions: { helpersFor: () => [] },
  },
  {
    name: 'pingsAnybody',
    description: 'Draws a random node in each period, so that some have to wait for long.',
    breaks: 'round-robin-probing',
    decisions: { probeOrder: (peers, random) => [random.pick(peers)] },
  },
  {
    name: 'takesAnyAnswer',
    description: 'Takes a late answer to an earlier ping for one to the current ping.',
    breaks: 'suspects-only-unresponsive',
    demonstration: { scenario: 'closed-lid', seed: 8 },
    decisions: { isCurrent: () => true },
  },
  {
    name: 'isImpatient',
    description: 'Waits only a quarter of the timeout.',
    breaks: 'heartbeat-timeout',
    demonstration: { scenario: 'patience', seed: 2 },
    options: { detector: 'timeout' },
    decisions: { silenceMs: configuredMs => configuredMs / 4 },
  },
  {
    name: 'neverSuspects',
    description: 'Trusts nodes that are silent.',
    breaks: 'eventually-perfect',
    decisions: { isSuspect: () => false },
  },
]

export default defineLab({
  title: 'Failure detectors: when do you send help?',
  description:
    'Who is silent may have crashed, or may only be late. Patience costs time, and haste gives false alarms.',
  protocol: failureDetector,
  scenarios,
  baseScenario: 'closed-lid',
  eventTexts: {
    trusted: '{node} trusts {peer}.',
    suspected: '{node} suspects {peer}.',
    failed: '{node} gives up {peer}.',
    refuted: '{node} hears that it is suspected, and objects.',
  },
  diagram,
  names,
  properties,
  mutants,
  /** A class can watch a suspicion before the node is given up. With periods of 250 ms, 16 nodes fill the recording in seven minutes. */
  onRealPeers: { options: { intervalMs: 1_000, pingTimeoutMs: 300, suspicionMs: 4_000 } },
  faultSchedule: churnFaultSchedule,
  variedOptions: { detector: ['swim', 'swim', 'timeout', 'phi-accrual'] },
  displayNames: {
    // Messages
    heartbeat: 'I am well',
    origin: 'who wants to know',
    target: 'asked node',
    updates: 'news',
    // Timers and events
    silence: 'long silence',
    pingTimeout: 'no answer',
    suspicionTimeout: 'end of a suspicion',
    trusted: 'trusts',
    suspected: 'suspects',
    failed: 'gives up',
    refuted: 'refutes it',
    // State
    members: 'other nodes',
    lastHeartbeatMs: 'last heard (ms)',
    intervalsMs: 'latest intervals (ms)',
    copiesLeft: 'to be passed on so often',
    probe: 'current question',
    isAnswered: 'answered',
    unprobed: 'still to be asked',
    // Options
    detector: 'kind of detector',
    'detector.timeout': 'heartbeats, fixed timeout',
    'detector.phi-accrual': 'heartbeats, phi accrual',
    'detector.swim': 'SWIM: questions through others',
    intervalMs: 'interval (ms)',
    timeoutMs: 'fixed timeout (ms)',
    phiThreshold: 'threshold of phi',
    acceptablePauseMs: 'acceptable pause (ms)',
    pingTimeoutMs: 'wait for an answer (ms)',
    helperCount: 'others asked for help',
    suspicionMs: 'time to refute a suspicion (ms)',
  },
})
