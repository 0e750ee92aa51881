// Checks that each model accepts its object's legal behavior and rejects malformed histories.

import { describe, expect, test } from 'vitest'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { keyValue } from '../../../../../src/engine/checkers/models/key-value.ts'
import type { Model } from '../../../../../src/engine/checkers/models/model.ts'
import { mutex } from '../../../../../src/engine/checkers/models/mutex.ts'
import { queue } from '../../../../../src/engine/checkers/models/queue.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import type { OperationHistory } from '../../../../../src/engine/trace/operation-history/history.ts'
import { parseJsonLinesHistory } from '../../../../../src/engine/trace/operation-history/json-lines-format.ts'
import { MalformedHistoryError } from '../../../../../src/engine/trace/operation-history/malformed-error.ts'
import { call, type Events, historyOf, info, invoke, ok } from '../history-builder.ts'

const judge = (history: OperationHistory, model: Model) => verdictOf(linearizable(history, model)).type
const verdictBy =
  (model: Model) =>
  (...events: Events) =>
    judge(historyOf(...events), model)

describe('cas-register', () => {
  test('treats a null read as unrecorded if there is an initial value', () => {
    const history = historyOf(call('a', 'read', null))
    expect(judge({ ...history, initial: 0 }, casRegister)).toBe('holds')
    expect(judge({ ...history, initial: null }, casRegister)).toBe('holds')
    expect(judge(historyOf(call('a', 'write', 1), call('a', 'read', null)), casRegister)).toBe('violated')
  })
})

describe('key-value', () => {
  const verdict = verdictBy(keyValue)

  test('an unwritten key holds the empty string', () => {
    expect(verdict(call('a', 'x get', ''))).toBe('holds')
    expect(verdict(call('a', 'x get', null))).toBe('violated')
  })

  test('all reads agree on the order of appends', () => {
    const both = [invoke('a', 'append', '1'), invoke('b', 'append', '2'), ok('a', 'append'), ok('b', 'append')]
    expect(verdict(both, call('c', 'get', '21'))).toBe('holds')
    expect(verdict(both, call('c', 'get', '21'), call('c', 'get', '12'))).toBe('violated')
    expect(verdict(both, call('c', 'get', '1'))).toBe('violated')
  })

  test('an append of unknown outcome may have happened, though no read shows it', () => {
    const lost = [call('a', 'put', 'p'), invoke('b', 'append', 'q'), info('b', 'append')].flat()
    expect(verdict(lost, call('a', 'cas', ['p', 'r'], false))).toBe('holds')
    expect(verdict(lost, call('a', 'get', 'p'), call('a', 'append', 's'), call('a', 'get', 'pqs'))).toBe('holds')
    expect(verdict(lost, call('a', 'get', 'pq'), call('a', 'get', 'p'))).toBe('violated')
  })
})

describe('mutex', () => {
  const verdict = verdictBy(mutex)

  test('one process holds it at a time', () => {
    expect(verdict(call('a', 'acquire', null), call('a', 'release', null), call('b', 'acquire', null))).toBe('holds')
    expect(verdict(call('a', 'acquire', null), call('b', 'acquire', null))).toBe('violated')
  })

  test('starts unlocked unless the header says otherwise', () => {
    const history = historyOf(call('a', 'release', null))
    expect(judge(history, mutex)).toBe('violated')
    expect(judge({ ...history, initial: 'held' }, mutex)).toBe('holds')
  })

  test('the value of an event may be left out', () => {
    const lines = ['invoke', 'ok'].map(type => `{"process":1,"type":"${type}","f":"acquire"}`)
    expect(judge(parseJsonLinesHistory(lines.join('\n')), mutex)).toBe('holds')
  })

  test('a release of unknown outcome may have happened', () => {
    const lost = [call('a', 'acquire', null), invoke('a', 'release'), info('a', 'release')].flat()
    expect(verdict(lost, call('b', 'acquire', null))).toBe('holds')
    expect(verdict(lost, call('b', 'acquire', null), call('c', 'acquire', null))).toBe('violated')
  })
})

describe('queue', () => {
  const verdict = verdictBy(queue)
  const filled = [call('a', 'enqueue', 1), call('a', 'enqueue', 2)].flat()

  test('first in, first out', () => {
    expect(verdict(filled, call('b', 'dequeue', 1), call('b', 'dequeue', 2), call('b', 'dequeue', null))).toBe('holds')
    expect(verdict(filled, call('b', 'dequeue', 2))).toBe('violated')
    expect(verdict(filled, call('b', 'dequeue', null))).toBe('violated')
  })

  test('a dequeue of unknown outcome may have removed an element', () => {
    expect(verdict(filled, invoke('c', 'dequeue'), call('b', 'dequeue', 2))).toBe('holds')
    expect(verdict(filled, call('b', 'dequeue', 2), invoke('c', 'dequeue'))).toBe('violated')
  })

  test('may have initial elements', () => {
    const history = historyOf(call('a', 'dequeue', 2), call('a', 'dequeue', 1))
    expect(judge({ ...history, initial: [2, 1] }, queue)).toBe('holds')
    expect(judge({ ...history, initial: [1, 2] }, queue)).toBe('violated')
  })
})

describe('reports the line and field where a history does not fit the model', () => {
  test.each([
    [
      casRegister,
      historyOf(call('a', 'get', 1)),
      'line 1: f: expected read or write or cas for cas-register, got "get"',
    ],
    [casRegister, historyOf(call('a', 'cas', 3)), 'line 1: value: expected [expected, new] for cas, got 3'],
    [casRegister, historyOf(call('a', 'cas', [1])), 'line 1: value: expected [expected, new] for cas, got [1]'],
    [keyValue, historyOf(call('a', 'append', 3)), 'line 1: value: expected text for append, got 3'],
    [mutex, historyOf(call('a', 'acquire', 1)), 'line 1: value: expected null for acquire, got 1'],
    [queue, historyOf(call('a', 'enqueue', null)), 'line 1: value: expected a value for enqueue, got null'],
    [
      casRegister,
      historyOf(invoke('a', 'write', 1), ok('a', 'write', 2)),
      'line 2: value: expected 1, as invoked, got 2',
    ],
  ])('%#', (model: Model, history, message) => {
    expect(() => judge(history, model)).toThrow(MalformedHistoryError)
    expect(() => judge(history, model)).toThrow(message)
  })

  const write = '{"process":1,"type":"invoke","f":"write"}'
  const dequeue = '{"process":1,"type":"invoke","f":"dequeue"}\n{"process":1,"type":"ok","f":"dequeue"}'
  test.each([
    [casRegister, write, 'line 1: value: expected a value for write, got nothing'],
    [casRegister, write.replace('write', 'cas'), 'line 1: value: expected a value for cas, got nothing'],
    [queue, dequeue, 'line 2: value: expected the result of dequeue, got nothing'],
    [queue, `\n{"history":1,"initial":3}\n${dequeue}`, 'line 2: initial: expected a list for queue, got 3'],
    [mutex, '{"history":1,"initial":0}', 'line 1: initial: expected free or held for mutex, got 0'],
  ])('%$, in a file', (model: Model, text, message) => {
    expect(() => judge(parseJsonLinesHistory(text), model)).toThrow(message)
  })
})
