// Checks that each key moment's diagram matches its caption, with several seeds.

import { describe, expect, test } from 'vitest'
import type { ColumnPart, Diagram, MatrixPart, NetworkPart } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/byzantine-generals/lab.ts'
import { drawKeyMoment, drawSession } from '../../elements/lab/diagram/draw-session.ts'

const draw = (scenario: string, moment: string, seed: number) =>
  contentsOf(drawKeyMoment(lab, scenario, moment, seed).diagram)

function contentsOf(diagram: Diagram) {
  const [network, matrix] = (diagram as ColumnPart).parts as [NetworkPart, MatrixPart]
  return {
    /** `n1 n2 attack`; a lie ends with an exclamation mark. */
    messages: network
      .messages!.map(({ from, to, text, isForged }) => `${from} ${to} ${text}${isForged ? '!' : ''}`)
      .toSorted(),
    captions: network.nodes.map(({ caption }) => caption),
    columns: matrix.columns,
    heard: matrix.rows.map(({ header, cells }) => [
      header,
      ...cells.map(cell => (typeof cell === 'object' ? (cell?.text ?? null) : cell)),
    ]),
  }
}

describe.each([1, 2, 3, 4, 5])('with seed %i', seed => {
  test('three generals: n2 receives conflicting orders, and n1 attacks alone', () => {
    expect(draw('three-generals', 'order', seed)).toEqual({
      messages: ['n1 n2 attack', 'n1 n3 attack'],
      captions: [undefined, undefined, 'traitor'],
      columns: ['round 1: from n1', 'round 2: via n3', 'decision'],
      heard: [['n2', 'attack', null, null]],
    })
    expect(draw('three-generals', 'both-orders', seed)).toMatchObject({
      messages: ['n3 n2 retreat!'],
      heard: [['n2', 'attack', 'retreat', null]],
    })
    expect(draw('three-generals', 'alone', seed)).toMatchObject({
      messages: [],
      captions: ['n1 attacks', 'n2 retreats', 'traitor'],
      heard: [['n2', 'attack', 'retreat', 'retreat']],
    })
  })

  test('four generals: n2 and n4 receive the same lie and each other’s relayed order', () => {
    expect(draw('four-generals', 'one-more', seed)).toMatchObject({
      messages: ['n1 n2 attack', 'n1 n3 attack', 'n1 n4 attack'],
      columns: ['round 1: from n1', 'round 2: via n3', 'round 2: via each other', 'decision'],
    })
    expect(draw('four-generals', 'same-lie', seed)).toMatchObject({
      messages: ['n2 n4 attack', 'n3 n2 retreat!', 'n3 n4 retreat!', 'n4 n2 attack'],
      heard: [
        ['n2', 'attack', 'retreat', 'attack', null],
        ['n4', 'attack', 'retreat', 'attack', null],
      ],
    })
    expect(draw('four-generals', 'together', seed)).toMatchObject({
      captions: ['n1 attacks', 'n2 attacks', 'traitor', 'n4 attacks'],
      heard: [
        ['n2', 'attack', 'retreat', 'attack', 'attack'],
        ['n4', 'attack', 'retreat', 'attack', 'attack'],
      ],
    })
  })
})

test('marks the orders that a traitorous commander has altered', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'traitor-commander' }))
  session.run.advanceTo(150)
  session.goToTime(150)
  const { nodes, diagram } = drawSession(session)
  expect(nodes[0]).toMatchObject({ role: 'byzantine', caption: 'traitor commander' })
  expect(contentsOf(diagram).messages).toEqual(['n1 n2 attack', 'n1 n3 retreat!', 'n1 n4 retreat!'])
})

test('explains a retreat as a tie or a missing message', () => {
  const rowsAt = (scenario: string, moment: string) =>
    ((drawKeyMoment(lab, scenario, moment, 1).diagram as ColumnPart).parts[1] as MatrixPart).rows
  expect(rowsAt('three-generals', 'alone')[0]!.cells.at(-1)).toMatchObject({ text: 'retreat', detail: 'tie: default' })
  const silent = { text: 'retreat', detail: 'no message', status: 'missing' }
  expect(rowsAt('silent-lieutenant', 'silence-loses')[0]!.cells).toContainEqual(expect.objectContaining(silent))
})

test('without a loyal lieutenant there is no table', () => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario: 'three-generals' }))
  const actions = [{ type: 'claim', to: null, message: 'oral', field: 'order', value: 'retreat' }] as const
  session.perform({ type: 'fault', fault: { type: 'byzantine', node: session.members[1]!, actions } })
  expect((drawSession(session).diagram as ColumnPart).parts.map(({ type }) => type)).toEqual(['network'])
})
