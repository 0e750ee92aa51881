// Finds a serial order for transactions on two registers, or the dependency cycle that rules one out.
//
// Both registers start at 0, and at most one transaction sets each to 1. The value that a transaction reads therefore
// shows whether it comes before or after the writer. An order exists unless these dependencies form a cycle.

import { resultOf } from '../../../engine/checkers/time-slicing.ts'
import { cyclesOf } from '../../../engine/checkers/transactions/cycles.ts'
import type { Dependency } from '../../../engine/checkers/transactions/dependencies.ts'
import { stronglyConnected } from '../../../engine/checkers/transactions/strongly-connected.ts'
import type { TimedOperation } from './timed-operation.ts'

const keys = ['x', 'y'] as const
type Key = (typeof keys)[number]

/** A transaction in which one client reads or writes the given values. */
export interface Transaction extends TimedOperation {
  readonly type: 'read' | 'write'
  readonly values: { readonly [K in Key]?: 0 | 1 }
}

export type Explanation =
  | { readonly type: 'order'; readonly clients: readonly string[] }
  /** Each dependency starts at the transaction where the previous one ends. Transactions are identified by index. */
  | { readonly type: 'cycle'; readonly dependencies: readonly Dependency[] }

export interface Analysis {
  /** For each register, an order of its operations that respects real time. */
  readonly linearizable: Readonly<Record<Key, Explanation>>
  /** One order for the whole transactions. */
  readonly serializable: Explanation
  /** One order for the whole transactions that also respects real time. */
  readonly strictlySerializable: Explanation
}

export function analyze(transactions: readonly Transaction[]): Analysis {
  const x = dependenciesOn('x', transactions)
  const y = dependenciesOn('y', transactions)
  const realTime = realTimeOrder(transactions)
  const explain = (dependencies: readonly Dependency[], accessed: readonly Key[] = keys) =>
    explanationFrom(dependencies, transactions, accessed)
  return {
    linearizable: { x: explain([...x, ...realTime], ['x']), y: explain([...y, ...realTime], ['y']) },
    serializable: explain([...x, ...y]),
    strictlySerializable: explain([...x, ...y, ...realTime]),
  }
}

/** The region of the Venn diagram that a history falls into. */
export type Region = 'neither' | 'linearizable' | 'serializable' | 'both' | 'strictlySerializable'

export function regionOf({ linearizable, serializable, strictlySerializable }: Analysis): Region {
  if (strictlySerializable.type === 'order') return 'strictlySerializable'
  const isLinearizable = keys.every(key => linearizable[key].type === 'order')
  if (serializable.type === 'order') return isLinearizable ? 'both' : 'serializable'
  return isLinearizable ? 'linearizable' : 'neither'
}

/** Cycles a read through the combinations of values that its registers have held. */
export function withNextValues(transactions: readonly Transaction[], index: number): readonly Transaction[] {
  const { type, values } = transactions[index]!
  if (type === 'write') return transactions
  const next: { [K in Key]?: 0 | 1 } = { ...values }
  for (const key of keys.filter(key => key in values && writerOf(key, transactions) !== -1)) {
    next[key] = values[key] === 0 ? 1 : 0
    if (next[key] === 1) break // otherwise carry, as in a binary number
  }
  return transactions.with(index, { ...transactions[index]!, values: next })
}

const writerOf = (key: Key, transactions: readonly Transaction[]): number =>
  transactions.findIndex(({ type, values }) => type === 'write' && key in values)

function dependenciesOn(key: Key, transactions: readonly Transaction[]): readonly Dependency[] {
  const writer = writerOf(key, transactions)
  const on = { key, element: 1 }
  return transactions.flatMap(({ type, values }, reader): readonly Dependency[] => {
    if (type === 'write' || writer === -1 || !(key in values)) return []
    return [
      values[key] === 1 ? { type: 'wr', from: writer, to: reader, on } : { type: 'rw', from: reader, to: writer, on },
    ]
  })
}

const realTimeOrder = (transactions: readonly Transaction[]): readonly Dependency[] =>
  transactions.flatMap(({ end }, from) =>
    transactions.flatMap(({ start }, to) => (end < start ? [{ type: 'realtime' as const, from, to, on: null }] : [])),
  )

/** The returned order lists only the transactions that use one of the `accessed` registers. */
function explanationFrom(
  dependencies: readonly Dependency[],
  transactions: readonly Transaction[],
  accessed: readonly Key[],
): Explanation {
  const size = transactions.length
  const [cycle] = resultOf(cyclesOf({ size, transactionCount: size, dependencies }))
  if (cycle !== undefined) return { type: 'cycle', dependencies: cycle.dependencies }
  const successorsOf = (node: number) => dependencies.filter(({ from }) => from === node).map(({ to }) => to)
  const component = resultOf(stronglyConnected(size, successorsOf))
  // Components are numbered in reverse topological order.
  const order = [...transactions.keys()].sort((left, right) => component[right]! - component[left]!)
  const inOrder = order.map(index => transactions[index]!).filter(({ values }) => accessed.some(key => key in values))
  return { type: 'order', clients: inOrder.map(({ client }) => client) }
}
