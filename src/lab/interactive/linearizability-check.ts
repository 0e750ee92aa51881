// Checks whether the client operations up to a position are linearizable. The work is time-sliced to keep the page
// responsive.

import type { Counterexample } from '../../engine/checkers/consistency/counterexample.ts'
import { linearizable } from '../../engine/checkers/consistency/linearizable.ts'
import type { Model } from '../../engine/checkers/models/model.ts'
import { models } from '../../engine/checkers/models/models.ts'
import type { Sliced } from '../../engine/checkers/time-slicing.ts'
import type { Verdict } from '../../engine/checkers/verdict.ts'
import type { Text } from '../../engine/core/text.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import { historyFromTrace } from '../../engine/trace/operation-history/from-trace.ts'
import type { OperationHistory } from '../../engine/trace/operation-history/history.ts'
import { MalformedHistoryError } from '../../engine/trace/operation-history/malformed-error.ts'
import type { RecordedOperation } from '../recording/client-operations.ts'
import type { RunHistory } from '../recording/run-history.ts'

/** Enough for an hour of a class's operations. */
const memoryBytesMax = 40_000_000

export type LinearizabilityVerdict =
  | { readonly type: 'holds' }
  | {
      readonly type: 'violated'
      readonly explanation: Text
      /** The index of the first operation whose result is impossible in every order. */
      readonly unexplainedOperation: number
      /** The indexes of the earlier operations on the same key, in a legal order. */
      readonly linearizedPrefix: readonly number[]
    }
  | { readonly type: 'unknown'; readonly cause: 'memoryLimit' | 'missingOperations' }
  | { readonly type: 'unknown'; readonly cause: 'malformed'; readonly reason: string }

type CheckedHistory = Pick<RunHistory, 'operations' | 'events'> & { readonly hasCheckpoints?: boolean }

export class LinearizabilityCheck {
  /** The operations as of the position. Those that complete later are treated as pending. */
  readonly operations: readonly RecordedOperation[]
  /** The model that supports all of the operations, or null if none does. */
  readonly model: Model | null
  readonly #lacksEarlierOperations: boolean
  #history: OperationHistory | null = null
  readonly #search: Sliced<Verdict<Counterexample>> | null = null
  #verdict: LinearizabilityVerdict | null = null

  constructor({ operations, events, hasCheckpoints }: CheckedHistory, position: number) {
    this.#lacksEarlierOperations = hasCheckpoints === true
    this.operations = operations
      .filter(({ invocation }) => invocation.index < position)
      .map(one => operationAt(one, position))
    this.model = findModelFor(this.operations)
    if (this.model !== null) this.#search = this.#searchOrder(events.slice(0, position), this.model)
  }

  /** Null until the search finishes. */
  get verdict(): LinearizabilityVerdict | null {
    return this.#verdict
  }

  /** Searches for a few milliseconds. Returns false when there is nothing left to do. */
  advance(): boolean {
    if (this.#search === null || this.#verdict !== null) return false
    try {
      const slice = this.#search.next()
      if (slice.done === true) this.#verdict = this.#toVerdict(slice.value)
    } catch (error) {
      if (!(error instanceof MalformedHistoryError)) throw error
      this.#verdict = { type: 'unknown', cause: 'malformed', reason: error.message } // Trace files are untrusted.
    }
    return this.#verdict === null
  }

  *#searchOrder(events: readonly TraceEvent[], model: Model): Sliced<Verdict<Counterexample>> {
    this.#history = yield* historyFromTrace(events, model.name)
    return yield* linearizable(this.#history, model, memoryBytesMax)
  }

  #toVerdict(verdict: Verdict<Counterexample>): LinearizabilityVerdict {
    if (verdict.type === 'holds') return verdict
    if (verdict.type === 'unknown') return { type: 'unknown', cause: 'memoryLimit' }
    // A write from before the recording's window may explain the read.
    if (this.#lacksEarlierOperations) return { type: 'unknown', cause: 'missingOperations' }
    const indexes = new Map(this.#history!.operations.map((operation, index) => [operation, index]))
    const { prefix, inexplicable } = verdict.evidence
    return {
      type: 'violated',
      explanation: verdict.explanation,
      unexplainedOperation: indexes.get(inexplicable)!,
      linearizedPrefix: prefix.map(operation => indexes.get(operation)!),
    }
  }
}

function operationAt(one: RecordedOperation, position: number): RecordedOperation {
  return one.completion === null || one.completion.index < position ? one : { ...one, completion: null }
}

function findModelFor(operations: readonly RecordedOperation[]): Model | null {
  const words = new Set(operations.map(({ operation }) => operation.f))
  if (words.size === 0) return null
  return [...models.values()].find(model => [...words].every(word => Object.hasOwn(model.functions, word))) ?? null
}
