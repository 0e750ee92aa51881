// Chooses which of a document's warnings its elements show.

import type { DocumentWarning, SharedDocument } from '../../services/documents/public-types.ts'

/** Returns a getter for the latest warning. A harmless warning never replaces a serious one. */
export function trackShownWarning(document: Pick<SharedDocument, 'on'>): () => DocumentWarning | null {
  let shown: DocumentWarning | null = null
  document.on('warning', warning => {
    if (shown === null || isHarmless(shown) || !isHarmless(warning)) shown = warning
  })
  document.on('status-change', ({ storage, canWrite }) => {
    if (canWrite && shown?.type === 'unshared') shown = null
    if (storage === 'saved' && isTransient(shown)) shown = null
  })
  return () => shown
}

/** These warnings mean that a peer's data was rejected and no edit was lost. Any reader can trigger them. */
const isHarmless = ({ type }: DocumentWarning): boolean => type === 'reader' || type === 'security'

/** A full or busy disk can recover, but damaged data cannot. */
const isTransient = (warning: DocumentWarning | null): boolean =>
  warning?.type === 'storage' && warning.code !== 'damaged'
