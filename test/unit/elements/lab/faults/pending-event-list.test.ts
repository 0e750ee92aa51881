// The arrow keys must reach every action of every pending event.

import { expect, test } from 'vitest'
import { actionForKey } from '../../../../../src/elements/lab/faults/pending-event-list.ts'

/** Messages have four actions, timers one, and other events none. */
const lengths = [4, 0, 1, 4]

test('arrow keys move between actions, and skip events that have none', () => {
  const place = { row: 0, column: 3 }
  expect(actionForKey('ArrowLeft', place, lengths)).toEqual({ row: 0, column: 2 })
  expect(actionForKey('ArrowRight', place, lengths)).toBeNull()
  expect(actionForKey('ArrowDown', place, lengths)).toEqual({ row: 2, column: 0 })
  expect(actionForKey('ArrowUp', { row: 2, column: 0 }, lengths)).toEqual({ row: 0, column: 0 })
})

test('the focus does not move past the ends of the list, or on other keys', () => {
  expect(actionForKey('ArrowUp', { row: 0, column: 1 }, lengths)).toBeNull()
  expect(actionForKey('ArrowDown', { row: 3, column: 1 }, lengths)).toBeNull()
  expect(actionForKey('Enter', { row: 0, column: 1 }, lengths)).toBeNull()
})
