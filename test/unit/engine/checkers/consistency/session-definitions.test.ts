// Compares the session guarantee checkers with the definitions in Terry et al. 1994. On random histories, the reference
// searches for a causally consistent write order that explains the reads.

import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import {
  monotonicReads,
  monotonicWrites,
  readYourWrites,
  writesFollowReads,
} from '../../../../../src/engine/checkers/consistency/session-guarantees.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { call, historyOf, info, invoke } from '../history-builder.ts'

/** A write, whose value is its index, or a read. */
interface Operation {
  readonly process: string
  readonly key: string
  /** The write whose value a read returned; null of a write. */
  readonly source: number | 'initial' | null
  readonly isUnknown: boolean
}

/** The writes that later reads of the session must not miss. */
type RequiredWrites = (index: number, operations: readonly Operation[]) => readonly number[]

const isWrite = ({ source }: Operation) => source === null
const earlierInSession = (index: number, operations: readonly Operation[]) =>
  [...operations.keys()].filter(
    earlier =>
      earlier < index && operations[earlier]!.process === operations[index]!.process && !operations[earlier]!.isUnknown,
  )
const sourceOf = ({ source }: Operation) => (typeof source === 'number' ? [source] : [])

const guarantees = {
  readYourWrites: {
    check: readYourWrites,
    required: (index, operations) => (isWrite(operations[index]!) ? [index] : []),
  },
  monotonicReads: { check: monotonicReads, required: (index, operations) => sourceOf(operations[index]!) },
  monotonicWrites: {
    check: monotonicWrites,
    required: (index, operations) =>
      sourceOf(operations[index]!).flatMap(write =>
        earlierInSession(write, operations).filter(earlier => isWrite(operations[earlier]!)),
      ),
  },
  writesFollowReads: {
    check: writesFollowReads,
    required: (index, operations) =>
      sourceOf(operations[index]!).flatMap(write =>
        earlierInSession(write, operations).flatMap(earlier => sourceOf(operations[earlier]!)),
      ),
  },
} as const satisfies Record<string, { readonly check: typeof readYourWrites; readonly required: RequiredWrites }>

const randomOperations = fc
  .array(
    fc.record({
      process: fc.constantFrom('a', 'b', 'c'),
      key: fc.constantFrom('x', 'y'),
      reads: fc.option(fc.nat(9), { freq: 4 }),
      isUnknown: fc.integer({ min: 0, max: 9 }).map(number => number === 0),
    }),
    { minLength: 14, maxLength: 18 },
  )
  .map(drafts =>
    drafts.map(({ process, key, reads, isUnknown }, index): Operation => {
      const writes = [...drafts.keys()].filter(
        write => write < index && drafts[write]!.key === key && drafts[write]!.reads === null,
      )
      const source = reads === null ? null : (writes[reads % (writes.length + 1)] ?? 'initial')
      return { process, key, source, isUnknown: isUnknown && reads === null }
    }),
  )

describe.each(Object.keys(guarantees) as (keyof typeof guarantees)[])('%s', name => {
  const { check, required } = guarantees[name]

  test('agrees with its definition', () => {
    const found = { holds: 0, violated: 0 }
    fc.assert(
      fc.property(randomOperations, operations => {
        const expected = isKept(operations, required, name === 'monotonicReads') ? 'holds' : 'violated'
        found[expected]++
        expect(verdictOf(check(historyFor(operations), casRegister)).type).toBe(expected)
      }),
      { numRuns: 500 },
    )
    expect(Math.min(found.holds, found.violated)).toBeGreaterThan(5)
  })
})

function historyFor(operations: readonly Operation[]) {
  return historyOf(
    ...operations.map(({ process, key, source, isUnknown }, index) => {
      if (source !== null) return call(process, `${key} read`, source === 'initial' ? null : source)
      const write = `${key} write`
      return isUnknown ? [invoke(process, write, index), info(process, write)] : call(process, write, index)
    }),
  )
}

/**
 * With `isOneOrder`, one order of the writes must explain all reads of a session; otherwise each read may have its own.
 */
function isKept(operations: readonly Operation[], required: RequiredWrites, isOneOrder: boolean): boolean {
  const isBefore = causalOrder(operations)
  return ['a', 'b', 'c'].every(process =>
    ['x', 'y'].every(key => {
      const onKey = [...operations.keys()].filter(index => operations[index]!.key === key)
      const reads = onKey.filter(index => operations[index]!.process === process && !isWrite(operations[index]!))
      const orders = ordersOf(
        onKey.filter(index => isWrite(operations[index]!)),
        isBefore,
      )
      const misses = (order: readonly number[], read: number) => {
        const { source } = operations[read]!
        const due = earlierInSession(read, operations).flatMap(earlier => required(earlier, operations))
        return due.some(write => order.indexOf(write) > (typeof source === 'number' ? order.indexOf(source) : -1))
      }
      if (isOneOrder) return orders.some(order => !reads.some(read => misses(order, read)))
      return reads.every(read => orders.some(order => !misses(order, read)))
    }),
  )
}

function causalOrder(operations: readonly Operation[]): (earlier: number, later: number) => boolean {
  const past = operations.map((one, index) => new Set([...earlierInSession(index, operations), ...sourceOf(one)]))
  for (const all of past) for (const one of [...all]) for (const earlier of past[one]!) all.add(earlier)
  return (earlier, later) => past[later]!.has(earlier)
}

function ordersOf(
  writes: readonly number[],
  isBefore: (earlier: number, later: number) => boolean,
): readonly number[][] {
  if (writes.length === 0) return [[]]
  const first = writes.filter(one => !writes.some(other => isBefore(other, one)))
  return first.flatMap(one => {
    const rest = writes.filter(other => other !== one)
    return ordersOf(rest, isBefore).map(order => [one, ...order])
  })
}
