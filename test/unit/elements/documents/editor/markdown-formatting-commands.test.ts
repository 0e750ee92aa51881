// Markdown formatting commands: they wrap the selection or prefix its lines, and a second call undoes the first.

import { EditorSelection, EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import {
  type MarkdownFormat,
  toggleMarkdownFormat,
} from '../../../../../src/elements/documents/editor/markdown-formatting-commands.ts'

/** `«` and `»` mark the selection. */
function apply(marked: string, ...formats: readonly MarkdownFormat[]): string {
  const [from, to] = [marked.indexOf('«'), marked.indexOf('»') - 1]
  let state = EditorState.create({ doc: marked.replace(/[«»]/g, ''), selection: EditorSelection.range(from, to) })
  for (const format of formats) state = state.update(toggleMarkdownFormat(state, format)).state
  const { main } = state.selection
  const text = state.sliceDoc()
  return `${text.slice(0, main.from)}«${text.slice(main.from, main.to)}»${text.slice(main.to)}`
}

test.each([
  ['strong', 'a «b» c', 'a **«b»** c'],
  ['emphasis', 'a «b» c', 'a _«b»_ c'],
  ['code', '«»', '`«»`'],
  ['link', 'a «b» c', 'a [b](«https://») c'],
] as const)('%s wraps the selection', (format, before, after) => {
  expect(apply(before, format)).toBe(after)
})

test.each(['strong', 'emphasis', 'code'] as const)('%s applied twice restores the text', format => {
  expect(apply('a «b» c', format, format)).toBe('a «b» c')
})

test('a list prefix is added to all selected lines that lack it', () => {
  expect(apply('o«ne\n- two\nth»ree', 'list')).toBe('- o«ne\n- two\n- th»ree')
  expect(apply('o«ne\n- two\nth»ree', 'list', 'list')).toBe('o«ne\ntwo\nth»ree')
})

test('emphasis inside strong text keeps both', () => {
  expect(apply('«b»', 'strong', 'emphasis')).toBe('**_«b»_**')
})

test('markers go inside the spaces at the ends of the selection', () => {
  expect(apply('a «b »c', 'strong')).toBe('a **«b»** c')
})

test('a format applied at the end of marked words moves the caret behind them', () => {
  expect(apply('**b«»**', 'strong')).toBe('**b**«»')
})

test.each([
  ['heading', '«»', '# «»'],
  ['heading', 'a\n«»', 'a\n## «»'],
  ['heading', '### a«»', 'a«»'],
  ['heading', '- a«»', '# a«»'],
  ['list', '«»', '- «»'],
  ['list', '- [x] a«»', '- a«»'],
  ['list', '1. a«»', '- a«»'],
  ['list', '«a\n\nb\n»c', '- «a\n\n- b\n»c'],
  ['task', '«»', '- [ ] «»'],
  ['task', '  * a«»', '  * [ ] a«»'],
  ['task', '> 1. «»a', '> 1. [ ] «»a'],
  ['task', '- [x] a«»', 'a«»'],
  ['task', '- [x] «a\nb»', '- [x] «a\n- [ ] b»'],
  ['quote', '«»', '> «»'],
  ['quote', '> - a«»', '- a«»'],
] as const)('%s turns %j into %j', (format, before, after) => {
  expect(apply(before, format)).toBe(after)
})
