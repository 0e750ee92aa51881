// The transaction checker against the cases of Elle: which anomalies a history shows, and which isolation levels it
// violates.

import { verdictOf } from '../../src/engine/checkers/time-slicing.ts'
import type { IsolationLevel } from '../../src/engine/checkers/transactions/anomaly.ts'
import { isolated, isolationLevels } from '../../src/engine/checkers/transactions/isolation.ts'
import { transactionHistory } from '../unit/engine/checkers/transactions/transaction-notation.ts'
import { type Format, listOf, matching, objectOf, optional, parseJson, text } from './format.ts'
import { type CaseResult, compare, defineTopic, notCovered } from './topic.ts'

interface TransactionCase {
  readonly name: string
  readonly transactions: readonly string[]
  readonly anomalies: readonly { readonly name: string; readonly times: number }[]
  readonly violated: readonly string[]
  readonly satisfied: readonly string[]
}

const checkTransactions = (cases: readonly TransactionCase[]): CaseResult[] =>
  cases.flatMap(({ name, transactions, anomalies, violated, satisfied }) => {
    const judge = (level: IsolationLevel) => verdictOf(isolated(transactionHistory(...transactions), level))
    const verdictUnder = (level: string, expected: 'holds' | 'violated'): CaseResult => {
      const known = isolationLevels.find(other => other === level)
      const claim = `${name}, ${level}`
      return known === undefined ? notCovered(claim) : compare(claim, expected, () => judge(known).type)
    }
    /** Strict serializability forbids all anomalies. */
    const anomaliesFound = (): readonly string[] => {
      const verdict = judge('strict-serializable')
      return verdict.type === 'violated' ? verdict.evidence.anomalies.map(({ name }) => name) : []
    }
    return [
      ...anomalies.map(({ name: anomaly, times }) =>
        compare(`${name}, ${anomaly}`, times, () => anomaliesFound().filter(found => found === anomaly).length),
      ),
      ...(anomalies.length === 0 ? [verdictUnder('strict-serializable', 'holds')] : []),
      ...violated.map(level => verdictUnder(level, 'violated')),
      ...satisfied.map(level => verdictUnder(level, 'holds')),
    ]
  })

const transaction = matching(/(?:p\d+ )?(?:ok|fail|info) (?:a[a-z]\d|r[a-z]\d*)+/, 'ok ax1ry12')

/** `G1a x2 (both reads)`: the name, how often if more than once, and a remark. */
const anomaly: Format<TransactionCase['anomalies'][number]> = (value, path) => {
  const [, name, times = '1'] = matching(/(\S+)(?: x(\d+))?(?: \(.*\))?/, 'G1a x2 (both reads)')(value, path)
  return { name: name!, times: Number(times) }
}

const elleCases = objectOf({
  cases: listOf(
    objectOf({
      name: text,
      txns: listOf(transaction),
      anomalies: listOf(anomaly),
      violates: listOf(text),
      ok_under: optional(listOf(text), []),
    }),
  ),
})

export const transactions = defineTopic<TransactionCase>({
  files: /^elle\/.*\.json$/,
  parse: contents =>
    parseJson(contents.toString(), elleCases).cases.map(({ name, txns, anomalies, violates, ok_under }) => ({
      name,
      transactions: txns.map(([line]) => line),
      anomalies,
      violated: violates,
      satisfied: ok_under,
    })),
  check: checkTransactions,
})
