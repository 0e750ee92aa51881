// The all-reduce lab, with its mutants and display names.

import { defaultFaultSchedule, defineLab, type MainAction, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { add } from './perceptron.ts'
import { properties } from './properties.ts'
import {
  type AllReduceDecisions,
  type AllReduceNode,
  type AllReduceOptions,
  allReduce,
  examplesMax,
} from './protocol.ts'
import { digits, scenarios } from './scenarios.ts'

const mutants: readonly Mutant<AllReduceOptions, AllReduceDecisions>[] = [
  {
    name: 'addsTwice',
    title: 'All-gather adds',
    description: 'A worker adds finished chunks to its own instead of copying them.',
    breaks: 'sequential-equivalence',
    scenario: 'around-the-ring',
    decisions: { combine: (_isComplete, own, received) => add(own, received) },
  },
  {
    name: 'keepsItsModel',
    title: 'No catching up',
    description: 'A worker keeps its outdated model when the others are ahead.',
    breaks: 'workers-catch-up',
    scenario: 'one-comes-late',
    decisions: { isNewer: () => false },
  },
  {
    name: 'ignoresWhoTakesPart',
    title: 'Membership ignored',
    description: 'A worker combines chunks from before and after a membership change.',
    breaks: 'consistent-rounds',
    demonstration: { scenario: 'busy-class', seed: 7, hasRandomFaults: true },
    decisions: { areSameMembers: () => true },
  },
  {
    name: 'countsExamplesAtOnce',
    title: 'Example added mid-round',
    description: 'A worker counts a new example toward a round that has already started.',
    breaks: 'latest-model',
    scenario: 'around-the-ring',
    decisions: { firstRoundOfExample: round => round },
  },
]

const mainActions: readonly MainAction<AllReduceNode>[] = [
  {
    label: msg('Add a training example'),
    target: ({ saved }) => saved.examples.length < examplesMax,
    request: 'draw',
    values({ nodes }) {
      const digit = [...nodes.values()].flatMap(({ saved }) => saved.examples).length % digits.length
      return { pixels: digits[digit], digit }
    },
    describeResponse: (_response, { digit }) => ({
      sentence: msg('This worker trains on a {digit} from the next round on.', { digit }),
    }),
  },
  {
    label: msg('Classify a digit'),
    request: 'recognise',
    // Another worker's example shows what this one has learned through all-reduce.
    values: ({ id, nodes }) => ({
      pixels:
        [...nodes].flatMap(([other, { saved }]) => (other === id ? [] : saved.examples)).at(-1)?.pixels ?? digits[1],
    }),
    describeResponse: digit => ({ sentence: msg('The model classifies the image as a {digit}.', { digit }) }),
  },
  { label: msg('Crash a worker'), fault: 'crash', isToggle: true },
]

export default defineLab({
  title: 'All-reduce',
  description: 'Train one model on several workers, and compare the bandwidth that a ring and a star need.',
  setup:
    'Each worker has a copy of the same model and its own training data. In every round, an all-reduce sums the workers’ updates and gives all of them the result. The topology decides how much each worker has to send.',
  parameters: [
    { name: 'topology', label: msg('Topology') },
    { name: 'nodes', label: msg('Workers'), values: [4, 5, 6, 8, 10] },
  ],
  paper: { title: 'Patarasuk & Yuan (2009)', url: 'https://doi.org/10.1016/j.jpdc.2008.09.002' },
  usedBy: ['NCCL', 'Horovod', 'Open MPI'],
  terms: ['worker', 'bandwidth', 'reduce-scatter', 'all-gather'],
  protocol: allReduce,
  scenarios,
  baseScenario: 'busy-class',
  eventTexts: {
    learned: '{node} finishes round {round} and applies the summed update to its model.',
    caughtUp: '{node} catches up by copying the model of round {round} from another worker.',
    guessed: '{node} classifies the image as a {digit}.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  /** Every participant runs a worker and supplies its training examples. */
  onRealPeers: { options: { pauseMs: 1_000, timeoutMs: 1_000 }, hasNodePerParticipant: true },
  faultSchedule: {
    ...defaultFaultSchedule,
    weights: { ...defaultFaultSchedule.weights, join: 1, leave: 1 },
    membersMin: 3,
    membersMax: 6,
  },
  variedOptions: { topology: ['ring', 'star'] },
  explorationBounds: { requests: [{ type: 'draw', pixels: '1'.repeat(25), digit: 1 }] },
  displayNames: {
    // Calls
    getPart: 'GetChunk',
    getPartReply: 'GetChunk reply',
    addUp: 'Reduce',
    addUpReply: 'Reduce reply',
    getModel: 'GetModel',
    getModelReply: 'GetModel reply',
    // Requests and events
    draw: 'add a training example',
    recognise: 'classify an image',
    pixels: 'image',
    learned: 'round complete',
    caughtUp: 'caught up',
    guessed: 'prediction',
    // State of a node
    saved: 'on disk',
    weights: 'weights',
    examples: 'training examples',
    sinceRound: 'first round',
    modelId: 'model ID',
    members: 'members',
    parts: 'chunks',
    outgoing: 'outgoing chunks',
    current: 'current round',
    previous: 'previous round',
    waiting: 'pending chunk requests',
    collected: 'received updates',
    newer: 'newer model',
    'reason.there is no more paper': 'this worker has too many examples',
    // Options
    topology: 'topology',
    'topology.ring': 'ring',
    'topology.star': 'star',
    pauseMs: 'pause between rounds (ms)',
  },
})
