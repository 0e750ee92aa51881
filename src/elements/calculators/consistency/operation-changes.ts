// Implements the edits that a user can make to a history: moving an operation, resizing it and changing what it
// returns.

import type { ReadOrWrite } from './consistency-models.ts'
import { type TimedOperation, timeMax } from './timed-operation.ts'

/** Moves an operation in time, stopping before it would overlap another operation of the same client. */
export function moved<Operation extends TimedOperation>(
  operations: readonly Operation[],
  index: number,
  by: number,
): readonly Operation[] {
  const { start, end } = operations[index]!
  const [earliest, latest] = roomOf(operations, index)
  const distance = Math.min(latest - end, Math.max(earliest - start, by))
  return operations.with(index, { ...operations[index]!, start: start + distance, end: end + distance })
}

export function resized<Operation extends TimedOperation>(
  operations: readonly Operation[],
  index: number,
  by: number,
): readonly Operation[] {
  const { start, end } = operations[index]!
  return operations.with(index, {
    ...operations[index]!,
    end: Math.min(roomOf(operations, index)[1], Math.max(start + 1, end + by)),
  })
}

/** Cycles a read through the values that its register has held. Writes are left unchanged. */
export function withNextValue(operations: readonly ReadOrWrite[], index: number): readonly ReadOrWrite[] {
  const { type, key, value } = operations[index]!
  if (type === 'write') return operations
  const written = operations.filter(other => other.type === 'write' && other.key === key).map(({ value }) => value)
  const values = [0, ...written.toSorted((a, b) => a - b)]
  return operations.with(index, { ...operations[index]!, value: values[(values.indexOf(value) + 1) % values.length]! })
}

/** The interval that an operation can occupy, given that a client runs one operation at a time. */
function roomOf(operations: readonly TimedOperation[], index: number): readonly [earliest: number, latest: number] {
  const { client, start } = operations[index]!
  const others = operations.filter(other => other.client === client)
  const before = others.filter(other => other.start < start).map(({ end }) => end + 1)
  const after = others.filter(other => other.start > start).map(({ start }) => start - 1)
  return [Math.max(0, ...before), Math.min(timeMax, ...after)]
}
