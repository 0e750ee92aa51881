// Checks that the diagram stays accurate in runs that a user has changed.

import { expect, test } from 'vitest'
import type { ColumnPart, WeightedVotesPart } from '../../../../src/diagrams/model/parts.ts'
import type { PeerId } from '../../../../src/engine/core/ids.ts'
import type { Fault } from '../../../../src/engine/faults/fault.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/proof-of-stake/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

/** After the first votes for the payment to Ana. */
function changedBy(faultsOf: (members: readonly PeerId[]) => readonly Fault[]): LabSession {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'two-histories' }))
  session.goToKeyMoment('not-enough')
  for (const fault of faultsOf(session.members)) session.perform({ type: 'fault', fault })
  return session
}

/** Who has voted, and in which hue. */
function votesIn(session: LabSession): readonly string[] {
  const [, { rows }] = (drawSession(session).diagram as ColumnPart).parts as readonly [unknown, WeightedVotesPart]
  return rows.map(({ header, votes }) => {
    const cast = votes.filter(({ text, status }) => text !== undefined && status !== 'missing')
    return `${header}: ${cast.map(({ text, hue = 'black' }) => `${text} ${hue}`).join(', ')}`
  })
}

test('a payee keeps its color and position when an isolated node forks from an earlier block', () => {
  const session = changedBy(([, , n3]) => [
    { type: 'cut', from: n3!, to: null },
    { type: 'cut', from: null, to: n3! },
  ])
  expect(votesIn(session)).toEqual(['pays Ana (400/1200): n1 blue, n2 blue'])
  session.play(6_200)
  expect(votesIn(session)).toEqual([
    'pays Ana (500/1200): n1 blue, n2 blue, n4 blue',
    'pays Cleo (300/1200): n3 vermillion',
  ])
})

test('a validator that switches forks is not shown as voting for both', () => {
  const session = changedBy(([, , , n4]) => [{ type: 'crash', node: n4!, disk: 'synced' }])
  session.playToEnd(() => false)
  expect(votesIn(session)).toEqual([
    'pays Ana (1100/1200): n1 blue, n2 blue, n3 blue, n5 blue, n6 blue',
    'pays Cleo (300/1200): n3 vermillion',
    'attested to both: n3 black',
  ])
})
