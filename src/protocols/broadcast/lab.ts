// The broadcast lab, with its mutants, main actions and display names.

import { churnFaultSchedule, defineLab, type MainAction, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  type BroadcastDecisions,
  type BroadcastNode,
  type BroadcastOptions,
  broadcast,
  guarantees,
} from './protocol.ts'
import { answers, scenarios } from './scenarios.ts'

const mutants: readonly Mutant<BroadcastOptions, BroadcastDecisions>[] = [
  {
    name: 'neverRetransmits',
    title: 'No retransmission',
    description: 'A node never resends an unacknowledged message.',
    breaks: 'validity',
    scenario: 'lost-message',
    decisions: { shouldRetransmit: () => false },
  },
  {
    name: 'neverRelays',
    title: 'No relaying',
    description: 'A node relies on the sender to reach all other nodes.',
    breaks: 'agreement',
    scenario: 'reliable',
    decisions: { shouldRelay: () => false },
  },
  {
    name: 'deliversDuplicates',
    title: 'Duplicates delivered',
    description: 'A node delivers every copy of a message that it receives.',
    breaks: 'integrity',
    scenario: 'reliable',
    decisions: { shouldEnqueue: () => true },
  },
  {
    name: 'skipsGaps',
    title: 'Gaps skipped',
    description: 'A node delivers any message with a higher sequence number, instead of waiting for the next one.',
    breaks: 'fifo-order',
    scenario: 'fifo',
    decisions: { isNextFromSender: ({ sender, number }, delivered) => number > (delivered.get(sender) ?? 0) },
  },
  {
    name: 'checksOnlySender',
    title: 'Only one vector entry checked',
    description: 'A node compares only the sender’s entry of the vector clock.',
    breaks: 'causal-order',
    scenario: 'causal',
    decisions: { hasDependencies: ({ sender, deps }, delivered) => deps.get(sender) === delivered.get(sender) },
  },
  {
    name: 'deliversOwnAtOnce',
    title: 'Sender does not wait',
    description: 'A node delivers its own message before the sequencer has assigned a position.',
    breaks: 'total-order',
    scenario: 'total-order',
    decisions: { isNextInSequence: ({ position }, count) => position === null || position <= count + 1 },
  },
  {
    name: 'readsQueue',
    title: 'Reads include the queue',
    description: 'A read also returns the messages that are still in the hold-back queue.',
    breaks: 'causal-consistency',
    scenario: 'causal-consistency',
    decisions: { visibleMessages: ({ chat, queue }) => [...chat, ...queue] },
  },
]

const questions = [...answers.keys()]
const describeResponse = () => ({ sentence: msg('The message was broadcast. Watch where each node delivers it.') })

const mainActions: readonly MainAction<BroadcastNode>[] = [
  {
    label: msg('Ask a question'),
    request: 'post',
    values: ({ node }) => ({
      text: questions[node.saved.chat.filter(({ text }) => answers.has(text)).length % questions.length],
    }),
    describeResponse,
  },
  {
    label: msg('Send a reply'),
    target: ({ saved: { chat } }, id) => chat.length > 0 && chat.at(-1)!.sender !== id,
    request: 'post',
    values: ({ node }) => ({ text: answers.get(node.saved.chat.at(-1)!.text) ?? 'OK' }),
    describeResponse,
  },
  {
    label: msg('Isolate the last node'),
    target: (_node, id, { members }) => id === members.at(-1),
    fault: 'partition',
  },
]

/** The weakest guarantee that provides each property. */
const weakestGuarantees = {
  agreement: 'reliable',
  'fifo-order': 'fifo',
  'causal-order': 'causal',
  'causal-consistency': 'causal',
  'total-order': 'total',
} as const

const fixLabels = {
  reliable: msg('use reliable broadcast'),
  fifo: msg('use FIFO broadcast'),
  causal: msg('use causal broadcast'),
  total: msg('use total order broadcast'),
}

export default defineLab({
  title: 'Broadcast ordering',
  description:
    'Watch a reply overtake its question, and compare best-effort, reliable, FIFO, causal and total order broadcast.',
  setup:
    'The nodes of a group chat broadcast their messages over a network that can lose and reorder them. To guarantee FIFO, causal or total order, a node keeps early messages in a hold-back queue before it delivers them.',
  parameters: [
    { name: 'guarantee', label: msg('Broadcast') },
    { name: 'nodes', label: msg('Nodes'), values: [3, 4, 5, 6] },
  ],
  fixes: Object.entries(weakestGuarantees).map(([property, guarantee]) => ({
    property,
    label: fixLabels[guarantee],
    options: { guarantee },
  })),
  paper: { title: 'Birman, Schiper & Stephenson (1991)', url: 'https://doi.org/10.1145/128738.128742' },
  usedBy: ['ISIS', 'JGroups', 'Automerge'],
  terms: [
    'reliable-broadcast',
    'fifo-broadcast',
    'causal-broadcast',
    'total-order-broadcast',
    'hold-back-queue',
    'sequencer',
    'causal-consistency',
    'correct',
    'happens-before',
    'concurrent',
    'vector-clock',
    'consensus',
  ],
  protocol: broadcast,
  scenarios,
  baseScenario: 'busy-chat',
  eventTexts: {
    posted: '{node} broadcasts “{text}”.',
    heldBack: '{node} holds back “{text}” from {sender}.',
    delivered: '{node} delivers “{text}” from {sender}.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions,
  onRealPeers: { spreadsBots: true, quorum: () => 1 },
  faultSchedule: { ...churnFaultSchedule, membersMax: 6 },
  variedOptions: { guarantee: guarantees },
  tradeoffs: [
    ...Object.entries(weakestGuarantees).map(([property, weakest]) => ({
      appliesTo: ({ guarantee }: BroadcastOptions) => guarantees.indexOf(guarantee) < guarantees.indexOf(weakest),
      givesUp: [property],
      reason: `The chosen guarantee is weaker than “${weakest}”, which this property requires.`,
    })),
    {
      appliesTo: ({ guarantee }) => guarantee === 'total',
      givesUp: ['validity'],
      reason:
        'Total order relies on a fixed sequencer, so no new message is delivered while the sequencer is unreachable.',
    },
  ],
  explorationBounds: { requests: [{ type: 'post', text: 'Lunch?' }] },
  displayNames: {
    // Messages, requests and events
    data: 'DATA',
    ack: 'ACK',
    number: 'sequence number',
    deps: 'dependencies',
    post: 'post a message',
    read: 'read the chat',
    heldBack: 'held back',
    'reason.the chat is full': 'the chat is full',
    // State of a node
    saved: 'on disk',
    sent: 'messages sent',
    queue: 'hold-back queue',
    chat: 'chat',
    position: 'position',
    unacknowledged: 'unacknowledged',
    // Options
    guarantee: 'broadcast guarantee',
    'guarantee.bestEffort': 'best-effort',
    'guarantee.reliable': 'reliable',
    'guarantee.fifo': 'FIFO',
    'guarantee.causal': 'causal',
    'guarantee.total': 'total order',
    timeoutMs: 'retransmission timeout (ms)',
  },
})
