// The stored updates of the document that most tests open.

import { Doc } from 'yjs'
import { toHex } from '../../../../../src/engine/core/bytes.ts'
import { DocumentStore } from '../../../../../src/services/documents/storage/document-store.ts'
import { documentIdOf } from '../../../../../src/services/documents/write-permission.ts'
import type { KeyValueStorage } from '../../../../../src/storage/storage.ts'

export const notesTable = (roomId: string, owner?: string) =>
  `documents/${roomId}/${toHex(documentIdOf({ name: 'notes', owner }))}`

export const notesIn = (storage: KeyValueStorage, roomId = 'classroom', owner?: string) =>
  new DocumentStore(storage, notesTable(roomId, owner))

/** One update for each character. */
export function updatesOfTyping(text: string): Uint8Array[] {
  const doc = new Doc()
  doc.clientID = 5
  const updates: Uint8Array[] = []
  doc.on('update', update => updates.push(update))
  for (const [index, character] of [...text].entries()) doc.getText('text').insert(index, character)
  return updates
}
