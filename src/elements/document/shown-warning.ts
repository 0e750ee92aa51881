// Selects the warning of a document that its elements show.

import type { DocumentWarning, SharedDocument } from '../../services/documents/public-types.ts'

/** Returns the function that reads it: the latest one, except that a harmless one replaces no warning. */
export function trackShownWarning(document: Pick<SharedDocument, 'on'>): () => DocumentWarning | null {
  let shown: DocumentWarning | null = null
  document.on('warning', warning => {
    if (shown === null || isHarmless(shown) || !isHarmless(warning)) shown = warning
  })
  document.on('status-change', ({ storage, canWrite }) => {
    if (canWrite && shown?.is === 'unshared') shown = null
    if (storage === 'saved' && isTransient(shown)) shown = null
  })
  return () => shown
}

/** Something of a peer was rejected, and no edit is lost. Any reader can cause these. */
const isHarmless = ({ is }: DocumentWarning): boolean => is === 'reader' || is === 'security'

/** A full or busy disk can recover, damaged data cannot. */
const isTransient = (warning: DocumentWarning | null): boolean =>
  warning?.is === 'storage' && warning.reason !== 'damaged'
