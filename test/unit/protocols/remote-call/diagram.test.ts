// Checks that the diagram shows each attempt's reply and charge, and the latest message as it appears on the wire.

import { expect, test } from 'vitest'
import type { CellsPart, ChartPart, Diagram } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/remote-call/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

const partsAt = (scenario: string, moment: string) =>
  (drawKeyMoment(lab, scenario, moment, 1).diagram as Extract<Diagram, { type: 'column' }>).parts

function drawnAt(scenario: string, moment: string) {
  const [network, attempts, wire] = partsAt(scenario, moment) as [Diagram, CellsPart, CellsPart?]
  const rowsOf = ({ rows }: CellsPart) =>
    rows.map(
      row => 'cells' in row && row.cells.map(cell => cell && Object(cell)).map(({ text, detail }) => text ?? detail),
    )
  return {
    messages: network.messages!.map(({ text, isLost }) => `${text}${isLost ? ' lost' : ''}`),
    attempts: rowsOf(attempts),
    wire: wire === undefined ? [] : rowsOf(wire).flat(),
  }
}

test('a lost request and a lost reply look the same to the clients', () => {
  expect(drawnAt('order-or-answer', 'both-hear-nothing')).toEqual({
    messages: ['pay(40) lost', 'pay(40)', 'seat 1 lost'],
    attempts: [['no reply'], ['no charge'], ['no reply'], ['40']],
    wire: [],
  })
})

test('a duplicate order gets its original reply and no second charge', () => {
  const { messages, attempts, wire } = drawnAt('order-with-a-number', 'known-order')
  expect(wire).toEqual(['{"jsonrpc":"2.0","result":1,"id":"7.2"}'])
  expect(messages).toEqual(['pay(40, key 7)', 'seat 2', 'pay(40, key 7)', 'seat 1'])
  expect(attempts.slice(2)).toEqual([
    ['no reply', 'seat 1'],
    ['40', 'no charge'],
  ])
})

test('a server that crashes while it saves has sent no answer', () => {
  const { messages, attempts } = drawnAt('crash-after-payment', 'crashes-before-answer')
  expect(messages).toEqual(['pay(40, key 7)'])
  expect(attempts).toEqual([['no reply'], ['40'], [], []])
})

test.each([
  ['everybody-asks-again', 'sells-nothing', 40, 0],
  ['wait-longer-each-time', 'queue-runs-dry', 10, 10],
  ['circuit-breaker', 'sells-again', 10, 10],
])('%s: shows sent and successful calls in the last second', (scenario, moment, asked, sold) => {
  const { series } = partsAt(scenario, moment).at(-1) as ChartPart
  expect(series.map(({ points }) => points.at(-1)![1])).toEqual([asked, sold])
})
