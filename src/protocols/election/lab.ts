// The leader election lab, with its mutants and display names.

import { compareMembers } from '../../algorithms.ts'
import { defineLab, type Mutant, msg } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import { type ElectionDecisions, type ElectionOptions, election } from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<ElectionOptions, ElectionDecisions>[] = [
  {
    name: 'twoAreEnough',
    title: 'Quorum of two',
    description: 'A candidate wins with two votes, regardless of the cluster’s size.',
    breaks: 'election-safety',
    scenario: 'three-of-five',
    decisions: { isMajority: agreed => agreed >= 2 },
  },
  {
    name: 'agreesToEverybody',
    title: 'Double voting',
    description: 'A node votes for a second candidate in the same epoch.',
    breaks: 'one-vote-per-epoch',
    demonstration: { scenario: 'many-elections', seed: 3, hasRandomFaults: true },
    decisions: { mayAgree: () => true },
  },
  {
    name: 'announcesTooEarly',
    title: 'Candidate reported as leader',
    description: 'A node tells clients that the candidate it voted for is the leader, before the election is decided.',
    breaks: 'leader-validity',
    demonstration: { scenario: 'three-of-five' },
    decisions: {
      answerClients({ leader, saved, waiting }, ctx) {
        const winner = leader ?? saved.agreedTo
        if (winner !== null) for (const requestId of waiting.splice(0)) ctx.respond(requestId, winner)
      },
    },
  },
  {
    name: 'followsAnybody',
    title: 'Lower leader accepted',
    description: 'A node follows a leader with a lower ID instead of challenging that leader.',
    breaks: 'highest-node-leads',
    options: { algorithm: 'ring' },
    demonstration: { scenario: 'many-elections', seed: 10, hasRandomFaults: true },
    decisions: { mustReplace: () => false },
  },
  {
    name: 'lowestLeads',
    title: 'ID order reversed',
    description: 'A candidate yields to lower IDs instead of higher ones.',
    breaks: 'termination',
    scenario: 'many-elections',
    decisions: { isHigher: (one, other) => compareMembers(one, other) < 0 },
  },
  {
    name: 'leadsAlone',
    title: 'Votes not awaited',
    description: 'A candidate becomes the leader as soon as it has requested votes.',
    breaks: 'majority-quorum',
    scenario: 'three-of-five',
    decisions: { isMajority: () => true },
  },
  {
    name: 'givesUpForNewerEpochs',
    title: 'Candidate yields to any epoch',
    description:
      'A candidate drops out whenever it sees a newer epoch, even in a message from a lower node or from itself.',
    breaks: 'yields-only-to-higher',
    options: { algorithm: 'ring' },
    demonstration: { scenario: 'many-elections', hasRandomFaults: true },
    decisions: { isSearching: () => false },
  },
  {
    name: 'forwardsForever',
    title: 'No hop limit',
    description: 'Nodes keep forwarding a crashed candidate’s messages around the ring.',
    breaks: 'bounded-forwarding',
    scenario: 'captain-keeps-crashing',
    decisions: { isMessageExpired: () => false },
  },
]

export default defineLab({
  title: 'Leader election',
  description:
    'Compare the bully and ring algorithms, and see how a partition causes split brain unless a majority must vote.',
  setup:
    'A group of nodes needs one leader, also called the coordinator. When the leader stops responding, the nodes hold an election that the highest reachable ID should win. The classic algorithms assume that a silent node has crashed.',
  parameters: [
    { name: 'algorithm', label: msg('Algorithm') },
    { name: 'needsMajority', label: msg('Majority vote') },
  ],
  fixes: [
    { property: 'election-safety', label: msg('require votes from a majority'), options: { needsMajority: true } },
  ],
  paper: {
    title: 'Elections in a Distributed Computing System (1982)',
    url: 'https://doi.org/10.1109/TC.1982.1675885',
  },
  terms: ['election', 'coordinator', 'partition', 'split-brain', 'bully', 'majority', 'epoch', 'timeout'],
  protocol: election,
  scenarios,
  baseScenario: 'many-elections',
  eventTexts: {
    leads: '{node} wins the election and becomes the leader for epoch {epoch}.',
    follows: '{node} accepts {leader} as the leader.',
    stepsDown: '{node} steps down as the leader.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    // Each side of a partition can have a leader, so the highest epoch wins.
    {
      label: msg('Crash the leader'),
      target: ({ role, saved }) => role === 'leader' && saved.epoch,
      fault: 'crash',
      isToggle: true,
    },
    {
      label: msg('Start an election'),
      target: ({ role }) => Number(role === 'follower'),
      request: 'elect',
      describeResponse: (leader: string) => ({ sentence: msg('{leader} won the election.', { leader }) }),
    },
    { label: msg('Partition the network'), fault: 'partition' },
  ],
  onRealPeers: { options: { responseTimeoutMs: 1_000, announceMs: 1_000, leaderTimeoutMs: 4_000 } },
  variedOptions: { algorithm: ['bully', 'ring'] },
  variedNodeCounts: [3, 4, 5],
  /**
   * Explores one election, started by any node, with no late replies. Heartbeats never stop, so the depth bounds the
   * search.
   */
  explorationBounds: { requests: [{ type: 'elect' }], isSynchronous: true, depth: 9 },
  displayNames: {
    // Calls, messages and timers
    ringMessage: 'ring message',
    ringMessageReply: 'ACK',
    announce: 'heartbeat',
    leaderTimeout: 'leader timeout',
    isElected: 'elected',
    isAgreed: 'vote granted',
    messageId: 'message ID',
    hops: 'hops',
    sentMessageIds: 'ring messages sent',
    // Requests and events
    elect: 'start an election',
    stepsDown: 'stepped down',
    // State of a node
    saved: 'on disk',
    agreedTo: 'voted for',
    agreedBy: 'votes received',
    follower: 'follower',
    unanswered: 'awaiting OK from',
    waiting: 'pending requests',
    'reason.too many are waiting': 'too many requests are pending',
    // Options
    'algorithm.bully': 'bully',
    'algorithm.ring': 'ring',
    needsMajority: 'require a majority',
    responseTimeoutMs: 'reply timeout (ms)',
    announceMs: 'heartbeat interval (ms)',
    leaderTimeoutMs: 'leader timeout (ms)',
  },
})
