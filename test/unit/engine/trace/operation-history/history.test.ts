// Tests of the history parser and serializer in the JSON Lines format.

import { describe, expect, test } from 'vitest'
import { historyTextValueLengthMax } from '../../../../../src/engine/trace/operation-history/field-validation.ts'
import {
  type HistoryEvent,
  historyEventsMax,
  historyEventsOf,
  type OperationHistory,
  pairHistoryEvents,
} from '../../../../../src/engine/trace/operation-history/history.ts'
import { historyLineLengthMax } from '../../../../../src/engine/trace/operation-history/json-lines-format.ts'
import { MalformedHistoryError } from '../../../../../src/engine/trace/operation-history/malformed-error.ts'
import { parseHistory, serializeHistory } from '../../../../../src/engine/trace/operation-history/serialization.ts'

const header = '{"history":1,"model":"cas-register","initial":0}'
const lines = (...events: readonly string[]) => [header, ...events].join('\n')
const deep = '['.repeat(100_000) + ']'.repeat(100_000)
const invoked = '{"process":3,"type":"invoke","f":"cas","value":[0,2]}'

describe('JSON Lines', () => {
  test('pairs each invocation with its completion and records their lines', () => {
    const text = lines(invoked, '', '{"process":3,"type":"ok","f":"cas","value":[0,2],"result":false}')
    expect(parseHistory(text)).toEqual({
      line: 1,
      model: 'cas-register',
      initial: 0,
      operations: [
        {
          process: 3,
          f: 'cas',
          key: null,
          value: [0, 2],
          invokedAt: { position: 0, line: 2 },
          completion: { type: 'ok', at: { position: 1, line: 4 }, value: [0, 2], result: false },
        },
      ],
    })
  })

  test('info and a missing completion both mean an unknown outcome', () => {
    const text = lines(invoked, '{"process":3,"type":"info","f":"cas","value":null}', invoked)
    const endings = parseHistory(text).operations.map(({ completion }) => completion)
    expect(endings).toEqual([
      { type: 'unknown', at: { position: 1, line: 3 } },
      { type: 'unknown', at: null },
    ])
  })

  test('the header is optional', () => {
    expect(parseHistory(invoked)).toMatchObject({ model: null, operations: [{ f: 'cas' }] })
  })

  test('accepts CRLF line endings and a byte order mark', () => {
    expect(parseHistory(`\ufeff${header}\r\n${invoked}\r\n`)).toEqual(parseHistory(lines(invoked)))
  })

  test('does not mistake a field name inside a value for an event field', () => {
    const value = '["process", "\\"process\\":1", "type"]'
    expect(parseHistory(invoked.replace('[0,2]', value)).operations[0]!.value).toEqual(JSON.parse(value))
  })

  test('unknown fields are ignored', () => {
    expect(parseHistory(lines(invoked.replace('}', ',"time":17,"node":"n1"}'))).operations).toHaveLength(1)
  })
})

describe('reports the line and field of a malformed history', () => {
  const completed = '{"process":3,"type":"ok","f":"cas","value":[0,2]}'
  test.each([
    ['{"process":3,', 'line 2: event: expected a JSON object, got "{\\"process\\":3,"'],
    ['[1,2]', 'line 2: event: expected a JSON object, got [1,2]'],
    ['{"type":"invoke","f":"read"}', 'line 2: process: expected a whole number or text, got nothing'],
    ['{"process":1.5,"type":"invoke","f":"read"}', 'line 2: process: expected a whole number or text, got 1.5'],
    ['{"process":1,"f":"read"}', 'line 2: type: expected invoke, ok, fail, info, got nothing'],
    ['{"process":1,"type":"done","f":"read"}', 'line 2: type: expected invoke, ok, fail, info, got "done"'],
    ['{"process":1,"type":"invoke"}', 'line 2: f: expected text, got nothing'],
    ['{"process":1,"type":"invoke","f":"read","key":[1]}', 'line 2: key: expected a whole number or text, got [1]'],
    [
      '{"process":1,"type":"invoke","f":"write","value":{"a":1}}',
      'line 2: value: expected null, true, false, a number, text or a list, got {"a":1}',
    ],
    [
      '{"process":1,"type":"invoke","f":"write","value":1e999}',
      'line 2: value: expected a finite number, got "Infinity"',
    ],
    [
      `{"process":1,"type":"invoke","f":"write","value":${'['.repeat(10)}${']'.repeat(10)}}`,
      'line 2: value: expected at most 8 nested lists',
    ],
    [completed, 'line 2: process: expected an invocation by process 3 before its ok'],
    [`${invoked}\n${invoked}`, 'line 3: process: expected process 3 to be idle: its cas of line 2 has not completed'],
    [`${invoked}\n${completed.replace('cas', 'read')}`, 'line 3: f: expected cas, as invoked, got "read"'],
    [`${invoked}\n${completed.replace('}', ',"key":"x"}')}`, 'line 3: key: expected none, as invoked, got "x"'],
    [`${invoked}\n${completed.replace('}', ',"result":1}')}`, 'line 3: result: expected true or false, got 1'],
    [invoked.replace('}', ',"process":4}'), 'line 2: process: expected no duplicate fields'],
    [
      '{"process":1,"type":"invoke","f":"write","value":NaN}',
      'line 2: event: expected a JSON object, got "{\\"process\\":1,\\"type',
    ],
    [
      '{"process":1,"type":"invoke","f":"write","value":9007199254740993}',
      'line 2: value: expected at most 9007199254740991 in magnitude, got 9007199254740992',
    ],
    ['{"process":1,"type":"info","f":"write"}', 'line 2: process: expected an invocation by process 1 before its info'],
    [header, 'line 2: process: expected a whole number or text, got nothing'],
    ['\u0000\u0001\ufffd', 'line 2: event: expected a JSON object, got "\\u0000\\u0001\ufffd"'],
    [
      `{"process":${deep},"type":"invoke"}`,
      'line 2: process: expected a whole number or text, got a deeply nested value',
    ],
    [
      `{"process":1,"type":"invoke","f":"write","value":"${'x'.repeat(historyTextValueLengthMax + 1)}"}`,
      `line 2: value: expected at most ${historyTextValueLengthMax} characters, got ${historyTextValueLengthMax + 1}`,
    ],
  ])('%s', (event, message) => {
    expect(() => parseHistory(lines(event))).toThrow(MalformedHistoryError)
    expect(() => parseHistory(lines(event))).toThrow(message)
  })

  test.each([
    ['{"history":2,"model":"mutex"}', 'line 1: history: expected 1, the version of the format, got 2'],
    ['{"history":1,"model":7}', 'line 1: model: expected text, got 7'],
    ['', 'line 1: history: expected a header or an event, got nothing'],
    [' \n\n', 'line 1: history: expected a header or an event, got nothing'],
    ['{}', 'line 1: history: expected 1, the version of the format, got nothing'],
  ])('a header of %s', (text, message) => {
    expect(() => parseHistory(text)).toThrow(message)
  })

  test('the longest value fits into a line, and a longer line is refused', () => {
    const writing = (text: string) => lines(`{"process":1,"type":"invoke","f":"write","value":"${text}"}`)
    const longest = '\\u0041'.repeat(historyTextValueLengthMax)
    expect(parseHistory(writing(longest)).operations[0]!.value).toHaveLength(historyTextValueLengthMax)
    expect(() => parseHistory(writing('x'.repeat(historyLineLengthMax)))).toThrow(
      `line 2: event: expected at most ${historyLineLengthMax} characters, got `,
    )
  })

  test('the error has line and field as properties', () => {
    const thrown = () => parseHistory(lines(completed))
    expect(thrown).toThrow(expect.objectContaining({ name: 'MalformedHistoryError', line: 2, field: 'process' }))
  })

  test('too many events', () => {
    const event: HistoryEvent = { process: 1, type: 'invoke', f: 'read', value: null }
    const events = new Array<HistoryEvent>(historyEventsMax + 1).fill(event)
    expect(() => pairHistoryEvents(events, { model: null })).toThrow('history: expected at most 1000000 events')
  })
})

describe('serialization', () => {
  const events: readonly HistoryEvent[] = [
    { process: 'a', type: 'invoke', f: 'write', key: 'x', value: 'text with "quotes" and 群れ' },
    { process: 2, type: 'invoke', f: 'cas', key: 'x', value: [null, 2] },
    { process: 'a', type: 'ok', f: 'write', key: 'x', value: 'text with "quotes" and 群れ' },
    { process: 2, type: 'info', f: 'cas', key: 'x', value: [null, 2] },
    { process: 2, type: 'invoke', f: 'read', key: 'y', value: null },
    { process: 3, type: 'invoke', f: 'write', key: 'y', value: -1.5 },
    { process: 3, type: 'fail', f: 'write', key: 'y', value: -1.5 },
  ]
  const history = pairHistoryEvents(events, { model: 'cas-register', initial: null })

  test('keeps all events', () => {
    expect(historyEventsOf(history)).toEqual(events)
  })

  test.each(['json-lines', 'jepsen'] as const)('as %s survives a round trip', format => {
    const again: OperationHistory = parseHistory(serializeHistory(history, format))
    expect(historyEventsOf(again)).toEqual(events)
  })
})
