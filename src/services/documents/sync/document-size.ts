// Decides whether an update fits in a document. Counting bytes and objects exactly means encoding the whole document, so we keep an
// estimate and recount only when it exceeds a limit.

import { type Doc, encodeStateAsUpdate } from 'yjs'
import {
  documentBytesMax,
  documentClientsMax,
  documentObjectsMax,
  documentRootsMax,
  sizeFactors,
  subdocumentsMax,
} from '../limits.ts'
import { OversizedUpdate } from './update-scanner.ts'
import { type UpdateSummary, validateUpdate } from './update-validator.ts'

export type UpdateKind = keyof typeof sizeFactors

export class DocumentSize {
  readonly #doc: Doc
  readonly #counted = { bytes: 0, objects: 0 }
  /** Since the last count. Each byte makes at most one object, so this is an estimate of both. */
  #addedBytes = 0

  constructor(doc: Doc) {
    this.#doc = doc
  }

  /** Call this with every update of the document. */
  add(update: Uint8Array): void {
    this.#addedBytes += update.length
  }

  fits(update: UpdateSummary, kind: UpdateKind): boolean {
    if (update.objects === 0) return true // Deleting is how people make room in a full document.
    const { store, share, subdocs } = this.#doc
    const fits = (present: number, added: number, limit: number) =>
      added === 0 || present + added <= sizeFactors[kind] * limit
    const fitsEstimate = (measure: 'bytes' | 'objects', limit: number) => {
      const isWithin = () => fits(this.#counted[measure] + this.#addedBytes, update[measure], limit)
      // Without the second condition, every edit to a full document would cause a recount.
      if (!isWithin() && this.#addedBytes > limit / 8) this.count()
      return isWithin()
    }
    const newClients = update.clients.filter(client => !store.clients.has(client))
    const newRoots = [...update.roots].filter(name => !share.has(name))
    return (
      fits(store.clients.size, newClients.length, documentClientsMax) &&
      fits(share.size, newRoots.length, documentRootsMax) &&
      fits(subdocs.size, update.subdocuments, subdocumentsMax) &&
      fitsEstimate('bytes', documentBytesMax) &&
      fitsEstimate('objects', documentObjectsMax)
    )
  }

  count(): void {
    this.#counted.bytes += this.#addedBytes
    this.#counted.objects += this.#addedBytes
    this.#addedBytes = 0
    try {
      const encoded = encodeStateAsUpdate(this.#doc)
      this.#counted.bytes = encoded.length
      this.#counted.objects = validateUpdate(encoded).objects
    } catch (error) {
      // This page has added something that peers would reject. Unless that is its size, the structs are a good enough count.
      if (!(error instanceof OversizedUpdate))
        this.#counted.objects = [...this.#doc.store.clients.values()].reduce((sum, { length }) => sum + length, 0)
    }
  }
}

/** Whether a local update is, on its own, larger than a document may be. */
export function isTooLargeToShare(update: Uint8Array): boolean {
  if (update.length <= documentObjectsMax) return false
  try {
    return update.length > documentBytesMax || validateUpdate(update).objects > documentObjectsMax
  } catch (error) {
    return error instanceof OversizedUpdate
  }
}
