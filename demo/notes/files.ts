// Imports Markdown files, and writes and restores backups. A backup is a ZIP file with every note twice: as Markdown, for people and
// other programs, and under `tabswarm/` with its authors, history and links.

import { unzipSync, Zip, ZipDeflate } from 'fflate'
import { Doc, encodeStateAsUpdate } from 'yjs'
import { sha256, sha256Hex } from '../../src/algorithms/crypto/hash.ts'
import { compareBytes, concatBytes, utf8Encode } from '../../src/engine/core/bytes.ts'
import { bytesOf, enumOf, type Infer, list, nullable, record, textOf, uint } from '../../src/engine/core/schema.ts'
import type { Translator } from '../../src/locales/translator.ts'
import { randomId } from '../../src/network/base/identity/random-id.ts'
import { documentBytesMax } from '../../src/services/documents/limits.ts'
import { yjsTextName } from '../../src/services/documents/plain-text.ts'
import type { StoredVersion } from '../../src/services/documents/storage/document-store.ts'
import { summaryOf } from '../../src/services/documents/storage/version-history.ts'
import { encodeWholeDocument } from '../../src/services/documents/sync/document-encoding.ts'
import { importUpdate } from '../../src/services/documents/sync/import-update.ts'
import { validateUpdate } from '../../src/services/documents/sync/update-validator.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { StorageError } from '../../src/storage/storage.ts'
import { firstNoteAccess, isSameNote, isValidAccess, noteAccess, noteKind, upgradeAccess } from './access.ts'
import { displayedTitle, fileNameOf, markdownOf, titleOf } from './content.ts'
import { type Note, type NoteLibrary, readSaved } from './library.ts'

export const markdownBytesMax = 16_000_000
const folder = 'tabswarm/'
const hashBytes = 32

const update = bytesOf(2 * documentBytesMax)
const backedUpFields = {
  /** Of the whole backup, so that a missing note is noticed. */
  noteCount: uint,
  id: textOf(64),
  kind: noteKind,
  access: nullable(noteAccess),
  editedMs: uint,
  update,
  versions: list(
    record({ name: textOf(2 ** 16), kind: enumOf('edit', 'merge', 'deletion', 'restore'), savedMs: uint, update }),
  ),
}
const backedUpNote = record(backedUpFields)
const firstBackedUpNote = record({ ...backedUpFields, access: nullable(firstNoteAccess) })
type BackedUpNote = Infer<typeof backedUpNote>

/** @public */
export const backupFormat = new SavedFormat('backup of a note', 2, backedUpNote, {
  1: from => upgradeAccess(firstBackedUpNote.read(from)),
})

export class ImportError extends Error {
  override readonly name = 'ImportError'
  readonly reason: 'notText' | 'tooLarge' | 'damaged' | 'newer'

  constructor(reason: ImportError['reason'], options?: ErrorOptions) {
    super(`The file cannot be imported: ${reason}`, options)
    this.reason = reason
  }
}

export interface Job {
  readonly library: NoteLibrary
  /** The document of a note that is open, which may have edits that storage lacks. */
  readonly openDocOf: (id: string) => Doc | undefined
  readonly signal: AbortSignal
  readonly onProgress: (done: number, total: number) => void
}

/** `damaged` has the notes that could be read only in part. */
export async function backUp(
  job: Job,
  t: Translator,
): Promise<{ readonly file: Blob; readonly count: number; readonly damaged: readonly Note[] }> {
  const { library, openDocOf } = job
  const notes = library.notes.filter(({ deletedMs }) => deletedMs === null)
  const parts: BlobPart[] = []
  const zip = new Zip((error, chunk) => {
    if (error) throw error
    parts.push(chunk as Uint8Array<ArrayBuffer>)
  })
  const addFile = (name: string, bytes: Uint8Array) => {
    const file = new ZipDeflate(name)
    zip.add(file)
    file.push(bytes, true)
  }
  const names = new Set<string>()
  const damaged: Note[] = []
  for (const [index, note] of notes.entries()) {
    await reportProgress(job, index, notes.length)
    const { id, kind, access, editedMs } = note
    const store = library.storeOf(id)
    const saved = await readSaved(store)
    if (saved.isDamaged) damaged.push(note)
    const doc = openDocOf(id) ?? saved.doc
    const versions = []
    for (const { id, name, kind, savedMs } of await store.listVersions()) {
      const update = await store.loadVersion(id)
      if (update !== undefined) versions.push({ name, kind, savedMs, update }) // Another tab may just have thinned it out.
    }
    const bytes = backupFormat.encode({
      noteCount: notes.length,
      id,
      kind,
      access,
      editedMs,
      update: encodeWholeDocument(doc),
      versions,
    })
    addFile(folder + id, concatBytes(sha256(bytes), bytes)) // fflate does not verify the checksums of a ZIP file.
    const name = unusedName(fileNameOf(displayedTitle(note, t)), names)
    addFile(`${name}.md`, new TextEncoder().encode(markdownOf(kind, doc, t)))
  }
  zip.end()
  return { file: new Blob(parts, { type: 'application/zip' }), count: notes.length, damaged }
}

export interface Imported {
  readonly added: readonly string[]
  /** How many notes of a backup were already here, unchanged. */
  readonly presentCount: number
  /** How many of the added notes are private copies of notes that are here in another state. */
  readonly copyCount: number
}

/** Only ever adds notes, so no file can overwrite or publish one that is here. Throws `ImportError` before adding any. */
export async function importFile(file: File, job: Job): Promise<Imported> {
  const isBackup = /\.zip$/i.test(file.name) || (await file.slice(0, 4).text()) === 'PK\x03\x04'
  if (isBackup) return await restore(parseBackup(new Uint8Array(await file.arrayBuffer())), job)
  if (file.size > markdownBytesMax) throw new ImportError('tooLarge')
  const markdown = decodeText(await file.arrayBuffer()).replace(/\r\n?/g, '\n')
  return { added: [await addMarkdown(job.library, markdown)], presentCount: 0, copyCount: 0 }
}

/** Adds a private note, and resolves to its ID. */
export async function addMarkdown(library: NoteLibrary, markdown: string): Promise<string> {
  const doc = new Doc()
  doc.getText(yjsTextName).insert(0, markdown)
  const [id, nowMs] = [randomId(), Date.now()]
  const title = titleOf('text', doc)
  await library.add(
    { id, kind: 'text', access: null, deletedMs: null, title, editedMs: nowMs, openedMs: nowMs },
    store => store.append(encodeStateAsUpdate(doc)),
  )
  return id
}

function decodeText(bytes: ArrayBuffer): string {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes)
    if (!text.includes('\0')) return text
  } catch {
    // It is not UTF-8.
  }
  throw new ImportError('notText')
}

function parseBackup(bytes: Uint8Array): BackedUpNote[] {
  try {
    const notes = Object.values(
      unzipSync(bytes, { filter: ({ name }) => name.startsWith(folder) && name !== folder }),
    ).map(entry => {
      const body = entry.subarray(hashBytes)
      if (compareBytes(sha256(body), entry.subarray(0, hashBytes)) !== 0) throw new Error('wrong checksum')
      const note = backupFormat.decode(body)
      if (!/^[0-9a-f]{16}$/.test(note.id) || (note.access !== null && !isValidAccess(note.access)))
        throw new Error('invalid note')
      docOf(note)
      for (const version of note.versions) validateUpdate(version.update)
      return note
    })
    if (notes[0]?.noteCount !== notes.length) throw new Error('notes are missing')
    return notes
  } catch (cause) {
    throw new ImportError(cause instanceof StorageError && cause.code === 'newer' ? 'newer' : 'damaged', { cause })
  }
}

async function restore(notes: readonly BackedUpNote[], job: Job): Promise<Imported> {
  const { library, openDocOf } = job
  const imported = { added: [] as string[], presentCount: 0, copyCount: 0 }
  const digestOf = (doc: Doc) => summaryOf(encodeWholeDocument(doc)).digest
  const hasState = async ({ id, deletedMs }: Note, digest: string) =>
    deletedMs === null && digestOf(openDocOf(id) ?? (await readSaved(library.storeOf(id))).doc) === digest
  for (const [index, backedUp] of notes.entries()) {
    await reportProgress(job, index, notes.length)
    const { kind, editedMs, versions } = backedUp
    const doc = docOf(backedUp)
    const digest = digestOf(doc)
    // Restoring the same backup again finds the copy that it made the first time.
    const copyId = sha256Hex(utf8Encode(`${backedUp.id} ${digest}`)).slice(0, 16)
    const existing = library.notes.filter(
      ({ id, access }) => id === backedUp.id || id === copyId || isSameNote(access, backedUp.access),
    )
    if ((await Promise.all(existing.map(note => hasState(note, digest)))).includes(true)) {
      imported.presentCount++
      continue
    }
    const isCopy = existing.some(({ deletedMs }) => deletedMs === null)
    const id = [backedUp.id, copyId, randomId()].find(one => !library.isTaken(one))!
    const access = isCopy ? null : backedUp.access && withoutConsent(backedUp.access)
    await library.add(
      { id, kind, access, deletedMs: null, title: titleOf(kind, doc), editedMs, openedMs: editedMs },
      async store => {
        await store.append(backedUp.update)
        let previous: StoredVersion | undefined
        for (const { update, ...fields } of versions)
          previous = await store.addVersion({ ...fields, ...summaryOf(update, previous) }, update)
      },
    )
    imported.added.push(id)
    if (isCopy) imported.copyCount++
  }
  return imported
}

const withoutConsent = (access: NonNullable<Note['access']>): Note['access'] =>
  access.publicServers === 'allowed' ? { ...access, publicServers: 'ask' } : access

function docOf({ update }: BackedUpNote): Doc {
  const doc = new Doc()
  importUpdate(doc, update, null)
  return doc
}

/** Also lets the page draw the progress, and handle a click on Cancel. */
async function reportProgress({ signal, onProgress }: Job, done: number, total: number): Promise<void> {
  onProgress(done, total)
  await new Promise(resolve => setTimeout(resolve))
  signal.throwIfAborted()
}

/** Some file systems ignore case. */
function unusedName(wanted: string, used: Set<string>): string {
  let name = wanted
  for (let number = 2; used.has(name.toLowerCase()); number++) name = `${wanted} (${number})`
  used.add(name.toLowerCase())
  return name
}
