// Checks that an adaptive script reacts to events and timeouts, and that its runs can be replayed.

import { expect, test } from 'vitest'
import { defaultFaultSchedule } from '../../../src/engine/faults/fault-schedule.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import type { ScriptedCluster, ScriptSteps } from '../../../src/lab/adaptive-script.ts'
import { baseScenarioOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, runExperiment, withListedFaults } from '../../../src/lab/experiment.ts'
import ping from '../../../src/protocols/ping/lab.ts'

/** Crashes the first node that emits an event, and restarts it after 500 ms. */
function* adaptiveScript(cluster: ScriptedCluster): ScriptSteps {
  yield { forMs: 400, until: () => cluster.emitted.length > 0 }
  const node = cluster.emitted[0]?.node ?? cluster.random.pick(cluster.members)
  cluster.inject({ type: 'crash', node, disk: 'synced' })
  yield { forMs: 500, until: () => false }
  cluster.inject({ type: 'restart', node })
}

const experiment: Experiment = {
  lab: { ...ping, scenarios: [{ ...baseScenarioOf(ping), durationMs: 2_000, adaptiveScript }] },
  seed: 1,
}

test('a wait ends with its condition or its timeout, and an earlier timeout does not end a later wait', () => {
  const events: TraceEvent[] = []
  runExperiment({ ...experiment, onTraceEvent: event => events.push(event) })
  const steps = events.filter(event => event.type === 'step')
  const { node, atMs } = steps.find(({ effects }) => effects.some(({ type }) => type === 'emit'))!
  expect(atMs).toBeLessThan(400)
  expect(events.filter(({ type }) => type === 'fault')).toMatchObject([
    { atMs, fault: { type: 'crash', node } },
    { atMs: expect.closeTo(atMs + 500), fault: { type: 'restart', node } },
  ])
})

test('the list of random faults excludes scripted faults', () => {
  const random = { ...experiment, faultSchedule: { ...defaultFaultSchedule, untilMs: 1_000 } }
  const report = runExperiment(random)
  expect(runExperiment(withListedFaults(random, report)).digest).toBe(report.digest)
})
