// Checks that the four session guarantees are independent, using histories that each violate exactly one.

import { describe, expect, test } from 'vitest'
import { causal } from '../../../../../src/engine/checkers/consistency/causal-memory.ts'
import {
  monotonicReads,
  monotonicWrites,
  readYourWrites,
  writesFollowReads,
} from '../../../../../src/engine/checkers/consistency/session-guarantees.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { call, type Events, historyOf, info, invoke } from '../history-builder.ts'

const guarantees = { readYourWrites, monotonicReads, monotonicWrites, writesFollowReads }
const verdict = (guarantee: typeof readYourWrites, ...events: Events) =>
  verdictOf(guarantee(historyOf(...events), casRegister)).type

const violations = {
  readYourWrites: historyOf(call('a', 'x write', 1), call('a', 'x read', null)),
  monotonicReads: historyOf(call('a', 'x write', 1), call('b', 'x read', 1), call('b', 'x read', null)),
  monotonicWrites: historyOf(
    [call('a', 'x write', 1), call('a', 'y write', 2)].flat(),
    [call('b', 'y read', 2), call('b', 'x read', null)].flat(),
  ),
  writesFollowReads: historyOf(
    [call('a', 'x write', 1), call('b', 'x read', 1), call('b', 'y write', 2)].flat(),
    [call('c', 'y read', 2), call('c', 'x read', null)].flat(),
  ),
}

describe.each(Object.keys(violations) as (keyof typeof violations)[])('%s', name => {
  const history = violations[name]

  test('can be violated independently of the others', () => {
    const verdicts = Object.entries(guarantees).map(([each, check]) => [
      each,
      verdictOf(check(history, casRegister)).type,
    ])
    const expected = Object.keys(guarantees).map(each => [each, each === name ? 'violated' : 'holds'])
    expect(verdicts).toEqual(expected)
  })

  test('is implied by causal consistency', () => {
    expect(verdictOf(causal(history, casRegister)).type).toBe('violated')
  })

  test('shows the read, the write that it missed, and the operation that required it', () => {
    const found = verdictOf(guarantees[name](history, casRegister))
    expect(found).toMatchObject({
      evidence: { read: history.operations.at(-1), missed: history.operations[0], because: history.operations.at(-2) },
    })
  })
})

describe('a session', () => {
  test('may have missed a write in a failed compare-and-set, whose observed value is unknown', () => {
    expect(verdict(readYourWrites, call('a', 'write', 1), call('a', 'cas', [1, 2], false))).toBe('unknown')
  })

  test('may miss its own write if the outcome is unknown', () => {
    const lost = [invoke('a', 'write', 1), info('a', 'write')]
    expect(verdict(readYourWrites, lost, call('a', 'read', null), call('b', 'read', 1))).toBe('holds')
  })

  test('may write before its earlier write of unknown outcome takes effect', () => {
    const lost = [invoke('a', 'x write', 1), info('a', 'x write'), call('a', 'y write', 2)].flat()
    const reads = [call('b', 'x read', 1), call('c', 'y read', 2), call('c', 'x read', null)].flat()
    expect(verdict(monotonicWrites, lost, reads)).toBe('holds')
  })

  test('must read the latest of its own writes, or a later one', () => {
    const own = [call('a', 'write', 1), call('a', 'write', 2)].flat()
    expect(verdict(readYourWrites, own, call('a', 'read', 1))).toBe('violated')
    expect(verdict(readYourWrites, own, call('b', 'write', 3), call('a', 'read', 3))).toBe('holds')
  })

  test('must not return to the first of two concurrent writes', () => {
    const reads = [call('c', 'read', 1), call('c', 'read', 2), call('c', 'read', 1)].flat()
    const events = [call('a', 'write', 1), call('b', 'write', 2), reads]
    expect(verdict(monotonicReads, ...events)).toBe('violated')
    expect(verdict(monotonicWrites, ...events)).toBe('holds')
  })

  test('gets no verdict if it reads a value that was never written', () => {
    expect(verdict(monotonicReads, call('a', 'read', 9))).toBe('unknown')
  })
})
