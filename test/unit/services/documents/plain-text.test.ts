// The editor and the board can show and edit a text whatever it contains, including embeds from other yjs bindings.

import { EditorState } from '@codemirror/state'
import { describe, expect, it } from 'vitest'
import { applyUpdate, Doc, encodeStateAsUpdate, Map as SharedMap, XmlText } from 'yjs'
import { BoardEdits } from '../../../../src/elements/documents/board/card-and-column-edits.ts'
import { readBoard } from '../../../../src/elements/documents/board/document-reader.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import {
  compareTexts,
  deletePlainText,
  isRemovedTextBack,
  plainTextChangesOf,
  plainTextOf,
} from '../../../../src/services/documents/plain-text.ts'
import { bytesOf } from './raw-updates.ts'

/** An update of client 7 with one item at the start of the text. */
const itemInText = (contentType: number, ...content: readonly (number | string)[]) =>
  bytesOf(1, 1, 7, 0, contentType, 1, 'text', content, 0)

describe.each([
  ['an embedded string', itemInText(5, '"abcdef"'), 1],
  ['an embedded number', itemInText(5, '5'), 1],
  ['the values of an array', itemInText(8, 3, 120, 120, 120), 3],
  ['bytes', itemInText(3, 'abc'), 1],
])('%s in a text', (_name, update, length) => {
  it('takes as many positions in the editor as in the document, and can be deleted', () => {
    const doc = new Doc()
    const text = doc.getText('text')
    const editor = follow(doc)
    applyUpdate(doc, update)
    text.insert(editor().length, 'precious')
    expect([editor(), plainTextOf(text)]).toEqual(Array(2).fill(`${'\ufffc'.repeat(length)}precious`))
    deletePlainText(text, 0, length)
    expect([editor(), text.toString(), text.length]).toEqual(['precious', 'precious', 8])
  })
})

it('an editor follows transactions of many insertions, deletions and formats', () => {
  const random = new SeededRandom(1)
  const doc = new Doc()
  const text = doc.getText('text')
  const editor = follow(doc)
  const edit = () => {
    const at = random.between(0, text.length)
    const length = random.between(0, Math.min(4, text.length - at))
    random.pick([
      () => text.insert(at, `${random.between(0, 99_999)}`),
      () => {
        const before = text.toString()
        deletePlainText(text, at, length)
        expect(text.toString()).toBe(before.slice(0, at) + before.slice(at + length))
      },
      () => text.format(at, length, { bold: true }),
    ])()
  }
  for (let round = 0; round < 200; round++) {
    doc.transact(() => Array.from({ length: 6 }, edit))
    expect(editor()).toBe(text.toString())
  }
})

it('a card whose text cannot be converted to a string is shown, and can be edited', () => {
  const doc = new Doc()
  const text = new XmlText()
  doc.getMap('cards').set('card', new SharedMap([['text', text]]))
  text.insertEmbed(0, JSON.parse('{"toString":1}'))
  const shown = () => readBoard(doc).columns[0]!.cards.map(card => card.text)
  expect(shown()).toEqual(['\ufffc'])
  new BoardEdits(doc).startCardTextEdit('card')('milk')
  expect(shown()).toEqual(['milk'])
})

it('a card or column with an empty id, which no selector can name, is not shown', () => {
  const doc = new Doc()
  doc.getMap('cards').set('', new SharedMap())
  doc.getMap('columns').set('', { title: 'nameless', order: '1' })
  expect(readBoard(doc)).toEqual(readBoard(new Doc()))
})

it.each([
  ['its first half', 'a\u{1f600}b', 'a\u{1f601}b'],
  ['its second half', 'a\u{1f600}b', 'a\u{1f200}b'],
])('an emoji on a card is replaced as a whole by one that shares %s', (_name, before, typed) => {
  const doc = new Doc()
  const edits = new BoardEdits(doc)
  edits.startCardTextEdit(edits.addCard(before, { column: 'todo', index: 0 }))(typed)
  expect(readBoard(doc).columns[0]!.cards[0]!.text).toBe(typed)
})

it('compares two versions by character, although garbage collection has removed the deleted text from the later one', () => {
  const [earlier, later] = [new Doc(), new Doc()]
  earlier.getText('text').insert(0, 'the old text')
  applyUpdate(later, encodeStateAsUpdate(earlier))
  later.getText('text').delete(4, 3)
  later.getText('text').insert(4, 'newest')
  later.getText('text').delete(7, 3) // Neither version has these.
  expect(compareTexts(earlier, later)).toEqual([
    { text: 'the ', change: null },
    { text: 'old', change: { type: 'removed', client: earlier.clientID } },
    { text: 'new', change: { type: 'added', client: later.clientID } },
    { text: ' text', change: null },
  ])
})

it('takes removed text to be back only once it occurs more often than the deletion left it', () => {
  const compared = [
    { text: 'todo, ', change: null },
    { text: 'todo', change: { type: 'removed', client: 1 } },
  ] as const
  expect(['todo, ', 'todo, todo'].map(current => isRemovedTextBack(compared, current))).toEqual([false, true])
})

/** Returns what an editor shows that has been told all changes. */
function follow(doc: Doc): () => string {
  let state = EditorState.create()
  doc.getText('text').observe(event => {
    state = state.update({ changes: plainTextChangesOf(event) }).state
  })
  return () => state.doc.toString()
}
