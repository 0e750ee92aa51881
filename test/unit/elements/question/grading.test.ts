// Checks how a question reads numbers and matches a widget's result with its choices.

import { expect, test } from 'vitest'
import { choicesMatching, isWithin, parseTypedNumber } from '../../../../src/elements/question/grading.ts'

test.each<readonly [string, string, number | null]>([
  ['2,5', 'en', 2.5],
  ['2.5', 'es', 2.5],
  [' −,5 ', 'pt', -0.5],
  ['1e3', 'en', 1000],
  ['1,500', 'en', 1500],
  ['1,500', 'es', 1.5],
  ['1.500', 'pt', 1500],
  ['0,125', 'en', 0.125],
  ['1.234.567,125', 'es', 1234567.125],
  ['10 000', 'es', 10000],
  ...['', ' ', '3 hops', '0x10', '1,2,3', 'Infinity', '1e999'].map(text => [text, 'en', null] as const),
])('reads “%s” in %s as %s', (text, language, number) => {
  expect(parseTypedNumber(text, language)).toBe(number)
})

test('a tolerance includes its limits, despite rounding errors', () => {
  expect([0.19, 0.2, 0.4, 0.41].map(given => isWithin(given, 0.3, 0.1))).toEqual([false, true, true, false])
  expect(isWithin(1e12 + 1, 1e12, 0)).toBe(false)
})

test.each([
  [2, '2.0'],
  [0, '0'],
  [null, 'null'],
  [false, 'false'],
  ['Owl', 'Owl'],
  [7, '*'],
])('the result %s matches the value %s', (outcome, value) => {
  const choices = ['*', '0', '2.0', 'null', 'false', 'Owl'].map(value => ({ value }))
  expect(choicesMatching(choices, outcome)).toEqual([{ value }])
})
