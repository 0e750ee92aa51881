// Follows the documents that the page's elements have open: keeps their titles and times in the list, and decides which stay open.

import type { Doc, Transaction } from 'yjs'
import { authorsMapName } from '../../src/services/documents/authors.ts'
import type { SharedDocument } from '../../src/services/documents/public-types.ts'
import { hasUnsentEdits } from '../../src/services/page/unsent-edits.ts'
import { titleOf } from './content.ts'
import { type Note, type NoteLibrary, storageKeyOf } from './library.ts'

/** Each has a room of its own, with connections to its peers. */
const backgroundNotesMax = 3
/** The list is updated in a pause of the typing, or at least this often. */
const summaryDelay = { pauseMs: 300, maxMs: 5000 }

const isUnsent = ({ id, access }: Note): boolean => access !== null && hasUnsentEdits(storageKeyOf(id))

export class OpenNotes {
  /** The note that the user sees. */
  currentId: string | null = null
  readonly #library: NoteLibrary
  readonly #onEdit: () => void
  readonly #documents = new Map<string, { readonly document: SharedDocument; readonly stop: () => void }>()
  /** Edits that could not be saved. They wait here while their note moves to another room. */
  readonly #unsaved = new Map<string, Uint8Array>()

  /** The background waits for the first note, which is all that the user sees. */
  #hasOpened = false

  constructor(library: NoteLibrary, onEdit: () => void) {
    this.#library = library
    this.#onEdit = onEdit
  }

  docOf(id: string): Doc | undefined {
    return this.#documents.get(id)?.document.doc
  }

  /** Whether the note has edits that are waiting for another device to come online. */
  isWaitingToSend(note: Note): boolean {
    const document = this.#documents.get(note.id)?.document
    if (document === undefined || !isUnsent(note)) return isUnsent(note)
    const people = new Set([...document.awareness.getStates().values()].map(({ user }) => user?.id))
    return people.size < 2 && document.status.alwaysOn === 'absent'
  }

  /** Whether nothing was ever written in a private note. */
  isBlank({ id, access }: Note): boolean {
    return access === null && this.docOf(id)?.store.clients.size === 0
  }

  /** Whether closing the tab now would lose something that the user wrote. */
  get hasUnsavedEdits(): boolean {
    return [...this.#documents.keys()].some(id => this.#isOnlyInMemory(id))
  }

  /** The current note, the shared notes with unsent edits or else those opened last, and any note whose only copy is in memory. */
  get wantedIds(): ReadonlySet<string> {
    const notes = this.#library.notes.filter(({ deletedMs }) => deletedMs === null)
    const recent = notes
      .filter(
        ({ id, access }) =>
          this.#hasOpened && id !== this.currentId && access !== null && access.publicServers !== 'ask',
      )
      .sort((one, other) => Number(isUnsent(other)) - Number(isUnsent(one)) || other.openedMs - one.openedMs)
      .slice(0, backgroundNotesMax)
    const needed = notes.filter(({ id }) => id === this.currentId || this.#isOnlyInMemory(id))
    return new Set([...needed, ...recent].map(({ id }) => id))
  }

  handleOpened({ id, kind }: Note, document: SharedDocument): void {
    const { doc } = document
    this.#hasOpened = true
    if (this.#unsaved.has(id)) document.import(this.#unsaved.get(id)!)
    this.#unsaved.delete(id)
    let timer: ReturnType<typeof setTimeout> | undefined
    let dueMs = 0
    const summarize = () => {
      timer = undefined
      const editedMs = Date.now()
      const isSeen = id === this.currentId
      void this.#library.summarize(id, { title: titleOf(kind, doc), editedMs, ...(isSeen && { openedMs: editedMs }) })
      this.#onEdit()
    }
    const afterTransaction = ({ changed }: Transaction) => {
      // Someone's new name is not a change to the note.
      if ([...changed.keys()].every(type => type === doc.share.get(authorsMapName))) return
      if (timer === undefined) dueMs = performance.now() + summaryDelay.maxMs
      clearTimeout(timer)
      timer = setTimeout(summarize, Math.min(summaryDelay.pauseMs, dueMs - performance.now()))
    }
    doc.on('afterTransaction', afterTransaction)
    const stop = () => {
      doc.off('afterTransaction', afterTransaction)
      if (timer === undefined) return
      clearTimeout(timer)
      summarize()
    }
    this.#documents.set(id, { document, stop })
    const title = titleOf(kind, doc)
    // The last tab may have closed before it saved the summary.
    if (title !== this.#library.get(id)?.title) void this.#library.summarize(id, { title })
  }

  handleClosed(id: string): void {
    const open = this.#documents.get(id)
    if (open === undefined) return
    if (this.#isOnlyInMemory(id)) this.#unsaved.set(id, open.document.export())
    open.stop()
    this.#documents.delete(id)
  }

  #isOnlyInMemory(id: string): boolean {
    const document = this.#documents.get(id)?.document
    return this.#unsaved.has(id) || (document?.status.storage === 'memory' && document.doc.store.clients.size > 0)
  }
}
