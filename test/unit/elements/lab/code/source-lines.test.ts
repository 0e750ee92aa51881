// Checks how the Code panel cuts source code into highlighted lines.

import { expect, test } from 'vitest'
import { sourceLines } from '../../../../../src/elements/lab/code/source-lines.ts'

const source = `const handlers = {
  /**
   * Counts votes.
   */
  vote(node: Node) {
    if (node.of === 'a // b') return // late
  },
}`
const excerpt = (hasRunAt?: (offset: number) => boolean) =>
  sourceLines(source, source.indexOf('vote('), source.indexOf('},') + 1, hasRunAt)

test('an excerpt includes its doc comment, keeps its line numbers and loses its shared indentation', () => {
  expect(
    excerpt().map(({ number, indent, tokens }) => [number, indent, tokens.map(({ text }) => text).join('')]),
  ).toEqual([
    [2, 0, '/**'],
    [3, 1, '* Counts votes.'],
    [4, 1, '*/'],
    [5, 0, 'vote(node: Node) {'],
    [6, 2, "if (node.of === 'a // b') return // late"],
    [7, 0, '},'],
  ])
})

test('a string is not a comment, and a property is not a keyword', () => {
  const colored = excerpt()[4]!.tokens.filter(({ kind }) => kind !== 'plain')
  expect(colored.map(({ kind, text }) => `${kind} ${text}`)).toEqual([
    'keyword if',
    "value 'a // b'",
    'keyword return',
    'comment // late',
  ])
})

test('comments and closing braces never count as executed', () => {
  expect(excerpt(() => true).flatMap(({ number, hasRun }) => (hasRun ? [number] : []))).toEqual([5, 6])
})
