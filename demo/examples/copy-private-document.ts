// Copies a private document into a room, by insertions only. Merging the two yjs documents would also replay private
// deletions and card moves, which could destroy work in the room.

import { Doc, encodeStateAsUpdate, Map as SharedMap, Text } from 'yjs'
import { sha256 } from '../../src/algorithms/crypto/hash.ts'
import { cardsMapName, columnsMapName, readBoard } from '../../src/elements/documents/board/document-reader.ts'
import { acquireDocument } from '../../src/elements/documents/reference-counted-documents.ts'
import { utf8Encode } from '../../src/engine/core/bytes.ts'
import { openDocument } from '../../src/services/documents/open-document.ts'
import { isUntouchedSample } from './sample-content.ts'

/** How long the room's content has to arrive. If it takes longer, it ends up next to the sample. */
const sampleDelayMs = 2000

export async function copyPrivateDocument(name: string, room: string): Promise<void> {
  const source = openDocument(null, name)
  await source.loaded
  await source.close()
  // An element opens its document only when it scrolls into view. We open it now, and keep it open so that the copy syncs.
  const { opened } = await acquireDocument({ room, document: name, owner: '', permit: null })
  const target = opened.document
  await target.loaded
  if (isUntouchedSample(source.doc)) {
    // The sample is not the user's work, so keep it out of a room that is already in use.
    await new Promise(resolve => setTimeout(resolve, sampleDelayMs))
    if (target.doc.store.clients.size > 0) return
  }
  copyText(source.doc, target.doc)
  for (const update of boardUpdates(source.doc)) target.import(update)
  await target.flush()
}

/** Puts the text above the room's own, unless the room already has it. */
export function copyText(source: Doc, target: Doc): void {
  const text = source.getText('text').toString()
  const shared = target.getText('text')
  if (!shared.toString().includes(text)) shared.insert(0, text.endsWith('\n') ? text : `${text}\n`)
}

/** Each update's yjs client ID is derived from its content, so copying the same content twice adds it only once. */
export function* boardUpdates(source: Doc): Generator<Uint8Array> {
  const { columns } = readBoard(source)
  if (columns.some(({ title }) => title !== '')) yield defaultColumnsUpdate()
  for (const { id, title, order, cards } of columns) {
    // A column that the user named gets a new ID, so that it cannot rename one of the room's columns.
    const columnHash = hashOf([id, title, order])
    const column = title === '' ? id : `${columnHash}`
    if (title !== '') yield updateBy(columnHash, doc => doc.getMap(columnsMapName).set(column, { title, order }))
    for (const card of cards) {
      const cardHash = hashOf([column, card])
      const fields = { text: new Text(card.text), place: { column, order: card.order } }
      yield updateBy(cardHash, doc =>
        doc.getMap(cardsMapName).set(`${cardHash}`, new SharedMap(Object.entries(fields))),
      )
    }
  }
}

/** Default columns are implicit only until a column is stored. Client 0 loses every conflict with the room's own edits. */
const defaultColumnsUpdate = (): Uint8Array =>
  updateBy(0, doc => {
    for (const { id, title, order } of readBoard(doc).columns) doc.getMap(columnsMapName).set(id, { title, order })
  })

function updateBy(clientId: number, write: (doc: Doc) => void): Uint8Array {
  const doc = new Doc()
  doc.clientID = clientId
  write(doc)
  return encodeStateAsUpdate(doc)
}

const hashOf = (content: unknown): number =>
  new DataView(sha256(utf8Encode(JSON.stringify(content))).buffer).getUint32(0)
