// Work that someone types survives a closing page, and reaches the other tabs.

import { expect, it } from 'vitest'
import { text } from '../../../src/engine/core/schema.ts'
import { SavedFormat } from '../../../src/storage/format.ts'
import { browserStorage } from '../../../src/storage/indexeddb.ts'
import { SavedValues } from '../../../src/storage/saved-values.ts'

const format = new SavedFormat('note', 1, text)

it('the next page saves the changes that a closing page had no time for', async () => {
  const [table, storage] = [crypto.randomUUID(), await browserStorage()]
  await storage.write(table, [format.entry('deleted', 'old')])
  const closing = new SavedValues(table, format, async () => ({ ...storage, write: () => new Promise(() => {}) }))
  await closing.loaded
  closing.set('typed', 'before pagehide')
  closing.delete('deleted')
  dispatchEvent(new PageTransitionEvent('pagehide'))
  closing.set('late', 'in another pagehide listener')
  await new SavedValues(table, format).loaded
  expect(await storage.read(table)).toEqual([
    format.entry('late', 'in another pagehide listener'),
    format.entry('typed', 'before pagehide'),
  ])
  expect(Object.keys(localStorage).filter(key => key.includes(table))).toEqual([])
})

it.each([
  ['nobody else has', null, []],
  ['another tab has', 'theirs', ['theirs']],
])(
  'a closing page’s edit to a value that %s changed replaces only what it had not seen',
  async (_, theirs, replaced) => {
    const [table, storage] = [crypto.randomUUID(), await browserStorage()]
    await storage.write(table, [format.entry('note', 'old')])
    const closing = new SavedValues(table, format, async () => ({ ...storage, write: () => new Promise(() => {}) }))
    await closing.loaded
    closing.set('note', 'new')
    dispatchEvent(new PageTransitionEvent('pagehide'))
    if (theirs !== null) await storage.write(table, [format.entry('note', theirs)])
    const next = new SavedValues(table, format)
    await next.loaded
    expect([next.get('note'), next.replacedValues('note').map(({ value }) => value)]).toEqual(['new', replaced])
  },
)

it('a tab follows the changes of another', async () => {
  const table = crypto.randomUUID()
  const [one, other] = [new SavedValues(table, format), new SavedValues(table, format)]
  await other.loaded
  one.set('note', 'hello')
  await expect.poll(() => other.get('note')).toBe('hello')
})
