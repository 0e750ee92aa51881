// Checks that client operations of a trace become a history for the checkers and for Jepsen. The tests use hand-written
// events.

import { expect, test } from 'vitest'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { resultOf, verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import type { Outcome } from '../../../../../src/engine/core/request-outcome.ts'
import type { ClientOperation, TraceEvent } from '../../../../../src/engine/trace/event.ts'
import {
  historyFromTrace,
  withNumberedProcesses,
} from '../../../../../src/engine/trace/operation-history/from-trace.ts'
import { parseHistory, serializeHistory } from '../../../../../src/engine/trace/operation-history/serialization.ts'

const begun = (client: string, operation: ClientOperation): TraceEvent =>
  ({ type: 'invoked', client, operation, index: 0, atMs: 0, cause: null }) as TraceEvent
const ended = (client: string, operation: ClientOperation, outcome: Outcome): TraceEvent =>
  ({ type: 'completed', client, operation, outcome, index: 0, atMs: 0, cause: null }) as TraceEvent

const write: ClientOperation = { f: 'write', key: 'x', value: 1 }
const read: ClientOperation = { f: 'read', key: 'x', value: null }
const cas: ClientOperation = { f: 'cas', key: 'x', value: [1, 2] }
const events = [
  begun('c1', write),
  begun('c2', read),
  ended('c1', write, { type: 'answered', response: { version: 4 } }),
  ended('c2', read, { type: 'answered', response: 3 }),
  begun('c1', cas),
  ended('c1', cas, { type: 'answered', response: false }),
  begun('c2', write),
  ended('c2', write, { type: 'refused', reason: 'no leader' }),
  begun('c3', write),
  ended('c3', write, { type: 'unknown', reason: 'no answer in time' }),
]

test('outcomes become ok, fail and info, and a cas that did not match has result false', () => {
  expect(resultOf(historyFromTrace(events, 'cas-register')).operations).toMatchObject([
    { process: 'c1', f: 'write', key: 'x', value: 1, completion: { type: 'ok', value: 1 } },
    { process: 'c2', f: 'read', value: null, completion: { type: 'ok', value: 3 } },
    { process: 'c1', f: 'cas', value: [1, 2], completion: { type: 'ok', result: false } },
    { process: 'c2', f: 'write', completion: { type: 'fail' } },
    { process: 'c3', f: 'write', completion: { type: 'unknown' } },
  ])
})

test('the result of a transaction replaces its argument', () => {
  const transaction = { f: 'txn', value: [['r', 'x', null]] }
  const result = [['r', 'x', [1, 2]]]
  const run = [begun('c1', transaction), ended('c1', transaction, { type: 'answered', response: result })]
  expect(resultOf(historyFromTrace(run, 'list-append')).operations).toMatchObject([
    { value: transaction.value, completion: { type: 'ok', value: result } },
  ])
})

test('preserves the content and equality of set, map and byte responses', () => {
  const completionWith = (response: unknown) =>
    resultOf(historyFromTrace([begun('c1', read), ended('c1', read, { type: 'answered', response })])).operations[0]!
      .completion
  expect(completionWith(new Set(['b', 'a']))).toMatchObject({ value: ['a', 'b'] })
  expect(
    completionWith(
      new Map([
        ['y', new Set([2, 1])],
        ['x', new Set()],
      ]),
    ),
  ).toMatchObject({
    value: [
      ['x', []],
      ['y', [1, 2]],
    ],
  })
  expect(completionWith(new Uint8Array([0, 255]))).toMatchObject({ value: '{"$bytes":"00ff"}' })
})

test('a client continues as a new process after an unknown outcome', () => {
  const run = [
    begun('c1', write),
    begun('c2', write),
    ended('c1', write, { type: 'unknown', reason: 'no answer in time' }),
    begun('c1', read),
    ended('c1', read, { type: 'answered', response: 1 }),
    begun('c1', read),
  ]
  const { operations } = withNumberedProcesses(resultOf(historyFromTrace(run)))
  expect(operations.map(({ process }) => process)).toEqual([0, 1, 2, 2])
})

test.each(['jepsen', 'json-lines'] as const)(
  'a history exported as %s with numbered processes can be parsed and checked',
  format => {
    const text = serializeHistory(withNumberedProcesses(resultOf(historyFromTrace(events, 'cas-register'))), format)
    const history = parseHistory(text)
    expect(history.operations.map(({ f, key }) => [f, key])).toEqual(
      resultOf(historyFromTrace(events)).operations.map(({ f, key }) => [f, key]),
    )
    expect(history.operations.map(({ process }) => process)).toEqual([0, 1, 0, 1, 2])
    expect(verdictOf(linearizable(history, casRegister)).type).toBe('violated')
  },
)
