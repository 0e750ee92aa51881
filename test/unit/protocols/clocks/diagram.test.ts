// Checks that each key moment's diagram shows the timestamps and order that its caption mentions.

import { expect, test } from 'vitest'
import type { DiagramCell } from '../../../../src/diagrams/model/marks.ts'
import type { CellsPart, Diagram, SpaceTimePart } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/clocks/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

function drawnAt(scenario: string, moment: string) {
  const { parts } = drawKeyMoment(lab, scenario, moment, 1).diagram as Extract<Diagram, { type: 'column' }>
  const [spaceTime, order] = parts as [SpaceTimePart, CellsPart]
  const row = order.rows[0] as Extract<CellsPart['rows'][number], { header: unknown }>
  return {
    times: spaceTime.processes.map(({ events }) => events.map(({ label, isFuture }) => (isFuture ? '…' : label))),
    events: spaceTime.processes.flatMap(({ events }) => events),
    order: row.cells.map(cell => cell as DiagramCell),
  }
}

test('Lamport: n1 comes first with 3, and n3 second with 4', () => {
  const { times, order } = drawnAt('one-number-for-all', 'lower-number-first')
  expect(times).toEqual([
    ['2', '3', '5'],
    ['1', '5', '6'],
    ['2', '3', '4', '5'],
  ])
  expect(order.map(({ text, detail }) => `${text} ${detail}`)).toEqual(['n2: offer 1', 'n1: claim 3', 'n3: claim 4'])
})

test('a message in flight points to a future event', () => {
  expect(drawnAt('one-number-for-all', 'both-want-it').times).toEqual([
    ['2', '3', '…'],
    ['1', '…'],
    ['2', '3', '4'],
  ])
})

test('vector clocks: the two claims are concurrent, and each event lists its past', () => {
  const { events, order } = drawnAt('one-number-each', 'nobody-can-know')
  expect(order.map(({ status }) => status)).toEqual([undefined, 'pending', 'pending'])
  expect(order.map(({ detail }) => detail)).toEqual(['[0, 1, 0]', '[2, 1, 0]', '[0, 1, 3]'])
  expect(events.find(({ id }) => id === 'n3 3')!.past).toEqual(['n2 1', 'n3 1', 'n3 2'])
})

test('the older message wins with physical clocks, and the reply wins with hybrid clocks', () => {
  const lastWord = (scenario: string, moment: string) => drawnAt(scenario, moment).order.at(-1)!
  expect(lastWord('latest-time-wins', 'older-word-wins')).toMatchObject({ text: 'n1: nut cake', detail: '5' })
  expect(lastWord('go-on-from-what-you-read', 'answer-is-later')).toMatchObject({
    text: 'n2: apple cake',
    detail: '5+2',
  })
})
