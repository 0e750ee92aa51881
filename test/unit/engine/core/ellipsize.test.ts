// Shortened texts stay well-formed.

import { expect, test } from 'vitest'
import { ellipsize } from '../../../../src/engine/core/ellipsize.ts'

test('truncates with an ellipsis only above the limit', () => {
  expect(['', 'abc', 'abcd'].map(text => ellipsize(text, 3))).toEqual(['', 'abc', 'abc…'])
})

test('a surrogate pair is kept or dropped as a whole', () => {
  expect([1, 2, 3, 4].map(lengthMax => ellipsize('a😀b', lengthMax))).toEqual(['a…', 'a…', 'a😀…', 'a😀b'])
})
