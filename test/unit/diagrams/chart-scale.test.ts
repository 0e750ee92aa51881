// Tests the placement of series labels in a chart.

import { expect, test } from 'vitest'
import { chartScale, placeTexts } from '../../../src/diagrams/chart-scale.ts'

test('places each label next to its line and clear of the threshold', () => {
  const axis = { text: '', ticks: [0, 100] }
  const steepLineAt = (x: number, text: string) => ({ text, points: [0, 100].map(y => [x, y] as const) })
  const series = [steepLineAt(10, 'left line'), steepLineAt(90, 'right line')]
  const scale = chartScale({ type: 'chart', x: axis, y: axis, series })
  const expected = [
    { x: 12, alignment: 'start' },
    { x: 88, alignment: 'end' },
  ]
  const placed = placeTexts({ series }, scale, 2.8)
  expect(placed).toMatchObject(expected)
  const threshold = 100 - placed[0]!.y + 4
  const moved = placeTexts({ series, threshold }, scale, 2.8)
  expect(moved).toMatchObject(expected)
  expect(moved[0]!.y).not.toBe(placed[0]!.y)
})
