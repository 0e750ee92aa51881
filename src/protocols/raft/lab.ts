// The Raft lab, with its challenges, request forms and main actions.

import type { KeyValueCommand, KeyValueState } from '../../algorithms.ts'
import {
  type Challenge,
  defaultFaultSchedule,
  defineLab,
  formsOfRequests,
  type MainAction,
  msg,
  type PeerId,
  type RequestForms,
} from '../../protocol.ts'
import { buyerLookupForm, saleForm } from '../shared/replicated-logs/request-forms.ts'
import { firstFreeSeat, seatsOnSale } from '../shared/replicated-logs/theatre-seats.ts'
import { diagram, names } from './diagram.ts'
import { displayNames } from './display-names.ts'
import type { RaftNode } from './figure-2.ts'
import { mutants } from './mutants.ts'
import { clientGuaranteeProperties } from './properties/client-guarantees.ts'
import { commitmentProperties } from './properties/commitment.ts'
import { electionProperties } from './properties/elections.ts'
import { livenessProperties } from './properties/liveness.ts'
import { logConsistencyProperties } from './properties/log-consistency.ts'
import { membershipProperties } from './properties/membership-change.ts'
import { raft } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { noSession, type Raft, schema } from './schemas.ts'
import { lightWorkload } from './workload.ts'

const propertyGroups = {
  elections: electionProperties,
  log: logConsistencyProperties,
  commitment: commitmentProperties,
  membership: membershipProperties,
  clients: clientGuaranteeProperties,
  liveness: livenessProperties,
}

/** The properties in Figure 3 of the paper, which are listed first. */
const figure3 = ['election-safety', 'leader-append-only', 'log-matching', 'leader-completeness', 'state-machine-safety']
const grouped = Object.values(propertyGroups).flat()
const properties = [
  ...figure3.map(id => grouped.find(property => property.id === id)!),
  ...grouped.filter(({ id }) => !figure3.includes(id)),
]

const challenges: readonly Challenge[] = [
  {
    name: 'dethrone',
    description: 'Force a leader to step down within three seconds, using at most two network faults.',
    scenario: 'calm',
    goal: { emitted: 'steppedDown' },
    rules: { actions: ['network'] },
    actionsMax: 2,
    timeLimitMs: 3_000,
  },
  {
    name: 'thrift',
    description:
      'Tune the options to complete 600 operations with at most 9 messages per operation and a 99th percentile latency of at most 450 ms.',
    scenario: 'busy',
    goal: { answered: 600, messagesPerOperationMax: 9, p99LatencyMsMax: 450 },
    actionsMax: 0,
    timeLimitMs: 10_000,
  },
]

const leaderKnownTo = ({ role }: RaftNode, self: PeerId): PeerId | null =>
  role.type === 'leader' ? self : role.type === 'follower' ? role.leader : null

/**
 * The form never retries, so it needs no session. That also lets it reach a minority leader, which could not open one.
 */
const sellSeat = saleForm<Raft, RaftNode>(command => ({
  type: 'propose',
  session: noSession,
  sequenceNumber: 0,
  lowestOutstanding: 0,
  command,
}))

const { getLeader, reconfigure, transferLeadership } = formsOfRequests(schema)

const requestForms: RequestForms = {
  sellSeat: { ...sellSeat, leaderKnownTo },
  findBuyer: { ...buyerLookupForm<Raft, RaftNode>(query => ({ type: 'read', query })), leaderKnownTo },
  getLeader: getLeader!,
  reconfigure: { ...reconfigure!, leaderKnownTo },
  transferLeadership: { ...transferLeadership!, leaderKnownTo },
}

/** A deposed leader may not know it yet, so the highest term wins. */
const leader = ({ role, term }: RaftNode) => role.type === 'leader' && term

const committedKeysOf = ({ machine }: RaftNode): readonly string[] =>
  ((machine as Partial<KeyValueState> | null)?.pairs ?? []).map(({ key }) => key)

/** The keys in a server's store and in its log, which may hold sales that are not committed yet. */
const keysKnownTo = (node: RaftNode): readonly string[] => [
  ...committedKeysOf(node),
  ...node.log.entries.flatMap(({ content }) =>
    content.type === 'command' ? ((content.command as Partial<KeyValueCommand> | null)?.key ?? []) : [],
  ),
]

const mainActions: readonly MainAction<RaftNode>[] = [
  {
    label: msg('Sell a seat'),
    target: leader,
    request: 'sellSeat',
    values: ({ node, user }) => ({ seat: firstFreeSeat(keysKnownTo(node)), buyer: user }),
    asClient: {
      label: msg('Buy'),
      choiceLabel: msg('Seat'),
      // Only committed sales count, so a minority keeps suggesting the seat that the majority sells first.
      choices: node => seatsOnSale(node === undefined ? [] : committedKeysOf(node)),
      values: (seat, buyer) => ({ seat, buyer }),
      leaderRequest: { type: 'getLeader' },
    },
  },
  { label: msg('Crash the leader'), target: leader, fault: 'crash' },
  { label: msg('Restart a node'), fault: 'restart' },
]

export default defineLab({
  title: 'Raft',
  description: 'Elect a leader and replicate a log that stays consistent through crashes and network partitions.',
  setup:
    'The servers elect a leader, which copies client commands into every server’s log. The leader commits an entry created in its own term once a majority stores it. Committed entries must survive crashes and partitions.',
  parameters: [
    { name: 'nodes', label: msg('Servers'), values: [3, 4, 5, 6, 7] },
    {
      name: 'electionTimeoutMs',
      label: msg('Election timeout (ms)'),
      values: [
        [20, 40],
        [150, 150],
        [150, 180],
        [150, 300],
        [350, 400],
        [600, 1_200],
      ],
    },
  ],
  fixes: ['linearizability', 'read-freshness'].map(property => ({
    property,
    label: msg('read with ReadIndex instead of a lease'),
    options: { readMode: 'index' as const },
  })),
  paper: { title: 'Raft (2014)', url: 'https://raft.github.io/raft.pdf' },
  usedBy: ['etcd', 'Consul', 'CockroachDB', 'TiKV'],
  terms: [
    'leader',
    'follower',
    'candidate',
    'term',
    'commit',
    'majority',
    'append-entries',
    'request-vote',
    'election-timeout',
    'heartbeat',
    'partition',
    'pre-vote',
    'joint-consensus',
    'log-compaction',
    'lease',
    'stale-read',
    'linearizability',
  ],
  protocol: raft,
  scenarios,
  baseScenario: 'busy',
  eventTexts: {
    becameLeader: '{node} wins the election and becomes the leader for term {term}.',
    steppedDown: '{node} steps down and becomes a follower in term {term}.',
    committed: '{node} advances its commit index to {index}.',
    configurationChanged: '{node} switches to the latest cluster configuration in its log.',
    compacted: '{node} takes a snapshot at index {index} and compacts its log.',
    restored: '{node} installs the leader’s snapshot, which covers the log up to index {index}.',
  },
  diagram,
  names,
  nodeView: () => import('./view.ts'),
  papers: () => import('./paper-reproductions.ts'),
  properties,
  propertyGroups,
  mutants,
  exercises: () => import('./exercises.ts'),
  challenges,
  mainActions,
  requestForms,
  alternatives: { protocols: ['zab', 'paxos'], scenario: 'leader-faints' },
  // These are etcd's defaults. They avoid spurious elections on classroom Wi-Fi and keep recordings small.
  onRealPeers: {
    options: { heartbeatIntervalMs: 100, electionTimeoutMs: [1_000, 2_000] },
    workload: lightWorkload,
  },
  // Nodes never leave and rejoin, because they would lose their disks, which Raft does not tolerate.
  faultSchedule: {
    ...defaultFaultSchedule,
    // Leases tolerate clock drift but not jumps. A majority usually stays up, so that a new leader can commit while the
    // deposed one still believes that it leads.
    weights: { ...defaultFaultSchedule.weights, partition: 8, disk: 2, skew: 0, restart: 12, resume: 6 },
    downMax: 2,
  },
  // Small appends, snapshots in one chunk or many, leases, split votes, and stale leaders that do not step down. Pre-vote stays
  // on: without it and check-quorum, a removed server may disrupt the cluster forever (§6).
  variedOptions: {
    electionTimeoutMs: [
      [150, 300],
      [150, 180],
    ],
    checkQuorum: [true, true, false],
    readMode: ['index', 'lease'],
    entriesPerAppendMax: [1, 2, 64],
    entriesInFlightMax: [2, 256],
    snapshotThreshold: [4, 24],
    trailingEntries: [0, 4],
    snapshotChunkBytes: [128, 16_384],
  },
  // Deep enough for a commit, a leader crash and a second election. Heartbeats are excluded.
  explorationBounds: {
    isSymmetric: true,
    ignoresInsertionOrder: true,
    unorderedFields: ['incoming', 'outgoing', 'learners'],
    depth: 16,
    crashes: 1,
    messagesInFlightMax: 1,
    stateConstraint: ({ term, role }) => term <= 2 && (role.type !== 'leader' || role.round === 1),
  },
  displayNames,
})
