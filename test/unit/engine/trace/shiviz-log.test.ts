// Checks that exported vector clocks are causally valid, using an independent parser and causality check.

import { describe, expect, test } from 'vitest'
import { serializeShiVizLog } from '../../../../src/engine/trace/shiviz-log.ts'
import { vectorClockLogs } from '../../../conformance/vector-clocks.ts'
import { testGroundTruth } from '../../../support/ground-truth.ts'
import { pingExperiments, recordExperiment } from './record-trace.ts'
import { findCausalityViolation, parseShiVizLog, shiVizDefaultPattern } from './shiviz-parser.ts'

test.each(pingExperiments.map((experiment, index) => [index, experiment] as const))(
  'the export of run %i is read by the default parser and is causally valid',
  (_index, experiment) => {
    const { trace } = recordExperiment({ ...experiment, durationMs: 3_000 })
    const log = serializeShiVizLog(trace.events)
    const events = parseShiVizLog(log)
    expect(findCausalityViolation(events)).toBeNull()
    expect(events.length).toBeGreaterThan(trace.events.filter(({ type }) => type === 'step').length - 1)
    expect(log.replaceAll(shiVizDefaultPattern, '').trim()).toBe('')
  },
)

test('the clock of a receiver includes the clock of the sender', () => {
  const { trace } = recordExperiment({ ...pingExperiments[0]!, durationMs: 20 })
  const [first] = parseShiVizLog(serializeShiVizLog(trace.events)).filter(({ event }) =>
    event.includes('receives pong'),
  )
  expect(first!.clock.size).toBeGreaterThanOrEqual(2)
})

describe('clocks are refused when', () => {
  const log = (...events: readonly [host: string, clock: string][]): string =>
    events.map(([host, clock]) => `${host} ${clock}\nsomething\n`).join('')

  test.each([
    ['an event is skipped', log(['a', '{"a":1}'], ['a', '{"a":3}']), 'line 3: a includes a:2, which does not exist'],
    ['an event is listed twice', log(['a', '{"a":1}'], ['a', '{"a":1}']), 'line 3: a:1 is already in line 1'],
    ['the past includes a missing event', log(['a', '{"a":1,"b":1}']), 'line 1: a includes b:1, which does not exist'],
    [
      'the past is forgotten',
      log(['a', '{"a":1}'], ['b', '{"b":1,"a":1}'], ['b', '{"b":2}']),
      'line 5: b includes b:1, but not a:1 in its past',
    ],
    [
      'a message carries less than its sender knew',
      log(['a', '{"a":1}'], ['b', '{"b":1,"a":1}'], ['c', '{"c":1,"b":1}']),
      'line 5: c includes b:1, but not a:1 in its past',
    ],
  ])('%s', (_name, text, expectedError) => {
    expect(findCausalityViolation(parseShiVizLog(text))).toBe(expectedError)
  })

  test.each([
    ['the clock is not JSON', 'a {a:1}\nx\n', 'line 1: clock: expected JSON'],
    ['a count is not a number', 'a {"a":"1"}\nx\n', 'line 1: clock.a: expected uint, got "1"'],
    [
      'the host does not count itself',
      '\n\na {"b":1}\nx\n',
      "line 3: clock.a: expected the host's own count, got nothing",
    ],
    ['there are none', 'hello\n', 'line 1: event: expected at least one event'],
  ])('%s', (_name, text, expectedError) => {
    expect(() => parseShiVizLog(text)).toThrow(expectedError)
  })
})

testGroundTruth('logs of other programs are causally valid', vectorClockLogs)
