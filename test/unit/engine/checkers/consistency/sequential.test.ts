// Tests sequential consistency on examples from the literature.

import { expect, test } from 'vitest'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import { sequential } from '../../../../../src/engine/checkers/consistency/sequential.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { readsAs } from '../../../../support/reads-as.ts'
import { call, type Events, historyOf, info, invoke } from '../history-builder.ts'

const verdict = (...events: Events) => verdictOf(sequential(historyOf(...events), casRegister)).type

test('a stale read by another process is sequentially consistent, though not linearizable', () => {
  const stale = historyOf(call('a', 'write', 1), call('b', 'read', null), call('b', 'read', 1))
  expect(verdictOf(sequential(stale, casRegister)).type).toBe('holds')
  expect(verdictOf(linearizable(stale, casRegister)).type).toBe('violated')
})

test('a process that does not read its own write is not sequentially consistent', () => {
  const history = historyOf(call('a', 'write', 1), call('a', 'read', null))
  expect(verdictOf(sequential(history, casRegister))).toMatchObject({
    type: 'violated',
    evidence: { inexplicable: history.operations[1], state: readsAs('the register holds 1') },
  })
})

test('all processes see two writes in the same order', () => {
  const events = [call('a', 'write', 1), call('b', 'write', 2), call('c', 'read', 1), call('c', 'read', 2)]
  expect(verdict(...events, call('d', 'read', 2), call('d', 'read', 1))).toBe('violated')
  expect(verdict(...events, call('d', 'read', 1), call('d', 'read', 2))).toBe('holds')
})

test('sequential consistency is not composable: store buffering passes per key but fails overall', () => {
  const first = [call('a', 'x write', 1), call('a', 'y read', null)]
  const second = [call('b', 'y write', 1), call('b', 'x read', null)]
  const on = (key: string) => [...first, ...second].filter(([invocation]) => invocation!.key === key)
  expect(verdict(...on('x'))).toBe('holds')
  expect(verdict(...on('y'))).toBe('holds')
  expect(verdict(...first, ...second)).toBe('violated')
})

test('an operation with an unknown outcome follows its process’s earlier operations, but need not precede later ones', () => {
  const lost = [call('a', 'read', null), invoke('a', 'write', 1), info('a', 'write')]
  expect(verdict(...lost, call('b', 'read', 1))).toBe('holds')
  expect(verdict(...lost, call('a', 'read', null), call('a', 'read', 1))).toBe('holds')
})
