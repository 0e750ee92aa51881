// Checks that each key moment's diagram matches its caption, with several seeds.

import { describe, expect, test } from 'vitest'
import type { CellsPart } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/lost-writes/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

/** The items in each row, with `_` for an empty place; what is not an ordinary item has its status or its detail beside it. */
function cartsAt(scenario: string, moment: string, seed: number): readonly string[] {
  const { rows, columns = [] } = drawKeyMoment(lab, scenario, moment, seed).diagram as CellsPart
  const itemCount = columns.filter(title => title === '').length
  return rows.flatMap(row => {
    if (!('cells' in row)) return row.partition ?? []
    const items = row.cells.slice(0, itemCount).map(cell => {
      if (cell === null || typeof cell === 'string') return '_'
      const { text, status, detail = status } = cell
      return detail === 'committed' ? text : `${text} (${detail})`
    })
    return items.join(', ')
  })
}

const partitioned = [
  'bread (deleted), eggs (pending), _',
  'network partition',
  'bread, _, milk (pending)',
  'bread, _, milk (pending)',
]

const stories = {
  'last-writer-wins': {
    'one-cart': ['bread', 'bread', 'bread'],
    'two-carts': partitioned,
    'what-is-left': Array(3).fill('bread (is back), eggs (lost), milk'),
  },
  siblings: {
    'before-siblings': partitioned,
    'both-kept': Array(3).fill(['bread, _, milk', '_, eggs, _']).flat(),
    'merged-by-client': Array(3).fill('bread (is back), eggs, milk, tea'),
  },
  'observed-remove-set': {
    'before-merge': partitioned,
    'as-intended': Array(3).fill('_, eggs, milk'),
  },
}

describe.each(Object.entries(stories))('%s', (scenario, moments) => {
  test.each(Object.entries(moments))('%s', (moment, carts) => {
    for (const seed of [1, 2, 3, 4, 5]) expect(cartsAt(scenario, moment, seed), `seed ${seed}`).toEqual(carts)
  })
})

test.each([
  ['last-writer-wins', 'two-carts', [{ text: '1.25 s' }, { text: '1.3 s' }, { text: '1.3 s' }]],
  ['siblings', 'before-siblings', [{ text: '[3,0,0]' }, { text: '[1,2,0]' }, { text: '[1,2,0]' }]],
  ['observed-remove-set', 'as-intended', Array(3).fill({ text: 'milk', mark: 'n2:2' })],
])('%s shows the metadata that resolves the conflict', (scenario, moment, expected) => {
  const { rows } = drawKeyMoment(lab, scenario, moment, 1).diagram as CellsPart
  expect(rows.flatMap(row => ('cells' in row ? [row.cells.at(-1)] : []))).toMatchObject(expected)
})

test('an item has the color of the node where it was added', () => {
  const { nodes, diagram } = drawKeyMoment(lab, 'siblings', 'merged-by-client', 1)
  expect(nodes.map(({ hue }) => hue)).toEqual(['blue', 'vermillion', 'green'])
  const row = (diagram as CellsPart).rows[0]!
  expect('cells' in row && row.cells.slice(0, -1).map(cell => typeof cell === 'object' && cell?.hue)).toEqual([
    'blue',
    'blue',
    'vermillion',
    'green',
  ])
})

test('shows the newer cart replacing n1’s, and hides older carts in flight', () => {
  for (const seed of [1, 2, 3, 4, 5]) {
    expect(cartsAt('last-writer-wins', 'eggs-lost', seed)[0]).toBe('bread (is back), eggs (lost), milk')
    const { messages } = drawKeyMoment(lab, 'last-writer-wins', 'eggs-lost', seed).diagram
    expect(messages).toEqual([{ from: expect.stringMatching(/n[23]/), to: 'n1', hue: expect.any(String) }])
  }
})
