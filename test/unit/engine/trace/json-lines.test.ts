// Checks that every lab's traces round-trip, and that a corrupted trace is rejected with its line and field.

import { describe, expect, test } from 'vitest'
import { RunningDigest } from '../../../../src/engine/core/state-digest.ts'
import { fault } from '../../../../src/engine/faults/fault.ts'
import { ClusterReplayer } from '../../../../src/engine/trace/cluster-replayer.ts'
import {
  parseTrace,
  parseTraceHeader,
  serializeTrace,
  traceLineLengthMax,
} from '../../../../src/engine/trace/json-lines.ts'
import { worstFaultScheduleOf } from '../../../../src/lab/define-lab.ts'
import { protocolFromTraceHeader } from '../../../../src/lab/experiment-from-trace.ts'
import { withFaultSchedule } from '../../../../src/lab/find-counterexample.ts'
import { schema } from '../../../../src/protocols/ping/protocol.ts'
import { sampleLabFolders } from '../../protocols/all-labs.ts'
import { pingExperiments, type RecordedExperiment, recordExperiment } from './record-trace.ts'

function expectRoundTrip({ trace, report, experiment }: RecordedExperiment): void {
  const written = serializeTrace(trace)
  const protocol = protocolFromTraceHeader(trace.header, experiment.lab)
  const read = parseTrace(written, protocol.schema)
  const digest = new RunningDigest()
  for (const event of read.events) digest.add(event)
  expect(digest.value).toBe(report.digest)
  expect(read.header).toEqual(trace.header)
  expect(serializeTrace(read)).toBe(written)
  const replayer = new ClusterReplayer(protocol, read.header)
  for (const event of read.events) expect(replayer.replay(event)).toBeNull()
}

test.each(pingExperiments.map((experiment, index) => [index, experiment] as const))(
  'a trace of ping survives a round trip and can be replayed: %i',
  (_index, experiment) => expectRoundTrip(recordExperiment(experiment)),
)

/** By then random faults have led to all kinds of events. */
const recordedMs = 1_500

test.each(sampleLabFolders.map(({ folder, lab }) => [folder, lab] as const))(
  'a trace of %s survives a round trip and can be replayed',
  (_folder, lab) =>
    expectRoundTrip(
      recordExperiment({ ...withFaultSchedule(lab, worstFaultScheduleOf(lab), 1), durationMs: recordedMs }),
    ),
)

describe('an untrusted trace', () => {
  const valid = serializeTrace(recordExperiment({ lab: pingExperiments[0]!.lab, seed: 1, durationMs: 20 }).trace)
  const lines = valid.split('\n')
  const receipt = lines.findIndex(line => line.includes('"type":"message"'))

  /** The trace with a part of one line replaced. */
  function damaged(line: number, piece: string | RegExp, by: string): string {
    const other = lines[line]!.replace(piece, by)
    expect(other).not.toBe(lines[line])
    return lines.with(line, other).join('\n')
  }

  test('is accepted if it is valid', () => {
    expect(parseTrace(valid, schema).events).toHaveLength(lines.length - 2)
    expect(parseTraceHeader(valid).protocol).toBe('ping')
  })

  test.each([
    [
      'a number that is text',
      receipt,
      /"sequenceNumber":1/,
      '"sequenceNumber":"x"',
      'input.message.ping.sequenceNumber: expected uint, got "x"',
    ],
    [
      'a message that the schema lacks',
      receipt,
      /"type":"ping"/,
      '"type":"pang"',
      'input.message.type: expected ping or pong',
    ],
    ['a surplus field', receipt, /"type":"step"/, '"type":"step","mood":1', 'mood: no such field'],
    ['a missing field', receipt, /"cause":\d+,/, '', 'cause: expected a value, got nothing'],
    ['a cause in the future', receipt, /"cause":\d+/, '"cause":99', 'cause: expected an earlier event, got 99'],
    ['an index that jumps', receipt, /"index":\d+/, '"index":77', `index: expected ${receipt - 1}, got 77`],
    ['a negative time', receipt, /"atMs":[\d.]+/, '"atMs":-1', 'atMs: expected milliseconds, got -1'],
    ['an unknown kind', receipt, /"type":"step"/, '"type":"dance"', 'type: expected step or synced or fault'],
    ['an unknown input', receipt, /"type":"message"/, '"type":"rumour"', 'input.type: expected start or message'],
    ['a line that is not JSON', receipt, '{', '[', 'line: expected JSON'],
    ['a line that is not a record', receipt, /.*/, '3', 'type: expected step or synced'],
    ['an old format', 0, '"trace":1', '"trace":0', 'trace: expected 1 to 1, got 0'],
    ['a header that is not a record', 0, /.*/, '3', 'line: expected record, got 3'],
    ['a node without a name', 0, '"n2"', '""', 'nodes.1: expected peer, got ""'],
    ['duplicate node names', 0, '"n2"', '"n1"', 'nodes.1: expected each node once, got "n1"'],
    [
      'a request of the user that the schema lacks',
      0,
      '"manualActions":[]',
      '"manualActions":[{"atMs":1,"afterEventCount":0,"action":{"type":"request","node":"n1","request":{"type":"x"}}}]',
      'manualActions.0.action.request.type: expected',
    ],
    ['no nodes', 0, /"nodes":\[[^\]]*\]/, '"nodes":[]', 'nodes: expected at least 1 item, got list of 0'],
    ['options that are not a record', 0, '"options":{}', '"options":[]', 'options: expected record, got list of 0'],
    [
      'an unknown fault',
      0,
      '"faults":[]',
      '"faults":[{"atMs":1,"fault":{"type":"rain"}}]',
      'faults.0.fault.type: expected partition',
    ],
    ['a negative planned end', 0, '{"trace"', '{"plannedEndMs":-1,"trace"', 'plannedEndMs: expected uint, got -1'],
    [
      'an incomplete fault schedule',
      0,
      '"faultSchedule":null',
      '"faultSchedule":{"everyMs":[9,1]}',
      'faultSchedule.everyMs.1: expected at least 9, got 1',
    ],
    [
      'a fault schedule without pauses, which would never end',
      0,
      '"faultSchedule":null',
      '"faultSchedule":{"everyMs":[0,0]}',
      'faultSchedule.everyMs.0: expected 1 to',
    ],
    [
      'a fault schedule in which all members may leave',
      0,
      '"faultSchedule":null',
      '"faultSchedule":{"membersMin":0}',
      'faultSchedule.membersMin: expected 1 to',
    ],
    [
      'a fault schedule without a choice of Byzantine actions',
      0,
      '"faultSchedule":null',
      '"faultSchedule":{"byzantineActions":[]}',
      'faultSchedule.byzantineActions: expected at least 1 item, got list of 0',
    ],
  ])('is refused with %s', (_name, line, piece, by, problem) => {
    const read = () => parseTrace(damaged(line, piece, by), schema)
    expect(read).toThrow(`line ${line + 1}: ${problem}`)
    expect(read).toThrow(
      expect.objectContaining({ name: 'MalformedTraceError', line: line + 1, field: problem.split(': ')[0] }),
    )
  })

  test('is refused if it is empty or has a line that is too long', () => {
    expect(() => parseTrace('', schema)).toThrow('line 1: trace: expected a header, got nothing')
    expect(() => parseTrace(' '.repeat(traceLineLengthMax + 1), schema)).toThrow(
      `line 1: line: expected at most ${traceLineLengthMax} characters`,
    )
  })

  test('may have invalid messages from byzantine nodes only', () => {
    const betrayal = JSON.stringify({
      type: 'fault',
      fault: fault.check({ type: 'byzantine', node: 'n1', actions: [] }, 'fault'),
      index: 0,
      atMs: 0,
      cause: null,
    })
    const lostMessage = (from: string): string =>
      JSON.stringify({
        type: 'lost',
        from,
        to: 'n3',
        message: { type: 'nonsense' },
        reason: 'loss',
        index: 1,
        atMs: 0,
        cause: null,
      })
    expect(parseTrace([lines[0], betrayal, lostMessage('n1')].join('\n'), schema).events).toHaveLength(2)
    expect(() => parseTrace([lines[0], betrayal, lostMessage('n2')].join('\n'), schema)).toThrow('line 3: message.type')
  })
})
