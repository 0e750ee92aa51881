// Fractional indices: there is always another one between two, and a full column gets new ones.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  evenFractionalIndices,
  fractionalIndexBetween,
  fractionalIndexLengthMax,
  isFractionalIndex,
} from '../../../../../src/elements/documents/board/fractional-index.ts'

test('there is a valid index between any two indices', () => {
  const places = fc.array(fc.nat(), { minLength: 1, maxLength: 60 })
  fc.assert(
    fc.property(places, where => {
      const orders: string[] = []
      for (const one of where) {
        const index = one % (orders.length + 1)
        const order = fractionalIndexBetween(orders[index - 1] ?? '', orders[index] ?? null)
        expect(isFractionalIndex(order)).toBe(true)
        orders.splice(index, 0, order!)
      }
      expect(orders).toEqual([...orders].sort())
      expect(new Set(orders).size).toBe(orders.length)
    }),
  )
})

test('a thousand insertions at one end keep the indices short', () => {
  let [last, first] = ['', fractionalIndexBetween('', null)!]
  for (let count = 0; count < 1000; count++)
    [last, first] = [fractionalIndexBetween(last, null)!, fractionalIndexBetween('', first)!]
  expect(Math.max(last.length, first.length)).toBeLessThan(fractionalIndexLengthMax / 2)
})

test('returns null where nothing fits between', () => {
  expect(fractionalIndexBetween('B', 'B')).toBeNull()
  expect(fractionalIndexBetween('C', 'B')).toBeNull()
  const long = `1${'0'.repeat(fractionalIndexLengthMax - 2)}1`
  expect(fractionalIndexBetween(long, `${long.slice(0, -1)}2`)).toBeNull()
})

test.each([1, 3, 500])('%i rebalanced indices are in order, with room between them', count => {
  const orders = evenFractionalIndices(count)
  expect(orders.every(isFractionalIndex)).toBe(true)
  expect(orders).toEqual([...orders].sort())
  for (const [index, order] of orders.entries())
    expect(isFractionalIndex(fractionalIndexBetween(order, orders[index + 1] ?? null))).toBe(true)
})

test.each([null, 7, '', '0', 'A0', 'é', '<b>', 'a'.repeat(fractionalIndexLengthMax + 1)])(
  '%j is not a valid index',
  value => {
    expect(isFractionalIndex(value)).toBe(false)
  },
)
