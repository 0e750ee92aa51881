// Checks a history against an isolation level by looking for the anomalies that the level forbids (Adya, Weak
// consistency, 1999; Kingsbury and Alvaro, Elle: inferring isolation anomalies from experimental observations, 2020).
//
// Transactions append to lists and read whole lists, so each read reveals the order of the appends.

import { toText } from '../../core/text.ts'
import type { OperationHistory } from '../../trace/operation-history/history.ts'
import type { Sliced } from '../time-slicing.ts'
import { holds, unknown, type Verdict } from '../verdict.ts'
import { type Anomaly, type AnomalyName, forbiddenAnomalies, type IsolationLevel } from './anomaly.ts'
import { type Cycle, cyclesOf } from './cycles.ts'
import { type Dependency, dependencyGraphOf } from './dependencies.ts'
import { type Transaction, transactionsOf } from './list-append-parser.ts'
import { readAnomaliesOf } from './read-anomalies.ts'
import { type VersionOrder, versionOrdersOf } from './version-order.ts'

export const isolationLevels = Object.keys(forbiddenAnomalies) as readonly IsolationLevel[]

export interface ForbiddenAnomalies {
  readonly anomalies: readonly Anomaly[]
}

/** Throws `MalformedHistoryError` if the history does not consist of list-append transactions. */
export function* isolated(history: OperationHistory, level: IsolationLevel): Sliced<Verdict<ForbiddenAnomalies>> {
  const transactions = yield* transactionsOf(history)
  const orders = yield* versionOrdersOf(transactions)
  const cycles = yield* cyclesOf(yield* dependencyGraphOf(transactions, orders))
  const forbidden: readonly AnomalyName[] = forbiddenAnomalies[level]
  const anomalies = [
    ...(yield* readAnomaliesOf(transactions, orders)),
    ...cycles.map(cycle => anomalyOf(cycle, transactions)),
  ].filter(({ name }) => forbidden.includes(name))
  const [first] = anomalies
  if (first !== undefined) {
    const others = [...new Set(anomalies.map(({ name }) => name))].slice(1)
    const more = others.length === 0 ? '' : `; also found: ${others.join(', ')}`
    return {
      type: 'violated',
      evidence: { anomalies },
      explanation: toText(`${first.name}: ${first.explanation}${more}`),
    }
  }
  const problem = orders.map(unexplainedElement).find(problem => problem !== null)
  return problem == null ? holds : unknown(problem)
}

/** Reports an element that no transaction appended, unless it is in a prefix of every read and may be initial data. */
function unexplainedElement(order: VersionOrder): string | null {
  const firstKnown = order.elements.findIndex(element => order.appendOf(element) !== null)
  const initialCountMax = order.reads.reduce(
    (count, { elements }) => Math.min(count, elements.length),
    firstKnown < 0 ? order.elements.length : firstKnown,
  )
  const unexplained = order.elements.slice(initialCountMax).find(element => order.appendOf(element) === null)
  if (unexplained === undefined) return null
  return `no known transaction appended ${JSON.stringify(unexplained)} to ${JSON.stringify(order.key)}`
}

function anomalyOf({ name, dependencies }: Cycle, transactions: readonly Transaction[]): Anomaly {
  const keys = new Set(dependencies.map(({ on }) => on?.key ?? null))
  return {
    name,
    key: keys.size === 1 ? [...keys][0]! : null,
    transactions: dependencies.map(({ from }) => transactions[from]!.operation),
    explanation: dependencies.map(dependency => explain(dependency, transactions)).join('; '),
  }
}

function explain({ type, from, to, on }: Dependency, transactions: readonly Transaction[]): string {
  const [first, second] = [from, to].map(index => `line ${transactions[index]!.operation.invokedAt.line}`)
  const element = JSON.stringify(on?.element)
  const key = JSON.stringify(on?.key)
  switch (type) {
    case 'ww':
      return `${second} appended ${element} to ${key} after ${first}`
    case 'wr':
      return `${second} read ${element} from ${key}, appended by ${first}`
    case 'rw':
      return `${first} did not see the ${element} that ${second} appended to ${key}`
    case 'process':
      return `the same process ran ${first} before ${second}`
    case 'realtime':
      return `${first} returned before ${second} began`
  }
}
