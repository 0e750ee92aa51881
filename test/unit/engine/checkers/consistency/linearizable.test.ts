// Tests the linearizability checker's verdicts, counterexamples and limits on small histories.

import { describe, expect, test } from 'vitest'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { keyValue } from '../../../../../src/engine/checkers/models/key-value.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { readsAs } from '../../../../support/reads-as.ts'
import { call, type Events, fail, historyOf, info, invoke, ok } from '../history-builder.ts'

const verdict = (...events: Events) => verdictOf(linearizable(historyOf(...events), casRegister)).type

describe('linearizable', () => {
  test('an empty history', () => {
    expect(verdict()).toBe('holds')
  })

  test('a read that overlaps a write returns the old value or the new one', () => {
    const overlapped = (value: number | null) =>
      verdict(invoke('a', 'write', 1), invoke('b', 'read'), ok('b', 'read', value), ok('a', 'write', 1))
    expect(overlapped(null)).toBe('holds')
    expect(overlapped(1)).toBe('holds')
    expect(overlapped(2)).toBe('violated')
  })

  test('a cas fails only if the register does not hold the expected value', () => {
    expect(verdict(call('a', 'write', 1), call('b', 'cas', [2, 3], false), call('a', 'read', 1))).toBe('holds')
    expect(verdict(call('a', 'write', 1), call('b', 'cas', [1, 3], false), call('a', 'read', 1))).toBe('violated')
  })

  test('each key is an independent register', () => {
    expect(verdict(call('a', 'x write', 1), call('a', 'y read', null), call('a', 'x read', 1))).toBe('holds')
  })

  test('a write that failed did not happen', () => {
    const failed = [invoke('a', 'write', 1), fail('a', 'write')]
    expect(verdict(failed, call('b', 'read', null))).toBe('holds')
    expect(verdict(failed, call('b', 'read', 1))).toBe('violated')
  })
})

describe('not linearizable', () => {
  test('a read returns a value that was overwritten before it began', () => {
    expect(verdict(call('a', 'write', 1), call('a', 'write', 2), call('b', 'read', 1))).toBe('violated')
  })

  test('a read returns the old value after another read saw the new one', () => {
    const writes = [invoke('a', 'write', 1), invoke('b', 'write', 2)]
    const reads = [call('c', 'read', 1), call('c', 'read', 2), call('c', 'read', 1)].flat()
    expect(verdict(writes, reads, ok('a', 'write', 1), ok('b', 'write', 2))).toBe('violated')
  })
})

describe('an operation of unknown outcome', () => {
  const lost = [invoke('a', 'write', 1), info('a', 'write')]

  test('may take effect long after its process gave up, but only once', () => {
    expect(verdict(lost, call('b', 'write', 2), call('b', 'read', 2), call('b', 'read', 1))).toBe('holds')
    expect(verdict(lost, call('b', 'read', 1), call('b', 'write', 2), call('b', 'read', 1))).toBe('violated')
  })

  test('may never take effect', () => {
    expect(verdict(lost, call('b', 'read', null))).toBe('holds')
    expect(verdict(invoke('a', 'write', 1), call('b', 'read', null))).toBe('holds')
  })

  test('does not take effect before its invocation', () => {
    expect(verdict(call('b', 'read', 1), invoke('a', 'write', 1))).toBe('violated')
  })

  test('may depend on others of unknown outcome', () => {
    const lost = [invoke('a', 'write', 1), invoke('b', 'cas', [1, 2]), invoke('c', 'cas', [2, 3])]
    expect(verdict(lost, call('d', 'read', 3))).toBe('holds')
    expect(verdict(lost, call('d', 'read', 3), call('d', 'read', 2))).toBe('violated')
  })

  test('may take effect after later operations of its process', () => {
    expect(verdict(lost, call('a', 'read', null), call('a', 'read', 1))).toBe('holds')
  })
})

describe('the counterexample', () => {
  const history = historyOf(call('a', 'x write', 1), call('a', 'x write', 2), call('b', 'x read', 1))
  const found = verdictOf(linearizable(history, casRegister))

  test('contains the longest linearizable prefix, its state and the next operation', () => {
    const [first, second, inexplicable] = history.operations
    const state = 'the register holds 2'
    expect(found).toMatchObject({
      type: 'violated',
      evidence: { key: 'x', prefix: [first, second], inexplicable, state: readsAs(state) },
    })
  })

  test('comes with an explanation', () => {
    const operation = 'read 1 by process b on key "x" (lines 5 to 6)'
    const explanation = `${operation} does not fit any legal order: after 2 operations, the register holds 2`
    expect(found).toMatchObject({ explanation: readsAs(explanation) })
  })
})

describe('limits', () => {
  /** Concurrent appends, of which no read shows the order: 16 factorial orders, and none explains the last read. */
  const appends = Array.from({ length: 16 }, (_, index) => String.fromCharCode(97 + index))
  const hard = [
    appends.map(letter => invoke(letter, 'x append', letter)),
    appends.map(letter => ok(letter, 'x append', letter)),
    call('r', 'x get', 'z'),
  ].flat(2)

  test('the time limit ends the search between two slices', () => {
    let slices = 0
    const found = verdictOf(linearizable(historyOf(hard), keyValue), () => ++slices === 3)
    expect(found).toEqual({ type: 'unknown', reason: 'the time limit was reached' })
    expect(slices).toBe(3)
  })

  test('the memory limit ends the search', () => {
    const found = verdictOf(linearizable(historyOf(hard), keyValue, 1_000_000))
    expect(found).toEqual({ type: 'unknown', reason: 'the memory limit was reached on 1 of 1 objects' })
  })

  test('an intractable object does not hide another object’s counterexample', () => {
    const violated = call('r', 'y get', 'never written')
    expect(verdictOf(linearizable(historyOf(hard, violated), keyValue, 1_000_000)).type).toBe('violated')
  })
})

test('a concurrent write that restores a value can mask another write', () => {
  const begun = [invoke('a', 'append', 'a'), invoke('b', 'put', 'b'), invoke('c', 'put', ''), ok('a', 'append', 'a')]
  const history = historyOf(begun, ok('b', 'put', 'b'), call('b', 'get', 'a'))
  expect(verdictOf(linearizable(history, keyValue))).toEqual({ type: 'holds' })
})
