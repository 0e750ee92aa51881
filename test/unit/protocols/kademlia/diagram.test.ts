// Checks that each key moment's diagram matches its caption.

import { expect, test } from 'vitest'
import type { CellRow, CellsPart, Diagram, RowPart } from '../../../../src/diagrams/model/parts.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { LabSession } from '../../../../src/lab/interactive/session.ts'
import { SimulatedRun } from '../../../../src/lab/simulated-run.ts'
import lab from '../../../../src/protocols/kademlia/lab.ts'
import { drawSession } from '../../elements/lab/diagram/draw-session.ts'

const open = (scenario: string) => new LabSession(new SimulatedRun({ lab, seed: 1, scenario }))
const phoneBook = open('phone-book')

function drawnAt(moment: string, session = phoneBook) {
  session.goToKeyMoment(moment)
  const { nodes, diagram } = drawSession(session)
  const [tree] = (diagram as Extract<Diagram, { type: 'column' }>).parts
  const idsOf = (fill: 'full' | 'light') => nodes.filter(node => node.hue === 'blue' && (node.fill ?? 'full') === fill)
  return {
    mayHaveIt: idsOf('light').length,
    holders: idsOf('full').map(({ id }) => id),
    arrows: tree!.messages!.map(({ from, to }) => `${from} to ${to}`),
  }
}

test('each hop narrows the candidates without revealing which node has the value', () => {
  expect(drawnAt('half-is-left')).toEqual({ mayHaveIt: 9, holders: [], arrows: ['n4 to n8'] })
  expect(drawnAt('three-are-left')).toEqual({ mayHaveIt: 3, holders: [], arrows: ['n4 to n7'] })
})

test('shows the ID bits, the bucket that covers the key, and the XOR distance so far', () => {
  phoneBook.goToKeyMoment('half-is-left')
  const [tree, buckets, metrics] = (drawSession(phoneBook).diagram as Extract<Diagram, { type: 'column' }>).parts
  expect(tree).toMatchObject({ shownDigits: 5 })
  const { header, cells } = (buckets as CellsPart).rows[0] as CellRow
  expect(header).toBe('n4')
  expect(cells[0]).toEqual({ text: expect.stringContaining('n8'), detail: 'bucket 0…', hue: 'blue' })
  expect(cells[1]).toMatchObject({ detail: 'bucket 11…' })
  expect((metrics as RowPart).parts.at(-1)).toMatchObject({ value: '01100', text: 'XOR distance, 1 query' })
})

test('there are two copies, then one, then two again', () => {
  expect(drawnAt('number-found').holders).toEqual(['n1', 'n10'])
  expect(drawnAt('lid-closes').holders).toEqual(['n1'])
  expect(drawnAt('two-copies-again')).toEqual({ mayHaveIt: 0, holders: ['n1', 'n7'], arrows: ['n1 to n7'] })
})

test('reveals which nodes have the value after a failed lookup', () => {
  expect(drawnAt('number-hidden', open('two-liars')).holders).toEqual(['n3', 'n15'])
})

test('draws a lookup to completion without mixing in an earlier lookup’s queries', () => {
  const metricsDuring = (keys: readonly string[]) => {
    const session = open('phone-book')
    session.play(4_000)
    for (const key of keys) session.perform({ type: 'request', node: peerId('n4'), request: { type: 'get', key } })
    const seen = new Set<string>()
    for (let step = 0; step < 90; step++) {
      session.play(10)
      const [, , metrics] = (drawSession(session).diagram as Extract<Diagram, { type: 'column' }>).parts
      seen.add(JSON.stringify(metrics))
    }
    return [...seen]
  }
  expect(metricsDuring(['Zoe', 'Rosa'])).toEqual(metricsDuring(['Rosa']))
})
