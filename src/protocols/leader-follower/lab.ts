// The leader-follower lab.

import { defineLab, type MainAction, type Mutant, msg, type PeerId, quickRestartFaultSchedule } from '../../protocol.ts'
import { chainProperties } from './chain-properties.ts'
import type { LeaderFollowerDecisions } from './decision-functions.ts'
import { diagram, names } from './diagram.ts'
import type { LeaderFollowerNode } from './node-state.ts'
import { hasChain, hasLeader, type LeaderFollowerOptions, waitModes } from './options.ts'
import { properties } from './properties.ts'
import { leaderFollower } from './protocol.ts'
import { scenarios } from './scenarios.ts'
import { lightWorkload } from './workload.ts'

const mutants: readonly Mutant<LeaderFollowerOptions, LeaderFollowerDecisions>[] = [
  {
    name: 'forgetsOneFollower',
    title: 'One ACK short',
    description: 'The leader acknowledges a write while one follower still lacks it.',
    breaks: 'durability',
    demonstration: { scenario: 'class-hands-in', seed: 2, hasRandomFaults: true },
    decisions: { copiesNeeded: (_waitFor, _entry, followers) => followers - 1 },
  },
  {
    name: 'laggardTakesOver',
    title: 'Stalest follower promoted',
    description: 'The follower with the shortest log becomes the leader.',
    breaks: 'durability',
    scenario: 'who-has-most',
    decisions: { isMoreUpToDate: (other, own) => other.count < own.count },
  },
  {
    name: 'ignoresTheNumber',
    title: 'Minimum position ignored',
    description: 'A replica answers a read immediately, even if it is behind the position that the client asked for.',
    breaks: 'read-your-writes',
    scenario: 'wait-for-number-3',
    decisions: { mustWait: () => false },
  },
  {
    name: 'showsTooEarly',
    title: 'Uncommitted reads',
    description: 'A replica returns writes that are not committed yet.',
    breaks: 'monotonic-reads',
    demonstration: { scenario: 'class-hands-in', seed: 16, hasRandomFaults: true },
    decisions: { readableEntries: ({ log }) => log },
  },
  {
    name: 'keepsEverything',
    title: 'No log truncation',
    description: 'A deposed leader keeps the writes that conflict with the new leader’s log.',
    breaks: 'convergence',
    scenario: 'two-leaders',
    decisions: { logAfter: (own, start, copied) => [...own, ...copied.slice(own.length - start)] },
  },
  {
    name: 'leaderAloneIsEnough',
    title: 'No minimum in-sync set',
    description: 'When no follower is in sync, the leader acknowledges writes on its own.',
    breaks: 'acknowledged-copies',
    options: { waitFor: 'inSync' },
    demonstration: { scenario: 'class-hands-in', seed: 1, hasRandomFaults: true },
    decisions: { copiesNeeded: (_waitFor, _entry, followers) => followers },
  },
  {
    name: 'ignoresEpochs',
    title: 'Epochs ignored',
    description: 'The follower with the longest log is promoted, even if that log came from a deposed leader.',
    breaks: 'freshest-follower-promoted',
    demonstration: { scenario: 'class-hands-in', seed: 3, hasRandomFaults: true },
    decisions: { isMoreUpToDate: (other, own) => other.count > own.count },
  },
  {
    name: 'readsAnywhere',
    title: 'Chain: reads at any server',
    description: 'Every server in a chain answers reads from the writes that it knows to be committed.',
    breaks: 'strong-consistency',
    scenario: 'chain',
    decisions: { servesReads: () => true },
  },
  {
    name: 'joinsWithoutCatchingUp',
    title: 'Chain: no catch-up',
    description: 'A server that joins a chain acts as the tail before it has its predecessor’s log.',
    breaks: 'strong-consistency',
    scenario: 'chain-tail-fails',
    decisions: { isReadyAsTail: () => true },
  },
  {
    name: 'headAcknowledges',
    title: 'Chain: early acknowledgment',
    description: 'The head of a chain acknowledges a write before the write has reached the tail.',
    breaks: 'stored-on-whole-chain',
    scenario: 'chain-head-fails',
    decisions: { commitsOnArrival: () => true },
  },
  {
    name: 'appendsAcrossGaps',
    title: 'Chain: gaps ignored',
    description: 'A server in a chain appends a forwarded write even if it has missed the previous one.',
    breaks: 'update-propagation',
    demonstration: { scenario: 'chain-workload', seed: 5, hasRandomFaults: true },
    decisions: { entriesToAppend: (ownCount, start, forwarded) => forwarded.slice(Math.max(0, ownCount - start)) },
  },
  {
    name: 'neverResends',
    title: 'Chain: no resending',
    description: 'A server forwards each write only once, even if its successor fails before passing the write on.',
    breaks: 'chain-repair',
    scenario: 'chain-middle-fails',
    decisions: { firstToResend: ({ log }) => log.length },
  },
]

/** A deposed leader may not know it yet, so the highest epoch wins. */
const leader = ({ saved: { epoch } }: LeaderFollowerNode, id: PeerId) => epoch.leader === id && epoch.number

/** A removed server may not know it yet, so the latest configuration wins. */
const serverAt =
  (index: number) =>
  ({ saved: { chain } }: LeaderFollowerNode, id: PeerId) =>
    chain?.servers.at(index) === id && chain.number

const write = {
  request: 'write',
  values: ({ user }) => ({ author: user, isImportant: true }),
} satisfies Partial<MainAction<LeaderFollowerNode>>

const read = {
  request: 'read',
  values: ({ user }) => ({ reader: user, atLeast: 0 }),
} satisfies Partial<MainAction<LeaderFollowerNode>>

export default defineLab({
  title: 'Leader-follower replication',
  description:
    'Compare asynchronous and synchronous replication, and see which acknowledged writes survive a failover.',
  setup:
    'Students submit essays to a leader, which appends each write to its log and replicates the log to its followers. The replication mode decides how many followers must store a write before it is acknowledged.',
  parameters: [
    { name: 'waitFor', label: msg('Replication'), appliesTo: hasLeader },
    { name: 'takeover', label: msg('Failover'), appliesTo: hasLeader },
    { name: 'nodes', label: msg('Nodes'), values: [2, 3, 4, 5, 6], appliesTo: hasChain },
    { name: 'leaderTimeoutMs', label: msg('Timeout (ms)'), values: [500, 1_500, 3_000], appliesTo: hasChain },
  ],
  fixes: [
    { property: 'durability', label: msg('wait for one follower'), options: { waitFor: 'one' } },
    { property: 'durability', label: msg('wait for all followers'), options: { waitFor: 'all' } },
  ],
  paper: { title: 'Designing Data-Intensive Applications (2017)', url: 'https://dataintensive.net/' },
  usedBy: ['PostgreSQL', 'MySQL', 'Redis'],
  variants: [
    {
      name: 'chain',
      appliesTo: hasChain,
      title: 'Chain replication',
      setup:
        'Students submit essays to a chain of servers. Each write travels from the head to the tail, which commits it and serves all reads. A master repairs the chain when a server fails.',
      paper: {
        title: 'Chain Replication (2004)',
        url: 'https://www.usenix.org/conference/osdi-04/chain-replication-supporting-high-throughput-and-availability',
      },
      usedBy: ['Hibari', 'Meta Delta', 'DeepSeek 3FS'],
    },
  ],
  terms: [
    'leader',
    'follower',
    'replica',
    'log',
    'asynchronous-replication',
    'synchronous-replication',
    'in-sync-replica',
    'failover',
    'replication-lag',
    'read-your-writes',
    'monotonic-reads',
    'split-brain',
    'epoch',
    'partition',
    'majority',
    'stale',
    'chain-replication',
    'chain-head',
    'chain-tail',
  ],
  protocol: leaderFollower,
  scenarios,
  baseScenario: 'class-hands-in',
  eventTexts: {
    leads:
      '{node} becomes the leader of epoch {epoch}, with {count, plural, one {1 write} other {{count} writes}} in its log.',
    leavesBehind: '{node} removes {peer} from the in-sync replicas and stops waiting for it.',
    stepsDown:
      '{node} steps down, follows {leader}, and discards {lost, plural, one {1 conflicting write} other {{lost} conflicting writes}}.',
    removesServer: '{node} has not heard from {peer} in time, and removes it from the chain.',
    addsServer: '{node} adds {peer} to the end of the chain.',
    becomesHead: '{node} becomes the head and starts to accept writes.',
    becomesTail: '{node} becomes the tail and starts to serve reads.',
    resends: '{node} sends {count, plural, one {1 write} other {{count} writes}} to its new successor, {peer}.',
  },
  diagram,
  names,
  properties: [...chainProperties, ...properties],
  mutants,
  mainActions: [
    {
      label: msg('Write to the leader'),
      appliesTo: hasLeader,
      target: leader,
      ...write,
      describeResponse: (number: number) => ({ sentence: msg('The leader acknowledged write {number}.', { number }) }),
    },
    {
      label: msg('Read from a follower'),
      appliesTo: hasLeader,
      target: ({ saved }, id) => saved.epoch.leader !== id,
      ...read,
      describeResponse: ({ length: count }: readonly string[]) => ({
        sentence: msg('The follower returned {count, plural, one {1 write} other {{count} writes}}.', { count }),
      }),
    },
    { label: msg('Crash the leader'), appliesTo: hasLeader, target: leader, fault: 'crash', isToggle: true },
    {
      label: msg('Write to the head'),
      appliesTo: hasChain,
      target: serverAt(0),
      ...write,
      describeResponse: (number: number) => ({ sentence: msg('Write {number} has reached the tail.', { number }) }),
    },
    {
      label: msg('Read from the tail'),
      appliesTo: hasChain,
      target: serverAt(-1),
      ...read,
      describeResponse: ({ length: count }: readonly string[]) => ({
        sentence: msg('The tail returned {count, plural, one {1 write} other {{count} writes}}.', { count }),
      }),
    },
    { label: msg('Crash the head'), appliesTo: hasChain, target: serverAt(0), fault: 'crash', isToggle: true },
  ],
  // The replication lag is long enough for a reader to observe it by hand.
  onRealPeers: { options: { copyIntervalMs: 1_500, leaderTimeoutMs: 5_000 }, workload: lightWorkload },
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: { waitFor: ['all', 'all', ...waitModes] },
  variedScenarios: ['class-hands-in', 'class-hands-in', 'chain-workload'],
  tradeoffs: [
    {
      appliesTo: ({ topology }) => topology === 'chain',
      givesUp: ['strong-consistency', 'monotonic-reads'],
      reason:
        'Chain replication assumes fail-stop faults. Under other faults, the master can remove a tail that keeps serving reads.',
    },
    {
      appliesTo: ({ topology, waitFor }) => topology !== 'chain' && waitFor !== 'all',
      givesUp: ['durability', 'read-your-writes', 'monotonic-reads'],
      reason:
        'The leader does not wait for every follower, so a follower that lacks an acknowledged write can serve reads or be promoted.',
    },
  ],
  explorationBounds: { requests: [{ type: 'write', author: 'Mia', isImportant: true }] },
  displayNames: {
    // Messages and timers
    copied: 'ACK',
    sendCopies: 'replication timer',
    getProgress: 'GET_POSITION',
    getProgressReply: 'GET_POSITION reply',
    leaderTimeout: 'leader timeout',
    start: 'start position',
    // Requests and events
    write: 'write',
    read: 'read',
    leads: 'became leader',
    leavesBehind: 'follower out of sync',
    promote: 'promote to leader',
    isImportant: 'important',
    atLeast: 'minimum log position',
    stepsDown: 'stepped down',
    // State of a node
    saved: 'on disk',
    number: 'number',
    entries: 'log',
    log: 'log',
    confirmedCount: 'committed position',
    copiedCounts: 'follower positions',
    writes: 'pending writes',
    reads: 'pending reads',
    failover: 'failover',
    missingResponses: 'replies outstanding',
    isMostUpToDate: 'most up to date',
    'reason.another server leads': 'this node is not the leader',
    'reason.there is no room': 'the log is full',
    'reason.too many are waiting': 'too many reads are pending',
    readTimeout: 'read timeout',
    'reason.this server lags behind': 'this replica is too far behind',
    // Chain replication
    configure: 'CONFIGURE',
    alive: 'ALIVE',
    maintainChain: 'chain timer',
    removesServer: 'server removed',
    addsServer: 'server added',
    becomesHead: 'became head',
    becomesTail: 'became tail',
    resends: 'writes resent',
    chain: 'chain',
    isMaster: 'master',
    servers: 'servers',
    missedHeartbeats: 'missed heartbeats',
    knowsChain: 'configuration confirmed',
    hasCaughtUp: 'caught up',
    'reason.this is not the head': 'this node is not the head',
    'reason.this is not the tail': 'this node is not the tail',
    'reason.the master decides': 'only the master can change the chain',
    // Options
    topology: 'topology',
    'topology.leader': 'leader and followers',
    'topology.chain': 'chain',
    leftBehind: 'out-of-sync followers',
    answeredMs: 'last ACK (ms)',
    waitFor: 'replication mode',
    'waitFor.none': 'asynchronous',
    'waitFor.one': 'semi-synchronous',
    'waitFor.all': 'synchronous',
    'waitFor.inSync': 'in-sync replicas',
    'waitFor.oneIfImportant': 'chosen per write',
    takeover: 'failover',
    'takeover.automatic': 'automatic',
    'takeover.manual': 'manual',
    copyIntervalMs: 'replication interval (ms)',
    leaderTimeoutMs: 'leader timeout (ms)',
  },
})
