// Tests the line that partitions a class's seats.

import { expect, test } from 'vitest'
import { middleLine, sidesOf } from '../../../../src/elements/classroom/seat-map.ts'

/** Two rows of two. */
const seats = [
  { id: 'a', centre: { x: 10, y: 10 } },
  { id: 'b', centre: { x: 50, y: 10 } },
  { id: 'c', centre: { x: 10, y: 50 } },
  { id: 'd', centre: { x: 50, y: 50 } },
]

test('a line splits the seats into two sides, however short it is', () => {
  expect(sidesOf({ from: { x: 29, y: 0 }, to: { x: 30, y: 9 } }, seats)).toEqual([
    ['a', 'c'],
    ['b', 'd'],
  ])
  expect(sidesOf(middleLine(seats, 'horizontal'), seats)).toEqual([
    ['a', 'b'],
    ['c', 'd'],
  ])
  expect(sidesOf({ from: { x: 90, y: 0 }, to: { x: 90, y: 9 } }, seats)).toBeNull()
})
