// Remembers, across visits, that a document has edits which no other device is known to have. The user can then be told before
// they close the only copy, and again when they return.

import type { Transaction } from 'yjs'
import type { SharedDocument } from '../documents/public-types.ts'
import { loadText, saveText } from './web-storage.ts'

const itemOf = (key: string) => `tabswarm unsent ${key}`

export const hasUnsentEdits = (key: string): boolean => loadText('localStorage', itemOf(key)) !== ''

function setUnsent(key: string, isUnsent: boolean): void {
  if (hasUnsentEdits(key) !== isUnsent) saveText('localStorage', itemOf(key), isUnsent ? 'yes' : '')
}

/**
 * `otherClients` lists the awareness clients of other people, since this browser's own tabs do not count. Returns a function that stops.
 */
export function trackUnsentEdits(key: string, document: SharedDocument, otherClients: () => readonly number[]) {
  const afterTransaction = ({ local, origin, changed }: Transaction) => {
    if ((local || origin === document.versions) && changed.size > 0 && document.status.canWrite) setUnsent(key, true)
  }
  const check = () => {
    const { alwaysOn, confirmedCount } = document.status
    const isConfirmed = confirmedCount > 0 && otherClients().some(client => document.hasConfirmed(client))
    if (isConfirmed || alwaysOn === 'saved') setUnsent(key, false)
  }
  // Nothing here waits for a frame, because a hidden tab draws none.
  const stopChecking = document.on('status-change', check)
  document.awareness.on('change', check)
  document.doc.on('afterTransaction', afterTransaction)
  return () => {
    stopChecking()
    document.awareness.off('change', check)
    document.doc.off('afterTransaction', afterTransaction)
  }
}
