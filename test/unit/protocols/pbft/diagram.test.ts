// Checks that the PBFT diagram shows what each caption says about the three phases and the view change.

import { describe, expect, test } from 'vitest'
import { cellOf } from '../../../../src/diagrams/cell.ts'
import type { ColumnPart, MatrixPart, NetworkPart, QuorumPart, RowPart } from '../../../../src/diagrams/model/parts.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/pbft/lab.ts'
import { drawKeyMoment, drawSession } from '../../elements/lab/diagram/draw-session.ts'

function draw(moment: string, seed: number, scenario = 'leader-lies') {
  const { diagram } = drawKeyMoment(lab, scenario, moment, seed)
  const [network, progress] = (diagram as RowPart).parts as [NetworkPart, ColumnPart]
  const [phases, viewChange] = progress.parts as [MatrixPart, QuorumPart?]
  return {
    captions: network.nodes.map(({ caption }) => caption),
    /** A Byzantine replica's messages end with an exclamation mark. */
    messages: network
      .messages!.map(({ from, to, text, isForged }) => `${from} ${to} ${text}${isForged ? '!' : ''}`)
      .toSorted(),
    hues: [...new Set(network.messages!.map(({ hue }) => hue))],
    phases: phases.rows.map(({ header, cells }) => `${header}: ${cells.map(cell => cellOf(cell!).text).join(' ')}`),
    tallies: viewChange?.tallies.map(({ header, votes }) => `${header}: ${votes.toSorted().join(' ')}`),
  }
}

describe.each([1, 2, 3])('with seed %i', seed => {
  test('the primary sends conflicting PRE-PREPAREs', () => {
    expect(draw('two-stories', seed)).toMatchObject({
      captions: ['Byzantine primary', 'backup', 'backup', 'backup'],
      messages: ['n1 n2 PRE-PREPARE Emil!', 'n1 n3 PRE-PREPARE Cleo!', 'n1 n4 PRE-PREPARE Cleo!'],
      phases: ['n2, view 0: Emil 1/2 0/3', 'n3, view 0: Cleo 1/2 0/3', 'n4, view 0: Cleo 1/2 0/3'],
    })
  })

  test('only n3 has a quorum of COMMITs', () => {
    expect(draw('one-has-sold', seed)).toMatchObject({
      captions: ['Byzantine primary', 'backup', 'sold to Cleo', 'backup'],
      phases: ['n2, view 0: Emil 1/2 0/3', 'n3, executed: Cleo 2/2 3/3', 'n4, view 0: Cleo 2/2 2/3'],
    })
  })

  test('the next primary gets a prepared certificate, and also sells the seat to Cleo', () => {
    expect(draw('the-proof', seed).tallies).toContain('certificate for Cleo: n1 n3 n4')
    expect(draw('the-proof', seed).phases.map(row => row.split(':')[0])).toEqual([
      'n2, view 1',
      'n3, executed',
      'n4, view 0',
    ])
    const { captions, hues } = draw('one-seat', seed)
    expect(captions[1]).toBe('sold to Cleo')
    expect(hues).toEqual(['blue']) // no message in flight belongs to the next request
  })
})

test('two Byzantine replicas get both requests prepared', () => {
  expect(draw('three-on-both-sides', 1, 'two-traitors').phases).toEqual([
    'n3, view 0: Emil 2/2 1/3',
    'n4, view 0: Cleo 2/2 1/3',
  ])
})

test.each(['leader-lies', 'lying-answers'])('shows the same f and quorum while the nodes of %s start', scenario => {
  const session = new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
  session.run.advanceTo(0)
  for (let position = 0; position <= session.members.length; position++) {
    session.goTo(position)
    expect((drawSession(session).diagram as RowPart).parts[1]).toHaveProperty('title', 'Seq. no. 1 (f = 1, quorum 3)')
  }
})
