// Tests the table that stands in for a chart.

import { expect, test } from 'vitest'
import { chartTable } from '../../../src/diagrams/chart-table.ts'
import type { ChartPart } from '../../../src/diagrams/model/parts.ts'

const tableOf = (...series: ChartPart['series']) =>
  chartTable({ type: 'chart', x: { text: 'across' }, y: { text: 'up' }, series })

const pointsAt = (xs: readonly number[], ys: readonly number[]) => xs.map((x, index) => [x, ys[index]!] as const)

test('has a row for each x value, and no value for a line that has not begun', () => {
  const table = tableOf({ points: pointsAt([0, 1, 2], [5, 3, 4]) }, { text: 'late', points: pointsAt([1], [9]) })
  expect(table.caption).toBe('up, across')
  expect(table.headings).toEqual(['across', 'up', 'late'])
  expect(table.rows.map(String)).toEqual(['0,5,', '1,3,9', '2,4,9'])
})

test('has a row for each y value if the lines advance along the y-axis', () => {
  const table = tableOf(
    { text: 'weak', points: pointsAt([100, 41, 20], [0, 1, 2]) },
    { text: 'strong', points: pointsAt([100, 83, 74], [0, 1, 2]) },
  )
  expect(table.caption).toBe('across, up')
  expect(table.headings).toEqual(['up', 'weak', 'strong'])
  expect(table.rows.map(String)).toEqual(['0,100,100', '1,41,83', '2,20,74'])
})

test('leaves out shaded areas', () => {
  const table = tableOf({ isArea: true, points: pointsAt([2, 1, 0], [1, 2, 1]) }, { points: pointsAt([0, 1], [7, 8]) })
  expect(table.headings).toEqual(['across', 'up'])
  expect(table.rows.map(String)).toEqual(['0,7', '1,8'])
})
