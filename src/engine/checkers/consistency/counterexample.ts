// Explains why a history has no legal order, both as structured evidence and as a sentence.

import { msg, type Text } from '../../core/text.ts'
import type { HistoryKey, HistoryOperation } from '../../trace/operation-history/history.ts'
import type { Model } from '../models/model.ts'
import type { LongestPrefix } from '../search/legal-order.ts'
import type { Violated } from '../verdict.ts'

export interface Counterexample {
  readonly key: HistoryKey | null
  /** A legal order of every operation that returned before `inexplicable`, possibly with some concurrent ones. */
  readonly prefix: readonly HistoryOperation[]
  /** The earliest completed operation whose result is impossible in every legal order. */
  readonly inexplicable: HistoryOperation
  /** Describes the object's state after the prefix, such as `the register holds 3`. */
  readonly state: string | Text
}

export function counterexample({ prefix, next, state }: LongestPrefix, { describe }: Model): Violated<Counterexample> {
  const { key, operation, call } = next
  const { process, invokedAt, completion } = operation
  const held = describe.state(state)
  const values = {
    call: describe.call(call),
    process,
    from: invokedAt.line,
    to: completion.at!.line,
    count: prefix.length,
    held,
  }
  return {
    type: 'violated',
    evidence: { key, prefix: prefix.map(one => one.operation), inexplicable: operation, state: held },
    explanation:
      key === null
        ? msg(
            '{call} by process {process} (lines {from} to {to}) does not fit any legal order: after {count, plural, one {# operation} other {# operations}}, {held}',
            values,
          )
        : msg(
            '{call} by process {process} on key {key} (lines {from} to {to}) does not fit any legal order: after {count, plural, one {# operation} other {# operations}}, {held}',
            { ...values, key: JSON.stringify(key) },
          ),
  }
}
