// Checks that the diagram shows each algorithm's total, its markers, and the payments that cross the cut.

import { expect, test } from 'vitest'
import type { ColumnPart, LanesPart, MetricPart } from '../../../../src/diagrams/model/parts.ts'
import lab from '../../../../src/protocols/snapshot/lab.ts'
import { drawKeyMoment } from '../../elements/lab/diagram/draw-session.ts'

function drawnAt(scenario: string, moment: string) {
  const { parts } = drawKeyMoment(lab, scenario, moment, 1).diagram as ColumnPart
  const [sum, balances] = parts as [MetricPart, LanesPart]
  return { sum: `${sum.value} ${sum.text}`, balances }
}

test.each([
  ['all-at-once', 'seven-missing', '23 coins recorded: 10 + 6 + 7, but the true total is 30'],
  ['coins-overtake-the-call', 'counted-twice', '31 coins recorded: 14 + 10 + 7, but the true total is 30'],
  ['call-goes-the-way-of-coins', 'thirty', '30 coins recorded: 10 + 10 + 7, and 3 in transit'],
  ['coins-say-it-too', 'thirty-again', '30 coins recorded: 10 + 10 + 7, and 3 in transit'],
])('%s: %s', (scenario, moment, sum) => {
  expect(drawnAt(scenario, moment).sum).toBe(sum)
})

test('a payment that overtakes the marker is labeled', () => {
  const { balances } = drawnAt('coins-overtake-the-call', 'counted-twice')
  const toN1 = balances.messages!.filter(({ to }) => balances.lanes[0]!.events!.some(({ id }) => id === to))
  expect(toN1.map(({ from, text }) => `${from.slice(0, 2)}: ${text}`)).toEqual(['n2: 4, crosses the cut', 'n2: marker'])
})

test('markers in flight point to where they will arrive', () => {
  const { balances } = drawnAt('coins-overtake-the-call', 'call-to-count')
  const arrivals = balances.lanes.flatMap(({ events }) => events!)
  const calls = balances.messages!.filter(({ text }) => text === 'marker')
  expect(calls.map(({ to }) => arrivals.find(({ id }) => id === to)!.time)).toEqual([7_200, 5_000])
})

test('a narrow diagram uses one-character message labels that cover no other arrow', () => {
  const { balances } = drawnAt('coins-overtake-the-call', 'counted-twice')
  expect(balances.messages!.map(({ text, shortText = text }) => shortText).sort()).toEqual(['3', '4', 'M', 'M'])
})

test('rolled-back events stay crossed out as the run continues', () => {
  const { parts } = drawKeyMoment(lab, 'copies-without-a-plan', 'from-the-beginning', 1).diagram as ColumnPart
  const kept = (parts[0] as LanesPart).lanes.map(({ spans }) =>
    spans!.filter(({ status }) => status !== 'deleted').map(({ text }) => text),
  )
  expect(kept).toEqual([
    ['10', '10'],
    ['10', '8'],
  ])
})

test('a balance changes color at the cut, and a payment has its sender’s color', () => {
  const { balances } = drawnAt('call-goes-the-way-of-coins', 'thirty')
  expect(balances.lanes[1]!.spans!.map(({ text, hue }) => `${text} ${hue}`)).toEqual([
    '10 blue',
    ' vermillion',
    '6 vermillion',
    '9 vermillion',
  ])
  expect(balances.messages!.filter(({ hue }) => hue).map(({ text, hue }) => `${text} ${hue}`)).toEqual([
    '3 blue',
    '4 vermillion',
  ])
})
