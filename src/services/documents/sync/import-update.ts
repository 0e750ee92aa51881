// Merges an exported document into an open one, after the same checks as for a diff from a peer.

import { applyUpdate, type Doc } from 'yjs'
import { documentBytesMax } from '../limits.ts'
import { DocumentSize } from './document-size.ts'
import { MalformedUpdate, OversizedUpdate } from './update-scanner.ts'
import { validateUpdate } from './update-validator.ts'

export function importUpdate(doc: Doc, bytes: Uint8Array, origin: unknown): void {
  if (bytes.length > documentBytesMax)
    throw new MalformedUpdate(`import: expected at most ${documentBytesMax} bytes, got ${bytes.length}`)
  const update = bytes.slice()
  const summary = validateUpdate(update)
  const { store } = doc
  const size = new DocumentSize(doc)
  size.count()
  if (!size.fits(summary, store.clients.size === 0 ? 'firstDiff' : 'diff'))
    throw new OversizedUpdate('import: the document would be too large')
  doc.transact(() => {
    applyUpdate(doc, update)
    // Otherwise yjs would keep deletions of edits that do not exist yet, and apply them to whatever is written later.
    store.pendingStructs = null
    store.pendingDs = null
  }, origin)
}
