// The Raft lab.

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
import { diagram, names } from './diagram.ts'
import { displayNames } from './display-names.ts'
import { mutants } from './mutants.ts'
import { properties, propertyGroups } from './properties.ts'
import { raft } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { noSession, type Raft, schema } from './schemas.ts'
import { lastIndex } from './server/log.ts'
import type { RaftNode } from './server/node-state.ts'
import { lightWorkload } from './workload.ts'

const challenges: readonly Challenge[] = [
  {
    name: 'dethrone',
    description: 'Control the network: make a leader step down within three seconds, with at most two interventions.',
    scenario: 'calm',
    goal: { emitted: 'steppedDown' },
    isNetworkOnly: true,
    actionsMax: 2,
    timeLimitMs: 3_000,
  },
  {
    name: 'thrift',
    description:
      'Change only the options: complete 600 operations with at most 9 messages per operation and a 99th percentile latency of at most 450 ms.',
    scenario: 'busy',
    goal: { answered: 600, messagesPerOperationMax: 9, p99LatencyMsMax: 450 },
    actionsMax: 0,
    timeLimitMs: 10_000,
  },
]

const leaderKnownTo = ({ role }: RaftNode, self: PeerId): PeerId | null =>
  role.type === 'leader' ? self : role.type === 'follower' ? role.leader : null

/** A form never retries, so it needs no session. A leader without a majority could not even open one. */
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

const mainActions: readonly MainAction<RaftNode>[] = [
  {
    label: msg('Sell a seat'),
    target: leader,
    request: 'sellSeat',
    // Numbering seats by log index finds a free one. They wrap around before the store is full.
    values: ({ node, user }) => ({ seat: `${(lastIndex(node.log) % 400) + 1}`, buyer: user }),
  },
  { label: msg('Crash the leader'), target: leader, fault: 'crash' },
  { label: msg('Restart a node'), fault: 'restart' },
]

export default defineLab({
  title: 'Raft: many servers, one log',
  description: 'A cluster replicates a log of commands, despite crashes, lost messages and membership changes.',
  protocol: raft,
  scenarios,
  baseScenario: 'busy',
  eventTexts: {
    becameLeader: '{node} leads term {term}.',
    steppedDown: '{node} gives way, and no longer leads. It is in term {term} now.',
    committed: '{node} knows that everything up to entry {index} is decided.',
    configurationChanged: '{node} has a new list of who belongs to the cluster.',
    compacted: '{node} keeps a summary instead of its entries up to {index}.',
    restored: '{node} has been sent a summary instead of the entries up to {index}.',
  },
  diagram,
  names,
  nodeView: () => import('./view.ts'),
  papers: () => import('./paper-reproductions.ts'),
  properties,
  propertyGroups,
  mutants,
  challenges,
  mainActions,
  requestForms,
  alternatives: { protocols: ['zab', 'paxos'], scenario: 'leader-faints' },
  // The defaults of etcd: a class on Wi-Fi elects no leaders by accident, and its recording lasts longer.
  onRealPeers: {
    options: { heartbeatIntervalMs: 100, electionTimeoutMs: [1_000, 2_000] },
    workload: lightWorkload,
  },
  // No node joins or leaves: a server that leaves and joins again has lost its disk, which Raft does not tolerate.
  faultSchedule: {
    ...defaultFaultSchedule,
    // Only leases read the clock, and they tolerate drift, but no clock that is set back. A majority usually runs, so that a
    // new leader commits while the deposed one still considers itself the leader.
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
  // Enough for a commit, a crash of the leader and the election of a second one. No heartbeats.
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
