// Checks that recording stops at its limit and reports that. The tests use a full mesh of 1,000 nodes.

// @module-tag full

import { expect, test } from 'vitest'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { recordedItemsMax, SimulatedRun } from '../../../src/lab/simulated-run.ts'
import ping from '../../../src/protocols/ping/lab.ts'

const crash = { type: 'fault', fault: { type: 'heal' } } as const

test('a run of 1,000 nodes is recorded up to the limit, and playing stops there', {
  timeout: 60_000,
}, () => {
  const run = new SimulatedRun({ lab: ping, seed: 1, nodeCount: 1_000 })
  const session = new LabSession(run)
  expect(run.isFull).toBe(true)
  expect(run.history.recordedItemCount).toBeGreaterThanOrEqual(recordedItemsMax)
  expect(run.history.recordedItemCount).toBeLessThan(recordedItemsMax + 2_000)
  const { length } = run.history
  expect([session.step(), session.play(100), session.stepToKeyEvent(), session.perform(crash)]).toEqual([
    false,
    false,
    false,
    false,
  ])
  expect(session.playToEnd(() => false)).toBe(true)
  expect(run.history.length).toBe(length)
  expect(session.goTo(10)).toBe(true)
})

test('a typical run stays below the limit', () => {
  const run = new SimulatedRun({ lab: ping, seed: 1 })
  run.advanceTo(run.endMs)
  expect([run.isFull, run.nowMs]).toEqual([false, run.endMs])
  expect(run.history.recordedItemCount).toBe(run.history.length + run.history.messages.length)
})
