// The notes on this device. A note's document is saved under the note's ID, so sharing it, or replacing its links, changes only where
// it syncs. Its text and its history stay where they are.

import { applyUpdate, Doc } from 'yjs'
import { type Infer, nullable, record, textOf, uint } from '../../src/engine/core/schema.ts'
import { EventEmitter } from '../../src/network/base/async/event-emitter.ts'
import { randomId } from '../../src/network/base/identity/random-id.ts'
import { DocumentStore, tableOfStorageKey } from '../../src/services/documents/storage/document-store.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { type KeyValueStorage, onlyKey, type StorageEntry, StorageError } from '../../src/storage/storage.ts'
import {
  canEdit,
  firstNoteAccess,
  isSameNote,
  type NoteAccess,
  type NoteKind,
  noteAccess,
  noteKind,
  upgradeAccess,
} from './access.ts'

export const notesTable = 'notes'
export const trashMs = 30 * 24 * 3_600_000

const settings = record({ kind: noteKind, access: nullable(noteAccess), deletedMs: nullable(uint) })
const firstSettings = record({ kind: noteKind, access: nullable(firstNoteAccess), deletedMs: nullable(uint) })
const summary = record({ title: textOf(1024), editedMs: uint, openedMs: uint })
type Settings = Infer<typeof settings>
type Summary = Infer<typeof summary>

/**
 * Any tab rewrites a summary as edits arrive. The settings are a separate entry, so that this can never bring back a replaced link.
 * @public
 */
export const noteFormats = {
  settings: new SavedFormat('note', 2, settings, { 1: from => upgradeAccess(firstSettings.read(from)) }),
  summary: new SavedFormat('note summary', 1, summary),
}

export interface Note extends Settings, Summary {
  readonly id: string
}

export const storageKeyOf = (id: string): string => `note-${id}`

export class NoteLibrary {
  readonly storage: KeyValueStorage
  /** Some notes could not be read. They are left untouched. */
  loadError: StorageError | null = null
  #notes = new Map<string, Note>()
  /** The IDs of the unreadable notes. */
  #unreadable = new Set<string>()
  /** Notes that exist only in this tab, because storage was full when they were created. */
  readonly #unsaved = new Set<string>()
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #otherTabs = typeof window === 'undefined' ? null : new BroadcastChannel('tabswarm notes')
  #lastChange: Promise<unknown> = Promise.resolve()

  constructor(storage: KeyValueStorage) {
    this.storage = storage
    this.#otherTabs?.addEventListener('message', () => void this.refresh())
  }

  /** The most recently edited comes first. */
  get notes(): Note[] {
    return [...this.#notes.values()].sort((one, other) => other.editedMs - one.editedMs)
  }

  get(id: string): Note | undefined {
    return this.#notes.get(id)
  }

  isTaken(id: string): boolean {
    return this.#notes.has(id) || this.#unreadable.has(id)
  }

  /** Whether the note would still be listed after a reload. */
  isSaved(id: string): boolean {
    return this.storage.isPersistent && !this.#unsaved.has(id)
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  /** Never rejects. Check `loadError` afterward. */
  async refresh(): Promise<void> {
    await this.#inTurn(async () => {
      const entries = new Map((await this.storage.read(notesTable)).map(({ key, value }) => [key, value]))
      const notes = new Map([...this.#notes].filter(([id]) => this.#unsaved.has(id)))
      this.#unreadable = new Set()
      this.loadError = null
      for (const [key, value] of entries) {
        const [part, id = ''] = key.split(' ')
        if (part !== 'settings') continue
        try {
          notes.set(id, { id, ...noteFormats.settings.decode(value), ...summaryIn(entries.get(`summary ${id}`)) })
        } catch (error) {
          this.#unreadable.add(id)
          this.loadError = error as StorageError
        }
      }
      this.#notes = notes
    }).catch(error => (this.loadError = error as StorageError))
  }

  /** The user can write even if storage is full. The document then reports that, and the note is saved with its next summary. */
  create(kind: NoteKind, access: NoteAccess | null = null): Promise<Note> {
    const nowMs = Date.now()
    const note = { id: randomId(), kind, access, deletedMs: null, title: '', editedMs: nowMs, openedMs: nowMs }
    return this.#inTurn(async () => {
      await this.#write(entriesOf(note)).catch(() => this.#unsaved.add(note.id))
      this.#notes.set(note.id, note)
      return note
    })
  }

  /** Lists a note once `fill` has saved its document. If either step fails, nothing of the note is left. */
  async add(note: Note, fill: (store: DocumentStore) => Promise<unknown>): Promise<void> {
    const store = this.storeOf(note.id)
    try {
      await fill(store)
      await this.#inTurn(async () => {
        await this.#write(entriesOf(note))
        this.#notes.set(note.id, note)
      })
    } catch (error) {
      await this.refresh() // Another tab may have been adding the same note.
      if (!this.isTaken(note.id)) await store.clear()
      throw error
    }
  }

  /** Finds the note that a link leads to, or adds it. A link can give that note write permission, and changes nothing else. */
  async follow(kind: NoteKind, access: NoteAccess): Promise<Note> {
    const known = this.notes.find(note => isSameNote(note.access, access))
    if (known === undefined) return await this.create(kind, access)
    const { secret, grant } = access
    if (canEdit(access) && !canEdit(known.access))
      await this.change(known.id, { access: { ...known.access!, secret, grant } })
    if (known.deletedMs !== null) await this.change(known.id, { deletedMs: null })
    return this.get(known.id)!
  }

  /** Takes effect only once it is saved, so nobody is given a link that a reload would forget. */
  change(id: string, changes: Partial<Omit<Settings, 'kind'>>): Promise<void> {
    return this.#inTurn(async () => {
      const saved = await noteFormats.settings.load(this.storage, notesTable, `settings ${id}`)
      const note = { ...this.#notes.get(id)!, ...saved, ...changes }
      await this.#write(entriesOf(note))
      this.#unsaved.delete(id)
      this.#notes.set(id, note)
    })
  }

  /** A summary can be rebuilt from the document, so failing to save it is not an error. */
  summarize(id: string, changes: Partial<Summary>): Promise<void> {
    return this.#inTurn(async () => {
      const known = this.#notes.get(id)
      if (known === undefined) return
      const note = { ...known, ...changes }
      this.#notes.set(id, note)
      await this.#write(entriesOf(note).slice(this.#unsaved.has(id) ? 0 : 1)).then(
        () => this.#unsaved.delete(id),
        () => {},
      )
    })
  }

  /** Deletes a note and its history permanently. */
  purge(id: string): Promise<void> {
    return this.#inTurn(async () => {
      await this.storeOf(id).clear()
      await this.storage.write(notesTable, [
        { delete: onlyKey(`settings ${id}`) },
        { delete: onlyKey(`summary ${id}`) },
      ])
      this.#otherTabs?.postMessage(null)
      this.#notes.delete(id)
    })
  }

  async purgeExpired(): Promise<void> {
    for (const { id, deletedMs } of this.notes)
      if (deletedMs !== null && deletedMs < Date.now() - trashMs) await this.purge(id)
  }

  storeOf(id: string): DocumentStore {
    return new DocumentStore(this.storage, tableOfStorageKey(storageKeyOf(id)))
  }

  async #write(entries: readonly StorageEntry[]): Promise<void> {
    await this.storage.write(notesTable, entries)
    this.#otherTabs?.postMessage(null)
  }

  #inTurn<Result>(change: () => Promise<Result>): Promise<Result> {
    const result = this.#lastChange.then(change)
    this.#lastChange = result.catch(() => {}).then(() => this.#events.emit('change', undefined))
    return result
  }
}

/** Reads a saved document without opening it for editing. `isDamaged` says that some of it is missing. */
export async function readSaved(store: DocumentStore): Promise<{ readonly doc: Doc; readonly isDamaged: boolean }> {
  const doc = new Doc()
  let isDamaged = false
  for (const update of await store.load()) {
    try {
      applyUpdate(doc, update ?? new Uint8Array())
    } catch {
      isDamaged = true
    }
  }
  return { doc, isDamaged }
}

const entriesOf = ({ id, kind, access, deletedMs, title, editedMs, openedMs }: Note): StorageEntry[] => [
  noteFormats.settings.entry(`settings ${id}`, { kind, access, deletedMs }),
  noteFormats.summary.entry(`summary ${id}`, { title, editedMs, openedMs }),
]

function summaryIn(saved: StorageEntry['value'] | undefined): Summary {
  try {
    return noteFormats.summary.decode(saved ?? new Uint8Array())
  } catch (error) {
    if (!(error instanceof StorageError)) throw error
    return { title: '', editedMs: 0, openedMs: 0 } // Opening the note rebuilds it.
  }
}
