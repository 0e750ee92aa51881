// These tests cover the example apps' logic, and check that the docs show all of their source.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { Doc } from 'yjs'
import { bindTextarea } from '../../../demo/examples/notes/bind-textarea.ts'

const demo = join(import.meta.dirname, '../../../demo')

test.each(['cursors', 'notes', 'rooms', 'seats', 'shared'])('the docs include every file in examples/%s', name => {
  const page = readFileSync(join(demo, `docs/pages/example-${name}.md`), 'utf8')
  const included = Array.from(page.matchAll(/^<<< .*\/(.+)$/gm), ([, file]) => file)
  expect(included.sort()).toEqual(readdirSync(join(demo, 'examples', name)).sort())
})

class FakeTextarea extends EventTarget {
  value = ''

  setRangeText(text: string, start: number, end: number): void {
    this.value = this.value.slice(0, start) + text + this.value.slice(end)
  }

  type(value: string): void {
    this.value = value
    this.dispatchEvent(new Event('input'))
  }
}

function openNotes() {
  const [textarea, shared] = [new FakeTextarea(), new Doc().getText('text')]
  bindTextarea(textarea as unknown as HTMLTextAreaElement, shared)
  return { textarea, shared }
}

test.each([
  ['aa', 'aaa'],
  ['aaa', 'a'],
  ['a😀b', 'a😁b'],
  ['😀', '🨀'], // These two have the same low surrogate.
  ['abc', ''],
])('the notes change from %j to %j', (before, after) => {
  const { textarea, shared } = openNotes()
  shared.insert(0, before)
  expect(textarea.value).toBe(before)
  textarea.type(after)
  expect([textarea.value, shared.toString()]).toEqual([after, after])
})

test('edits land in the right place after a peer inserts text that a textarea cannot represent', () => {
  const { textarea, shared } = openNotes()
  shared.insert(0, 'a\r\nb')
  shared.insertEmbed(0, { image: 'x' })
  textarea.type(textarea.value.replace('b', '!b'))
  expect(shared.toString()).toBe('a\r\n!b')
})
