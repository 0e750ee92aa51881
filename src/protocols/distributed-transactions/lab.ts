// The distributed transactions lab, with its mutants, main actions and display names.

import {
  backgroundWorkload,
  defaultFaultSchedule,
  defineLab,
  formsOfRequests,
  type Mutant,
  msg,
} from '../../protocol.ts'
import { displayNames as raftDisplayNames } from '../raft/display-names.ts'
import { diagram, names } from './diagram.ts'
import { roles, type TransactionOptions } from './options.ts'
import { properties } from './properties.ts'
import { distributedTransactions, type TransactionDecisions, type TransactionNode } from './protocol.ts'
import { isLeader, shardStateOf } from './replica.ts'
import { scenarios } from './scenarios.ts'
import { accounts, type DistributedTransactions, type Receipt, schema } from './schemas.ts'

const mutants: readonly Mutant<TransactionOptions, TransactionDecisions>[] = [
  {
    name: 'ignoresNoVotes',
    title: 'No votes ignored',
    description: 'The coordinator commits once every participant has voted, even if one of them voted no.',
    breaks: 'atomicity',
    demonstration: { scenario: 'random-workload', seed: 1 },
    decisions: { isVeto: () => false },
  },
  {
    name: 'woundsPrepared',
    title: 'Prepared transaction wounded',
    description: 'An older transaction wounds a lock holder that has already voted yes.',
    breaks: 'atomicity',
    demonstration: { scenario: 'random-workload', seed: 1 },
    decisions: { mayWound: (requester, holder) => requester.startedAt < holder.startedAt },
  },
  {
    name: 'ignoresSharedLocks',
    title: 'Shared locks ignored',
    description: 'A shard grants an exclusive lock while another transaction holds a shared one.',
    breaks: 'serializability',
    scenario: 'wound-wait',
    decisions: { conflicts: held => held === 'exclusive' },
  },
  {
    name: 'lastCommitterWins',
    title: 'Write conflicts ignored',
    description: 'Under snapshot isolation, a transaction overwrites a version that is newer than its snapshot.',
    breaks: 'snapshot-isolation',
    demonstration: { scenario: 'random-workload', seed: 1 },
    options: { isolation: 'snapshot' },
    decisions: { hasWriteConflict: () => false },
  },
  {
    name: 'ignoresSafeTime',
    title: 'Safe time ignored',
    description: 'A snapshot read does not wait for a prepared transaction that may commit within its snapshot.',
    breaks: 'snapshot-isolation',
    demonstration: { scenario: 'random-workload', seed: 10 },
    decisions: { mayCommitInSnapshot: () => false },
  },
  {
    name: 'forgetsSnapshotReads',
    title: 'Snapshot reads forgotten',
    description: 'A shard lets a transaction commit at a timestamp below a snapshot that it has already served.',
    breaks: 'snapshot-isolation',
    demonstration: { scenario: 'random-workload', seed: 5 },
    decisions: { highestAfterRead: highestTimestamp => highestTimestamp },
  },
  {
    name: 'waitsTooLittle',
    title: 'Commit wait too short',
    description: 'The coordinator waits only until the commit timestamp may have passed, not until it certainly has.',
    breaks: 'external-consistency',
    scenario: 'commit-wait',
    decisions: { remainingWaitMs: (timestamp, now) => timestamp + 1 - now.latest },
  },
  {
    name: 'keepsAbandonedLocks',
    title: 'Locks never expire',
    description: 'A shard keeps the locks of a client that has crashed.',
    breaks: 'termination',
    demonstration: { scenario: 'random-workload', seed: 1, hasRandomFaults: true },
    decisions: { hasExpired: () => false },
  },
]

function describeResponse(response: unknown) {
  const { x, y, isDeclined } = response as Receipt
  return isDeclined
    ? ({ sentence: msg('Declined: the balances are x = {x} and y = {y}.', { x, y }), isNegative: true } as const)
    : { sentence: msg('Committed: the balances are x = {x} and y = {y}.', { x, y }) }
}

const isClient = ({ role }: TransactionNode): boolean => role === 'client'

/** The sum of the balances according to the leaders. */
function totalOf(nodes: Iterable<TransactionNode>): number {
  const leaders = [...nodes].filter(node => node.role === 'replica').filter(isLeader)
  const balances = new Map(leaders.map(leader => [leader.account, shardStateOf(leader).versions.at(-1)!.balance]))
  return [...balances.values()].reduce((sum, balance) => sum + balance, 0)
}

/** TrueTime assumes that clocks stay within ε, so random faults leave them alone. The base scenario skews them instead. */
const { skew: _skew, drift: _drift, ...weights } = defaultFaultSchedule.weights

export default defineLab({
  title: 'Distributed transactions',
  description:
    'Run transactions across replicated shards, as Spanner does, and see write skew, deadlock and commit wait.',
  setup:
    'Two bank accounts, x and y, are stored on separate shards, each replicated by Raft. Transactions use two-phase locking for isolation, two-phase commit for atomicity, and commit wait to respect real time.',
  parameters: [
    { name: 'isolation', label: msg('Isolation') },
    { name: 'hasWoundWait', label: msg('Wound-wait') },
    { name: 'hasCommitWait', label: msg('Commit wait') },
    { name: 'uncertaintyMs', label: msg('ε (ms)'), values: [0, 10, 40, 100, 250] },
  ],
  fixes: [
    { property: 'serializability', label: msg('use two-phase locking'), options: { isolation: 'serializable' } },
    { property: 'termination', label: msg('turn on wound-wait'), options: { hasWoundWait: true } },
    {
      property: 'external-consistency',
      label: msg('use commit wait with ε = 100 ms'),
      options: { hasCommitWait: true, uncertaintyMs: 100 },
    },
  ],
  paper: { title: 'Spanner (2012)', url: 'https://research.google/pubs/pub39966/' },
  usedBy: ['Spanner'],
  terms: [
    'transaction',
    'shard',
    'two-phase-locking',
    'commit-wait',
    'snapshot-isolation',
    'write-skew',
    'wound-wait',
    'external-consistency',
    'deadlock',
    'in-doubt',
  ],
  protocol: distributedTransactions,
  scenarios,
  baseScenario: 'random-workload',
  eventTexts: {
    began: '{node} begins transaction {number}.',
    executed: '{node} has read both accounts.',
    committed: '{node}’s transaction commits at timestamp {timestamp}.',
    aborted: '{node}’s transaction aborts and starts over.',
    locked: '{node} grants {client} {mode, select, shared {a shared lock} other {an exclusive lock}}.',
    blocked: '{client} must wait for {holder}’s transaction on {node}.',
    wounded: '{client}’s older transaction wounds {holder}’s on {node}.',
    prepared: '{node} has replicated the prepare record for {client} and votes yes.',
    decided: '{node} has replicated the decision to commit {client}’s transaction at timestamp {timestamp}.',
    announced: '{node} announces that {client}’s transaction has committed.',
    applied: '{node} stores the balance {balance} at timestamp {timestamp}.',
    leads: '{node} becomes the leader of its shard.',
  },
  diagram,
  names,
  properties,
  mutants,
  requestForms: Object.fromEntries(
    Object.entries(formsOfRequests(schema)).map(([name, form]) => [
      name,
      { ...form, ...(name !== 'audit' && { defaults: { account: 'x', amount: 10 } }), describeResponse },
    ]),
  ),
  mainActions: [
    { label: msg('Transfer $10'), target: isClient, request: 'transfer' },
    {
      label: msg('Withdraw the total twice'),
      target: isClient,
      request: 'withdraw',
      nodeCount: 2,
      values: ({ index, nodes }) => ({ account: accounts[index], amount: Math.max(1, totalOf(nodes.values())) }),
    },
    {
      label: msg('Crash a leader'),
      target: node => node.role === 'replica' && isLeader(node),
      fault: 'crash',
      isToggle: true,
    },
  ],
  onRealPeers: {
    options: { retryMs: 500, electionTimeoutMs: 1_500 },
    // Audits and transfers preserve the total, so a reader who injects faults can check that no money appears or vanishes.
    workload: backgroundWorkload<DistributedTransactions>({
      thinkTimeMs: [4_000, 6_000],
      next: ({ members, random, count }) => ({
        node: roles.in('client', members).at(-1) ?? members[0]!,
        request: count % 2 === 0 ? { type: 'audit' } : { type: 'transfer', account: random.pick(accounts), amount: 10 },
      }),
    }),
  },
  faultSchedule: { ...defaultFaultSchedule, weights, everyMs: [50, 600], crashWhileSavingPerMille: 1 },
  variedOptions: { isolation: ['serializable', 'snapshot'] },
  tradeoffs: [
    {
      appliesTo: ({ isolation }) => isolation === 'snapshot',
      givesUp: ['serializability'],
      reason: 'Snapshot isolation allows write skew.',
    },
    {
      appliesTo: ({ hasWoundWait }) => !hasWoundWait,
      givesUp: ['termination'],
      reason: 'Without wound-wait, transactions can deadlock.',
    },
    {
      appliesTo: ({ hasCommitWait }) => !hasCommitWait,
      givesUp: ['external-consistency'],
      reason: 'Without commit wait, clock skew can give a later transaction an earlier timestamp.',
    },
  ],
  displayNames: {
    ...raftDisplayNames,
    ...names,
    replica: 'replica',
    // Messages and timers
    raft: 'Raft',
    keepAlive: 'KEEPALIVE',
    startedAt: 'start timestamp',
    // Node state
    x: 'x',
    y: 'y',
    transactionCount: 'transactions begun',
    queue: 'pending requests',
    attempt: 'current attempt',
    phase: 'phase',
    writes: 'writes',
    unanswered: 'unanswered messages',
    silentIntervals: 'intervals without a keepalive',
    versions: 'versions',
    writer: 'writer',
    highestTimestamp: 'highest timestamp',
    locks: 'locks',
    commitRecords: 'commit records',
    preparedAt: 'prepare timestamp',
    waitingFor: 'waiting for',
    ended: 'ended transactions',
    isCommitted: 'committed',
    isDeclined: 'declined',
    sender: 'sending shard',
    latest: 'TT.now().latest',
    leads: 'became leader',
    'reason.too many are waiting': 'too many requests are pending',
    // Options
    'isolation.snapshot': 'snapshot isolation',
    hasWoundWait: 'wound-wait',
    hasCommitWait: 'commit wait',
    uncertaintyMs: 'clock uncertainty ε (ms)',
    retryMs: 'retry interval (ms)',
    electionTimeoutMs: 'election timeout (ms)',
  },
})
