// Scenarios for leader election: both algorithms after a crash, a partition with and without majority voting, and a
// candidate that keeps crashing.

import {
  healthyNetwork,
  networkLatency,
  peerId,
  type Scenario,
  type ScriptLine,
  type Workload,
} from '../../protocol.ts'
import type { Election, ElectionOptions } from './protocol.ts'

const [n1, n2, n3, n4, n5] = ['n1', 'n2', 'n3', 'n4', 'n5'].map(peerId) as [Peer, Peer, Peer, Peer, Peer]
type Peer = ReturnType<typeof peerId>

const team = { nodeCount: 5, network: networkLatency(80, 120) } as const
const responseTimeoutMs = 300

const leaderCrashesAt = (atMs: number): ScriptLine<Election> => ({
  atMs,
  fault: { type: 'crash', node: n5, disk: 'synced' },
})
const leaderCrash = leaderCrashesAt(50)
const noticeAt = (atMs: number, node: Peer): ScriptLine<Election> => ({
  atMs,
  node,
  request: { type: 'elect' },
})

/**
 * The new leader's first heartbeat falls after the end of the run, so only election messages are counted. If the user
 * crashes that leader, the other nodes still time out soon enough to replace it.
 */
const quiet = { needsMajority: false, responseTimeoutMs, announceMs: 2_500, leaderTimeoutMs: 3_000 } as const

const cutInTwo = {
  ...team,
  durationMs: 6_000,
  script: [
    leaderCrash,
    {
      atMs: 60,
      fault: {
        type: 'partition',
        groups: [
          [n1, n2],
          [n3, n4, n5],
        ],
      },
    },
    noticeAt(200, n1),
    noticeAt(200, n3),
    { atMs: 2_500, fault: { type: 'heal' } },
  ],
} as const

/** Clients trigger elections at random during the first half. After that, the nodes must detect failures themselves. */
const impatientClients: Workload<Election> = {
  clientCount: 3,
  thinkTimeMs: [100, 1_500],
  attemptTimeoutMs: 1_000,
  initialMemory: () => null,
  nextOperation: (_memory, _random, { nowMs, endMs }) => (nowMs > endMs / 2 ? null : { f: 'elect', value: null }),
  requestFor: () => ({ type: 'elect' }),
}

export const scenarios: readonly Scenario<Election, ElectionOptions>[] = [
  {
    name: 'ask-all-higher',
    title: 'Bully algorithm',
    description: 'Leader n5 is about to crash. n1 will notice first, which is the worst case for the bully algorithm.',
    ...team,
    durationMs: 2_500,
    options: { ...quiet, algorithm: 'bully' },
    script: [leaderCrash, noticeAt(100, n1)],
    setupAtMs: 0,
    keyMoments: [
      {
        name: 'captain-is-gone',
        title: 'ELECTION',
        caption: 'Leader {n5} has crashed. {n1} starts an election by sending ELECTION to every node with a higher ID.',
        when: { node: n4, receives: 'election' },
      },
      {
        name: 'everybody-asks',
        title: 'OK',
        caption:
          'Each higher node replies OK, so {n1} drops out. Each of them also starts its own election, which is why the bully algorithm can take O(n²) messages.',
        when: { node: n1, receives: 'electionReply' },
      },
      {
        name: 'one-is-left',
        title: 'COORDINATOR',
        caption:
          '{n4} gets no OK before its timeout, so it becomes the coordinator and announces that to the lower nodes. The election took 19 messages.',
        when: { emits: 'follows' },
        count: 3,
        isOpening: true,
        isAboutAll: true,
      },
    ],
  },
  {
    name: 'pass-a-note',
    title: 'Ring algorithm (Chang-Roberts)',
    description:
      'The nodes form a ring, and each sends messages only to its successor. Leader n5 is about to crash, and n1 will start an election.',
    ...team,
    durationMs: 2_500,
    options: { ...quiet, algorithm: 'ring' },
    script: [leaderCrash, noticeAt(100, n1)],
    setupAtMs: 0,
    keyMoments: [
      {
        name: 'note-goes-round',
        title: 'ELECTION',
        caption:
          '{n1} sends ELECTION with its own ID. Each node forwards the higher of that ID and its own, so only the highest ID can travel all the way around.',
        when: { node: n4, receives: 'ringMessage' },
      },
      {
        name: 'note-comes-back',
        title: 'Full circle',
        caption: '{n4} receives its own ID back. No running node has a higher one, so {n4} has won the election.',
        when: { node: n4, emits: 'leads' },
      },
      {
        name: 'all-have-heard',
        title: 'ELECTED',
        caption:
          '{n4} sends ELECTED around the ring. The election took 3n − 1 = 11 messages, plus two lost on {n5}. That is fewer than the bully algorithm needs, but the election is slower because the messages are sent one at a time.',
        when: { emits: 'follows' },
        count: 3,
        isOpening: true,
        isAboutAll: true,
      },
    ],
  },
  {
    name: 'two-captains',
    title: 'Split brain',
    description:
      'The leader’s job is to order five pizzas, one per node. Leader n5 has crashed, and a partition separates n1 and n2 from n3 and n4. Both sides will run the bully algorithm.',
    ...cutInTwo,
    options: { needsMajority: false, responseTimeoutMs },
    breaks: ['election-safety'],
    isOpening: true,
    keyMoments: [
      {
        name: 'both-sides-elect',
        title: 'Two elections',
        caption:
          '{n1} and {n3} each start an election by sending ELECTION to all higher IDs. In the bully algorithm, a node wins if no higher node replies OK before a timeout.',
        when: { receives: 'election' },
      },
      {
        name: 'two-lead',
        title: 'Split brain',
        caption:
          'A timeout cannot tell a crash from a partition, so each side elects its highest node. This is split brain: {n2} and {n4} both act as coordinator, and both order the pizzas.',
        when: { emits: 'follows' },
        count: 2,
        isOpening: true,
      },
      {
        name: 'one-steps-down',
        title: 'Partition heals',
        caption:
          'The partition heals, and {n2} steps down when it hears from the other leader. That does not undo what {n2} did as leader: the pizzas have been ordered twice.',
        when: { node: n2, emits: 'stepsDown' },
      },
    ],
  },
  {
    name: 'three-of-five',
    title: 'Majority voting (extension)',
    description:
      'The leader’s job is to order five pizzas. n5 has crashed, and a partition splits the other nodes two and two. In this extension, a candidate needs votes from three of the five.',
    ...cutInTwo,
    options: { needsMajority: true, responseTimeoutMs, leaderTimeoutMs: 1_500 },
    keyMoments: [
      {
        name: 'not-enough',
        title: 'No majority',
        caption:
          '{n2} and {n4} each collect two votes, one short of a majority, so neither becomes the leader. The cluster avoids split brain by giving up availability.',
        when: { receives: 'agreeReply' },
        count: 2,
      },
      {
        name: 'one-leads',
        title: 'One leader',
        caption:
          'After the partition heals, {n4} wins a majority and orders the pizzas once. Each node votes once per epoch, so no other candidate can win the same epoch.',
        when: { node: n4, emits: 'leads' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'captain-keeps-crashing',
    title: 'Candidate crashes in a ring',
    description:
      'n5 will crash and restart twice. After each restart, it sends ELECTION around the ring and crashes again before the message returns.',
    ...team,
    durationMs: 7_000,
    options: { algorithm: 'ring', responseTimeoutMs, leaderTimeoutMs: 1_500 },
    script: [
      noticeAt(10, n5), // n5 saves an epoch, so it starts an election when it restarts.
      leaderCrashesAt(1_300),
      ...[1_400, 1_600].flatMap((atMs): ScriptLine<Election>[] => [
        { atMs, fault: { type: 'restart', node: n5 } },
        leaderCrashesAt(atMs + 50),
      ]),
    ],
    setupAtMs: 1_250,
    keyMoments: [
      {
        name: 'notes-are-dropped',
        title: 'Orphaned messages',
        caption:
          'Only {n5} would have removed its two ELECTION messages from the ring. A hop limit discarded them instead, which allowed {n4} to win the next election.',
        when: { node: n4, emits: 'leads' },
        isOpening: true,
      },
    ],
  },
  {
    name: 'many-elections',
    title: 'Random elections',
    description: 'Three clients trigger elections at random, while the network drops 1% of messages.',
    nodeCount: 5,
    network: { everywhere: { ...healthyNetwork.everywhere, lossPerMille: 10 } },
    durationMs: 5_000,
    options: { responseTimeoutMs: 30, announceMs: 50, leaderTimeoutMs: 400 },
    workload: impatientClients,
  },
]
