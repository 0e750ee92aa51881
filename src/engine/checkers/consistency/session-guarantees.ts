// Checks the four session guarantees (Terry et al., Session guarantees for weakly consistent replicated data, 1994),
// treating each process as one session.
//
// Each guarantee defines a set of writes that a read must reflect. A read misses a write if it returns the initial
// value or a causally earlier write. Written values must be unique, so that each read can be traced to a single write.

import { msg, type Text } from '../../core/text.ts'
import type { HistoryOperation, OperationHistory } from '../../trace/operation-history/history.ts'
import type { Model } from '../models/model.ts'
import type { Sliced } from '../time-slicing.ts'
import { unknown, type Verdict } from '../verdict.ts'
import { type CausalHistory, causalHistoryOf, type Source, verdictWithoutViolation } from './causal-order.ts'

/**
 * @public Nothing imports this, but other modules' generated declarations refer to it.
 */
export interface MissedWrite {
  readonly read: HistoryOperation
  /** The read should have returned this write, or a later one. */
  readonly missed: HistoryOperation
  /** The earlier operation in the session that made this write required. */
  readonly because: HistoryOperation
}

type Guarantee = (history: OperationHistory, model: Model) => Sliced<Verdict<MissedWrite>>

/** Given an operation, returns the writes that later reads in its session must reflect. */
type RequiredWrites = (operation: number, history: CausalHistory) => readonly number[]

/** A session reads its own writes. */
export const readYourWrites = guarantee((operation, { operations }) =>
  operations[operation]!.isWrite ? [operation] : [],
)

/** Successive reads in a session never return an older write. */
export const monotonicReads = guarantee(sourcesOf, true)

/** A session that sees a write also sees the writer's earlier writes. */
export const monotonicWrites = guarantee((operation, history) =>
  sourcesOf(operation, history).flatMap(write =>
    earlierInSession(write, history).filter(earlier => history.operations[earlier]!.isWrite),
  ),
)

/** A session that sees a write also sees everything the writer had read before making it. */
export const writesFollowReads = guarantee((operation, history) =>
  sourcesOf(operation, history).flatMap(write =>
    earlierInSession(write, history).flatMap(earlier => sourcesOf(earlier, history)),
  ),
)

/**
 * Builds the checker for one guarantee. With `keepsReadOrder`, a session may see two concurrent writes in either order,
 * but may not go back to the first after seeing the second.
 */
function guarantee(required: RequiredWrites, keepsReadOrder = false): Guarantee {
  return function* (history, model) {
    const known = yield* causalHistoryOf(history, model)
    if (known.type === 'unknown') return known
    if (known.type === 'inexplicable') return unknown(known.explanation)
    for (const session of known.sessions.values()) {
      const missed = yield* missedWrite(session, known, required, keepsReadOrder)
      if (missed !== null) return { type: 'violated', evidence: missed, explanation: explain(missed) }
    }
    return verdictWithoutViolation(known)
  }
}

function* missedWrite(
  session: readonly number[],
  history: CausalHistory,
  required: RequiredWrites,
  keepsReadOrder: boolean,
): Sliced<MissedWrite | null> {
  const { operations, order } = history
  /** Maps each required write to the first operation in the session that required it. */
  const reasons = new Map<number, number>()
  const isOlder = (source: Source, write: number) =>
    typeof source !== 'number' ||
    order.isBefore(source, write) ||
    (keepsReadOrder && reasons.has(source) && reasons.get(source)! < reasons.get(write)!)
  for (const index of session) {
    yield
    const { operation: read, key, source } = operations[index]!
    // An operation with an unknown outcome adds no requirement, because it may take effect after later ones.
    if (read.completion.type !== 'ok') continue
    for (const [write, reason] of source === null ? [] : reasons) {
      const { operation: missed, key: written } = operations[write]!
      if (written === key && isOlder(source, write)) return { read, missed, because: operations[reason]!.operation }
    }
    for (const write of required(index, history)) if (!reasons.has(write)) reasons.set(write, index)
  }
  return null
}

function sourcesOf(operation: number, { operations }: CausalHistory): readonly number[] {
  const { source } = operations[operation]!
  return typeof source === 'number' ? [source] : []
}

function earlierInSession(write: number, { operations, sessions }: CausalHistory): readonly number[] {
  const session = sessions.get(operations[write]!.operation.process)!
  return session.filter(index => index < write && operations[index]!.operation.completion.type === 'ok')
}

function explain({ read, missed, because }: MissedWrite): Text {
  const value = JSON.stringify(read.completion.type === 'ok' ? read.completion.value : read.value)
  return msg(
    'line {line}: process {process} read {value} but missed the write on line {missed}, which it must see because of line {because}',
    {
      line: read.invokedAt.line,
      process: read.process,
      value,
      missed: missed.invokedAt.line,
      because: because.invokedAt.line,
    },
  )
}
