// Attribution of insertions to people.

import { expect, test } from 'vitest'
import { Doc, encodeStateAsUpdate } from 'yjs'
import { authorsMapName } from '../../../../src/services/documents/authors.ts'
import { openDocument } from '../../../../src/services/documents/open-document.ts'
import type { SharedDocument } from '../../../../src/services/documents/public-types.ts'
import { newDocumentKeys } from '../../../../src/services/documents/write-permission.ts'
import { eventually } from '../../network/eventually.ts'
import { memoryDisk } from '../../storage/test-storage.ts'
import { InMemoryRooms, insertText } from './in-memory-rooms.ts'

const ann = { id: 'a', name: 'Ann', color: 1 }
const bob = { id: 'b', name: 'Bob', color: 2 }

function attributionOf({ doc, authors }: SharedDocument): string[] {
  const parts: string[] = []
  for (let item = doc.getText('text')._start; item !== null; item = item.right)
    if (!item.deleted) parts.push(`${authors.of(item.id.client)?.name}: ${item.content.getContent().join('')}`)
  return parts
}

test('edits that were made offline, over several visits, reach a peer with their author’s latest name', async () => {
  const options = { storage: memoryDisk(), storageKey: 'notes' }
  for (const [author, word] of [
    [{ ...ann, name: 'Owl 42' }, 'one'],
    [ann, 'two'],
  ] as const) {
    const visit = openDocument(null, 'notes', options)
    await visit.loaded
    visit.authors.identify(author)
    visit.doc.getText('text').insert(0, word)
    await visit.close()
  }
  const rooms = new InMemoryRooms()
  rooms.join('ann', options)
  const { document } = rooms.join('bob')
  await eventually(() => attributionOf(document)).toEqual(['Ann: two', 'Ann: one'])
  expect(document.authors.list).toEqual([ann])
})

test('opening a document or deleting from it adds no author', async () => {
  const rooms = new InMemoryRooms()
  const [first, second] = [rooms.join('ann'), rooms.join('bob')]
  first.document.authors.identify(ann)
  second.document.authors.identify(bob)
  insertText(first, 'text')
  await eventually(() => second.document.authors.list).toEqual([ann])
  second.document.doc.getText('text').delete(0, 2)
  await eventually(() => attributionOf(first.document)).toEqual(['Ann: xt'])
  expect(first.document.authors.list).toEqual([ann])
})

test('a reader’s new name is not written to the document', async () => {
  const { publicKey: owner, secretKey } = newDocumentKeys()
  const rooms = new InMemoryRooms()
  const [writer, reader] = [rooms.join('ann', { owner, permit: { secretKey } }), rooms.join('phone', { owner })]
  writer.document.authors.identify(ann)
  insertText(writer, 'text')
  await eventually(() => reader.document.authors.list).toEqual([ann])
  reader.document.authors.identify({ ...ann, name: 'Anna' })
  expect([reader.document.authors.list, reader.warnings]).toEqual([[ann], []])
})

test('restored text is credited to the person who restored it, and later authors stay known', async () => {
  const document = openDocument(null, 'notes', { storage: 'memory' })
  const text = document.doc.getText('text')
  const anonymous = new Doc()
  anonymous.getText('text').insert(0, 'anonymous')
  document.import(encodeStateAsUpdate(anonymous))
  const { id } = await document.versions.save()
  document.authors.identify(bob)
  text.insert(0, 'new')
  text.delete(3, 4)
  await document.versions.restore(id)
  expect(attributionOf(document)).toEqual(['Bob: anon', 'undefined: ymous'])
  expect(document.authors.of(document.doc.clientID)).toEqual(bob)
})

test('restoring a version does not bring back an author’s former name', async () => {
  const document = openDocument(null, 'notes', { storage: 'memory' })
  document.authors.identify({ ...ann, name: 'Owl 42' })
  document.doc.getText('text').insert(0, 'text')
  const { id } = await document.versions.save()
  document.authors.identify(ann)
  document.authors.identify(bob)
  await document.versions.restore(id)
  expect(document.authors.list[0]).toEqual(ann)
})

test('malformed entries are ignored', () => {
  const { doc, authors } = openDocument(null, 'notes', { storage: 'memory' })
  const entries = { 'client 1': 'x', 'author x': { name: 5 }, 'client 2': {}, 'author y': null }
  for (const [key, value] of Object.entries(entries)) doc.getMap(authorsMapName).set(key, value)
  expect([authors.list, authors.of(1), authors.of(2)]).toEqual([[], null, null])
})
