// Storage in the browser: one IndexedDB database per origin, which all its tabs share.

import { type DBSchema, type IDBPDatabase, type IDBPTransaction, openDB } from 'idb'
import { allKeys, type KeyValueStorage, type StorageEntry, StorageError } from './storage.ts'

interface Stores extends DBSchema {
  entries: { key: [table: string, key: string]; value: StorageEntry['value'] }
}

const connections = new WeakMap<IDBFactory, Promise<KeyValueStorage>>()

/**
 * Rejects with a `StorageError` if the page has no IndexedDB. If the user clears the site's data, the result fails from then on,
 * so that nothing is appended to data that is gone. Call this again for a new connection.
 */
export async function browserStorage(): Promise<KeyValueStorage> {
  const factory = globalThis.indexedDB
  if (factory === undefined) throw new StorageError('missing', 'IndexedDB is not available to this page.')
  const connection = connections.get(factory) ?? connect(() => connections.delete(factory))
  connections.set(factory, connection)
  return await connection
}

async function connect(onClosed: () => void): Promise<KeyValueStorage> {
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
    throw storageError(cause, 'missing')
  }
}

function storageIn(database: IDBPDatabase<Stores>): KeyValueStorage {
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
      // The transaction knows why it failed. Its requests may only report that they were aborted.
      const done = transaction.done.catch(error => Promise.reject(transaction.error ?? error))
      done.catch(reject)
      try {
        const result = request(transaction.store)
        result.catch(() => {})
        done.then(() => resolve(result), reject)
        transaction.commit()
      } catch (error) {
        reject(error)
        transaction.abort()
      }
    })
      .catch(cause => Promise.reject(storageError(cause, 'failed')))
      .finally(() => database.removeEventListener('close', onClose))
  }

  return {
    isPersistent: true,
    async read(table, range) {
      const [keys, values] = await transact('readonly', 'default', store =>
        Promise.all([store.getAllKeys(rangeOf(table, range)), store.getAll(rangeOf(table, range))]),
      )
      return keys.map(([, key], index) => ({ key, value: values[index]! }))
    },
    async write(table, changes, { isRelaxed = false } = {}) {
      await transact('readwrite', isRelaxed ? 'relaxed' : 'strict', store => {
        for (const change of changes) {
          const request =
            'key' in change ? store.put(change.value, [table, change.key]) : store.delete(rangeOf(table, change.delete))
          request.catch(() => {}) // The transaction fails too.
        }
        return Promise.resolve()
      })
    },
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

function storageError(cause: unknown, reason: 'missing' | 'failed'): StorageError {
  const { name, message } = cause as Error
  if (name === 'QuotaExceededError')
    return new StorageError('full', 'The browser has no storage space left for this site.', { cause })
  if (name === 'VersionError')
    return new StorageError('newer', 'A newer version of Tabswarm saved this site’s data. Reload the page.', { cause })
  return new StorageError(reason, `IndexedDB failed: ${name}: ${message}`, { cause })
}
