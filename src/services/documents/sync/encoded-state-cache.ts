// Caches the digest and the latest diff of a document until it changes. Computing either takes a pass over the whole document.

import { Doc, encodeSnapshot, encodeStateVector, snapshot } from 'yjs'
import { compareBytes } from '../../../engine/core/bytes.ts'
import { digest } from '../../../engine/core/state-digest.ts'
import { encodeForPeer, hasDeletedContent } from './document-encoding.ts'

/** A state vector alone would miss deletions. The hash need not be cryptographic: a peer that lies about it only harms itself. */
const stateDigestOf = (doc: Doc): string => digest(encodeSnapshot(snapshot(doc)))

export const emptyStateDigest = stateDigestOf(new Doc())
const emptyStateVector = encodeStateVector(new Doc())

export class EncodedStateCache {
  readonly #doc: Doc
  #digest: string | null = null
  #diff: { readonly stateVector: Uint8Array; readonly update: Uint8Array } | null = null
  #mayReuseUpdate = true

  constructor(doc: Doc) {
    this.#doc = doc
    // This runs before garbage collection, so it also catches a stored update that contains both a text and its deletion.
    doc.on('afterTransaction', () => (this.#mayReuseUpdate &&= !hasDeletedContent(doc)))
  }

  /** In hexadecimal. Replicas with the same insertions and deletions have the same digest. */
  get digest(): string {
    this.#digest ??= stateDigestOf(this.#doc)
    return this.#digest
  }

  /** The edits that this state vector lacks. Newcomers all ask for the same diff. */
  diffFor(stateVector: Uint8Array): Uint8Array {
    if (this.#diff === null || compareBytes(this.#diff.stateVector, stateVector) !== 0)
      this.#diff = { stateVector, update: encodeForPeer(this.#doc, stateVector) }
    return this.#diff.update
  }

  /** Call this after every change, with its update if there is one. */
  handleUpdate(update: Uint8Array | null): void {
    const { pendingStructs, pendingDs } = this.#doc.store
    // The first update is the whole document, so a newcomer can have it as it is.
    const isWholeDocument = update !== null && this.#mayReuseUpdate && pendingStructs === null && pendingDs === null
    this.#mayReuseUpdate = false
    this.#diff = isWholeDocument ? { stateVector: emptyStateVector, update } : null
    this.#digest = null
  }
}
