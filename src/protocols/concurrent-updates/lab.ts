// The concurrent-updates lab.

import { defineLab, type MainAction, type Mutant, msg, quickRestartFaultSchedule } from '../../protocol.ts'
import { diagram, names } from './diagram.ts'
import { properties } from './properties.ts'
import {
  type ConcurrentUpdatesDecisions,
  type ConcurrentUpdatesNode,
  type ConcurrentUpdatesOptions,
  concurrentUpdates,
} from './protocol.ts'
import { scenarios } from './scenarios.ts'

const mutants: readonly Mutant<ConcurrentUpdatesOptions, ConcurrentUpdatesDecisions>[] = [
  {
    name: 'writesWithoutLock',
    title: 'Expired lock honored',
    description: 'The server accepts a write from a client whose lock has expired.',
    breaks: 'no-lost-updates',
    scenario: 'holder-pauses',
    decisions: { canWrite: () => true },
  },
  {
    name: 'countsTwice',
    title: 'No deduplication',
    description: 'The server treats a retried write as a new one.',
    breaks: 'no-lost-updates',
    decisions: { isRepeated: () => false },
  },
  {
    name: 'trustsSilence',
    title: 'Timeout taken as success',
    description: 'A client reports success when its write times out.',
    breaks: 'counted-before-reply',
    decisions: { isCounted: response => response ?? true },
  },
  {
    name: 'locksForever',
    title: 'Lock never expires',
    description: 'The server keeps a lock until its holder releases it, even if the holder has crashed.',
    breaks: 'termination',
    scenario: 'holder-crashes',
    decisions: { expireLock: () => {} },
  },
  {
    name: 'forgetsIncrement',
    title: 'No recovery',
    description: 'A client that restarts does not finish the increment that it had started.',
    breaks: 'no-lost-updates',
    demonstration: { scenario: 'four-doors', seed: 16, hasRandomFaults: true },
    decisions: { isCountingAfterRestart: () => false },
  },
]

const increment = {
  target: node => node.role === 'client' && -node.queue.length,
  request: 'increment',
  describeResponse: () => ({ sentence: msg('The increment was acknowledged.') }),
} satisfies Partial<MainAction<ConcurrentUpdatesNode>>

export default defineLab({
  title: 'Lost updates',
  description:
    'Race two increments of one counter, then prevent the lost update with a lock, compare-and-set or a CRDT.',
  setup:
    'A server stores a museum’s visitor count, and a client at each door increments it. When two clients update the counter at the same time, the concurrency control method decides whether both increments survive.',
  parameters: [
    { name: 'method', label: msg('Method') },
    { name: 'lockMs', label: msg('Lock (ms)'), values: [100, 200, 300, 500, 1_000] },
  ],
  fixes: [{ property: 'no-lost-updates', label: msg('use compare-and-set'), options: { method: 'compareAndSet' } }],
  paper: { title: 'A Critique of ANSI SQL Isolation Levels (1995)', url: 'https://arxiv.org/abs/cs/0701157' },
  usedBy: ['etcd', 'DynamoDB', 'Memcached'],
  terms: [
    'lost-update',
    'read-modify-write',
    'race',
    'compare-and-set',
    'lock',
    'lease',
    'conflict',
    'retry',
    'round-trip-time',
    'partition',
    'crdt',
  ],
  protocol: concurrentUpdates,
  scenarios,
  baseScenario: 'four-doors',
  eventTexts: {
    counted: 'The counter is now {count}.',
    conflict: '{node} rejects a write, because the counter has changed or the client’s lock has expired.',
  },
  diagram,
  names,
  properties,
  mutants,
  mainActions: [
    { ...increment, label: msg('Increment the counter') },
    { ...increment, label: msg('Increment from two clients at once'), nodeCount: 2 },
  ],
  onRealPeers: { options: { timeoutMs: 2_000, lockMs: 3_000 } },
  faultSchedule: quickRestartFaultSchedule,
  variedOptions: {
    method: ['lock', 'lock', 'compareAndSet', 'versionNumber', 'crdtCounter'],
    lockMs: [10, 200],
    timeoutMs: [40, 100],
  },
  explorationBounds: { requests: [{ type: 'increment' }] },
  displayNames: {
    // Messages and timers
    tryAgain: 'retry timer',
    write: 'WRITE',
    merge: 'MERGE',
    readReply: 'READ reply',
    writeReply: 'WRITE reply',
    mergeReply: 'MERGE reply',
    readCounter: 'expected counter',
    isLockedByOther: 'locked by another client',
    lockExpiry: 'lock expiry',
    // Requests and events
    increment: 'increment',
    counted: 'counter updated',
    sequenceNumber: 'sequence number',
    increments: 'own increments',
    'reason.too many are waiting': 'too many increments are queued',
    // State of a node
    saved: 'on disk',
    server: 'server',
    client: 'client',
    'role.server': 'server',
    'role.client': 'client',
    incrementsByClient: 'increments per client',
    lockHolder: 'lock holder',
    isCounting: 'update in progress',
    currentRequest: 'current request',
    queue: 'queue',
    // Options
    'method.readThenWrite': 'plain read-modify-write',
    'method.compareAndSet': 'compare-and-set (value)',
    'method.versionNumber': 'compare-and-set (version)',
    'method.crdtCounter': 'G-Counter (CRDT)',
    lockMs: 'lock lifetime (ms)',
  },
})
