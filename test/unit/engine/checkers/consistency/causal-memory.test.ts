// Tests causal memory on examples from Ahamad et al. 1995 and Bouajjani et al. 2017.

import { describe, expect, test } from 'vitest'
import { causal } from '../../../../../src/engine/checkers/consistency/causal-memory.ts'
import { sequential } from '../../../../../src/engine/checkers/consistency/sequential.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { keyValue } from '../../../../../src/engine/checkers/models/key-value.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { readsAs } from '../../../../support/reads-as.ts'
import { call, type Events, historyOf, info, invoke } from '../history-builder.ts'

const verdict = (...events: Events) => verdictOf(causal(historyOf(...events), casRegister))

describe('causal', () => {
  test('two processes see concurrent writes in different orders, which is not sequentially consistent', () => {
    const history = historyOf(
      [call('a', 'write', 1), call('b', 'write', 2)].flat(),
      [call('c', 'read', 1), call('c', 'read', 2), call('d', 'read', 2), call('d', 'read', 1)].flat(),
    )
    expect(verdictOf(causal(history, casRegister)).type).toBe('holds')
    expect(verdictOf(sequential(history, casRegister)).type).toBe('violated')
  })

  test('a write of unknown outcome is read late', () => {
    const lost = [invoke('a', 'write', 1), info('a', 'write')]
    expect(verdict(lost, call('b', 'read', null), call('b', 'read', 1)).type).toBe('holds')
  })
})

describe('not causal', () => {
  test('an answer is seen before its question', () => {
    const question = [call('a', 'x write', 1), call('b', 'x read', 1), call('b', 'y write', 2)]
    expect(verdict(...question, call('c', 'y read', 2), call('c', 'x read', 1)).type).toBe('holds')
    expect(verdict(...question, call('c', 'y read', 2), call('c', 'x read', null))).toMatchObject({
      type: 'violated',
      evidence: { read: { process: 'c', key: 'x' }, source: null, overwrite: { process: 'a', key: 'x' } },
      explanation: readsAs(
        'line 10: process c read null, the initial value, after line 1 had overwritten it in causal order',
      ),
    })
  })

  test('a process reads a value after seeing it overwritten', () => {
    const reads = [call('c', 'read', 1), call('c', 'read', 2), call('c', 'read', 1)].flat()
    expect(verdict(call('a', 'write', 1), call('b', 'write', 2), reads).type).toBe('violated')
  })

  test('a read returns a value that is written later or never', () => {
    expect(verdict(call('a', 'read', 1)).type).toBe('violated')
    expect(verdict(call('a', 'read', 1), call('a', 'write', 1)).type).toBe('violated')
  })

  test('one process replaces the same value with two CAS operations, the first with an unknown outcome', () => {
    const first = [invoke('a', 'cas', [null, 1]), info('a', 'cas')]
    expect(verdict(first, call('b', 'read', 1)).type).toBe('holds')
    expect(verdict(first, call('b', 'read', 1), call('a', 'cas', [null, 3], true)).type).toBe('violated')
  })

  test('two processes each read the other’s future write', () => {
    const reads = [call('a', 'x read', 1), call('b', 'y read', 2)]
    expect(verdict(...reads, call('b', 'x write', 1), call('a', 'y write', 2))).toMatchObject({
      type: 'violated',
      evidence: { read: { process: 'b', f: 'read', key: 'y' } },
      explanation: readsAs(
        'line 4: 2 was read before it was written: the write on line 7 creates a cycle in the causal order',
      ),
    })
  })
})

describe('unknown', () => {
  test('a read could have seen either of two equal writes', () => {
    expect(verdict(call('a', 'write', 1), call('b', 'write', 1), call('c', 'read', 1))).toEqual({
      type: 'unknown',
      reason: 'line 6: the value was written more than once',
    })
  })

  test('a CAS with an unknown outcome writes the same value as another operation', () => {
    const events = [invoke('a', 'cas', [3, 2]), invoke('b', 'write', 2), call('c', 'read', 2)]
    expect(verdict(...events).type).toBe('unknown')
  })

  test('the history contains an append', () => {
    expect(verdictOf(causal(historyOf(call('a', 'append', 'x')), keyValue)).type).toBe('unknown')
  })

  test('a CAS fails in an otherwise consistent history', () => {
    const failed = call('b', 'cas', [3, 4], false)
    expect(verdict(call('a', 'write', 1), failed).type).toBe('unknown')
    expect(verdict(call('a', 'write', 1), failed, call('a', 'read', null)).type).toBe('violated')
  })
})
