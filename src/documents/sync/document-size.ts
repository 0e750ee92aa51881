// Decides whether an update fits into a document: all limits on its size are compared here. Bytes and objects are upper
// estimates. Counting them takes long, so that is done only when an eighth of a limit has been added since.

import { type Doc, encodeStateAsUpdate } from 'yjs'
import {
  documentBytesMax,
  documentClientsMax,
  documentObjectsMax,
  documentRootsMax,
  subdocumentsMax,
} from '../limits.ts'
import { OversizedUpdate } from './update-scanner.ts'
import { type UpdateSummary, validateUpdate } from './update-validator.ts'

export class DocumentSize {
  readonly #doc: Doc
  #countedBytes = 0
  #countedObjects = 0
  /** Each of them makes at most one object. */
  #addedBytes = 0

  constructor(doc: Doc) {
    this.#doc = doc
  }

  /** To be called with each update of the document. */
  add(update: Uint8Array): void {
    this.#addedBytes += update.length
  }

  /** Whether the update would take the document above a limit, multiplied by the factor. */
  wouldExceed(update: UpdateSummary, factor: number): boolean {
    const { store, share, subdocs } = this.#doc
    const exceeds = (present: number, added: number, limit: number) => added > 0 && present + added > factor * limit
    const exceedsEstimate = (counted: () => number, added: number, limit: number) => {
      if (exceeds(counted() + this.#addedBytes, added, limit) && this.#addedBytes > limit / 8) this.count()
      return exceeds(counted() + this.#addedBytes, added, limit)
    }
    const newClients = update.clients.filter(client => !store.clients.has(client))
    const newRoots = [...update.roots].filter(name => !share.has(name))
    return (
      exceeds(store.clients.size, newClients.length, documentClientsMax) ||
      exceeds(share.size, newRoots.length, documentRootsMax) ||
      exceeds(subdocs.size, update.subdocuments, subdocumentsMax) ||
      exceedsEstimate(() => this.#countedBytes, update.bytes, documentBytesMax) ||
      exceedsEstimate(() => this.#countedObjects, update.objects, documentObjectsMax)
    )
  }

  /** To be called if the document has changed without an update. */
  count(): void {
    this.#countedBytes += this.#addedBytes
    this.#countedObjects += this.#addedBytes
    this.#addedBytes = 0
    try {
      const encoded = encodeStateAsUpdate(this.#doc)
      this.#countedBytes = encoded.length
      this.#countedObjects = validateUpdate(encoded).objects
    } catch (error) {
      // The page itself has added something that peers would refuse. If that is not its size, the structs stand for all objects.
      if (!(error instanceof OversizedUpdate)) this.#countedObjects = structCountOf(this.#doc)
    }
  }
}

export const structCountOf = (doc: Doc): number =>
  [...doc.store.clients.values()].reduce((sum, { length }) => sum + length, 0)
