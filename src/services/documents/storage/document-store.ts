// Keeps a document's updates and versions in two tables. An entry is never overwritten, and compaction deletes only the updates
// that it has merged, so several tabs can append and compact at once.

import { bytesOf, enumOf, record, textOf, uint } from '../../../engine/core/schema.ts'
import { randomId, randomInteger } from '../../../network/identity/random-id.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { type KeyValueStorage, keysWithPrefix, numberKey, onlyKey, StorageError } from '../../../storage/storage.ts'
import type { DocumentVersion } from '../public-types.ts'

export const updateFormat = new SavedFormat('document update', 1, bytesOf(2 ** 31))
/** @public */
export const versionFormat = new SavedFormat(
  'document version',
  1,
  record({ id: uint, name: textOf(2 ** 16), kind: enumOf('saved', 'replaced'), savedMs: uint }),
)

export class DocumentStore {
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
    return entries.map(({ value }) => {
      try {
        return updateFormat.decode(value)
      } catch (error) {
        if (error instanceof StorageError && error.reason === 'damaged') return null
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
  async listVersions(): Promise<DocumentVersion[]> {
    const entries = await this.#storage.read(this.#versions, keysWithPrefix('version '))
    return entries.map(({ value }) => versionFormat.decode(value))
  }

  async addVersion(fields: Omit<DocumentVersion, 'id'>, update: Uint8Array): Promise<DocumentVersion> {
    const version = { ...fields, id: this.#nextTime() }
    const key = numberKey(version.id)
    const entries = [versionFormat.entry(`version ${key}`, version), updateFormat.entry(`content ${key}`, update)]
    await this.#storage.write(this.#versions, entries)
    return version
  }

  loadVersion(id: number): Promise<Uint8Array | undefined> {
    return updateFormat.load(this.#storage, this.#versions, `content ${numberKey(id)}`)
  }

  removeVersion(id: number): Promise<void> {
    const changes = ['version', 'content'].map(part => ({ delete: onlyKey(`${part} ${numberKey(id)}`) }))
    return this.#storage.write(this.#versions, changes)
  }

  /** Increases with every call. The random part keeps two tabs apart within a millisecond. */
  #nextTime(): number {
    this.#lastTime = Math.max(Date.now() * 2 ** 10 + randomInteger(10), this.#lastTime + 1)
    return this.#lastTime
  }
}
