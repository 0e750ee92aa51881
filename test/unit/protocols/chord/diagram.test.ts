// Checks that each key moment's diagram matches its caption.

import { expect, test } from 'vitest'
import type { CellRow, CellsPart, ColumnPart, Diagram, RowPart } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/chord/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

const sessionOf = (scenario: string) => new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))

/** The metric, and the nodes that are asked one after another. */
function drawnAt(session: LabSession, moment: string) {
  session.goToKeyMoment(moment)
  const [ring, side] = (drawSession(session).diagram as RowPart).parts
  const metric = (side as ColumnPart).parts.at(-1)
  const way = ring!.messages!.filter(({ progress }) => progress !== 0).map(({ to }) => to)
  return [(metric as Extract<Diagram, { type: 'metric' }>).value, way]
}

test('lookups of the same key take seven hops, then three, then four', () => {
  const session = sessionOf('ask-the-next')
  expect(drawnAt(session, 'only-the-next')).toEqual([7, ['n1', 'n10', 'n4', 'n9', 'n14', 'n2', 'n6']])
  expect(drawnAt(session, 'a-few-far-ones')).toEqual([3, ['n14', 'n8', 'n6']])
  expect(drawnAt(session, 'a-lid-closes')).toEqual([4, ['n11', 'n13', 'n8', 'n6']])
})

test('the finger table is empty at first, and later has the first hop of the lookup', () => {
  const session = sessionOf('ask-the-next')
  const fingersAt = (moment: string) => {
    session.goToKeyMoment(moment)
    const [, side] = (drawSession(session).diagram as RowPart).parts
    return ((side as ColumnPart).parts[0] as CellsPart).rows.map(row => (row as CellRow).cells[0])
  }
  expect(fingersAt('only-the-next').at(-1)).toMatchObject({ status: 'missing' })
  expect(fingersAt('a-few-far-ones').at(-1)).toEqual({ text: 'n14' })
})

test('a lookup queries the new node first, then its successor, which has the value', () => {
  expect(drawnAt(sessionOf('newcomer'), 'newcomer-is-first')).toEqual([3, ['n4', 'n9', 'n2']])
})
