// Scenarios for chain replication: a write and a read, the failure of each kind of server, and a false suspicion.

import { type PeerId, peerId, type Scenario, type ScriptLine } from '../../protocol.ts'
import type { LeaderFollowerOptions } from './options.ts'
import type { LeaderFollower } from './schemas.ts'
import { baseScenario, earlier, n1, n2, n3, readAt, writeAt } from './script.ts'
import { chainClients } from './workload.ts'

const n4 = peerId('n4')

/** Each hop takes 20 ms. The master sends a heartbeat every 500 ms, and removes a server that misses three. */
const chainOfThree = {
  ...baseScenario,
  nodeCount: 4,
  durationMs: 6_500,
  setupAtMs: 1_000,
  options: { topology: 'chain' },
} as const

const crashAt = (atMs: number, node: PeerId): ScriptLine<LeaderFollower> => ({
  atMs,
  fault: { type: 'crash', node, disk: 'synced' },
})

export const chainScenarios: readonly Scenario<LeaderFollower, LeaderFollowerOptions>[] = [
  {
    name: 'chain',
    title: 'Chain replication',
    description:
      'In chain replication, writes enter at the head, n1, and pass through n2 to the tail, n3, which serves all reads. The master, n4, only tracks which servers are alive. Mia is about to write.',
    ...chainOfThree,
    durationMs: 2_500,
    script: [
      ...earlier,
      writeAt(1_600, 'Mia'),
      readAt(1_630, 'Kim', 0, n3),
      readAt(1_645, 'Kim', 0, n3),
      readAt(1_650, 'Leo', 0, n1),
    ],
    keyMoments: [
      {
        name: 'down-the-chain',
        title: 'Propagation',
        caption:
          '{Mia}’s write has passed through the head and {n2}, but has not reached the tail. It is not committed yet, so {Kim}’s read from the tail returns only two writes.',
        when: { node: n3, receives: 'read' },
        isOpening: true,
      },
      {
        name: 'committed-at-tail',
        title: 'Commit',
        caption:
          'The write commits when it reaches the tail, because every server has now stored it. {Kim} reads again and sees it, while the ACK travels back up the chain.',
        when: { node: n3, receives: 'read' },
      },
      {
        name: 'head-refuses-read',
        title: 'Tail reads only',
        caption:
          '{n1} refuses {Leo}’s read. The head cannot tell yet whether the third write has committed, so its answer could contradict what {Kim} has just read.',
        when: { node: n1, receives: 'read' },
      },
      {
        name: 'ack-reaches-head',
        title: 'Acknowledged',
        caption:
          'The ACK reaches the head, which answers {Mia} after four hops. Each server sent the write at most once, but every additional server adds latency.',
        when: { node: n1, receives: 'reachedTail' },
      },
    ],
  },
  {
    name: 'chain-head-fails',
    title: 'Chain: the head fails',
    description: 'The link from the head, n1, to n2 is about to fail. The head will then accept Mia’s write and crash.',
    ...chainOfThree,
    script: [
      ...earlier,
      { atMs: 1_550, fault: { type: 'cut', from: n1, to: n2 } },
      writeAt(1_600, 'Mia'),
      crashAt(1_700, n1),
      writeAt(3_700, 'Mia', n2),
    ],
    keyMoments: [
      {
        name: 'only-at-head',
        title: 'Head crash',
        caption:
          '{n1} crashes with the only copy of {Mia}’s write. The write never reached the tail, so it was neither acknowledged nor read.',
        when: { fault: 'crash' },
      },
      {
        name: 'new-head',
        title: 'New head',
        caption:
          'The master, {n4}, times out and removes {n1}, so {n2} becomes the head. Losing an unacknowledged write breaks no promise: to {Mia}, it looks like a lost request.',
        when: { node: n2, emits: 'becomesHead' },
        isOpening: true,
      },
      {
        name: 'retry-at-new-head',
        title: 'Retry',
        caption: '{Mia} sends her write again, this time to {n2}, and the shorter chain commits it.',
        when: { node: n2, receives: 'reachedTail' },
      },
    ],
  },
  {
    name: 'chain-middle-fails',
    title: 'Chain: a middle server fails',
    description: 'The head, n1, will forward Mia’s write to n2, which will crash before it can pass the write on.',
    ...chainOfThree,
    script: [...earlier, writeAt(1_600, 'Mia'), crashAt(1_610, n2), writeAt(2_200, 'Leo')],
    keyMoments: [
      {
        name: 'chain-broken',
        title: 'Broken chain',
        caption:
          '{n2} has crashed, so {Mia}’s and {Leo}’s writes cannot reach the tail. {n1} keeps track of both as unacknowledged.',
        when: { node: n1, receives: 'write', fields: { author: 'Leo' } },
      },
      {
        name: 'sent-list-resent',
        title: 'Resend',
        caption:
          'The master, {n4}, removes {n2}. {n1} sends its new successor, {n3}, every write that the tail has not acknowledged, so {n3}’s log will have no gap.',
        when: { node: n1, emits: 'resends' },
        isOpening: true,
      },
      {
        name: 'chain-spliced',
        title: 'Repaired',
        caption:
          'Both writes commit in their original order. The failure delayed {Mia} and {Leo}, but neither had to retry.',
        when: { node: n1, receives: 'reachedTail' },
      },
    ],
  },
  {
    name: 'chain-tail-fails',
    title: 'Chain: the tail fails',
    description: 'The tail, n3, will crash just before Mia’s write reaches it. It will restart a few seconds later.',
    ...chainOfThree,
    script: [
      ...earlier,
      writeAt(1_600, 'Mia'),
      crashAt(1_630, n3),
      readAt(3_700, 'Kim', 0, n2),
      { atMs: 4_200, fault: { type: 'restart', node: n3 } },
      readAt(4_570, 'Kim', 0, n3),
    ],
    keyMoments: [
      {
        name: 'no-tail',
        title: 'Tail crash',
        caption:
          '{n3} crashes before {Mia}’s write arrives. Until the master notices, no write can commit and no server answers reads.',
        when: { fault: 'crash' },
      },
      {
        name: 'new-tail',
        title: 'New tail',
        caption:
          'The master, {n4}, removes {n3}, so {n2} becomes the tail. {n2} has everything that the old tail had, and {Mia}’s write commits immediately.',
        when: { node: n2, emits: 'becomesTail' },
        isOpening: true,
      },
      {
        name: 'joining-refuses',
        title: 'Rejoin',
        caption:
          '{n3} has restarted, and the master has added it to the end of the chain. {n3} still lacks {Mia}’s write, so it must refuse {Kim}’s read.',
        when: { node: n3, receives: 'read' },
      },
      {
        name: 'tail-again',
        title: 'Caught up',
        caption: '{n3} has received {n2}’s entire log. Only now does it take over as the tail.',
        when: { node: n3, emits: 'becomesTail' },
      },
    ],
  },
  {
    name: 'chain-false-suspicion',
    title: 'Chain: false suspicion',
    description:
      'Chain replication assumes that a server stops before the master removes it. Here a partition will isolate the tail, n3, which keeps running.',
    ...chainOfThree,
    script: [
      ...earlier,
      { atMs: 1_600, fault: { type: 'partition', groups: [[n1, n2, n4], [n3]] } },
      writeAt(3_700, 'Mia'),
      readAt(4_200, 'Kim', 0, n3),
    ],
    breaks: ['strong-consistency'],
    keyMoments: [
      {
        name: 'two-tails',
        title: 'Two tails',
        caption:
          'The master, {n4}, cannot tell a partition from a crash, and makes {n2} the tail. {n3} never receives the new configuration.',
        when: { node: n2, emits: 'becomesTail' },
      },
      {
        name: 'old-tail-answers',
        title: 'Stale read',
        caption:
          '{Kim} reads from {n3} and misses {Mia}’s acknowledged write. To prevent this, a tail needs a lease that expires before the master may replace it.',
        when: { node: n3, receives: 'read' },
        violatedProperty: 'strong-consistency',
        isOpening: true,
      },
    ],
  },
  {
    name: 'chain-workload',
    title: 'Chain: random workload',
    description: 'Five clients write to the head and read from the tail of a chain of four servers. The master is n5.',
    nodeCount: 5,
    durationMs: 8_000,
    options: { topology: 'chain', copyIntervalMs: 50, leaderTimeoutMs: 300 },
    workload: chainClients,
  },
]
