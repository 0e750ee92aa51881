// Tests the button that heals a partition, in the two-leader scenario.

import { expect, test } from 'vitest'
import { reconnectNetwork } from '../../../../../src/elements/lab/panels/panels.ts'
import { LabSession } from '../../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import raft from '../../../../../src/protocols/raft/lab.ts'

function reconnectAt(keyMoment: string) {
  const session = new LabSession(new SimulatedRun({ lab: raft, seed: 1, scenario: 'two-leaders' }))
  session.goToKeyMoment(keyMoment)
  const { groups } = session.history.networkConditionsAt(session.position)
  let isPlayed = false
  reconnectNetwork(session, () => {
    isPlayed = true
  })
  return { session, wasCut: groups !== null, isPlayed }
}

test('reconnecting plays the scenario if its next step heals the network', () => {
  const { session, ...rest } = reconnectAt('two-leaders')
  expect(rest).toEqual({ wasCut: true, isPlayed: true })
  expect(session.run.actions).toEqual([])
})

test('reconnecting is a reader action if the scenario does not heal the network next', () => {
  const { session, ...rest } = reconnectAt('the-cut')
  expect(rest).toEqual({ wasCut: true, isPlayed: true })
  expect(session.run.actions).toMatchObject([{ action: { fault: { type: 'heal' } } }])
  expect(session.history.networkConditionsAt(session.position).groups).toBeNull()
})
