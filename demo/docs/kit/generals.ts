// The Byzantine generals: moments of the scenarios "three-generals" and "four-generals".

import type { DiagramMessage, DiagramNode, Hue } from '../../../src/diagrams/model/marks.ts'
import type { CellRow, Diagram, MatrixPart } from '../../../src/diagrams/model/parts.ts'
import { holds, type Moment, message, node, type Story, violated } from './moment.ts'

type Order = 'attack' | 'retreat'
const hues: Readonly<Record<Order, Hue>> = { attack: 'vermillion', retreat: 'blue' }
const distances = { waits: 38, attack: 32, retreat: 50 } as const

interface General {
  readonly node: DiagramNode
  readonly isCaptionAbove?: boolean
  /** From the city, in degrees clockwise from above. */
  readonly angle: number
  readonly does?: Order
}

/** Who attacks stands at the wall, who retreats has left it. */
function place({ node, angle, does, isCaptionAbove = false }: General) {
  const [radians, distance] = [(angle * Math.PI) / 180, distances[does ?? 'waits']]
  const icon = does
    ? {
        icon: 'arrow' as const,
        iconRotation: does === 'attack' ? angle + 180 : angle,
        caption: `${node.id} ${does}s`,
        hue: hues[does],
      }
    : { fill: node.fill ?? ('light' as const) }
  return {
    ...node,
    ...icon,
    isCaptionAbove,
    x: 50 + distance * 0.9 * Math.sin(radians),
    y: 50 - distance * Math.cos(radians),
  }
}

const commander = (does?: Order): General => ({
  node: node('n1', 'vermillion', { role: 'leader', fill: 'full' }),
  angle: 0,
  isCaptionAbove: true,
  ...(does ? { does } : {}),
})
const lieutenant = (id: string, angle: number, does?: Order): General => ({
  node: node(id),
  angle,
  ...(does ? { does } : {}),
})
const traitor = (angle: number): General => ({
  node: node('n3', undefined, { role: 'byzantine', fill: 'empty', caption: 'traitor' }),
  angle,
})

const tell = (from: string, to: string, order: Order, isForged = false) =>
  message(from, to, order, hues[order], { isForged })

const heardRow = (id: string, heard: readonly (Order | '')[]): CellRow => ({
  header: id,
  cells: heard.map(order => (order === '' ? { status: 'missing' } : { text: order, hue: hues[order] })),
})

const war = (
  generals: readonly General[],
  messages: readonly DiagramMessage[],
  columns: MatrixPart['columns'],
  rows: readonly CellRow[],
): Diagram => ({
  type: 'column',
  parts: [
    {
      type: 'network',
      aspectRatio: 1.25,
      nodes: generals.map(place),
      icons: [{ icon: 'castle', x: 50, y: 50, width: 22, label: 'The city' }],
      messages,
    },
    { type: 'matrix', label: 'What the loyal lieutenants have heard', columns, rows },
  ],
})

const [threeHeads, fourHeads] = [
  ['from n1', 'through n3', 'does'],
  ['from n1', 'through n3', 'through the other', 'does'],
]

const three: readonly Moment[] = [
  {
    time: '0.1 s',
    sentence: '{n1 vermillion} commands, and is loyal. The order is: attack.',
    diagram: war(
      [commander(), lieutenant('n2', 118), traitor(242)],
      [tell('n1', 'n2', 'attack'), tell('n1', 'n3', 'attack')],
      threeHeads,
      [heardRow('n2', ['attack', '', ''])],
    ),
  },
  {
    time: '0.2 s',
    sentence:
      'The two tell each other what they were told, and n3 lies. Now n2 has heard both orders. Who is the traitor: n1, or n3?',
    diagram: war([commander(), lieutenant('n2', 118), traitor(242)], [tell('n3', 'n2', 'retreat', true)], threeHeads, [
      heardRow('n2', ['attack', 'retreat', '']),
    ]),
  },
  {
    time: '0.3 s',
    sentence: 'n2 cannot know, and retreats. {n1 vermillion} stands at the wall alone.',
    verdicts: [violated('A loyal general left a loyal commander')],
    diagram: war([commander('attack'), lieutenant('n2', 118, 'retreat'), traitor(242)], [], threeHeads, [
      heardRow('n2', ['attack', 'retreat', 'retreat']),
    ]),
  },
]

const both = (heard: readonly (Order | '')[]) => [heardRow('n2', heard), heardRow('n4', heard)]
const four: readonly Moment[] = [
  {
    time: '0.1 s',
    sentence: 'The same order, to one general more.',
    diagram: war(
      [commander(), lieutenant('n2', 90), traitor(180), lieutenant('n4', 270)],
      [tell('n1', 'n2', 'attack'), tell('n1', 'n3', 'attack'), tell('n1', 'n4', 'attack')],
      fourHeads,
      both(['attack', '', '', '']),
    ),
  },
  {
    time: '0.2 s',
    sentence: 'n3 tells the same lie, twice. But now n2 and n4 also have each other.',
    diagram: war(
      [commander(), lieutenant('n2', 90), traitor(180), lieutenant('n4', 270)],
      [
        tell('n3', 'n2', 'retreat', true),
        tell('n3', 'n4', 'retreat', true),
        tell('n2', 'n4', 'attack'),
        tell('n4', 'n2', 'attack'),
      ],
      fourHeads,
      both(['attack', 'retreat', 'attack', '']),
    ),
  },
  {
    time: '0.3 s',
    sentence: 'Two voices say attack, one says retreat. n2 and n4 believe the two, and nobody stands alone.',
    verdicts: [holds('All loyal generals do the same')],
    diagram: war(
      [commander('attack'), lieutenant('n2', 90, 'attack'), traitor(180), lieutenant('n4', 270, 'attack')],
      [],
      fourHeads,
      both(['attack', 'retreat', 'attack', 'attack']),
    ),
  },
]

export const generals: readonly Story[] = [
  { name: 'three-generals', title: 'The Byzantine generals', columns: 3, moments: three },
  { name: 'four-generals', title: 'Four generals, and the same lie', columns: 3, moments: four },
]
