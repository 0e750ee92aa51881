// The termination detection lab, with its mutants and display names.

import {
  type ClusterView,
  defaultFaultSchedule,
  defineLab,
  type MainAction,
  type Mutant,
  msg,
  type Text,
} from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  first,
  type TerminationDecisions,
  type TerminationNode,
  type TerminationOptions,
  termination,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<TerminationOptions, TerminationDecisions>[] = [
  {
    name: 'countsNoMessages',
    title: 'Ignores the count',
    description: 'The initiator announces termination without checking that the message count is zero.',
    breaks: 'no-false-detection',
    scenario: 'who-counts-calls',
    decisions: { areCallsReceived: () => true },
  },
  {
    name: 'neverTurnsBlack',
    title: 'Never turns black',
    description: 'A node stays white when it receives work.',
    breaks: 'no-false-detection',
    scenario: 'behind-its-back',
    decisions: { afterReceipt: balance => ({ balance: balance - 1, isBlack: false }) },
  },
  {
    name: 'goesRoundOnce',
    title: 'Single round',
    description: 'The initiator gives up after one inconclusive round.',
    breaks: 'eventual-detection',
    scenario: 'who-counts-calls',
    decisions: { afterFailedRound: ctx => ctx.cancelTimer({ type: 'nextRound' }) },
  },
  {
    name: 'trustsEveryToken',
    title: 'White replacement token',
    description: 'A replacement token starts out white, even though the old token may still be whitening nodes.',
    breaks: 'token-blackened',
    scenario: 'two-tokens',
    decisions: { isTrusted: () => true },
  },
]

/** Null until the initiator announces termination. The naive algorithm may do so too early. */
function outcomeOf(cluster: ClusterView<TerminationNode>): Text | null {
  if (!cluster.node(first)?.saved.hasEnded) return null
  const states = cluster.members.flatMap(peer => cluster.node(peer)?.saved ?? [])
  const isInTransit =
    states.length === cluster.members.length && states.reduce((sum, { balance }) => sum + balance, 0) > 0
  return isInTransit || states.some(({ tasks }) => tasks > 0)
    ? msg('The initiator announced termination too early: there is still work in progress or in transit.')
    : msg('The initiator has announced termination, and every running node is passive.')
}

const mainActions: readonly MainAction<TerminationNode>[] = [
  {
    label: msg('Send work to another node'),
    // Only an active node may send work, and the busiest one is the least likely to turn passive first.
    target: ({ saved }, _id, { members }) => members.length > 1 && saved.tasks > 0 && saved.tasks,
    request: 'sendWork',
    values({ id, members, nodes }) {
      const [peer] = members
        .filter(other => other !== id)
        .sort((left, right) => (nodes.get(left)?.saved.tasks ?? 0) - (nodes.get(right)?.saved.tasks ?? 0))
      return { peer, tasks: 3 }
    },
    describeResponse: (_response, { peer }) => ({
      sentence: msg('Three tasks are in transit to {peer}, which will be active until it has finished them.', { peer }),
    }),
  },
  { label: msg('Pause a node'), fault: 'pause' },
]

export default defineLab({
  title: 'Termination detection',
  description: 'Use a circulating token to find out when every node is passive and no message is in transit.',
  setup:
    'A node is active while it has tasks, then passive until a message brings more work. The initiator, n1, sends a token around the ring to detect when no work is left anywhere, even in transit.',
  parameters: [
    { name: 'method', label: msg('Algorithm') },
    { name: 'roundMs', label: msg('Round interval (ms)'), values: [30, 200, 500, 1_500, 3_000] },
  ],
  fixes: [{ property: 'no-false-detection', label: msg('use Safra’s algorithm'), options: { method: 'safra' } }],
  paper: { title: 'EWD 998 (1987)', url: 'https://www.cs.utexas.edu/~EWD/ewd09xx/EWD998.PDF' },
  terms: ['token', 'passive', 'in-transit', 'safra'],
  protocol: termination,
  scenarios,
  baseScenario: 'much-to-do',
  eventTexts: {
    sentWork: '{node} sends work to {peer}.',
    becamePassive: '{node} finishes its tasks and becomes passive.',
    ended: '{node} announces termination.',
    notYet: 'The token’s round was inconclusive, so {node} will start another.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  isOneShot: true,
  onRealPeers: {
    options: { firstTasks: 8, taskMs: 1_000, sendPerMille: 400, roundMs: 1_500 },
    quorum: nodeCount => nodeCount,
    outcome: outcomeOf,
  },
  /** One lost work message prevents detection altogether, so most faults only delay or duplicate messages. */
  faultSchedule: {
    ...defaultFaultSchedule,
    everyMs: [20, 200],
    untilMs: 4_000,
    weights: {
      cut: 1,
      loss: 1,
      heal: 8,
      delay: 4,
      duplicate: 4,
      reorder: 6,
      crash: 2,
      restart: 12,
      pause: 3,
      resume: 8,
      slow: 2,
    },
  },
  variedNodeCounts: [3, 5],
  /** A short interval also makes the initiator give up on slow tokens. */
  variedOptions: { taskMs: [5, 20], roundMs: [20, 40] },
  explorationBounds: { requests: [] },
  displayNames: {
    // Timers, requests and events
    nextRound: 'next token round',
    sentWork: 'work sent',
    becamePassive: 'became passive',
    // Data and state
    id: 'message ID',
    balance: 'count (sent − received)',
    isBlack: 'black',
    saved: 'on disk',
    latestRound: 'latest round',
    finishedRound: 'last completed round',
    receivedIds: 'received message IDs',
    hasEnded: 'termination announced',
    'reason.whoever sits calls nobody': 'a passive node cannot send work',
    'reason.there is nobody with this name': 'no such node',
    // Options
    method: 'algorithm',
    'method.safra': 'Safra',
    firstTasks: 'initial tasks per node',
    taskMs: 'task duration (ms)',
    sendPerMille: 'messages per 1,000 tasks',
    roundMs: 'round interval (ms)',
    sendWork: 'send work',
    ended: 'termination announced',
    notYet: 'round inconclusive',
    'method.naive': 'naive',
  },
})
