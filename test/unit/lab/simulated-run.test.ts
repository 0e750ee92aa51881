// Checks that a run can continue past the end of its scenario, and when it performs its final property checks.

import { expect, test } from 'vitest'
import { propertiesFor } from '../../../src/engine/checkers/properties/property.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { recoveryTimeMs, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import lostWrites from '../../../src/protocols/lost-writes/lab.ts'
import ping from '../../../src/protocols/ping/lab.ts'

test('an extended run performs final checks only when its verdicts are read', () => {
  let checks = 0
  const check = () => ++checks > 0 || 'never'
  const property = propertiesFor<any, any>().liveness({ id: 'first', description: 'a', check })
  const run = new SimulatedRun({ lab: { ...ping, properties: [property] }, seed: 1, durationMs: 100 })
  const verdict = () => run.propertyVerdicts.reportsAt(run.history.length)[0]!.verdict.type
  expect([verdict(), checks]).toEqual(['unknown', 0])
  while (run.nowMs < 10_000) run.advance()
  expect([verdict(), verdict(), checks]).toEqual(['holds', 'holds', 1])
  run.advance()
  expect([verdict(), checks]).toEqual(['holds', 2])
})

test('a repair at the end extends the run so that replicas can converge', () => {
  const run = new SimulatedRun({ lab: lostWrites, seed: 1, scenario: 'observed-remove-set' })
  run.advanceTo(3_000)
  run.perform({
    type: 'fault',
    fault: { type: 'partition', groups: [['n1'], ['n2', 'n3']].map(group => group.map(peerId)) },
  })
  run.advanceTo(run.endMs)
  const repairedMs = run.nowMs
  run.perform({ type: 'fault', fault: { type: 'heal' } })
  const violatedProperties = () =>
    run.propertyVerdicts.reportsAt(run.history.length).filter(({ verdict }) => verdict.type === 'violated')
  expect(violatedProperties()).toEqual([])
  run.advanceTo(run.endMs)
  expect(run.nowMs).toBe(repairedMs + 5_000)
  expect(violatedProperties()).toEqual([])
  expect(run.propertyVerdicts.isFinalAt(run.history.length)).toBe(true)
})

test('a run with random faults includes recovery time', () => {
  const faultSchedule = { ...worstFaultScheduleOf(ping), untilMs: 60_000 }
  expect(new SimulatedRun({ lab: ping, seed: 1, faultSchedule }).endMs).toBe(60_000 + recoveryTimeMs)
})
