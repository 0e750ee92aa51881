// The player's track spans the whole scenario, with evenly spaced key moments.

import { expect, test } from 'vitest'
import {
  fractionOf,
  fractionOfMoment,
  seekToFraction,
  timeAtFraction,
} from '../../../../../src/elements/lab/playback/track-scale.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../../src/lab/key-moments.ts'
import { trackMomentsOf } from '../../../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import ping from '../../../../../src/protocols/ping/lab.ts'

test('key moments are evenly spaced after the setup, and their positions map back to their times', () => {
  const run = new SimulatedRun({ lab: ping, seed: 1, scenario: 'closed-lid' })
  const found = keyMomentsOf(run).findAll()
  expect(found).toHaveLength(4)
  const fractions = found.map(({ position, atMs }) => fractionOf({ run, position, atMs }))
  for (const [index, fraction] of [2 / 9, 4 / 9, 6 / 9, 8 / 9].entries()) {
    expect(fractions[index]).toBeCloseTo(fraction)
    expect(fractionOfMoment(index, 4)).toBeCloseTo(fraction)
    expect(timeAtFraction(run, fraction)).toBeCloseTo(found[index]!.atMs)
  }
  const { length } = run.history
  expect([fractionOf({ run, position: 0, atMs: 0 }), fractionOf({ run, position: length, atMs: 8_000 })]).toEqual([
    0, 1,
  ])
})

test('a scenario without key moments uses a linear time scale', () => {
  const run = new SimulatedRun({ lab: ping, seed: 2, scenario: 'calm' })
  expect(fractionOf({ run, position: 0, atMs: 3_000 })).toBeCloseTo(0.25)
  expect(timeAtFraction(run, 0.5)).toBeCloseTo(6_000)
})

test('dragging into the future advances the simulation', () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 2, scenario: 'calm' }))
  seekToFraction(session, 0.5)
  expect(session.atMs).toBeCloseTo(6_000)
  seekToFraction(session, 0.25)
  expect(session.atMs).toBeCloseTo(3_000)
  expect(session.run.nowMs).toBeCloseTo(6_000)
})

test('a drag snaps to a nearby key moment', () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 1, scenario: 'closed-lid' }))
  const found = keyMomentsOf(session.run).findAll()
  seekToFraction(session, 0.67)
  expect(session.position).toBe(found[2]!.position)
})

test("the track does not reach a key moment that a reader's action has prevented", () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 1, scenario: 'closed-lid' }))
  const [answered] = keyMomentsOf(session.run).findAll()
  session.goTo(answered!.position)
  session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[2]!, disk: 'synced' } })
  while (session.atMs < session.run.endMs! - 1_000) {
    session.play(500)
    const moments = trackMomentsOf(session.run)
    const next = moments.findIndex(({ type }) => type === 'missing')
    expect(next).toBeGreaterThan(0)
    expect(fractionOf(session)).toBeLessThan(fractionOfMoment(next, moments.length))
  }
})
