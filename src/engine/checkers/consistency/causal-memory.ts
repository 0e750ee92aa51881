// Checks causal memory (Ahamad et al., Causal memory, 1995): each process observes all writes in some order that
// respects causality, and each of its reads returns the latest write in that order.
//
// If written values are unique, no search is needed (Bouajjani et al., On verifying causal consistency, 2017, §5). When
// a write w precedes a read that returns a different write s to the same key, w must also precede s. The history is
// causally consistent if adding these constraints creates no cycle.

import { groupBy } from '../../core/group-by.ts'
import { msg, type Text, toText } from '../../core/text.ts'
import type { HistoryKey, HistoryOperation, OperationHistory } from '../../trace/operation-history/history.ts'
import type { Model } from '../models/model.ts'
import type { Sliced } from '../time-slicing.ts'
import type { Verdict } from '../verdict.ts'
import { type CausalHistory, type CausalOperation, causalHistoryOf, verdictWithoutViolation } from './causal-order.ts'

export interface CausalEvidence {
  readonly read: HistoryOperation
  /** The write that the read returned. Null if it returned the initial value or a value that was never written. */
  readonly source: HistoryOperation | null
  /** A later write that the reading process had already observed. Null if the value was never written. */
  readonly overwrite: HistoryOperation | null
}

export function* causal(history: OperationHistory, model: Model): Sliced<Verdict<CausalEvidence>> {
  const known = yield* causalHistoryOf(history, model)
  if (known.type === 'unknown') return known
  if (known.type === 'inexplicable') {
    const { read, explanation } = known
    return { type: 'violated', evidence: { read, source: null, overwrite: null }, explanation: toText(explanation) }
  }
  const writesOn = groupBy(
    [...known.operations.keys()].filter(index => known.operations[index]!.isWrite),
    index => known.operations[index]!.key,
  )
  for (const session of known.sessions.values()) {
    const evidence = yield* staleReadOf(session, known, writesOn)
    if (evidence !== null) return { type: 'violated', evidence, explanation: explain(evidence) }
  }
  return verdictWithoutViolation(known)
}

/** Builds the order in which one process observes the writes. Returns null if all of its reads agree with it. */
function* staleReadOf(
  session: readonly number[],
  { operations, order }: CausalHistory,
  writesOn: ReadonlyMap<HistoryKey | null, readonly number[]>,
): Sliced<CausalEvidence | null> {
  let seen = order
  for (let isChanged = true; isChanged; ) {
    isChanged = false
    for (const index of session) {
      yield
      const { operation: read, key, source, isWrite } = operations[index]!
      if (source === null) continue
      // If two compare-and-sets replace the same write, the second one is stale in either order.
      const replacesSameWrite = (other: CausalOperation) =>
        other.isWrite && other.key === key && other.source === source
      const others = (writesOn.get(key) ?? []).filter(write => write !== source && seen.isBefore(write, index))
      const overwrite =
        others.find(write => source === 'initial' || seen.isBefore(source, write)) ??
        (isWrite ? session.find(other => other !== index && replacesSameWrite(operations[other]!)) : undefined)
      if (overwrite !== undefined) {
        const written = source === 'initial' ? null : operations[source]!.operation
        return { read, source: written, overwrite: operations[overwrite]!.operation }
      }
      const added = others.filter(write => !seen.isBefore(write, source as number))
      if (added.length === 0) continue
      if (seen === order) seen = order.copy()
      seen.add(added, source as number)
      isChanged = true
    }
  }
  return null
}

function explain({ read, source, overwrite }: CausalEvidence): Text {
  const { line } = read.completion.at ?? read.invokedAt
  const value = JSON.stringify(read.completion.type === 'ok' ? read.completion.value : read.value)
  const origin =
    source === null ? msg('the initial value') : msg('written on line {line}', { line: source.invokedAt.line })
  return msg(
    'line {line}: process {process} read {value}, {origin}, after line {later} had overwritten it in causal order',
    { line, process: read.process, value, origin, later: overwrite!.invokedAt.line },
  )
}
