// Tests of the history parser and serializer in the EDN format of Jepsen.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { historyTextValueLengthMax } from '../../../../../src/engine/trace/operation-history/field-validation.ts'
import { historyEventsOf, pairHistoryEvents } from '../../../../../src/engine/trace/operation-history/history.ts'
import { MalformedHistoryError } from '../../../../../src/engine/trace/operation-history/malformed-error.ts'
import { parseHistory, serializeHistory } from '../../../../../src/engine/trace/operation-history/serialization.ts'

const read = [
  { process: 0, type: 'invoke', f: 'read', value: null },
  { process: 0, type: 'ok', f: 'read', value: 3 },
]

describe('the parser reads', () => {
  test.each([
    ['one map per line', '{:process 0, :type :invoke, :f :read, :value nil}\n{:process 0 :type :ok :f :read :value 3}'],
    ['a vector', '[{:process 0 :type :invoke :f :read :value nil}\n {:process 0 :type :ok :f :read :value 3}]'],
    [
      'records with more fields than a history needs',
      '#jepsen.history.Op{:index 0, :time 17N, :type :invoke, :process 0, :f :read, :value nil, :error [:a "b\\n" \\c]}\n' +
        '#jepsen.history.Op{:index 1, :time 2.5M, :type :ok, :process 0, :f :read, :value 3}',
    ],
    [
      'a list with metadata and trailing discarded forms',
      '^{:made "by hand"} ({:process 0 :type #_ :ok :invoke :f :read} {:process 0 :type :ok :f :read :value 3} #_ #_ 1 2)',
    ],
    [
      'maps with nested maps, sets, times and infinities that a history does not need',
      '{,:process 0, :type :invoke, :f :read, :time #inst "2020-01-01", :debug {:seen #{1 2}, :by {:node "n1"}}}\n' +
        '{:process 0, :type :ok, :f :read, :value 3, :latency ##Inf}',
    ],
    [
      'comments and discarded forms',
      '; a run\n{:process 0 :type :invoke :f :read :value nil #_ :was #_ 9}\n{:process 0 :type :ok :f :read :value 3}',
    ],
    [
      'operations interleaved with nemesis events',
      '{:process :nemesis :type :info :f :start :value {:cut #{"n1" "n2"}}}\n' +
        '{:process 0 :type :invoke :f :read :value nil}\n' +
        '{:process :nemesis :type :info :f :start :value :done}\n' +
        '{:process 0 :type :ok :f :read :value 3}',
    ],
  ])('%s', (_, text) => {
    expect(historyEventsOf(parseHistory(text))).toEqual(read)
  })

  test('millions of comments and escapes without recursion', () => {
    const count = 3_000_000
    expect(parseHistory('; nothing\n'.repeat(count)).operations).toEqual([])
    const long = `{:process 0 :type :invoke :f :write :value "${'\\n'.repeat(count)}"}`
    expect(() => parseHistory(`${';\n'.repeat(count)}${long}`)).toThrow(
      `line ${count + 1}: value: expected at most ${historyTextValueLengthMax} characters, got ${count}`,
    )
  })

  test.each([
    ['a vector', '[', ']'],
    ['a vector with metadata', '^{:seeds [1]} [', ']'],
    ['a vector with a tag', '#jepsen/history [', ']\n#_ [hidden]'],
  ])('each map’s line number, even inside %s', (_name, start, end) => {
    const text = `${start}\n{:process 0 :type :invoke\n :f :read}\n{:process 0 :type :ok :f :read :value 3}${end}`
    const [operation] = parseHistory(text).operations
    expect(operation).toMatchObject({
      invokedAt: { position: 0, line: 2 },
      completion: { at: { position: 1, line: 4 } },
    })
  })

  test('independent keys from the values, if every event has one', () => {
    const text =
      '{:process 0 :type :invoke :f :read :value [7 nil]}\n{:process 0 :type :ok :f :read :value [7 3]}\n' +
      '{:process 0 :type :invoke :f :cas :value [7 [3 4]]}'
    expect(historyEventsOf(parseHistory(text))).toEqual([
      ...read.map(event => ({ ...event, key: 7 })),
      { process: 0, type: 'invoke', f: 'cas', key: 7, value: [3, 4] },
    ])
  })

  test('independent keys from tagged entries', () => {
    const text = '{:process 0 :type :invoke :f :write :value #jepsen.independent.MapEntry [7 "\\u00e9"]}'
    expect(historyEventsOf(parseHistory(text))).toEqual([
      { process: 0, type: 'invoke', f: 'write', key: 7, value: 'é' },
    ])
  })

  test('a character as text', () => {
    const text = '[{:process 0 :type :invoke :f :write :value [\\a \\u00e9 \\space]}]'
    expect(parseHistory(text).operations[0]!.value).toEqual(['a', 'é', ' '])
  })

  test('a keyless CAS as its expected and new values', () => {
    const text = '{:process 0 :type :invoke :f :cas :value [3 4]}'
    expect(historyEventsOf(parseHistory(text))).toEqual([{ process: 0, type: 'invoke', f: 'cas', value: [3, 4] }])
  })
})

describe('reports the line and field of malformed EDN', () => {
  test.each([
    ['[{:process 0', 'line 1: event: expected }, got "the end"'],
    ['\n{:process 0 :type :invoke :f}', 'line 2: event: expected a value for every key of the map'],
    ['{:process 0 :type :begin :f :read}', 'line 1: type: expected invoke, ok, fail, info, got "begin"'],
    ['{:process 0 :type :ok :f :read :value 3}', 'line 1: process: expected an invocation by process 0 before its ok'],
    ['{:process 0 :type :invoke :f :write :value {:a 1}}', 'line 1: value: expected null, true, false, a number'],
    ['[1]', 'line 1: event: expected a map, got 1'],
    ['[{:process 0 :type :invoke :f :write :value "a}]', 'line 1: event: expected a closing quote'],
    ['[}', 'line 1: event: expected a form, got "}"'],
    ['{:process 0 :process 1}', 'line 1: process: expected no duplicate keys'],
    ['{:process 0 :type :invoke :f :write :value ##NaN}', 'line 1: value: expected a finite number, got "NaN"'],
    ['{:process 0 :type :invoke :f :write :value 1/2}', 'line 1: event: expected a number, got "1/2"'],
    ['{:process 0 :type :invoke :f :write :value #{{} {}}}', 'line 1: value: expected null, true, false, a number'],
    ['#_'.repeat(100_000), 'line 1: event: expected at most 32 nested forms'],
    ['{:process 0 :type :invoke :f :read}}', 'line 1: event: expected a form, got "}"'],
    [`${'['.repeat(100)}`, 'line 1: event: expected at most 32 nested forms'],
  ])('%s', (text, message) => {
    expect(() => parseHistory(text)).toThrow(MalformedHistoryError)
    expect(() => parseHistory(text)).toThrow(message)
  })
})

test('a cas that did not match is written as :fail, as Jepsen does', () => {
  const event = { process: 0, f: 'cas', value: [1, 2] } as const
  const events = [
    { ...event, type: 'invoke' },
    { ...event, type: 'ok', result: false },
  ] as const
  const text = serializeHistory(pairHistoryEvents(events, { model: null }), 'jepsen')
  expect(text).toBe(
    '{:process 0, :type :invoke, :f :cas, :value [1 2]}\n{:process 0, :type :fail, :f :cas, :value [1 2]}\n',
  )
})

test('in a keyed history, a timeout without a value inherits its invocation’s key, but a result needs its own', () => {
  const invocation = '{:process 0 :type :invoke :f :write :value [:a 1]}\n'
  const timeout = '{:process 0 :type :info :f :write :error :timeout}'
  expect(historyEventsOf(parseHistory(invocation + timeout))).toMatchObject(Array(2).fill({ key: 'a', value: 1 }))
  expect(() => parseHistory(`${invocation}{:process 0 :type :ok :f :write :value 1}`)).toThrow(
    'line 2: value: expected a key and a value',
  )
})
