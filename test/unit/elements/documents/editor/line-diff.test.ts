// Line diff: the hunks reproduce both texts.

import fc from 'fast-check'
import { expect, test } from 'vitest'
import { diffedLinesMax, diffLines } from '../../../../../src/elements/documents/editor/line-diff.ts'

const side = (hunks: ReturnType<typeof diffLines>, other: 'older' | 'newer') =>
  hunks
    .filter(({ type }) => type !== other)
    .flatMap(({ lines }) => lines)
    .join('\n')

const text = fc.array(fc.constantFrom('a', 'b', 'c', ''), { maxLength: 12 }).map(lines => lines.join('\n'))

test('removing the newer hunks gives the older text, and vice versa', () => {
  fc.assert(
    fc.property(text, text, (older, newer) => {
      const hunks = diffLines(older, newer)
      expect(side(hunks, 'newer')).toBe(older)
      expect(side(hunks, 'older')).toBe(newer)
    }),
  )
})

test('added and removed lines are separated from unchanged ones', () => {
  expect(diffLines('one\ntwo\nthree', 'one\nthree\nfour')).toEqual([
    { type: 'same', lines: ['one'] },
    { type: 'older', lines: ['two'] },
    { type: 'same', lines: ['three'] },
    { type: 'newer', lines: ['four'] },
  ])
})

test('large changes become one removal and one insertion', () => {
  const many = (word: string) => Array.from({ length: 3 * diffedLinesMax }, (_, index) => `${word} ${index}`).join('\n')
  expect(diffLines(many('a'), many('b')).map(({ type }) => type)).toEqual(['older', 'newer'])
})
