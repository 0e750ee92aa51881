// Keeps a document's updates and versions in two tables. An entry is never overwritten, and compaction deletes only the updates
// that it has merged, so several tabs can append and compact at once.

import { bytesOf, enumOf, type Infer, record, textOf, uint } from '../../../engine/core/schema.ts'
import { randomId, randomInteger } from '../../../network/base/identity/random-id.ts'
import { SavedFormat } from '../../../storage/format.ts'
import {
  allKeys,
  type KeyValueStorage,
  keysWithPrefix,
  numberKey,
  onlyKey,
  StorageError,
} from '../../../storage/storage.ts'
import { stateVectorBytesMax } from '../limits.ts'

export const updateFormat = new SavedFormat('document update', 1, bytesOf(2 ** 31))

const versionFields = { id: uint, name: textOf(2 ** 16) }
const storedVersion = record({
  ...versionFields,
  kind: enumOf('edit', 'merge', 'deletion', 'restore'),
  savedMs: uint,
  /** Equal for versions of the same state. Both this and the state vector are empty if an earlier release saved the version. */
  digest: textOf(64),
  stateVector: bytesOf(stateVectorBytesMax),
  /** Everything that was ever deleted, and how much of that the previous version still had. */
  deletedTotal: uint,
  deletedLength: uint,
})
export type StoredVersion = Infer<typeof storedVersion>

/** @public */
export const versionFormat = new SavedFormat('document version', 2, storedVersion, {
  1(from): StoredVersion {
    const { id, name, kind, savedMs } = record({
      ...versionFields,
      kind: enumOf('saved', 'replaced'),
      savedMs: uint,
    }).read(from)
    return {
      id,
      name: kind === 'saved' ? name : '',
      kind: 'edit',
      savedMs,
      digest: '',
      stateVector: new Uint8Array(),
      deletedTotal: 0,
      deletedLength: 0,
    }
  },
})

/** The table of a document that was opened with a `storageKey`. */
export const tableOfStorageKey = (storageKey: string): string => `documents/keyed/${encodeURIComponent(storageKey)}`

/** Keys and version IDs are times, with this many random bits below the milliseconds. */
const randomBits = 10

export class DocumentStore {
  /** When the latest of the loaded updates was stored. Null if there is none, or if compaction has erased that. */
  loadedEditMs: number | null = null
  readonly #storage: KeyValueStorage
  readonly #updates: string
  readonly #versions: string
  /** Without the updates that other tabs have appended since this one last read the table. */
  #updateCount = 0
  #lastTime = 0

  constructor(storage: KeyValueStorage, table: string) {
    this.#storage = storage
    this.#updates = table
    this.#versions = `${table}/versions`
  }

  /** The oldest update comes first. A damaged one is null. */
  async load(): Promise<(Uint8Array | null)[]> {
    const entries = await this.#storage.read(this.#updates)
    this.#updateCount = entries.length
    this.loadedEditMs = Math.floor(Number.parseInt(entries.at(-1)?.key ?? '', 10) / 2 ** randomBits) || null
    return entries.map(({ value }) => {
      try {
        return updateFormat.decode(value)
      } catch (error) {
        if (error instanceof StorageError && error.code === 'damaged') return null
        throw error
      }
    })
  }

  /** Resolves to the number of updates once the new one would survive a crash. */
  async append(update: Uint8Array): Promise<number> {
    await this.#storage.write(this.#updates, [
      updateFormat.entry(`${numberKey(this.#nextTime())} ${randomId()}`, update),
    ])
    return ++this.#updateCount
  }

  /** Replaces the updates with one, or changes nothing. */
  async compact(merge: (updates: readonly Uint8Array[]) => Uint8Array): Promise<void> {
    const entries = await this.#storage.read(this.#updates)
    const merged = merge(entries.map(({ value }) => updateFormat.decode(value)))
    if (entries.length > 1)
      await this.#storage.write(this.#updates, [
        ...entries.map(({ key }) => ({ delete: onlyKey(key) })),
        updateFormat.entry(`${numberKey(0)} ${randomId()}`, merged),
      ])
    this.#updateCount = 1
  }

  /** The oldest comes first. */
  async listVersions(): Promise<StoredVersion[]> {
    const entries = await this.#storage.read(this.#versions, keysWithPrefix('version '))
    return entries.map(({ value }) => versionFormat.decode(value))
  }

  async addVersion(fields: Omit<StoredVersion, 'id'>, update: Uint8Array): Promise<StoredVersion> {
    const version = { ...fields, id: this.#nextTime() }
    const key = numberKey(version.id)
    const entries = [versionFormat.entry(`version ${key}`, version), updateFormat.entry(`content ${key}`, update)]
    await this.#storage.write(this.#versions, entries)
    return version
  }

  replaceVersion(version: StoredVersion): Promise<void> {
    return this.#storage.write(this.#versions, [versionFormat.entry(`version ${numberKey(version.id)}`, version)])
  }

  loadVersion(id: number): Promise<Uint8Array | undefined> {
    return updateFormat.load(this.#storage, this.#versions, `content ${numberKey(id)}`)
  }

  removeVersions(ids: readonly number[]): Promise<void> {
    const keys = ids.flatMap(id => ['version', 'content'].map(part => `${part} ${numberKey(id)}`))
    return this.#storage.write(
      this.#versions,
      keys.map(key => ({ delete: onlyKey(key) })),
    )
  }

  /** Deletes the document and its versions. */
  async clear(): Promise<void> {
    for (const table of [this.#versions, this.#updates]) await this.#storage.write(table, [{ delete: allKeys }])
  }

  /** Increases with every call. The random part keeps two tabs apart within a millisecond. */
  #nextTime(): number {
    this.#lastTime = Math.max(Date.now() * 2 ** randomBits + randomInteger(randomBits), this.#lastTime + 1)
    return this.#lastTime
  }
}
