// Checks that each key moment's diagram matches its caption.

import { expect, test } from 'vitest'
import type { CellRow, CellsPart, Diagram } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/files/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

/** The scenes of each node as digits, a struck one in brackets; and the metrics below them. */
function drawnAt(scenario: string, moment: string) {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.goToKeyMoment(moment)
  return drawn(session)
}

function drawn(session: LabSession) {
  const [cells, ...metrics] = (drawSession(session).diagram as Extract<Diagram, { type: 'column' }>).parts
  const peerRows = (cells as Extract<Diagram, { type: 'cells' }>).rows.slice(0, -1)
  const copies = ((cells as CellsPart).rows.at(-1) as CellRow).cells.join(' ')
  const rows = peerRows.map(row =>
    ('cells' in row ? row.cells : [])
      .map(cell =>
        cell === null || typeof cell === 'string'
          ? ''
          : cell.status === 'deleted' || cell.status === 'lost'
            ? `(${cell.text})`
            : (cell.text ?? ''),
      )
      .join(''),
  )
  return { rows, copies, metrics: metrics.map(metric => (metric as Extract<Diagram, { type: 'metric' }>).value) }
}
const all = '12345678'

test('with rarest first, the remaining peers hold every piece between them and all finish', () => {
  const { rows } = drawnAt('rarest-first', 'owner-leaves')
  expect([...new Set(rows.join(''))].toSorted().join('')).toBe(all)
  expect(rows).not.toContain(all)
  expect(drawnAt('rarest-first', 'all-see-the-end').rows).toEqual(['', all, all, all, all])
})

test('with in-order downloads, no peer gets the end of the file', () => {
  expect(drawnAt('in-order', 'nobody-sees-the-end').rows).toEqual(['', '12345', '12345', '12345', '12345'])
  expect(drawnAt('in-order', 'nobody-sees-the-end').copies).toBe('4× 4× 4× 4× 4× 0× 0× 0×')
})

test('a forged piece is crossed out and produces a different file hash', () => {
  const { rows, metrics } = drawnAt('forged-scene', 'scene-rejected')
  expect(rows[0]).toContain('(')
  expect(new Set(metrics).size).toBe(2)
})

test('a forged piece is crossed out even if a mutant keeps it', () => {
  const session = new LabSession(
    new SimulatedRun({ lab, seed: 1, scenario: 'forged-scene', mutant: 'believesEverybody' }),
  )
  session.play(8_000)
  expect(drawn(session).rows[0]).toContain('(')
})

test('only the free rider ends up with the whole file', () => {
  const { rows } = drawnAt('free-rider', 'only-one-sees-the-end')
  expect(rows.map(row => row === all)).toEqual([false, false, false, false, true])
})
