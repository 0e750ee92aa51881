// Records which person is behind each yjs client ID. A page load gets a new client ID, and every item carries the ID that inserted
// it, so this small map inside the document is all that attribution needs. yjs does not record who deleted an item.

import type { Doc, Transaction, Map as YMap } from 'yjs'
import { accepts } from '../../engine/core/codec.ts'
import { type Infer, record, textOf, uint } from '../../engine/core/schema.ts'
import type { DocumentAuthor, DocumentAuthors } from './public-types.ts'

/** Holds `client NUMBER` with an author's ID, and `author ID` with a profile. */
export const authorsMapName = 'tabswarm authors'

const profile = record({ name: textOf(1024), color: uint, sinceMs: uint })
const isProfile = (value: unknown): value is Infer<typeof profile> => accepts(profile, value)

export interface StoredAuthorsOptions {
  readonly doc: Doc
  readonly canWrite: () => boolean
  readonly onChange: () => void
}

export class StoredAuthors implements DocumentAuthors {
  readonly #options: StoredAuthorsOptions
  #self: DocumentAuthor | null = null
  #byId: ReadonlyMap<string, DocumentAuthor> | null = null

  constructor(options: StoredAuthorsOptions) {
    this.#options = options
    options.doc.on('afterTransaction', this.#afterTransaction)
  }

  get list(): readonly DocumentAuthor[] {
    return [...this.#authors.values()]
  }

  of(client: number): DocumentAuthor | null {
    return this.#authors.get(this.#map?.get(`client ${client}`) as string) ?? null
  }

  identify({ id, name, color }: DocumentAuthor): void {
    profile.check({ name, color, sinceMs: 0 }, 'author')
    this.#self = { id, name, color }
    if (this.#authors.has(id)) this.#writeProfile(this.#self)
  }

  /** Attributes a client's insertions to this tab's author. */
  credit(client: number): void {
    const { doc, canWrite } = this.#options
    const self = this.#self
    if (self === null || !canWrite() || this.#map?.get(`client ${client}`) === self.id) return
    doc.transact(() => {
      doc.getMap(authorsMapName).set(`client ${client}`, self.id)
      this.#writeProfile(self)
    }, this)
  }

  close(): void {
    this.#options.doc.off('afterTransaction', this.#afterTransaction)
  }

  /** A document in which nobody has identified themselves gets no additional top-level type. */
  get #map(): YMap<unknown> | null {
    const { doc } = this.#options
    return doc.share.has(authorsMapName) ? doc.getMap(authorsMapName) : null
  }

  get #authors(): ReadonlyMap<string, DocumentAuthor> {
    this.#byId ??= new Map(
      [...(this.#map ?? [])]
        .flatMap(([key, value]) =>
          key.startsWith('author ') && isProfile(value) ? [{ id: key.slice('author '.length), ...value }] : [],
        )
        .sort((one, other) => one.sinceMs - other.sinceMs || (one.id < other.id ? -1 : 1))
        .map(({ id, name, color }) => [id, { id, name, color }]),
    )
    return this.#byId
  }

  #writeProfile({ id, name, color }: DocumentAuthor): void {
    const { doc, canWrite } = this.#options
    const stored = this.#map?.get(`author ${id}`)
    const earlier = isProfile(stored) ? stored : null
    if (!canWrite() || (earlier?.name === name && earlier.color === color)) return
    const sinceMs = earlier?.sinceMs ?? Date.now()
    doc.transact(() => doc.getMap(authorsMapName).set(`author ${id}`, { name, color, sinceMs }), this)
  }

  /** Waiting for the first insertion means that merely opening a document never changes it. */
  readonly #afterTransaction = ({ doc, origin, changed, beforeState, afterState }: Transaction): void => {
    const map = doc.share.get(authorsMapName)
    if (map !== undefined && changed.has(map)) {
      this.#byId = null
      this.#options.onChange()
    }
    if (origin !== this && afterState.get(doc.clientID) !== beforeState.get(doc.clientID)) this.credit(doc.clientID)
  }
}
