// Labs about time: logical clocks, snapshots, leases, failure detectors. Moments of their storyboards.

import type { DiagramCell, Hue } from '../../../src/diagrams/model/marks.ts'
import type { ChartPart, Diagram, LanesPart, SpaceTimePart } from '../../../src/diagrams/model/parts.ts'
import { holds, message, node, type Story, violated } from './moment.ts'

const friends: readonly (readonly [string, Hue])[] = [
  ['Ben', 'vermillion'],
  ['Ana', 'blue'],
  ['Cleo', 'green'],
]
type Happened = readonly [id: string, time: number, lamport: number, vector: readonly number[]]
const happened: readonly (readonly Happened[])[] = [
  [
    ['b1', 3.4, 2, [1, 1, 0]],
    ['b2', 5, 3, [2, 1, 0]],
    ['b3', 6.6, 5, [3, 1, 3]],
  ],
  [
    ['a1', 1, 1, [0, 1, 0]],
    ['a2', 6.7, 5, [0, 2, 3]],
    ['a3', 7.6, 6, [2, 3, 3]],
  ],
  [
    ['c1', 2, 2, [0, 1, 1]],
    ['c2', 3, 3, [0, 1, 2]],
    ['c3', 4, 4, [0, 1, 3]],
    ['c4', 7, 5, [2, 1, 4]],
  ],
]
const sent: readonly (readonly [from: string, to: string, text: string, hue: Hue])[] = [
  ['a1', 'c1', 'a ticket?', 'blue'],
  ['a1', 'b1', '', 'blue'],
  ['c3', 'a2', 'me!', 'green'],
  ['c3', 'b3', '', 'green'],
  ['b2', 'a3', 'me!', 'vermillion'],
  ['b2', 'c4', '', 'vermillion'],
]
const timeOf = (id: string): number => happened.flat().find(([one]) => one === id)![1]

const clocksAt = (now: number, shown: 'nothing' | 'lamport' | 'vector', changed: readonly string[]): SpaceTimePart => ({
  type: 'space-time',
  end: 8,
  processes: friends.map(([id, hue], row) => ({
    node: node(id, hue),
    events: happened[row]!.map(([id, time, lamport, vector]) => ({
      id,
      time,
      isFuture: time > now,
      isChanged: changed.includes(id),
      fill: sent.some(([from]) => from === id) ? 'full' : 'light',
      label: shown === 'lamport' ? String(lamport) : '',
      ...(shown === 'vector'
        ? {
            vectorClock: vector.map(
              (count, index): DiagramCell =>
                count ? { text: String(count), hue: friends[index]![1] } : { text: '0', status: 'missing' },
            ),
          }
        : {}),
    })),
  })),
  messages: sent
    .filter(([from]) => timeOf(from) <= now)
    .map(([from, to, text, hue]) =>
      message(from, to, shown === 'vector' ? '' : text, hue, {
        progress: Math.min(1, (now - timeOf(from)) / (timeOf(to) - timeOf(from))),
      }),
    ),
})

const clocks: Story = {
  name: 'space-time',
  title: 'Who was first?',
  columns: 1,
  moments: [
    {
      time: '5.8 s',
      sentence:
        '{Ana blue} has a ticket to give away. {Cleo green} says “me!”. So does {Ben vermillion}, before he has heard her.',
      diagram: clocksAt(5.8, 'nothing', []),
    },
    {
      time: '8 s',
      sentence:
        'Everybody counts, and goes on from the higher number. So all pick the same winner: {Ben vermillion}, with 3. But {Cleo green} was first.',
      diagram: clocksAt(8, 'lamport', ['b2']),
    },
    {
      time: '8 s',
      sentence:
        'Or they count for each person alone. {Ben vermillion} had heard nothing of Cleo’s 3, {Cleo green} nothing of Ben’s 2. Nobody can know who was first.',
      diagram: clocksAt(8, 'vector', ['b2', 'c3']),
    },
  ],
}

const night = (slides: LanesPart['lanes'][number]['spans'], isFenced: boolean): LanesPart => ({
  type: 'lanes',
  end: 20,
  now: 19,
  lanes: [
    {
      header: 'the lock',
      spans: [
        { start: 0, end: 10, text: isFenced ? 'Ana, 33' : 'Ana', hue: 'blue' },
        { start: 10, end: 20, text: isFenced ? 'Ben, 34' : 'Ben', hue: 'vermillion' },
      ],
    },
    {
      header: node('Ana', 'blue', { role: 'client' }),
      spans: [
        { start: 0.5, end: 4, text: '+1', hue: 'blue', status: 'pending' },
        { start: 4, end: 16, text: 'asleep', status: 'closed' },
      ],
      events: [{ id: 'ana saves', time: 16, hue: 'blue', result: 'ok' }],
    },
    {
      header: 'slides',
      ...(slides ? { spans: slides } : {}),
      events: [
        { id: 'twelve', time: 13 },
        { id: 'three', time: 16 },
      ],
    },
    {
      header: node('Ben', 'vermillion', { role: 'client' }),
      spans: [{ start: 10, end: 13, text: '+10', hue: 'vermillion', status: 'pending' }],
      events: [{ id: 'ben saves', time: 13, hue: 'vermillion', result: 'ok' }],
    },
  ],
  messages: [
    message('ben saves', 'twelve', isFenced ? '34: save' : 'save', 'vermillion'),
    message('ana saves', 'three', isFenced ? '33: save' : 'save', 'blue', { isLost: isFenced }),
  ],
})

const leases: Story = {
  name: 'lanes',
  title: 'The sleeper who saves',
  columns: 2,
  moments: [
    {
      title: 'A lock alone',
      time: 'minute 19',
      sentence:
        'Her lid opens, and {Ana blue}’s laptop does what it was about to do: it saves. It cannot feel that it slept.',
      verdicts: [violated('Ben’s ten slides are gone')],
      diagram: night(
        [
          { start: 0, end: 13, text: '2', status: 'pending' },
          { start: 13, end: 16, text: '12', hue: 'vermillion' },
          { start: 16, end: 19, text: '3', hue: 'blue', isChanged: true },
        ],
        false,
      ),
    },
    {
      title: 'A lock with a number',
      time: 'minute 19',
      sentence: 'Each new lock has a higher number. The slides have seen 34, so they refuse 33.',
      verdicts: [holds('Nobody writes after a newer lock')],
      diagram: night(
        [
          { start: 0, end: 13, text: '2', status: 'pending' },
          { start: 13, end: 19, text: '12', hue: 'vermillion', isChanged: true },
        ],
        true,
      ),
    },
  ],
}

const [reports, end] = [[0, 10, 20, 30, 52, 60, 70, 80, 121, 130, 140, 150], 220]
const silences = reports.map((at, index) => [at, reports[index + 1] ?? end] as const)
const timeout = (threshold: number): ChartPart => ({
  type: 'chart',
  x: { text: 'minutes', ticks: [0, 60, 120, 180, 220] },
  y: { text: 'minutes since her last word', ticks: [0, 15, 30, 45, 60, 75] },
  threshold,
  series: [
    ...silences
      .filter(([from, to]) => to - from > threshold)
      .map(([from, to]) => ({
        isArea: true,
        hue: to === end ? ('blue' as const) : ('vermillion' as const),
        points: [
          [from + threshold, threshold],
          [to, to - from],
          [to, threshold],
        ] as const,
      })),
    { points: silences.flatMap(([from, to]) => [[from, 0] as const, [to, to - from] as const]) },
  ],
})
const helicopter = (threshold: number, needless: number, minutes: number): Diagram => ({
  type: 'column',
  parts: [
    { type: 'metric', value: String(needless), text: `for nothing, ${minutes} min until help leaves` },
    timeout(threshold),
  ],
})

const perSecond = (counts: readonly number[]) => counts.map((count, second) => [second + 0.5, count] as const)
const storm: Diagram = {
  type: 'chart',
  x: { text: 'seconds', ticks: [0, 5, 10, 15, 20] },
  y: { text: 'each second', ticks: [0, 70, 280] },
  bands: [{ start: 5, end: 8, text: 'closed' }],
  series: [
    {
      hue: 'vermillion',
      text: 'pressed',
      points: perSecond([70, 70, 70, 70, 70, 70, 140, 210, ...Array<number>(12).fill(280)]),
    },
    { hue: 'blue', text: 'sold', points: perSecond([70, 70, 70, 70, 70, ...Array<number>(15).fill(0)]) },
  ],
}

const detector: Story = {
  name: 'chart',
  title: 'When do you send the helicopter?',
  columns: 3,
  moments: [
    {
      sentence:
        'Patience for 15 minutes: she is found soon. But twice the helicopter flew for nothing; she was only in a valley.',
      diagram: helicopter(15, 2, 12),
    },
    { sentence: 'For an hour: never for nothing. She lies there for almost an hour.', diagram: helicopter(60, 0, 57) },
    {
      sentence: 'The shop stood still for three seconds. It answers presses that nobody waits for any more.',
      diagram: storm,
    },
  ],
}

export const time: readonly Story[] = [clocks, leases, detector]
