// Tests which of a document's warnings its elements show.

import { expect, it } from 'vitest'
import { trackShownWarning } from '../../../../src/elements/documents/shown-warning.ts'
import { peerId } from '../../../../src/engine/core/ids.ts'
import { EventEmitter } from '../../../../src/network/base/async/event-emitter.ts'
import type {
  DocumentEvents,
  DocumentStatus,
  DocumentWarning,
} from '../../../../src/services/documents/public-types.ts'

const fullDisk: DocumentWarning = { type: 'storage', code: 'full', message: '' }
const rejectedEdit: DocumentWarning = { type: 'reader', peer: peerId('eve') }

it('a reader cannot hide the warning about a full disk, which stays until the document is saved', () => {
  const document = new EventEmitter<DocumentEvents>()
  const shownWarning = trackShownWarning(document)
  const shown = [rejectedEdit, fullDisk, rejectedEdit].map(warning => {
    document.emit('warning', warning)
    return shownWarning()
  })
  expect(shown).toEqual([rejectedEdit, fullDisk, fullDisk])
  document.emit('status-change', { storage: 'saved' } as DocumentStatus)
  expect(shownWarning()).toBeNull()
})

it('the warning that edits are not shared stays until the page may write', () => {
  const document = new EventEmitter<DocumentEvents>()
  const shownWarning = trackShownWarning(document)
  document.emit('warning', { type: 'unshared' })
  const shown = [false, true].map(canWrite => {
    document.emit('status-change', { canWrite } as DocumentStatus)
    return shownWarning()
  })
  expect(shown).toEqual([{ type: 'unshared' }, null])
})
