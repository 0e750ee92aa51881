// Concurrent board edits in several replicas: every card ends up in one place, and all replicas converge.

import { expect, test } from 'vitest'
import { applyUpdate, Doc, encodeStateAsUpdate, encodeStateVector, Map as SharedMap, Text } from 'yjs'
import { BoardEdits } from '../../../../../src/elements/documents/board/card-and-column-edits.ts'
import { readBoard } from '../../../../../src/elements/documents/board/document-reader.ts'
import { cardsMax, defaultColumns } from '../../../../../src/elements/documents/board/limits.ts'
import { mergeTexts } from '../../../../../src/elements/documents/board/text-change.ts'

function replicas(count: number): { readonly doc: Doc; readonly edits: BoardEdits }[] {
  return Array.from({ length: count }, () => {
    const doc = new Doc()
    return { doc, edits: new BoardEdits(doc) }
  })
}

function exchange(all: readonly { readonly doc: Doc }[]): void {
  for (const { doc: from } of all)
    for (const { doc: to } of all) applyUpdate(to, encodeStateAsUpdate(from, encodeStateVector(to)))
}

const shown = (doc: Doc) =>
  Object.fromEntries(readBoard(doc).columns.map(({ id, cards }) => [id, cards.map(({ text }) => text)]))

test('a card moved concurrently ends up in one place, the same in both replicas', () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('milk', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  ann!.edits.moveCard(id, { column: 'doing', index: 0 })
  ann!.edits.moveCard(id, { column: 'todo', index: 0 })
  bob!.edits.moveCard(id, { column: 'done', index: 0 })
  exchange([ann!, bob!])
  expect(shown(ann!.doc)).toEqual(shown(bob!.doc))
  expect(Object.values(shown(ann!.doc)).flat()).toEqual(['milk'])
})

test('cards inserted concurrently at one position are both kept, and another fits between them', () => {
  const [ann, bob] = replicas(2)
  ann!.edits.addCard('first', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  ann!.edits.addCard('from Ann', { column: 'todo', index: 1 })
  bob!.edits.addCard('from Bob', { column: 'todo', index: 1 })
  exchange([ann!, bob!])
  expect(shown(ann!.doc)).toEqual(shown(bob!.doc))
  ann!.edits.addCard('between', { column: 'todo', index: 2 })
  exchange([ann!, bob!])
  expect(shown(bob!.doc).todo).toHaveLength(4)
  expect(shown(bob!.doc).todo![2]).toBe('between')
})

test("concurrent edits to a card's text are merged", () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('buy milk', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  const [fromAnn, fromBob] = [ann!.edits.startCardTextEdit(id), bob!.edits.startCardTextEdit(id)]
  fromBob('buy milk today')
  exchange([ann!, bob!])
  fromAnn('please buy milk')
  exchange([ann!, bob!])
  expect(shown(bob!.doc).todo).toEqual(['please buy milk today'])
})

test('a card edit keeps what others typed inside the replaced range, and is one undo step', () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('buy 1 2 today', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  const fromAnn = ann!.edits.startCardTextEdit(id)
  bob!.edits.startCardTextEdit(id)('buy 1 fresh 2 today')
  exchange([ann!, bob!])
  fromAnn('buy milk today')
  expect(shown(ann!.doc).todo).toEqual(['buy fresh milk today'])
  expect([...ann!.doc.store.clients.keys()]).toEqual([ann!.doc.clientID, bob!.doc.clientID]) // others would have to be requested
  ann!.edits.undoManager.undo()
  expect(shown(ann!.doc).todo).toEqual(['buy 1 fresh 2 today'])
})

test('replacement text in a card comes before text that was appended concurrently', () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('Meet at 5', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  const fromAnn = ann!.edits.startCardTextEdit(id)
  bob!.edits.startCardTextEdit(id)('Meet at 5pm')
  exchange([ann!, bob!])
  fromAnn('Meet at 6')
  expect(shown(ann!.doc).todo).toEqual(['Meet at 6pm'])
})

test('an edit is kept even if its card is removed and restored during typing', () => {
  const [ann] = replicas(1)
  const id = ann!.edits.addCard('buy milk', { column: 'todo', index: 0 })
  const save = ann!.edits.startCardTextEdit(id)
  ann!.edits.undoManager.undo()
  ann!.edits.undoManager.redo()
  save('buy eggs')
  expect(shown(ann!.doc).todo).toEqual(['buy eggs'])
})

test('an edit that another member has already saved is not applied twice', () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('mlk', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  const fromAnn = ann!.edits.startCardTextEdit(id)
  bob!.edits.startCardTextEdit(id)('milk')
  exchange([ann!, bob!])
  fromAnn('milk')
  expect(shown(ann!.doc).todo).toEqual(['milk'])
})

test.each([
  ['To do', 'Ideas', 'Ideas'],
  ['Ideas', 'To do', 'Ideas'],
  ['To do!', 'To do!', 'To do!'],
  ['To do now', 'Not To do', 'Not To do now'],
  ['Not To do', 'To do now', 'Not To do now'],
  ['To do now', 'To do!', 'To do now!'],
  ['Ideas', 'Later', 'Later'],
])('the title "To do", renamed to "%s" while "%s" is typed, becomes "%s"', (current, typed, merged) => {
  expect(mergeTexts({ original: 'To do', current, typed })).toBe(merged)
})

test('undo reverts one local move, text edit or deletion', () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('milk', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  bob!.edits.moveCard(id, { column: 'done', index: 0 })
  bob!.edits.startCardTextEdit(id)('oat milk')
  bob!.edits.removeCard(id)
  exchange([ann!, bob!])
  expect(shown(ann!.doc).done).toEqual([])
  const seen = [1, 2, 3].map(() => {
    bob!.edits.undoManager.undo()
    exchange([ann!, bob!])
    return shown(ann!.doc)
  })
  expect(seen.map(({ todo, done }) => [todo, done])).toEqual([
    [[], ['oat milk']],
    [[], ['milk']],
    [['milk'], []],
  ])
  expect(bob!.edits.undoManager.canUndo()).toBe(false)
})

test('columns renamed and added concurrently are all kept, without duplicates', () => {
  const [ann, bob] = replicas(2)
  ann!.edits.renameColumn('todo', 'Ideas')
  bob!.edits.addColumn('Later')
  exchange([ann!, bob!])
  const titles = readBoard(bob!.doc).columns.map(({ id, title }) => title || id)
  expect(titles).toEqual(readBoard(ann!.doc).columns.map(({ id, title }) => title || id))
  expect(titles).toHaveLength(4)
  expect(titles).toContain('Later')
})

test.each([
  { written: 'an invalid column', column: 0, before: defaultColumns },
  { written: 'the last possible order', column: { title: '', order: 'z'.repeat(100) }, before: ['todo'] },
])('a new column goes last even if a peer has written $written', ({ column, before }) => {
  const { doc, edits } = replicas(1)[0]!
  doc.getMap('columns').set('todo', column)
  edits.addColumn('Later')
  expect(readBoard(doc).columns.map(({ id, title }) => title || id)).toEqual([...before, 'Later'])
})

test('a card moved into a concurrently deleted column is not lost', () => {
  const [ann, bob] = replicas(2)
  const id = ann!.edits.addCard('milk', { column: 'todo', index: 0 })
  exchange([ann!, bob!])
  ann!.edits.removeColumn('done')
  bob!.edits.moveCard(id, { column: 'done', index: 0 })
  exchange([ann!, bob!])
  expect(shown(bob!.doc)).toEqual({ todo: ['milk'], doing: [] })
})

test('the last column cannot be deleted', () => {
  const [ann] = replicas(1)
  for (const id of defaultColumns) ann!.edits.removeColumn(id)
  expect(readBoard(ann!.doc).columns.map(({ id }) => id)).toEqual(['done'])
})

test('malformed cards, positions and columns from a peer are ignored or shown in the first column', () => {
  const [ann] = replicas(1)
  const { doc, edits } = ann!
  const [cards, columns] = [doc.getMap('cards'), doc.getMap('columns')]
  cards.set('text', 'a card?')
  cards.set('x'.repeat(1000), new SharedMap())
  cards.set('a', new SharedMap([['text', { toString: 1 }]]))
  cards.set(
    'b',
    new SharedMap<unknown>([
      ['text', new Text('b')],
      ['place', { column: 7, order: '<b>' }],
    ]),
  )
  cards.set(
    'c',
    new SharedMap<unknown>([
      ['text', new Text('c')],
      ['place', new SharedMap()],
    ]),
  )
  columns.set('odd', 7)
  expect(shown(doc)).toEqual({ todo: ['', 'b', 'c'], doing: [], done: [] })
  edits.moveCard('c', { column: 'todo', index: 1 })
  expect(shown(doc).todo).toEqual(['', 'c', 'b'])
})

test('cards beyond the limit are counted but not returned', () => {
  const [ann] = replicas(1)
  const cards = ann!.doc.getMap('cards')
  ann!.doc.transact(() => {
    for (let count = 0; count < cardsMax + 7; count++) cards.set(`${count}`, new SharedMap())
  })
  const { columns, hiddenCardCount } = readBoard(ann!.doc)
  expect([columns[0]!.cards.length, hiddenCardCount]).toEqual([cardsMax, 7])
})
