// Checks that each key moment's diagram matches its caption.

import { expect, test } from 'vitest'
import type { ColumnPart, RowPart } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/election/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

function drawnAt(scenario: string, moment: string) {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.goToKeyMoment(moment)
  const { nodes, diagram } = drawSession(session)
  const { parts } = (diagram as RowPart).parts[1] as ColumnPart
  return {
    leaders: nodes.flatMap(({ id, role }) => (role === 'leader' ? [id] : [])),
    others: parts.flatMap(part => {
      if (part.type === 'metric') return [`${part.value} ${part.text}`]
      if (part.type === 'quorum') return part.tallies.map(({ votes }) => votes.join(' '))
      return part.type === 'cells' ? part.rows.map(row => ('header' in row ? row.header : null)) : []
    }),
  }
}

test('bully takes 19 messages, and the ring 13 messages', () => {
  expect(drawnAt('ask-all-higher', 'one-is-left')).toEqual({ leaders: ['n4'], others: ['19 messages'] })
  expect(drawnAt('pass-a-note', 'all-have-heard')).toEqual({ leaders: ['n4'], others: ['13 messages'] })
})

test('a partition causes split brain unless a majority must vote', () => {
  expect(drawnAt('two-captains', 'two-lead')).toEqual({ leaders: ['n2', 'n4'], others: ['n2’s order', 'n4’s order'] })
  expect(drawnAt('two-captains', 'one-steps-down')).toEqual({ leaders: ['n4'], others: ['n2’s order', 'n4’s order'] })
  expect(drawnAt('three-of-five', 'not-enough')).toEqual({ leaders: [], others: ['n2 n1', 'n4 n3'] })
  expect(drawnAt('three-of-five', 'one-leads')).toMatchObject({ leaders: ['n4'] })
})
