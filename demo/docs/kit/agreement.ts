// Labs in which several do one thing together: partitions, transactions, locks, Paxos, MapReduce. Moments of their storyboards.

import type { DiagramCell, DiagramMessage, DiagramNode, Hue } from '../../../src/diagrams/model/marks.ts'
import type { CellRow, CellsPart, Diagram, NetworkPart } from '../../../src/diagrams/model/parts.ts'
import { holds, message, node, type Story, violated } from './moment.ts'

const places: Readonly<Record<string, readonly [number, number]>> = {
  Ana: [9, 14],
  n1: [50, 14],
  n2: [71, 14],
  Emil: [9, 86],
  n3: [50, 86],
  n4: [71, 86],
  n5: [92, 86],
}
const bikes = (
  top: Hue | undefined,
  bottom: Hue | undefined,
  isCut: boolean,
  messages: readonly DiagramMessage[],
  riders: NetworkPart['nodes'],
): Diagram => ({
  type: 'network',
  aspectRatio: 1.25,
  nodes: [...['n1', 'n2'].map(id => node(id, top)), ...['n3', 'n4', 'n5'].map(id => node(id, bottom)), ...riders].map(
    one => ({
      x: places[one.id]![0],
      y: places[one.id]![1],
      ...one,
    }),
  ),
  icons: [{ icon: 'bicycle', x: 50, y: 50, width: 22, label: 'The last bike' }],
  messages,
  ...(isCut
    ? {
        partitions: [
          ['Ana', 'n1', 'n2'],
          ['Emil', 'n3', 'n4', 'n5'],
        ],
      }
    : {}),
})
const rider = (id: string, hue: Hue, fill: DiagramNode['fill'], more: object = {}) => ({
  ...node(id, hue, { role: 'client', ...(fill ? { fill } : {}) }),
  ...more,
})

const cap: Story = {
  name: 'network',
  title: 'Silent, or wrong?',
  columns: 3,
  moments: [
    {
      time: '1.3 s',
      sentence:
        'One bike is left, and the class is cut in two. {Ana blue} asks on one side, {Emil vermillion} on the other.',
      diagram: bikes(
        undefined,
        undefined,
        true,
        [message('Ana', 'n1', 'bike?', 'blue'), message('Emil', 'n3', 'bike?', 'vermillion')],
        [rider('Ana', 'blue', 'empty'), rider('Emil', 'vermillion', 'empty')],
      ),
    },
    {
      time: '1.4 s',
      sentence: 'Nobody here has heard of the other, so both say yes. Both are wrong, and cannot know it.',
      diagram: bikes(
        'blue',
        'vermillion',
        true,
        [message('n1', 'Ana', 'yes', 'blue'), message('n3', 'Emil', 'yes', 'vermillion')],
        [rider('Ana', 'blue', 'full'), rider('Emil', 'vermillion', 'full')],
      ),
    },
    {
      time: '4.0 s',
      sentence: 'The network is back, and the list keeps the later name. But two people stand before one bike.',
      verdicts: [violated('One bike, two riders'), holds('Everybody got an answer')],
      diagram: bikes(
        'vermillion',
        'vermillion',
        false,
        [],
        [rider('Ana', 'blue', 'full', { x: 26, y: 50 }), rider('Emil', 'vermillion', 'full', { x: 74, y: 50 })],
      ),
    },
  ],
}

const parts = [
  ['flight', 14, 'plane'],
  ['hotel', 50, 'bed'],
  ['car', 86, 'car'],
] as const
const journey = (
  agent: Partial<DiagramNode>,
  looks: readonly Partial<DiagramNode>[],
  messages: readonly DiagramMessage[],
  people: readonly DiagramNode[],
): Diagram => ({
  type: 'column',
  parts: [
    {
      type: 'network',
      aspectRatio: 1.5,
      nodes: [
        { id: 'agent', role: 'leader', ...agent, x: 50, y: 16 },
        ...parts.map(([id, x, icon], index) => ({ id, icon, ...looks[index], x, y: 76 })),
      ],
      messages,
    },
    { type: 'nodes', nodes: people },
  ],
})
const held: Partial<DiagramNode> = { hue: 'blue', fill: 'light', badge: 'locked', caption: 'held for Lena' }
const lenas: Partial<DiagramNode> = { hue: 'blue', caption: 'Lena’s' }
const traveler = (id: string, hue: Hue, caption: string, fill: 'full' | 'empty' = 'empty') =>
  node(id, hue, { role: 'client', fill, caption })

const commit: Story = {
  name: 'commit',
  title: 'All of the journey, or none',
  columns: 3,
  moments: [
    {
      time: '0.1 s',
      sentence:
        '“Can you?”, asks {Lena blue}’s agent. All say yes. Whoever has said yes must keep it for her until the agent decides.',
      diagram: journey(
        {},
        [held, held, held],
        parts.map(([id]) => message(id, 'agent', 'yes', 'blue')),
        [traveler('Lena', 'blue', '“one moment”')],
      ),
    },
    {
      time: '10 min',
      sentence:
        'The agent has died. Did it write down “book”, or not? Nobody knows, so nobody may let go. {Tom vermillion} wants the last car, and has to wait as well.',
      diagram: journey(
        { role: 'member', badge: 'crashed' },
        [held, held, held],
        [],
        [traveler('Lena', 'blue', '“one moment”'), traveler('Tom', 'vermillion', '“one moment”')],
      ),
    },
    {
      time: '1 h',
      sentence: 'The agent is back, reads its notes, and says: book. {Lena blue} has all of it.',
      verdicts: [holds('All or nothing, never a half'), violated('An hour in which nobody could book')],
      diagram: journey(
        { isChanged: true },
        [lenas, lenas, lenas],
        parts.map(([id]) => message('agent', id, 'book', 'blue')),
        [traveler('Lena', 'blue', 'travels', 'full'), traveler('Tom', 'vermillion', '“no car”')],
      ),
    },
  ],
}

const [beach, museum] = [
  { text: 'beach', hue: 'blue' as const },
  { text: 'museum', hue: 'vermillion' as const },
]
const promise: DiagramCell = { text: 'yes', status: 'pending' }
const total = (text: string, detail: string): DiagramCell => ({ text, detail, status: 'plain' })
const mia = (badge?: 'paused') =>
  node('Mia', 'blue', { role: 'client', caption: 'first', ...(badge ? { badge, fill: 'light' } : {}) })
const leo = node('Leo', 'vermillion', { role: 'client', caption: 'second' })
const notebooks = (columns: CellsPart['columns'], rows: readonly CellRow[]): Diagram => ({
  type: 'cells',
  label: 'What three notebooks have written down, by attempt',
  columns: columns!,
  rows,
})

const paxos: Story = {
  name: 'paxos',
  title: 'The beach or the museum?',
  columns: 2,
  moments: [
    {
      time: '0.15 s',
      sentence:
        '{Mia blue} has asked all three, then told them: the beach. Two have written it down, and two of three decide. Her lid falls shut before she hears it.',
      diagram: notebooks(
        [mia('paused'), ''],
        [
          { header: node('n1'), cells: [{ ...beach, isChanged: true }] },
          { header: node('n2'), cells: [{ ...beach, isChanged: true }] },
          { header: node('n3'), cells: [promise] },
          { header: '', cells: [total('2 of 3', 'decided')] },
        ],
      ),
    },
    {
      time: '2.2 s',
      sentence:
        'n2 and n3 write down the museum. That is two of three, and so was the beach. Half of the class takes the wrong bus.',
      verdicts: [violated('Two decisions')],
      diagram: notebooks(
        [mia('paused'), leo],
        [
          { header: node('n1', undefined, { badge: 'paused' }), cells: [beach] },
          { header: node('n2'), cells: [beach, { ...museum, isChanged: true }] },
          { header: node('n3'), cells: [{ status: 'closed' }, { ...museum, isChanged: true }] },
          { header: '', cells: [total('2 of 3', 'decided'), total('2 of 3', 'decided')] },
        ],
      ),
    },
  ],
}

const worker = (id: string, hue: Hue, caption: string, more: Partial<DiagramNode> = {}) =>
  node(id, hue, { role: 'client', caption, ...more })
const counted = (counts: readonly number[], hue: Hue, more: Partial<DiagramCell> = {}) =>
  counts.map(count => (count > 0 ? { text: String(count), hue, ...more } : null))
const waiting = (hue: Hue) => Array<DiagramCell>(5).fill({ hue, status: 'pending' })

const mapReduce: Story = {
  name: 'map-reduce',
  title: 'How often does a woodchuck chuck?',
  columns: 1,
  moments: [
    {
      time: '3.1 s',
      sentence:
        '{Cleo green} closes her lid, and half of all “would” is in there. {Dan purple} is still at his line; {Ben vermillion} has time and counts it too.',
      diagram: {
        type: 'cells',
        label: 'How often each word is in each line',
        columns: ['chuck', 'wood\u00adchuck', 'would', 'wood', 'could'],
        rows: [
          {
            header: worker('Ana', 'blue', 'How much wood would a woodchuck chuck'),
            cells: counted([1, 1, 1, 1, 0], 'blue'),
          },
          {
            header: worker('Ben', 'vermillion', 'if a woodchuck could chuck wood?'),
            cells: counted([1, 1, 0, 1, 1], 'vermillion'),
          },
          {
            header: worker('Cleo', 'green', 'He would chuck, he would, as much as he could,', { badge: 'crashed' }),
            cells: counted([1, 0, 2, 0, 1], 'green', { status: 'deleted', isChanged: true }),
          },
          {
            header: [
              worker('Dan', 'purple', '', { badge: 'slow', fill: 'light' }),
              worker('Ben', 'vermillion', 'and chuck as much as a woodchuck would'),
            ],
            cells: waiting('purple'),
          },
          { header: worker('Ana', 'blue', 'if a woodchuck could chuck wood.'), cells: waiting('blue') },
        ],
      },
    },
  ],
}

const queueOf = (id: string, waits: readonly number[], more: Partial<DiagramNode> = {}): CellRow => ({
  header: { id, ...more },
  cells: Array.from({ length: 14 }, (_, index) =>
    index < waits.length ? { icon: 'person', status: 'plain', hue: waits[index]! > 180 ? 'vermillion' : 'blue' } : null,
  ),
})
const tills = (longest: string, queues: readonly (readonly number[])[]): Diagram => ({
  type: 'column',
  parts: [
    { type: 'metric', value: longest, text: 'is the longest wait' },
    {
      type: 'cells',
      label: 'Who stands at which till',
      isCompact: true,
      rows: queues.map((waits, index) => queueOf(String(index + 1), waits, index === 3 ? { badge: 'slow' } : {})),
    },
  ],
})
const canteen: Story = {
  name: 'tills',
  title: 'Which queue?',
  columns: 3,
  moments: [
    {
      title: 'One after the other',
      sentence:
        'Every fourth goes to the slow till. Half of the class did not wait at all, and finds the canteen quite good.',
      diagram: tills('12 min', [[0], [], [0], Array.from({ length: 14 }, (_, index) => 306 + 34 * index)]),
    },
    {
      title: 'To the shortest',
      sentence: 'Whoever comes looks at all four queues. With four that is easy.',
      diagram: tills('20 s', [[14, 15], [16, 16], [0], []]),
    },
    {
      title: 'To the shorter of two',
      sentence: 'Whoever comes looks at two, picked by chance. That is enough.',
      diagram: tills('2 min', [[8, 15], [0], [10], [33, 54, 101]]),
    },
  ],
}

export const agreement: readonly Story[] = [cap, commit, paxos, mapReduce, canteen]
