// Saves a document's updates to a store, and tracks which of them are on disk. If the store fails, the document stays in memory.

import { applyUpdate, Doc, encodeStateAsUpdate } from 'yjs'
import { startTimeout } from '../../../network/base/async/unthrottled-timers.ts'
import { memoryStorage } from '../../../storage/memory.ts'
import { reasonForFallback } from '../../../storage/open-storage.ts'
import { type KeyValueStorage, StorageError, type StorageErrorCode } from '../../../storage/storage.ts'
import { documentBytesMax } from '../limits.ts'
import type { DocumentWarning } from '../public-types.ts'
import { withoutFormatCleanup } from '../sync/format-cleanup.ts'
import { mergeManyUpdates } from '../sync/merge-updates.ts'
import type { DocumentUpdates } from '../sync/update-origins.ts'
import { DocumentStore } from './document-store.ts'

/** The store is compacted once it holds more updates than this. */
export const updatesBeforeCompactionMax = 500
/** A damaged store cannot be compacted, so we stop appending to it at this size. */
const uncompactedBytesMax = 2 * documentBytesMax
/** Authors store their own edits, so we can afford to batch remote updates for a moment. */
export const incomingUpdatesSaveDelayMs = 250
/** A frozen tab can block the store indefinitely. After this time the document is usable without its store. Updates are saved when the store loads later. */
export const storeOpenTimeoutMs = 5000
/** How long to wait before retrying a failed write. */
export const storeRetryDelayMs = 10_000

export interface DocumentPersistenceOptions {
  readonly updates: DocumentUpdates
  readonly storage: Promise<KeyValueStorage>
  readonly table: string
  readonly onStatusChange: () => void
  readonly onWarning: (warning: DocumentWarning) => void
}

export class DocumentPersistence {
  /** Also holds the versions. Falls back to an in-memory store. */
  readonly store: Promise<DocumentStore>
  readonly loaded: Promise<void>
  readonly #options: DocumentPersistenceOptions
  readonly #stopListening: () => void
  #storeState: 'opening' | 'blocked' | 'ready' | 'failing' | 'none' = 'opening'
  #isClosed = false
  #lastErrorCode: StorageErrorCode | null = null
  /** Null if the whole document has to be written. */
  #unsaved: Uint8Array[] | null = []
  /** Bytes appended since the last compaction, as far as this tab knows. */
  #uncompactedBytes = 0
  /** The number of updates, and how many of them are saved. */
  #updateCount = 0
  #savedCount = 0
  #writing: Promise<void> | null = null
  #cancelWriteTimer: (() => void) | null = null
  #isLoaded = false
  #hasDamagedUpdates = false

  constructor(options: DocumentPersistenceOptions) {
    this.#options = options
    this.#stopListening = options.updates.listen({
      onLocalUpdate: update => this.#onUpdate(update, 0),
      onIncomingUpdate: (update, from) => from !== null && this.#onUpdate(update, incomingUpdatesSaveDelayMs),
      onUnreportedChange: () => this.#onUpdate(null, 0),
    })
    this.store = this.#openStore()
    this.loaded = new Promise(resolve => {
      const stopWaiting = startTimeout(storeOpenTimeoutMs, () => {
        this.#storeState = 'blocked'
        this.#reportError(new StorageError('blocked', `the document did not load within ${storeOpenTimeoutMs} ms`))
        options.onStatusChange()
        resolve()
      })
      void this.#load().then(stopWaiting).then(resolve)
    })
  }

  get storage(): 'opening' | 'saving' | 'saved' | 'memory' {
    if (this.#storeState === 'opening') return 'opening'
    if (this.#storeState !== 'ready') return 'memory'
    return this.#savedCount === this.#updateCount ? 'saved' : 'saving'
  }

  /** Why the latest write failed, if it did. */
  get errorReason(): StorageErrorCode | null {
    return this.#lastErrorCode
  }

  /** Resolves to true once the current state is saved, or to false if it cannot be. */
  async flush(): Promise<boolean> {
    if (this.#isClosed) return false // We no longer see edits.
    await this.loaded
    const upTo = this.#updateCount
    while (this.#savedCount < upTo && this.#hasStore()) {
      await this.#write()
      if (this.#storeState === 'failing') return false
    }
    return this.#hasStore()
  }

  async close(): Promise<void> {
    this.#stopListening()
    await this.flush()
    this.#isClosed = true
    this.#cancelWriteTimer?.()
  }

  #hasStore(): boolean {
    return this.#storeState === 'ready' || this.#storeState === 'failing'
  }

  #onUpdate(update: Uint8Array | null, withinMs: number): void {
    this.#updateCount++
    if (this.#storeState === 'none') return
    if (update === null || this.#storeState === 'blocked') this.#unsaved = null
    else this.#unsaved?.push(update)
    if (this.#storeState !== 'ready') return // It is written when the store opens, or on the next retry.
    if (withinMs > 0) this.#scheduleWrite(withinMs)
    else void this.#write()
    this.#options.onStatusChange()
  }

  async #openStore(): Promise<DocumentStore> {
    const storage = await this.#options.storage.catch(error => {
      this.#reportError(error)
      return memoryStorage()
    })
    if (!storage.isPersistent) this.#storeState = 'none'
    if (reasonForFallback(storage) !== undefined) this.#reportError(reasonForFallback(storage))
    return new DocumentStore(storage, this.#options.table)
  }

  async #load(): Promise<void> {
    await this.store
    if (this.#isClosed) return
    try {
      await this.#loadUpdates()
      if (this.#storeState !== 'none') this.#storeState = 'ready'
      this.#lastErrorCode = null
    } catch (error) {
      this.#handleWriteError(error)
    }
    this.#options.onStatusChange()
    if (this.#savedCount < this.#updateCount && this.#storeState === 'ready') void this.#write()
  }

  /** The status must not be `saved` before this is done, or the document would seem complete. */
  async #loadUpdates(): Promise<void> {
    const store = await this.store
    const updates = await store.load()
    this.#applyStored(updates)
    this.#isLoaded = true
    this.#uncompactedBytes = updates.slice(1).reduce((sum, update) => sum + (update?.length ?? 0), 0)
    if (this.#needsCompaction(updates.length)) void this.#compact(store)
  }

  #applyStored(updates: readonly (Uint8Array | null)[]): void {
    const intact = updates.filter(update => update !== null)
    const damaged = updates.length - intact.length + this.#options.updates.applyStored(intact)
    if (damaged === 0) return
    this.#hasDamagedUpdates = true
    const message = `${damaged} of ${updates.length} updates cannot be decoded`
    this.#options.onWarning({ type: 'storage', code: 'damaged', message })
  }

  #scheduleWrite(ms: number): void {
    this.#cancelWriteTimer ??= startTimeout(ms, () => void this.#write())
  }

  #write(): Promise<void> {
    this.#cancelWriteTimer?.()
    this.#cancelWriteTimer = null
    this.#writing ??= this.#writeUnsaved().finally(() => {
      this.#writing = null
      if (this.#savedCount < this.#updateCount && this.#storeState === 'ready') void this.#write()
    })
    return this.#writing
  }

  async #writeUnsaved(): Promise<void> {
    try {
      if (!this.#isLoaded) await this.#loadUpdates()
      const upTo = this.#updateCount
      const updates = this.#unsaved ?? [encodeStateAsUpdate(this.#options.updates.doc)]
      this.#unsaved = []
      await this.#append(mergeManyUpdates(updates))
      this.#savedCount = upTo
      this.#storeState = 'ready'
      this.#lastErrorCode = null
    } catch (error) {
      this.#handleWriteError(error)
    }
    this.#options.onStatusChange()
  }

  async #append(update: Uint8Array): Promise<void> {
    const store = await this.store
    if (this.#hasDamagedUpdates && this.#uncompactedBytes > uncompactedBytesMax)
      throw new StorageError('failed', 'the stored updates are too large, and cannot be compacted')
    let count: number
    try {
      count = await store.append(update)
    } catch (error) {
      if (!(error instanceof StorageError && error.code === 'full')) throw error
      await this.#compact(store)
      count = await store.append(update)
    }
    this.#uncompactedBytes += update.length
    if (this.#needsCompaction(count)) await this.#compact(store)
  }

  /** Repeated insertions and deletions keep the document small but let its updates grow. */
  #needsCompaction(updateCount: number): boolean {
    return updateCount > updatesBeforeCompactionMax || this.#uncompactedBytes > documentBytesMax
  }

  /** If compaction fails, the stored updates are unchanged. */
  async #compact(store: DocumentStore): Promise<void> {
    if (this.#hasDamagedUpdates) return // Compaction would delete the updates that cannot be decoded.
    await store.compact(updates => this.#merge(updates)).catch(() => {})
  }

  /** Another tab may have stored an update that yjs cannot apply. */
  #merge(updates: readonly Uint8Array[]): Uint8Array {
    try {
      const merged = compactUpdates(updates)
      this.#uncompactedBytes = 0
      return merged
    } catch (error) {
      this.#hasDamagedUpdates = true
      throw error
    }
  }

  #handleWriteError(error: unknown): void {
    this.#storeState = 'failing'
    this.#unsaved = null
    this.#scheduleWrite(storeRetryDelayMs)
    this.#reportError(error)
  }

  /** Reports an error once, until its code changes. */
  #reportError(error: unknown): void {
    const code = error instanceof StorageError ? error.code : 'failed'
    if (code === this.#lastErrorCode) return
    this.#lastErrorCode = code
    this.#options.onWarning({ type: 'storage', code, message: (error as Error).message })
  }
}

/** Applying the updates to a document drops deleted text, which `mergeUpdates` would keep. */
function compactUpdates(updates: readonly Uint8Array[]): Uint8Array {
  const doc = withoutFormatCleanup(new Doc())
  for (const update of updates) applyUpdate(doc, update)
  return encodeStateAsUpdate(doc)
}
