// Checks that a run loaded from a trace file has the original's history and verdicts, and that errors name the line and
// field. Liveness is excluded because it depends on the end time, and a trace ends at its last event.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { serializeTrace } from '../../../src/engine/trace/json-lines.ts'
import { type Lab, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, runExperiment } from '../../../src/lab/experiment.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { parseRecordedRun, RecordedRun } from '../../../src/lab/recorded-run.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { traceHeaderOf } from '../../../src/lab/trace-header-from-experiment.ts'
import ping from '../../../src/protocols/ping/lab.ts'
import raft from '../../../src/protocols/raft/lab.ts'
import { recordExperiment as recordedAs } from '../engine/trace/record-trace.ts'
import { labFolders, sampleLabFolders, withoutRules } from '../protocols/all-labs.ts'

function recorded(lab: Lab, chosen: { readonly mutant?: string; readonly scenario?: string } = {}) {
  const events: TraceEvent[] = []
  const experiment: Experiment = {
    lab,
    seed: 3,
    durationMs: 3_000,
    nodeCount: 4,
    faultSchedule: worstFaultScheduleOf(lab),
    ...chosen,
  }
  const report = runExperiment({ ...experiment, onTraceEvent: event => void events.push(event) })
  return { report, text: serializeTrace({ header: traceHeaderOf(experiment), events }), events }
}

const labNamed = async (name: string) => labFolders.find(({ lab }) => lab.name === name)?.lab ?? null

describe.each(sampleLabFolders)('$folder', ({ lab }) => {
  test.each([false, true])(
    'nodes and messages match the simulation at every position (random faults: %s)',
    isStormy => {
      const unjudged = withoutRules(lab)
      const experiment: Experiment = {
        lab: unjudged,
        seed: 2,
        durationMs: 2_500,
        faultSchedule: isStormy ? worstFaultScheduleOf(lab) : null,
      }
      const { trace } = recordedAs(experiment)
      const run = new RecordedRun(unjudged, trace)
      const live = new SimulatedRun(experiment)
      live.advanceTo(2_500)
      expect(run.history.length).toBe(live.history.length)
      for (let step = 0; step <= 20; step++) {
        const position = Math.floor((run.history.length * step) / 20)
        for (const peer of run.history.membersAt(position).slice(0, 5))
          expect(run.history.nodeAt(peer, position).node).toEqual(live.history.nodeAt(peer, position).node)
        expect(run.history.messagesInFlightAt(position)).toEqual(live.history.messagesInFlightAt(position))
      }
    },
  )

  test('a recorded run has the verdicts of the original run, even with a mutant', async () => {
    for (const mutant of [undefined, lab.mutants[0]!.name]) {
      const { report, text } = recorded(lab, mutant === undefined ? {} : { mutant })
      const { propertyVerdicts, history } = await parseRecordedRun(text, labNamed)
      const expected = report.properties.filter(({ type }) => type !== 'liveness')
      expect(propertyVerdicts.reportsAt(history.length).filter(({ type }) => type !== 'liveness')).toEqual(expected)
    }
  })
})

describe('a recorded run', () => {
  test('can be inspected at any position but not continued', async () => {
    const { text, events } = recorded(ping)
    const session = new LabSession(await parseRecordedRun(text, labNamed))
    expect([session.position, session.history.length]).toEqual([0, events.length])
    session.goTo(events.length)
    expect(session.step()).toBe(false)
    expect(session.pendingEvents()).toEqual([])
    expect(session.perform({ type: 'fault', fault: { type: 'heal' } })).toBe(false)
    expect(session.branches.length).toBe(1)
  })
})

test('an unsolicited response leaves linearizability undecided', async () => {
  const { text } = recorded(raft)
  const forged = text.replace(/("type":"completed","client":)"[^"]+"/, '$1"nobody"')
  expect(forged).not.toBe(text)
  const { propertyVerdicts, history } = await parseRecordedRun(forged, labNamed)
  expect(propertyVerdicts.reportsAt(history.length).find(({ id }) => id === 'linearizability')!.verdict.type).toBe(
    'unknown',
  )
})

describe('reports the line and field of an invalid file', () => {
  const { text } = recorded(ping)
  const lines = text.split('\n')
  const changed = (line: number, change: (source: string) => string) =>
    lines.map((source, index) => (index === line - 1 ? change(source) : source)).join('\n')

  const pong = lines.findIndex(source => source.includes('"type":"trusted"')) + 1

  test.each([
    ['nothing', '', 'line 1: trace: expected a header'],
    ['no JSON', 'hello', 'line 1: line: expected JSON'],
    ['markup', '<img src=x>', 'line 1: line: expected JSON'],
    ['another lab', changed(1, source => source.replace('"ping"', '"pang"')), 'line 1: protocol: no such lab: pang'],
    ['no such option', changed(1, source => source.replace('"options":{}', '"options":{"a":1}')), 'line 1: options.a'],
    ['no such mutant', changed(1, source => source.replace('"mutant":null', '"mutant":"x"')), 'line 1: mutant'],
    ['a truncated line', changed(5, source => source.slice(0, 20)), 'line 5: line: expected JSON'],
    ['a step left out', lines.filter((_, index) => index !== 4).join('\n'), 'line 5: index'],
    ['an unknown kind', changed(3, source => source.replace('"type":"step"', '"type":"leap"')), 'line 3: type'],
    [
      'a step of a node that has not started',
      changed(pong, source => source.replace(/"node":"n\d"/, '"node":"n99"')),
      `line ${pong}: event`,
    ],
    [
      'a step that diverges from the protocol',
      changed(2, source => source.replace(/"delayMs":\d+/, '"delayMs":77')),
      'line 2: effects: expected',
    ],
  ])('%s', async (_, bad, problem) => {
    await expect(parseRecordedRun(bad, labNamed)).rejects.toThrow(problem)
  })
})
