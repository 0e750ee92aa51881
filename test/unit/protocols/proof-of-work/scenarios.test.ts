// Checks that after a user action, key moments are announced only if they really happen.

import { expect, test } from 'vitest'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../src/lab/key-moments.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/proof-of-work/lab.ts'

test('announces a fork only if both miners take part', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'spent-twice' }))
  keyMomentsOf(session.run).findAll()
  session.goToKeyMoment('spent-twice')
  session.perform({ type: 'fault', fault: { type: 'crash', node: session.members[4]!, disk: 'synced' } })
  session.playToEnd(() => false)
  expect(keyMomentsOf(session.run).missing.map(({ name }) => name)).toContain('two-blocks')
})
