// Storage in the browser: one IndexedDB database per origin, which all its tabs share.

import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb'
import { withBrowserMigration } from './migration/pending.ts'
import {
  allKeys,
  type KeyValueStorage,
  type StorageChange,
  type StorageEntry,
  StorageError,
  type StorageWriteOptions,
} from './storage.ts'

interface Stores extends DBSchema {
  entries: { key: [table: string, key: string]; value: StorageEntry['value'] }
}

export interface IndexedDbStorage extends KeyValueStorage {
  /** Adds the receipt and applies the changes in one transaction, unless the receipt already exists. */
  writeOnce(receipt: [table: string, key: string], table: string, changes: readonly StorageChange[]): Promise<void>
}

const connections = new WeakMap<IDBFactory, Promise<KeyValueStorage>>()

/**
 * Rejects with a `StorageError` if the page has no IndexedDB. If the user clears the site's data, the result fails from then on,
 * so that nothing is appended to data that is gone. Call this again for a new connection.
 */
export async function browserStorage(): Promise<KeyValueStorage> {
  const factory = globalThis.indexedDB
  if (factory === undefined) throw new StorageError('missing', 'IndexedDB is not available to this page.')
  const connection =
    connections.get(factory) ?? withBrowserMigration(connectToIndexedDb(() => connections.delete(factory)))
  connections.set(factory, connection)
  return await connection
}

/** Without the migration of old data. */
export async function connectToIndexedDb(onClosed = () => {}): Promise<IndexedDbStorage> {
  try {
    const database = await openDB<Stores>('tabswarm storage', 1, {
      upgrade: database => void database.createObjectStore('entries'),
      // Another tab is upgrading or deleting the database.
      blocking() {
        database.close()
        onClosed()
      },
      terminated: onClosed,
    })
    return storageIn(database)
  } catch (cause) {
    queueMicrotask(onClosed)
    throw storageError(cause, isStorageDenied(cause) ? 'missing' : 'failed')
  }
}

function storageIn(database: IDBPDatabase<Stores>): IndexedDbStorage {
  const rangeOf = (table: string, { from, to } = allKeys) => IDBKeyRange.bound([table, from], [table, to], false, true)

  /** Commits explicitly. An automatic commit waits for its tab, which may be frozen and would then block all other tabs. */
  function transact<Mode extends IDBTransactionMode, Result>(
    mode: Mode,
    durability: IDBTransactionDurability,
    request: (store: IDBPTransaction<Stores, ['entries'], Mode>['store']) => Promise<Result>,
  ): Promise<Result> {
    // Chromium never completes a committed transaction if the site's data is cleared in the meantime.
    let onClose = () => {}
    return new Promise<Result>((resolve, reject) => {
      onClose = () => reject(new DOMException('the browser has closed the database', 'AbortError'))
      database.addEventListener('close', onClose)
      const transaction = database.transaction('entries', mode, { durability })
      transaction.done.catch(() => {})
      // A request's error comes before the transaction has one, and the requests after it only report that they were aborted.
      let firstError: DOMException | null = null
      transaction.addEventListener('error', ({ target }) => (firstError ??= (target as IDBRequest).error))
      transaction.addEventListener('abort', () => {
        const errors = [firstError, transaction.error]
        reject(errors.find(error => error && error.name !== 'AbortError') ?? new DOMException('aborted', 'AbortError'))
      })
      try {
        const result = request(transaction.store)
        result.catch(() => {})
        transaction.addEventListener('complete', () => resolve(result))
        transaction.commit()
      } catch (error) {
        reject(error)
        transaction.abort()
      }
    })
      .catch(cause => Promise.reject(storageError(cause, 'failed')))
      .finally(() => database.removeEventListener('close', onClose))
  }

  function write(
    table: string,
    changes: readonly StorageChange[],
    { isRelaxed, unless = [] }: StorageWriteOptions,
    receipt?: [string, string],
  ) {
    return transact('readwrite', isRelaxed ? 'relaxed' : 'strict', store => {
      // If a request fails, so does the transaction. This makes `add` a condition that needs no round trip to the tab.
      if (receipt !== undefined) store.add(new Uint8Array(), receipt).catch(() => {})
      for (const entry of unless) {
        store.add(new Uint8Array(), [...entry]).catch(() => {})
        store.delete([...entry]).catch(() => {})
      }
      for (const change of changes) {
        const request: Promise<unknown> =
          'key' in change ? store.put(change.value, [table, change.key]) : store.delete(rangeOf(table, change.delete))
        request.catch(() => {})
      }
      return Promise.resolve()
    })
  }

  return {
    isPersistent: true,
    async read(table, range) {
      const [keys, values] = await transact('readonly', 'default', store =>
        Promise.all([store.getAllKeys(rangeOf(table, range)), store.getAll(rangeOf(table, range))]),
      )
      return keys.map(([, key], index) => ({ key, value: values[index]! }))
    },
    write: (table, changes, options = {}) => write(table, changes, options),
    writeOnce: (receipt, table, changes) =>
      write(table, changes, {}, receipt).catch(error => {
        if (!(error instanceof StorageError && error.code === 'blocked')) throw error // The receipt exists.
      }),
    async tables(prefix) {
      const names: string[] = []
      for (;;) {
        // IndexedDB sorts arrays after strings, so this skips the remaining keys of the last table.
        const after = names.length === 0 ? [prefix] : [names.at(-1)!, []]
        const rest = IDBKeyRange.lowerBound(after)
        const [next] = await transact('readonly', 'default', store => store.getAllKeys(rest, 1))
        if (!next?.[0].startsWith(prefix)) return names
        names.push(next[0])
      }
    },
  }
}

/** Any other failure may be hiding saved data. Chromium reports blocked site data with the same error as a corrupt database. */
function isStorageDenied(cause: unknown): boolean {
  try {
    void globalThis.localStorage
  } catch {
    return true
  }
  return ['SecurityError', 'InvalidStateError'].includes((cause as Error).name) // The latter is an older Firefox's private window.
}

function storageError(cause: unknown, code: 'missing' | 'failed'): StorageError {
  const { name, message } = cause as Error
  if (name === 'QuotaExceededError')
    return new StorageError('full', 'The browser has no storage space left for this site.', { cause })
  if (name === 'ConstraintError') return new StorageError('blocked', 'Another tab has taken over this data.', { cause })
  if (name === 'VersionError')
    return new StorageError('newer', 'A newer version of Tabswarm saved this site’s data. Reload the page.', { cause })
  return new StorageError(code, `IndexedDB failed: ${name}: ${message}`, { cause })
}
