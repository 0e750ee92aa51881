// Labs that keep data: quorums, shards on a ring, lookups by key, queues. Moments of their storyboards.

import type { DiagramCell, DiagramMessage, DiagramNode, Hue } from '../../../src/diagrams/model/marks.ts'
import type { CellRow, Diagram, RingPart } from '../../../src/diagrams/model/parts.ts'
import { holds, message, node, type Story, violated } from './moment.ts'

const board = (id: string, platform: '4' | '9', more: Partial<DiagramCell> = {}) => ({
  node: { id },
  text: platform,
  hue: platform === '9' ? ('vermillion' as const) : ('blue' as const),
  ...more,
})
const client = (id: string, caption: string, hue?: Hue): DiagramNode => node(id, hue, { role: 'client', caption })

const boards = (
  replicas: readonly ReturnType<typeof board>[],
  written: readonly string[],
  read: readonly string[],
  people: readonly DiagramNode[],
): Diagram => ({
  type: 'column',
  parts: [
    {
      type: 'quorum-overlap',
      replicas,
      written: { text: 'told', ids: written },
      read: { text: 'Ana looks', ids: read },
    },
    { type: 'nodes', nodes: people },
  ],
})

const quorumStore: Story = {
  name: 'quorum-store',
  title: 'Which platform?',
  columns: 3,
  moments: [
    {
      time: '1.2 s',
      sentence: 'Ana looks at another board. Nobody has told it yet.',
      diagram: boards(
        [board('n1', '9'), board('n2', '4'), board('n3', '4')],
        ['n1'],
        ['n3'],
        [client('Ana', 'reads 4', 'blue')],
      ),
    },
    {
      time: '1.6 s',
      sentence: 'Ana looks at two as well. Two and two are more than three, so one board must be in both.',
      diagram: boards(
        [board('n1', '9'), board('n2', '9'), board('n3', '4')],
        ['n1', 'n2'],
        ['n2', 'n3'],
        [client('Ana', 'reads 9 and 4')],
      ),
    },
    {
      time: '2.1 s',
      sentence:
        'Both wake up, and Ana looks at them before the parcel is home. Two and two, and yet no board is in both.',
      verdicts: [violated('After “done”, Ana was told the old platform')],
      diagram: boards(
        [
          board('n1', '9'),
          board('n2', '4'),
          board('n3', '4'),
          board('n4', '9', { status: 'pending', detail: 'for n2' }),
        ],
        ['n1', 'n4'],
        ['n2', 'n3'],
        [client('Ana', 'waits at 4', 'blue'), client('8:15', 'leaves from 9', 'vermillion')],
      ),
    },
  ],
}

const seats = { n1: 30, n8: 35, n4: 39, n11: 45, n6: 50, n2: 56, n9: 61, n5: 3, n12: 8, n3: 14, n10: 19, n7: 24 }
const lookup = (asked: readonly string[], known: readonly string[] = []): RingPart => ({
  type: 'ring',
  size: 64,
  keys: [{ position: 11, text: 'Lara' }],
  nodes: Object.entries(seats).map(([id, position]) => {
    if (id === 'n3') return { id, position, hue: 'blue', rangeHue: 'blue' }
    return { id, position, ...(asked.includes(id) ? { hue: 'blue', fill: 'light' } : {}) }
  }),
  messages: [
    ...asked.slice(1).map((id, index): DiagramMessage => ({ from: asked[index]!, to: id })),
    ...known.map((id): DiagramMessage => ({ from: asked[0]!, to: id, progress: 0 })),
  ],
})

const photos = [
  8, 12, 70, 88, 110, 113, 179, 193, 212, 255, 272, 285, 288, 297, 308, 310, 327, 354, 358, 361, 427, 447, 461, 472,
  477, 508, 524, 552, 559, 568, 581, 584, 600, 610, 631, 658, 692, 697, 734, 814, 821, 822, 823, 837, 870, 893, 895,
  908,
]
const laptops: readonly Hue[] = ['blue', 'vermillion', 'green', 'purple']
const alone = '333333333331111111111111111222222222222222233333'
const joined = '444444333331111111111111111222222222222222244444'

const chord: Story = {
  name: 'ring',
  title: 'Ask the next one',
  columns: 3,
  moments: [
    {
      sentence:
        'Everybody knows who comes next. That is enough: the question goes from one to the next, and after nine it is there.',
      diagram: lookup(['n1', 'n8', 'n4', 'n11', 'n6', 'n2', 'n9', 'n5', 'n12', 'n3']),
    },
    {
      sentence:
        'Everybody also knows a few who are far: a half, a quarter, an eighth of the way around. Now it takes three.',
      diagram: lookup(['n1', 'n5', 'n12', 'n3'], ['n8', 'n4', 'n6']),
    },
    {
      title: 'By the ring',
      sentence:
        'Every photo belongs to the next laptop on the ring. {n4 purple} steps in between, and takes one arc. Nothing else moves.',
      diagram: {
        type: 'ring',
        size: 1000,
        metric: { value: '11', text: 'of 48 move' },
        keys: photos.map((position, index) => ({
          position,
          hue: laptops[Number(joined[index]) - 1]!,
          isChanged: joined[index] !== alone[index],
        })),
        nodes: [
          { id: 'n4', position: 173, rangeHue: 'purple' },
          { id: 'n3', position: 282, rangeHue: 'green' },
          { id: 'n1', position: 534, rangeHue: 'blue' },
          { id: 'n2', position: 824, rangeHue: 'vermillion' },
        ],
      },
    },
  ],
}

const ids = {
  n12: 0,
  n16: 7,
  n4: 8,
  n13: 9,
  Lara: 11,
  n8: 17,
  n14: 19,
  n10: 24,
  n6: 27,
  n9: 32,
  n5: 40,
  n11: 46,
  n7: 48,
  n3: 49,
  n15: 54,
  n1: 60,
  n2: 63,
}
const search = (prefix: string, asked: string, found: readonly string[] = []): Diagram => ({
  type: 'prefix-tree',
  prefix,
  nodes: Object.entries(ids).map(([id, value]) => {
    const key = value.toString(2).padStart(6, '0')
    if (id === 'Lara') return { id, key, role: 'client', fill: 'absent' }
    if (id === 'n1') return { id, key, fill: 'full' }
    if (!key.startsWith(prefix)) return { id, key }
    return { id, key, hue: 'blue', fill: found.includes(id) ? 'full' : 'light', isChanged: id === asked }
  }),
  messages: [message('n1', asked, 'Lara?', 'blue')],
})

const kademlia: Story = {
  name: 'prefix-tree',
  title: 'Who has Lara’s number?',
  columns: 1,
  moments: [
    {
      time: '8 of 16 left',
      sentence:
        'n1 looks for Lara’s number. Her name is a place in this tree, in the other half. There n1 knows n6, and asks.',
      diagram: search('0', 'n6'),
    },
    {
      time: '2 of 16 left',
      sentence:
        'n12 knows n13, and n13 has the number. Three questions among sixteen; among a million, twenty would do.',
      diagram: search('0010', 'n13', ['n13', 'n4']),
    },
  ],
}

const towns: Readonly<Record<string, string>> = {
  Ana: 'to Bern',
  Ben: 'long letter',
  Mia: 'to Oslo',
  Cleo: 'to Bonn',
  Lena: 'to Graz',
  Max: 'to Lyon',
  Ida: 'to Lima',
  Leo: 'to Cairo',
  Omar: 'to Quito',
  Rosa: 'to Turin',
  Kim: 'to Riga',
}
const queue = (
  header: DiagramNode,
  names: readonly string[],
  done: number,
  commitIndex: number,
  changes: Readonly<Record<string, Partial<DiagramCell>>> = {},
): CellRow => ({
  header,
  commitIndex,
  cells: names.map((text, index) => ({
    text,
    detail: towns[text]!,
    hue: header.hue ?? 'green',
    status: index < done ? 'committed' : 'pending',
    ...changes[text],
  })),
})
const [first, second, third] = [
  ['Ana', 'Mia', 'Leo', 'Kim'],
  ['Ben', 'Cleo', 'Lena', 'Max'],
  ['Ida', 'Leo', 'Omar', 'Rosa'],
]

const partitionedLog: Story = {
  name: 'queues',
  title: 'A clerk goes home',
  columns: 3,
  moments: [
    {
      time: '7.5 min',
      sentence:
        'Each clerk ticks off what is done, now and then: up to the thick line. {n3 green} has done Omar’s note, and not ticked it yet.',
      diagram: {
        type: 'cells',
        rows: [
          queue(node('n1', 'blue'), first!, 3, 3),
          queue(node('n2', 'vermillion'), second!, 3, 3),
          queue(node('n3', 'green'), third!, 3, 2),
        ],
      },
    },
    {
      time: '7.6 min',
      sentence: '{n3 green} closes its lid. Its queue hangs there, and nobody reads it.',
      diagram: {
        type: 'cells',
        rows: [
          queue(node('n1', 'blue'), first!, 3, 3),
          queue(node('n2', 'vermillion'), second!, 3, 3),
          queue(node('n3', undefined, { badge: 'paused', fill: 'absent' }), third!, 3, 2),
        ],
      },
    },
    {
      time: '9 min',
      sentence: '{n1 blue} takes the queue over, and begins behind the last tick. So Omar’s note is done once more.',
      verdicts: [holds('Nothing was forgotten'), violated('One note was done twice')],
      diagram: {
        type: 'cells',
        rows: [
          queue(node('n1', 'blue'), first!, 4, 4),
          queue(node('n2', 'vermillion'), second!, 4, 3),
          queue(node('n1', 'blue', { isChanged: true }), third!, 3, 2, {
            Ida: { hue: 'green' },
            Leo: { hue: 'green' },
            Omar: { detail: 'twice', isChanged: true },
          }),
        ],
      },
    },
  ],
}

export const storage: readonly Story[] = [quorumStore, chord, kademlia, partitionedLog]
