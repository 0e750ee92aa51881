// Replicated data: a shared note, and a shopping cart after a partition. Moments of "edit-while-parted" and "last-writer-wins".

import type { DiagramCell, DiagramNode, Hue } from '../../../src/diagrams/model/marks.ts'
import type { CellRow, CellsPart, Diagram } from '../../../src/diagrams/model/parts.ts'
import { holds, node, type Story, violated } from './moment.ts'

const [n1, n2, n3] = [node('n1', 'blue'), node('n2', 'vermillion'), node('n3', 'green')]
const rowsOf = (nodes: readonly DiagramNode[], cells: CellRow['cells']): readonly CellRow[] =>
  nodes.map(header => ({ header, cells }))

const note = 'hot tea and milk'
type Writing = readonly [start: number, letters: string, hue: Hue, status?: DiagramCell['status']]
const write = (...writings: readonly Writing[]): CellRow['cells'] =>
  Array.from(note, (_, index) => {
    const writing = writings.find(([start, letters]) => index >= start && index < start + letters.length)
    if (!writing) return null
    const [start, letters, hue, status = 'committed'] = writing
    return { text: letters[index - start]!.trim(), hue, status }
  })
const tea: Writing = [4, 'tea', 'blue']
const notes = (rows: CellsPart['rows']): Diagram => ({ type: 'cells', label: 'Three notes', isCompact: true, rows })

const cell = (text: string, hue: Hue, status: DiagramCell['status'] = 'committed', detail = ''): DiagramCell => ({
  text,
  hue,
  status,
  ...(detail ? { detail } : {}),
})
const [bread, eggs, milk, greenTea] = [
  cell('bread', 'blue'),
  cell('eggs', 'blue'),
  cell('milk', 'vermillion'),
  cell('tea', 'green'),
]
const [breadAgain, lostEggs] = [cell('bread', 'blue', 'committed', 'is back'), cell('eggs', 'blue', 'lost', 'lost')]
const carts = (rows: CellsPart['rows']): Diagram => ({ type: 'cells', label: 'Carts', rows })
const cart = (header: string, ...cells: CellRow['cells']): CellRow => ({ header, cells })

export const replicatedData: readonly Story[] = [
  {
    name: 'note',
    title: 'Edit first, agree later',
    columns: 1,
    moments: [
      {
        time: '0.9 s',
        sentence: '{n1 blue} has written “tea”, and everybody has it.',
        diagram: notes(rowsOf([n1, n2, n3], write(tea))),
      },
      {
        time: '2.9 s',
        sentence:
          'The network is cut, and nobody stops writing. {n1 blue} goes on behind the tea, {n2 vermillion} before it.',
        diagram: notes([
          { header: n1, cells: write(tea, [7, ' and milk', 'blue', 'pending']) },
          { partition: 'network cut' },
          ...rowsOf([n2, n3], write([0, 'hot ', 'vermillion', 'pending'], tea)),
        ]),
      },
      {
        time: '3.3 s',
        sentence:
          'They meet, and every letter falls into its place. The three notes are the same, and nothing is lost.',
        diagram: notes(rowsOf([n1, n2, n3], write([0, 'hot ', 'vermillion'], tea, [7, ' and milk', 'blue']))),
      },
    ],
  },
  {
    name: 'cart',
    title: 'What the last writer costs',
    columns: 2,
    moments: [
      { time: '0.9 s', sentence: 'There is bread in the cart.', diagram: carts(rowsOf([n1, n2, n3], [bread])) },
      {
        time: '1.5 s',
        sentence:
          'The network is cut. At {n1 blue} somebody takes the bread out and puts eggs in. Then somebody at {n2 vermillion} adds milk. Both are told: done.',
        diagram: carts([
          { header: n1, cells: [cell('bread', 'blue', 'deleted'), cell('eggs', 'blue', 'pending'), null] },
          { partition: 'network cut' },
          ...rowsOf([n2, n3], [bread, null, cell('milk', 'vermillion', 'pending')]),
        ]),
      },
    ],
  },
  {
    name: 'merges',
    title: 'Three ways to make one cart of two',
    columns: 3,
    moments: [
      {
        title: 'Keep the latest',
        sentence: 'The later cart replaces the other, whole. Nobody is told.',
        verdicts: [violated('The eggs are lost'), violated('The bread is back')],
        diagram: carts([
          cart('they meet', breadAgain, lostEggs, milk, null),
          cart('then tea', breadAgain, lostEggs, milk, greenTea),
        ]),
      },
      {
        title: 'Keep both',
        sentence: 'Both carts are kept and shown. Whoever shops next makes one of them, and takes all.',
        verdicts: [holds('Nothing is lost'), violated('The bread is back')],
        diagram: carts([
          cart('they meet', bread, null, milk, null),
          cart('and', null, eggs, null, null),
          cart('then tea', breadAgain, eggs, milk, greenTea),
        ]),
      },
      {
        title: 'Keep what was put in',
        sentence: 'The cart is a list of what was put in and not taken out since. Lists can be added.',
        verdicts: [holds('Nothing is lost'), holds('What was taken out stays out')],
        diagram: carts([cart('they meet', null, eggs, milk, null), cart('then tea', null, eggs, milk, greenTea)]),
      },
    ],
  },
]
