// Back and Next follow the steps on the track, or the key events of a run that has none.

import { expect, test } from 'vitest'
import { stepToMoment } from '../../../../../src/elements/lab/playback/steps.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../../src/lab/key-moments.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import ping from '../../../../../src/protocols/ping/lab.ts'

/** The positions to which repeated steps lead, until they lead nowhere. */
function stepsFrom(session: LabSession, isForward: boolean): readonly number[] {
  const positions: number[] = []
  while (positions.length < 10 && stepToMoment(session, isForward)) positions.push(session.position)
  return positions
}

test('steps from the setup through each moment of the scenario, and back', () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 1, scenario: 'closed-lid' }))
  const moments = keyMomentsOf(session.run)
    .findAll()
    .map(({ position }) => position)
  const setup = session.history.positionAt(400) // The scenario's `setupAtMs`.
  session.goTo(0)
  expect(stepsFrom(session, true)).toEqual(moments)
  expect(session.position).toBe(moments.at(-1))
  expect(moments.map(() => stepToMoment(session, false) && session.position)).toEqual([
    ...moments.slice(0, -1).reverse(),
    setup,
  ])
})

test('steps between key events when there is no story', () => {
  const session = new LabSession(new SimulatedRun({ lab: ping, seed: 2, scenario: 'calm' }))
  const keyEvents = stepsFrom(session, true)
  expect(keyEvents.length).toBeGreaterThan(3)
  expect(keyEvents.map(position => position - 1)).toEqual(session.history.keyEventIndices)
})
