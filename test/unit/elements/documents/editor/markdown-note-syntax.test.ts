// The syntax that the editor's preview adds to Markdown, and how a task's box changes.

import { EditorState } from '@codemirror/state'
import { expect, test } from 'vitest'
import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs'
import {
  type MarkdownParser,
  parseMarkdownBlocks,
} from '../../../../../src/elements/documents/editor/markdown-blocks.ts'
import { noteParser } from '../../../../../src/elements/documents/editor/markdown-note-syntax.ts'
import { setTask } from '../../../../../src/elements/documents/editor/markdown-task-box.ts'

const contentsOf = (wanted: string, source: string, parser: MarkdownParser | undefined) =>
  parseMarkdownBlocks(source, parser)
    .blocks.flatMap(({ tokens }) => tokens.flatMap(token => token.children ?? token))
    .filter(({ type }) => type === wanted)
    .map(({ content }) => content)

test.each([
  ['$a_1 * b_1$ and $$c$$', ['$a_1 * b_1$', '$$c$$']],
  ['$a \\$ b$', ['$a \\$ b$']],
  ['text\n$$\na\n- b\n$$\ntext', ['$$\na\n- b\n$$']],
  ['> $$\n> a\n> $$', ['$$\na\n$$']],
  ['$$a$$ and $$b$$', ['$$a$$', '$$b$$']],
  ['$5 and $10', []],
  ['$5-$10', []],
  ['\\$a$ or $ a $', []],
  ['$5 for `$a$`', []],
  ['$$\na\n\nb\n$$', []],
])('the math in %j is %j', (source, formulas) => {
  expect(contentsOf('math', source, noteParser)).toEqual(formulas)
})

test.each([
  ['- [ ] a\n- [X] b\n  1. [x]', ['[ ]', '[X]', '[x]']],
  ['[ ] a', []],
  ['- [x](https://example.org)', []],
  ['- a\n\n  [ ] b', []],
  ['```\n- [ ] a\n```', []],
])('the tasks in %j are %j', (source, boxes) => {
  expect(contentsOf('task', source, noteParser)).toEqual(boxes)
})

test.each(['task', 'math', 'link_open'])('basic Markdown, which lessons use, has no %s', type => {
  const source = '- [ ] $a$ https://example.org'
  expect([contentsOf(type, source, undefined).length, contentsOf(type, source, noteParser).length]).toEqual([0, 1])
})

function check(doc: Doc, isChecked: boolean): void {
  const text = doc.getText()
  const state = EditorState.create({ doc: text.toString() })
  state.update(setTask(state, 2, isChecked)).changes.iterChanges((from, to, _from, _to, inserted) => {
    text.delete(from, to - from)
    text.insert(from, inserted.toString())
  })
}

test('a task that two people check concurrently stays a task, and can be unchecked', () => {
  const [ann, bob] = [new Doc(), new Doc()]
  ann.getText().insert(0, '- [ ] a')
  applyUpdate(bob, encodeStateAsUpdate(ann))
  for (const doc of [ann, bob]) check(doc, true)
  applyUpdate(ann, encodeStateAsUpdate(bob))
  expect(contentsOf('task', ann.getText().toString(), noteParser)).toEqual(['[xx]'])
  check(ann, false)
  expect(ann.getText().toString()).toBe('- [ ] a')
})
