// The properties of distributed transactions. The three isolation properties pass the clients' history to the
// transaction checker, which knows nothing about locks or timestamps.

import {
  emitted,
  evictOldest,
  type Finding,
  isolated,
  majority,
  msg,
  type ObservedEvent,
  propertiesFor,
  verdictOf,
} from '../../protocol.ts'
import { replicasOf, type TransactionOptions } from './options.ts'
import type { TransactionNode } from './protocol.ts'
import { isLeader, shardStateOf } from './replica.ts'
import { type Account, accounts, type DistributedTransactions, nameOf, type Version } from './schemas.ts'

const { safety, safetyAfterStep, liveness, reachabilityAfterStep } = propertiesFor<
  DistributedTransactions,
  TransactionNode,
  TransactionOptions
>()

// ---- The clients' history ----

interface RecordedTransaction {
  readonly reads: Readonly<Record<Account, Version>>
  readonly written: readonly Account[]
  readonly beganAt: number
  end: { readonly at: number; readonly isCommitted: boolean } | null
}

interface History {
  /** Counts beginnings and ends, to give each one a position in real-time order. */
  position: number
  /** When each client's current transaction began. */
  readonly beganAt: Map<string, number>
  /** By name, in the order in which they finished reading. A writer therefore comes before its readers. */
  readonly transactions: Map<string, RecordedTransaction>
}

/** The checker runs after every commit, so it gets only the latest transactions. */
const checkedTransactionsMax = 32

/** Returns whether a transaction has committed. */
function record(history: History, event: ObservedEvent<DistributedTransactions>): boolean {
  if (event.type !== 'step') return false
  const { node: client, effects } = event
  let hasCommitted = false
  for (const effect of effects) {
    if (effect.type !== 'emit' || !('number' in effect.event)) continue
    const { event } = effect
    const name = nameOf({ client, number: event.number })
    if (event.type === 'began') {
      history.beganAt.set(client, history.position++)
    } else if (event.type === 'executed') {
      const { reads, written } = event
      history.transactions.set(name, { reads, written, beganAt: history.beganAt.get(client) ?? -1, end: null })
      evictOldest(history.transactions, checkedTransactionsMax)
    } else {
      const transaction = history.transactions.get(name)
      if (transaction !== undefined)
        transaction.end = { at: history.position++, isCommitted: event.type === 'committed' }
      hasCommitted ||= event.type === 'committed'
    }
  }
  return hasCommitted
}

/**
 * The checker expects transactions that append to lists and read whole lists. Every write here is based on a read of the
 * same account, so a version stands for the list of the transactions that led to it, and a write appends to that list.
 */
function asListAppends({ transactions }: History): Parameters<typeof isolated>[0] {
  const lists = new Map<string, Record<Account, readonly string[]>>()
  const operations = [...transactions].map(([name, { reads, written, beganAt, end }]) => {
    const listOf = (account: Account): readonly string[] => {
      const { writer } = reads[account]
      return (writer && lists.get(nameOf(writer))?.[account]) ?? []
    }
    const value = [
      ...accounts.map(account => ['r', account, listOf(account)]),
      ...written.map(account => ['append', account, name]),
    ]
    lists.set(name, { x: [...listOf('x'), name], y: [...listOf('y'), name] })
    const at = end && { position: end.at, line: end.at }
    const completion =
      at === null
        ? ({ type: 'unknown', at } as const)
        : ({ type: end?.isCommitted ? 'ok' : 'fail', at, value, result: null } as const)
    return { process: name, f: 'txn', key: null, value, invokedAt: { position: beganAt, line: beganAt }, completion }
  })
  return { model: null, operations: operations.sort((one, other) => one.invokedAt.position - other.invokedAt.position) }
}

type IsolationLevel = Parameters<typeof isolated>[1]

function checkHistory(history: History, level: IsolationLevel, suffix: string): Finding {
  const verdict = verdictOf(isolated(asListAppends(history), level))
  const anomaly = verdict.type === 'violated' && verdict.evidence.anomalies.find(({ name }) => name.endsWith(suffix))
  if (!anomaly) return true
  const transactions = anomaly.transactions.map(({ process }) => process).join(', ')
  return msg('the checker found the anomaly {anomaly} in the transactions {transactions}', {
    anomaly: anomaly.name,
    transactions,
  })
}

/** `suffix` selects some of the anomalies that the level forbids, by the end of their names. */
const judgedAs = (levelOf: (options: TransactionOptions) => IsolationLevel, suffix = '') => ({
  memory: (options: TransactionOptions) => ({
    level: levelOf(options),
    history: { position: 0, beganAt: new Map(), transactions: new Map() } as History,
  }),
  check: (
    { level, history }: { level: IsolationLevel; history: History },
    event: ObservedEvent<DistributedTransactions>,
  ): Finding => !record(history, event) || checkHistory(history, level, suffix),
})

// ---- Properties ----

const outcomesMax = 256

export const properties = [
  safetyAfterStep({
    id: 'atomicity',
    title: 'Atomicity',
    description: 'The client, the coordinator and every participant reach the same outcome for a transaction.',
    memory: () => new Map<string, boolean>(),
    check(outcomes, { peer, node, effects }) {
      const known =
        node.role === 'client'
          ? [...emitted(effects, 'committed'), ...emitted(effects, 'aborted')].map(({ type, number }) => ({
              transaction: { client: peer, number },
              isCommitted: type === 'committed',
            }))
          : [
              ...shardStateOf(node).ended,
              ...shardStateOf(node).commitRecords.flatMap(({ transaction, status }) =>
                status === 'voting' ? [] : [{ transaction, isCommitted: status === 'committed' }],
              ),
            ]
      for (const { transaction, isCommitted } of known) {
        const name = nameOf(transaction)
        if (outcomes.get(name) === !isCommitted)
          return msg('transaction {name} committed on one node and aborted on another', { name })
        outcomes.set(name, isCommitted)
      }
      evictOldest(outcomes, outcomesMax)
      return true
    },
  }),

  safety({
    id: 'serializability',
    title: 'Serializability',
    description: 'The committed transactions have the same results as if they had run one at a time, in some order.',
    ...judgedAs(() => 'serializable'),
  }),

  safety({
    id: 'snapshot-isolation',
    title: 'Snapshot isolation',
    description: 'Every transaction reads a consistent snapshot, and no update is lost.',
    ...judgedAs(() => 'snapshot-isolation'),
  }),

  safety({
    id: 'external-consistency',
    title: 'External consistency',
    description: 'A transaction that starts after another one has finished is ordered after it.',
    source: '§4.1.2',
    ...judgedAs(
      ({ isolation }) => (isolation === 'serializable' ? 'strict-serializable' : 'strong-snapshot-isolation'),
      '-realtime',
    ),
  }),

  liveness({
    id: 'termination',
    title: 'Termination',
    description: 'While a majority of each shard is reachable, every transaction ends and releases its locks.',
    check(_memory, cluster) {
      const { livenessCore } = cluster
      const isAvailable = (account: Account) =>
        replicasOf[account].filter(peer => livenessCore.includes(peer)).length >= majority(replicasOf[account].length)
      if (!accounts.every(isAvailable)) return true
      for (const peer of livenessCore) {
        const node = cluster.node(peer)!
        if (node.role === 'client') {
          if (node.queue.length > 0) return msg('{peer} never finished its transaction', { peer })
        } else if (isLeader(node)) {
          const { locks, commitRecords } = shardStateOf(node)
          const [left] = [...locks, ...commitRecords]
          if (left !== undefined)
            return msg('transaction {name} never ended on {peer}', { name: nameOf(left.transaction), peer })
        }
      }
      return true
    },
  }),

  reachabilityAfterStep({
    id: 'wound',
    title: 'Wound',
    description: 'An older transaction aborts a younger one that holds a conflicting lock.',
    check: (_memory, { effects }) => emitted(effects, 'wounded').length > 0,
  }),
]
