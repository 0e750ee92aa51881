// Brings in what the former Documents page saved. Its tables are copied rather than moved, because an embedded editor may still be
// using one of them, and must not receive what the user now writes in private.

import { sha256Hex } from '../../src/algorithms/crypto/hash.ts'
import { cardsMapName } from '../../src/elements/documents/board/document-reader.ts'
import { toHex, utf8Decode, utf8Encode } from '../../src/engine/core/bytes.ts'
import { deriveRoomKeys } from '../../src/network/app/join/keys.ts'
import { yjsTextName } from '../../src/services/documents/plain-text.ts'
import { DocumentStore, tableOfStorageKey } from '../../src/services/documents/storage/document-store.ts'
import { documentIdOf } from '../../src/services/documents/write-permission.ts'
import { receiptsTable } from '../../src/storage/migration/pending.ts'
import { onlyKey } from '../../src/storage/storage.ts'
import { isProtected, isSameNote, type NoteAccess } from './access.ts'
import { titleOf } from './content.ts'
import { type NoteLibrary, notesTable, readSaved, storageKeyOf } from './library.ts'

/** Builds up to commit a4aae48c left its value empty, and missed the documents that had not been migrated yet. */
const doneKey = 'copied-earlier-documents'
/** That page's sample text and cards were written under one of these client IDs. */
const sampleClientMax = 3

/** Adds each saved document as a private note, on the first visit only. */
export async function copyEarlierDocuments(library: NoteLibrary): Promise<void> {
  const { storage } = library
  const [done] = await storage.read(notesTable, onlyKey(doneKey))
  if (done !== undefined && (done.value as Uint8Array).length > 0) return
  const tables = await storage.tables('documents/') // This also migrates them.
  // A second pass takes only what has been migrated since the first, so that deleted notes do not come back.
  const missed = (await storage.read(receiptsTable)).map(({ value }) => utf8Decode(value as Uint8Array))
  for (const table of tables.filter(table => done === undefined || missed.includes(table))) {
    const id = sha256Hex(utf8Encode(table)).slice(0, 16)
    if (!/^documents\/[0-9a-f]*\/[0-9a-f]+$/.test(table) || library.isTaken(id)) continue
    const store = new DocumentStore(storage, table)
    const { doc, isDamaged } = await readSaved(store)
    const kind = doc.share.has(cardsMapName) ? 'board' : 'text'
    const isWritten = [...doc.store.clients.keys()].some(client => client > sampleClientMax)
    const isEmpty = doc.getText(yjsTextName).length === 0 && doc.getMap(cardsMapName).size === 0
    const hasVersions = (await store.listVersions()).length > 0
    if (!isDamaged && !hasVersions && (isEmpty || !isWritten)) continue
    const editedMs = store.loadedEditMs ?? Date.now()
    const note = {
      id,
      kind,
      access: null,
      deletedMs: null,
      title: titleOf(kind, doc),
      editedMs,
      openedMs: editedMs,
    } as const
    await library.add(note, () => copyTables(library, table, id))
  }
  await storage.write(notesTable, [{ key: doneKey, value: Uint8Array.of(1) }]).catch(() => {}) // If this fails, the next visit finds nothing new.
}

/** A room of that page had a text and a board. Both continue from what this browser had saved in that very room. */
export async function followEarlierLink(library: NoteLibrary, access: NoteAccess, site: string): Promise<void> {
  if (isProtected(access) || !['notes', 'notice'].includes(access.document)) return
  const { roomId } = await deriveRoomKeys({ site, room: access.room })
  const board = access.document === 'notes' ? [['board', { ...access, document: 'plan' }] as const] : []
  for (const [kind, linked] of [...board, ['text', access] as const]) {
    if (library.notes.some(note => isSameNote(note.access, linked))) continue
    const { id } = await library.create(kind, linked)
    const documentId = documentIdOf({ name: linked.document, owner: linked.owner || undefined })
    await copyTables(library, `documents/${roomId}/${toHex(documentId)}`, id)
  }
}

async function copyTables({ storage }: NoteLibrary, table: string, id: string): Promise<void> {
  for (const part of ['', '/versions'])
    await storage.write(tableOfStorageKey(storageKeyOf(id)) + part, await storage.read(table + part))
}
