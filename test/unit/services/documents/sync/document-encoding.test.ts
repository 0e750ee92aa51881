// Someone who gets a document later cannot read what was deleted from it earlier.

import { expect, it } from 'vitest'
import { Doc, Map as SharedMap, Text, UndoManager } from 'yjs'
import { encodeWholeDocument } from '../../../../../src/services/documents/sync/document-encoding.ts'
import { eventually } from '../../../network/eventually.ts'
import { memoryDisk } from '../../../storage/test-storage.ts'
import { InMemoryRooms, insertText, textOf } from '../in-memory-rooms.ts'

const asText = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')

function recordedRooms() {
  const sent: string[] = []
  const rooms = new InMemoryRooms(adapter => ({
    ...adapter,
    send(to, bytes) {
      sent.push(asText(bytes))
      return adapter.send(to, bytes)
    },
  }))
  return { rooms, sent }
}

it('deleted text, cards and keys in the undo history are not shared until the deletion is undone', async () => {
  const { rooms, sent } = recordedRooms()
  const ann = rooms.join('ann')
  const { doc } = ann.document
  insertText(ann, 'Exam secret')
  doc.getMap('cards').set('card', new SharedMap([['secret key', new Text('secret text')]]))
  const undoManager = new UndoManager(doc)
  doc.transact(() => {
    doc.getText('text').delete(4, 7)
    doc.getMap('cards').delete('card')
  })
  await ann.document.flush()
  const eve = rooms.join('eve')
  await eventually(() => textOf(eve)).toBe('Exam')
  for (const shared of [sent.join(), asText(ann.document.export())])
    expect([shared.includes('Exam'), shared.includes('secret')]).toEqual([true, false])
  undoManager.undo()
  await eventually(() => textOf(eve)).toBe('Exam secret')
  expect(eve.document.doc.getMap('cards').toJSON()).toEqual({ card: { 'secret key': 'secret text' } })
})

it('text that was stored together with its deletion is not shared', async () => {
  const { rooms, sent } = recordedRooms()
  const database = memoryDisk()
  const storage = database
  const ann = rooms.join('ann', { storage })
  insertText(ann, 'Exam secret')
  ann.document.doc.getText('text').delete(4, 7)
  await ann.document.close()
  await rooms.open(ann.room, { storage }).document.loaded
  const eve = rooms.join('eve')
  await eventually(() => textOf(eve)).toBe('Exam')
  expect(sent.join()).not.toContain('secret')
})

it('a document without garbage collection keeps its history', () => {
  const doc = new Doc({ gc: false })
  doc.getText().insert(0, 'history')
  doc.getText().delete(0, 7)
  expect(asText(encodeWholeDocument(doc))).toContain('history')
})
