// After a remote update, yjs deletes redundant text formats in a local transaction. That would count as an edit, which a reader may not
// make, and it takes quadratic time. Redundant formats are invisible, and local edits still remove the ones next to them.

import type { Doc } from 'yjs'

/** yjs has no option for this, so a test checks that the private field still works. */
export function withoutFormatCleanup(doc: Doc): Doc {
  doc.on('afterTransaction', transaction => {
    transaction._needFormattingCleanup = false
  })
  return doc
}
