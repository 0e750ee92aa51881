// Copying a private document into a room adds to the room's content and never replaces it.

import { expect, test } from 'vitest'
import { Doc } from 'yjs'
import { boardUpdates, copyText } from '../../../demo/examples/copy-private-document.ts'
import { BoardEdits } from '../../../src/elements/documents/board/card-and-column-edits.ts'
import { readBoard } from '../../../src/elements/documents/board/document-reader.ts'
import { importUpdate } from '../../../src/services/documents/sync/import-update.ts'

function copy(source: Doc, target: Doc): void {
  copyText(source, target)
  for (const update of boardUpdates(source)) importUpdate(target, update, null)
}

test('copying again neither duplicates text nor replays private deletions', () => {
  const [mine, room] = [new Doc(), new Doc()]
  mine.getText('text').insert(0, 'draft')
  copy(mine, room)
  copy(mine, room)
  mine.getText('text').delete(0, 5)
  copy(mine, room)
  expect(room.getText('text').toString()).toBe('draft\n')
})

test('text can be copied again after it was deleted from the room', () => {
  const [mine, room] = [new Doc(), new Doc()]
  mine.getText('text').insert(0, 'draft\n')
  copy(mine, room)
  room.getText('text').delete(0, 6)
  copy(mine, room)
  expect(room.getText('text').toString()).toBe('draft\n')
})

test('both boards keep their cards and column names', () => {
  const boardOf = (name: string) => {
    const doc = new Doc()
    const edits = new BoardEdits(doc)
    edits.renameColumn('todo', name)
    edits.addCard(`${name} card`, { column: 'todo', index: 0 })
    return doc
  }
  const [mine, room] = [boardOf('my'), boardOf('their')]
  copy(mine, room)
  copy(mine, room)
  const columns = readBoard(room).columns.map(({ title, cards }) => [title, ...cards.map(({ text }) => text)])
  expect(columns).toEqual([['my', 'my card'], ['their', 'their card'], [''], ['']])
})
