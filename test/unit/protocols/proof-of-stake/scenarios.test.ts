// Changes a scenario with a user action, and checks that key moments are announced only if they really happen.

import { expect, test } from 'vitest'
import { peerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { keyMomentsOf } from '../../../../src/lab/key-moments.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/proof-of-stake/lab.ts'

function begin(scenario: string): LabSession {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  keyMomentsOf(session.run).findAll()
  return session
}

/** The later key moments that are told. */
function toldAfter(session: LabSession, moment: string, fault: Fault): readonly string[] {
  session.goToKeyMoment(moment)
  const { position } = session
  session.perform({ type: 'fault', fault })
  session.playToEnd(() => false)
  const { found } = keyMomentsOf(session.run)
  session.undo()
  return found.flatMap(one => (one.position > position ? [one.moment.name] : []))
}

const crash = (name: string): Fault => ({ type: 'crash', node: peerId(name), disk: 'synced' })
const twoHistories = begin('two-histories')

test('does not announce a two-thirds vote if a required validator has crashed', () => {
  expect(toldAfter(twoHistories, 'not-enough', crash('n4'))).not.toContain('two-thirds')
})

test('announces conflicting finality only if the first history was finalized', () => {
  expect(toldAfter(twoHistories, 'two-thirds', crash('n1'))).not.toContain('both-final')
  expect(toldAfter(twoHistories, 'final', crash('n1'))).toContain('both-final')
})

test('does not announce stalled finality after the user repairs the network', () => {
  expect(toldAfter(begin('two-halves'), 'cut-in-half', { type: 'heal' })).not.toContain('nothing-final')
})
