// The failure models lab compares five broadcast algorithms.

import { defaultFaultSchedule, defineLab, type MainAction, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type BroadcastDecisions, type BroadcastNode, type BroadcastOptions, failureModels } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<BroadcastOptions, BroadcastDecisions>[] = [
  {
    name: 'believesRelays',
    title: 'No source check',
    description: 'A node accepts a SEND from any peer, so an alarm can be forged in another node’s name.',
    breaks: 'validity',
    demonstration: { scenario: 'many-alarms', seed: 10, hasRandomFaults: true },
    decisions: { isGenuine: () => true },
  },
  {
    name: 'needsTwoEchoes',
    title: 'ECHO quorum too small',
    description: 'A node sends READY after only two matching ECHOs.',
    breaks: 'agreement',
    scenario: 'agreed',
    decisions: { echoesNeeded: () => 2 },
  },
  {
    name: 'deliversTooEarly',
    title: 'Delivers too early',
    description: 'A node delivers after a single READY instead of 2f + 1.',
    breaks: 'ready-quorum',
    demonstration: { scenario: 'agreed' },
    decisions: { readyNeeded: () => 1 },
  },
  {
    name: 'neverRepeats',
    title: 'No retransmission',
    description: 'A node never resends an unacknowledged message.',
    breaks: 'agreement',
    demonstration: { scenario: 'many-alarms', seed: 3, hasRandomFaults: true },
    decisions: { shouldRetransmit: () => false },
  },
  {
    name: 'believesEveryNumber',
    title: 'Trusts any sequence number',
    description: 'A node abandons an alarm as soon as one peer reports a newer one.',
    breaks: 'termination',
    demonstration: { scenario: 'invented-alarm' },
    decisions: { reportsNeeded: () => 1 },
  },
]

const reasons = ['flood', 'storm', 'fire']

const mainActions: readonly MainAction<BroadcastNode>[] = [
  {
    label: msg('Broadcast an alarm'),
    request: 'broadcast',
    // Consecutive alarms differ, so that the diagram shows who has delivered the new one.
    values: ({ id, node }) => ({ reason: reasons[(node.saved.instances.get(id)?.number ?? 0) % reasons.length] }),
    describeResponse: () => ({ sentence: msg('The broadcast has started. Watch which nodes deliver it.') }),
  },
  { label: msg('Drop a node’s messages'), fault: 'cut' },
  { label: msg('Crash a node'), fault: 'crash', isToggle: true },
]

export default defineLab({
  title: 'Failure models',
  description:
    'Broadcast one message under omission, crash, timing and Byzantine failures, and see what each model demands.',
  setup:
    'A node broadcasts an alarm, and every correct node should deliver the same alarm. The right algorithm depends on the failure model: omission, crash-stop, timing or Byzantine.',
  parameters: [
    { name: 'method', label: msg('Algorithm') },
    { name: 'timeoutMs', label: msg('Timeout (ms)'), values: [50, 200, 500, 1_000] },
  ],
  fixes: [
    { property: 'agreement', label: msg('have every node relay the alarm'), options: { method: 'passedOn' } },
    { property: 'termination', label: msg('retransmit until acknowledged'), options: { method: 'repeated' } },
    { property: 'consistency', label: msg('use Bracha’s broadcast'), options: { method: 'agreed' } },
  ],
  paper: { title: 'Bracha (1987)', url: 'https://doi.org/10.1016/0890-5401(87)90054-X' },
  terms: [
    'omission',
    'broadcast',
    'reliable-broadcast',
    'correct',
    'crash-stop',
    'byzantine',
    'equivocation',
    'timeout',
    'asynchronous-network',
  ],
  protocol: failureModels,
  scenarios,
  baseScenario: 'many-alarms',
  eventTexts: {
    broadcasts: '{node} broadcasts the alarm “{reason}”.',
    delivers: '{node} delivers {source}’s alarm “{reason}”.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  onRealPeers: { options: { timeoutMs: 1_000 } },
  faultSchedule: {
    ...defaultFaultSchedule,
    weights: { ...defaultFaultSchedule.weights, byzantine: 3, restart: 12 },
    downMax: 1,
    byzantineNodesMax: 1,
    byzantineActions: [
      [],
      [{ type: 'silent', message: null, to: null }],
      [{ type: 'claim', message: 'tell', to: null, field: 'reason', value: 'drill' }],
      [{ type: 'claim', message: 'tell', to: null, field: 'source', value: 'n1' }],
      [{ type: 'claim', message: 'tell', to: null, field: 'phase', value: 'send' }],
      [{ type: 'claim', message: 'tell', to: null, field: 'phase', value: 'ready' }],
    ],
  },
  displayNames: {
    // Calls, requests and events
    tell: 'alarm',
    tellReply: 'ACK',
    phase: 'phase',
    broadcast: 'broadcast an alarm',
    delivers: 'delivers',
    // State of a node
    saved: 'on disk',
    laterNumbers: 'reported sequence numbers',
    instances: 'alarms',
    send: 'SEND value',
    echoes: 'ECHO votes',
    ready: 'READY votes',
    delivered: 'delivered',
    // Options
    method: 'broadcast algorithm',
    'method.once': 'send once',
    'method.passedOnIfCrashed': 'lazy relay',
    'method.passedOn': 'eager relay',
    'method.agreed': 'Bracha',
    timeoutMs: 'retransmission timeout (ms)',
    broadcasts: 'broadcasts',
    number: 'sequence number',
    reason: 'alarm',
    'method.repeated': 'retransmit',
  },
})
