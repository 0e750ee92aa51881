// Checks that a scenario injects a fault after a step that it describes. The tests use ping, in which every node
// answers every other.

import { describe, expect, test } from 'vitest'
import { peerId } from '../../../src/engine/core/ids.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { baseScenarioOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, runExperiment } from '../../../src/lab/experiment.ts'
import type { TriggeredFault } from '../../../src/lab/scenario.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import ping from '../../../src/protocols/ping/lab.ts'

const n1 = peerId('n1')

function run(triggeredFaults: readonly TriggeredFault[], change: Partial<Experiment> = {}) {
  const scenario = { ...baseScenarioOf(ping), durationMs: 3_000, triggeredFaults }
  const experiment: Experiment = { lab: { ...ping, scenarios: [scenario] }, seed: 1, ...change }
  const events: TraceEvent[] = []
  const report = runExperiment({ ...experiment, onTraceEvent: event => events.push(event) })
  return { experiment, events, report, faults: events.filter(({ type }) => type === 'fault') }
}

describe('a triggered fault', () => {
  const afterSecondPong: TriggeredFault = {
    when: { node: n1, receives: 'pong', count: 2 },
    fault: node => ({ type: 'crash', node, disk: 'synced' }),
  }

  test('is injected once, right after the step', () => {
    const { events, faults } = run([afterSecondPong])
    const pongs = events.filter(
      event =>
        event.type === 'step' &&
        event.node === n1 &&
        event.input.type === 'message' &&
        event.input.message.type === 'pong',
    )
    expect(pongs).toHaveLength(2)
    expect(faults).toEqual([
      expect.objectContaining({ atMs: pongs[1]!.atMs, fault: { type: 'crash', node: n1, disk: 'synced' } }),
    ])
  })

  test('can be triggered by any node’s event, with a delay', () => {
    const when = { emits: 'trusted' }
    const { events, faults } = run([
      { when, fault: node => ({ type: 'pause', node }) },
      { when, afterMs: 500, fault: node => ({ type: 'resume', node }) },
    ])
    const first = events.find(
      event => event.type === 'step' && event.effects.some(effect => effect.type === 'emit'),
    ) as Extract<TraceEvent, { type: 'step' }>
    expect(faults).toMatchObject([
      { atMs: first.atMs, fault: { type: 'pause', node: first.node } },
      { atMs: first.atMs + 500, fault: { type: 'resume', node: first.node } },
    ])
  })

  test('can be injected during the save of the step', () => {
    const { events } = run([{ when: { node: n1 }, fault: afterSecondPong.fault }], { saveMs: [5, 5] })
    expect(events.filter(event => event.type === 'synced' && event.node === n1)).toEqual([])
  })

  test('is reproduced by the seed, including in the lab, and is not listed as a random fault', () => {
    const { experiment, events, report } = run([afterSecondPong])
    expect(runExperiment(experiment)).toEqual(report)
    expect(report.faults).toEqual([])
    const inLab = new SimulatedRun(experiment)
    inLab.advanceTo(3_000)
    expect(inLab.history.length).toBe(events.length)
  })
})
