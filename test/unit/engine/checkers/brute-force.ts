// Brute-force reference checkers that try every order. They are slow, but simple enough to trust.

import { illegal, interpret, type Model, type ModelOperation } from '../../../../src/engine/checkers/models/model.ts'
import type { RegisterCall, RegisterModel } from '../../../../src/engine/checkers/models/register.ts'
import { resultOf } from '../../../../src/engine/checkers/time-slicing.ts'
import { groupBy } from '../../../../src/engine/core/group-by.ts'
import type { HistoryValue, OperationHistory } from '../../../../src/engine/trace/operation-history/history.ts'

type Precedes = (earlier: ModelOperation, later: ModelOperation) => boolean

/** With `end`, only what returned before that position must be in the order; the rest may be. */
export function isLinearizable(history: OperationHistory, model: Model, end = Number.POSITIVE_INFINITY): boolean {
  const operations = resultOf(interpret(history, model)).map(one => {
    const { completion } = one.operation
    return completion.at !== null && completion.at.position >= end ? { ...one, isPending: true } : one
  })
  return [...groupBy(operations, ({ key }) => key).values()].every(operations =>
    hasLegalOrder(operations, new Map(), { history, model, precedes: precedesInRealTime }),
  )
}

export function isSequential(history: OperationHistory, model: Model): boolean {
  return hasLegalOrder(resultOf(interpret(history, model)), new Map(), { history, model, precedes: precedesInProcess })
}

/**
 * For registers to which no value is written twice. An operation of unknown outcome happened for all processes or for none.
 * Of a compare-and-set, other processes see only the write.
 */
export function isCausal(history: OperationHistory, model: RegisterModel): boolean {
  const operations = resultOf(interpret(history, model))
  return subsetsOf(operations.filter(({ isPending }) => isPending)).some(missing =>
    isCausalIfAllHappened(
      operations.filter(one => !missing.includes(one)),
      history,
      model,
    ),
  )
}

function isCausalIfAllHappened(
  operations: readonly ModelOperation<RegisterCall>[],
  history: OperationHistory,
  model: RegisterModel,
): boolean {
  const isReadFrom = (write: ModelOperation, read: ModelOperation) =>
    write.key === read.key && write.access!.writes !== undefined && write.access!.writes === read.access!.reads
  const precedes = transitiveClosure(
    operations,
    (earlier, later) => precedesInProcess(earlier, later) || isReadFrom(earlier, later),
  )
  if (operations.some(one => precedes(one, one))) return false
  return [...new Set(operations.map(({ operation }) => operation.process))].every(process => {
    const seen = operations.flatMap((one): ModelOperation<RegisterCall>[] => {
      if (one.operation.process === process) return [{ ...one, isPending: false }]
      const { writes } = one.access!
      return writes === undefined ? [] : [{ ...one, isPending: false, call: { type: 'write', value: writes } }]
    })
    return hasLegalOrder(seen, new Map(), { history, model, precedes })
  })
}

const subsetsOf = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  Array.from({ length: 2 ** items.length }, (_, bits) => items.filter((_, index) => (bits & (1 << index)) !== 0))

function transitiveClosure(operations: readonly ModelOperation[], precedes: Precedes): Precedes {
  const successors = new Map(
    operations.map(one => [
      one.operation,
      new Set(operations.filter(other => precedes(one, other)).map(({ operation }) => operation)),
    ]),
  )
  for (const middle of successors.keys()) {
    for (const set of successors.values()) if (set.has(middle)) for (const one of successors.get(middle)!) set.add(one)
  }
  return (earlier, later) => successors.get(earlier.operation)!.has(later.operation)
}

function precedesInRealTime({ operation: { completion } }: ModelOperation, { operation }: ModelOperation): boolean {
  return completion.type === 'ok' && completion.at.position < operation.invokedAt.position
}

function precedesInProcess({ operation: earlier, isPending }: ModelOperation, { operation }: ModelOperation): boolean {
  return (
    !isPending && earlier.process === operation.process && earlier.invokedAt.position < operation.invokedAt.position
  )
}

interface Properties {
  readonly history: OperationHistory
  readonly model: Model
  readonly precedes: Precedes
}

function hasLegalOrder(
  operations: readonly ModelOperation[],
  states: ReadonlyMap<unknown, HistoryValue>,
  properties: Properties,
): boolean {
  if (operations.every(({ isPending }) => isPending)) return true
  const { history, model, precedes } = properties
  return operations.some((next, index) => {
    if (operations.some(other => other !== next && precedes(other, next))) return false
    const state = states.has(next.key) ? states.get(next.key)! : model.initial(history.initial)
    const after = model.step(state, next.call)
    if (after === illegal) return false
    return hasLegalOrder(operations.toSpliced(index, 1), new Map(states).set(next.key, after), properties)
  })
}
