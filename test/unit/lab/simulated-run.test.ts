// Goal: a run can continue beyond the end of its scenario. Method: a property that counts how often it is checked at the end, and
// a network that the reader repairs there.

import { expect, test } from 'vitest'
import { propertiesFor } from '../../../src/engine/checkers/properties/property.ts'
import { peerId } from '../../../src/engine/core/ids.ts'
import { recoveryTimeMs, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import lostWrites from '../../../src/protocols/lost-writes/lab.ts'
import ping from '../../../src/protocols/ping/lab.ts'

test('beyond its end, a run checks its properties as ended only where somebody reads their verdicts', () => {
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

test('after a repair at its end, a run goes on until the replicas have had the time to converge', () => {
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

test('with random faults, a run ends only after the time to recover from them', () => {
  const faultSchedule = { ...worstFaultScheduleOf(ping), untilMs: 60_000 }
  expect(new SimulatedRun({ lab: ping, seed: 1, faultSchedule }).endMs).toBe(60_000 + recoveryTimeMs)
})
