// Checks that each key moment's diagram matches its caption, with several seeds.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import type { CellsPart, ColumnPart } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/crdt/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

const draw = (scenario: string, moment: string, seed: number) =>
  (drawKeyMoment(lab, scenario, moment, seed).diagram as ColumnPart).parts

/** The text in each row, with `_` for a place that is still empty there; letters that not everybody has are in capitals. */
const notesAt = (moment: string, seed: number): readonly string[] =>
  textsIn(draw('shared-note', moment, seed)[0] as CellsPart)

/** The letters of each replica as they arrived. */
const arrivalsAt = (moment: string, seed: number): readonly string[] =>
  textsIn((draw('shared-note', moment, seed)[1] as ColumnPart).parts[0] as CellsPart)

function textsIn({ rows }: CellsPart): readonly string[] {
  return rows.flatMap(row => {
    if (!('cells' in row)) return row.partition ?? []
    const letters = row.cells.map(cell => {
      if (cell === null || typeof cell === 'string') return '_'
      const letter = cell.text || '·'
      return cell.status === 'pending' ? letter.toUpperCase() : letter
    })
    return letters.join('')
  })
}

describe.each([1, 2, 3, 4, 5])('with seed %i', seed => {
  test('every replica has the first word', () => {
    expect(notesAt('same-note', seed)).toEqual(['tea', 'tea', 'tea'])
  })

  test('both sides of the partition keep typing, with each character at its merged position', () => {
    expect(notesAt('both-write', seed)).toEqual([
      '____tea·AND·MILK',
      'network partition',
      'HOT·tea_________',
      'HOT·tea_________',
    ])
  })

  test('in the end all have the same text, and nothing is pending', () => {
    expect(notesAt('all-agree', seed)).toEqual(Array(3).fill('hot·tea·and·milk'))
  })

  test('letters that arrived in two orders result in the same text', () => {
    expect(arrivalsAt('two-orders', seed)).toEqual(['tea·and·milkhot·', 'teahot··and·milk', 'teahot··and·milk'])
    expect(new Set(notesAt('two-orders', seed)).size).toBe(1)
  })

  test('counters add up, and concurrent values are shown as siblings', () => {
    const [apart, merged] = ['separate-edits', 'merged-edits'].map(moment =>
      (draw('edits-during-partition', moment, seed)[1] as CellsPart).rows.flatMap(row =>
        'cells' in row ? [row.cells] : [],
      ),
    )
    const [evening, noon] = [
      { text: 'evening', mark: 'n1:15', hue: 'blue', status: 'pending' },
      { text: 'noon', mark: 'n3:10', hue: 'green', status: 'pending' },
    ]
    expect(apart).toEqual([
      [{ text: '3', detail: '3+0+0', status: 'pending' }, evening, null],
      [{ text: '4', detail: '1+3+0', status: 'pending' }, null, noon],
      [{ text: '4', detail: '1+3+0', status: 'pending' }, null, noon],
    ])
    const together = [{ text: '6', detail: '3+3+0' }, evening, noon].map(cell => ({ ...cell, status: 'committed' }))
    expect(merged).toEqual([together, together, together])
  })

  test('a removed item is crossed out until no replica has it, and a re-added item stays', () => {
    const rowsAt = (moment: string) =>
      (draw('shopping-cart', moment, seed)[0] as CellsPart).rows.flatMap(row => ('cells' in row ? [row.cells] : []))
    const removed = ['bread', 'milk'].map(text => ({ text, status: 'deleted' }))
    expect(rowsAt('opposite-edits')[0]).toEqual(removed)
    expect(rowsAt('opposite-edits')[1]).toMatchObject([{ text: 'bread' }, { text: 'milk', hue: 'vermillion' }])
    expect(rowsAt('milk-stays')).toEqual(
      Array(3).fill([{ text: 'milk', mark: 'n2:3', hue: 'vermillion', status: 'committed' }]),
    )
  })
})
