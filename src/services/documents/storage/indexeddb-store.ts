// Stores a document in IndexedDB. Each document has its own database, so that it can be deleted independently.

import { type DBSchema, type IDBPDatabase, openDB } from 'idb'
import { commitTransaction } from '../../../network/async/commit-transaction.ts'
import type { DocumentVersion } from '../public-types.ts'
import { type DocumentStore, StoreError } from './document-store.ts'

interface DatabaseSchema extends DBSchema {
  updates: { key: number; value: Uint8Array }
  versions: { key: number; value: Omit<DocumentVersion, 'id'> }
  versionUpdates: { key: number; value: Uint8Array }
}

type Database = IDBPDatabase<DatabaseSchema>

/** A transaction completes when its data is on disk, not when the operating system has accepted it. */
const strictDurability = { durability: 'strict' } as const

/** Rejects with a `StoreError`. */
export async function openIndexedDbStore(name: string): Promise<DocumentStore> {
  if (typeof indexedDB === 'undefined') throw new StoreError('missing', 'IndexedDB is not available to this page')
  const database = await openDatabase(name)
  return {
    load: () => withStoreErrors(() => database.getAll('updates')),
    append: update => withStoreErrors(() => append(database, update)),
    compact: merge => withStoreErrors(() => compact(database, merge)),
    listVersions: () => withStoreErrors(() => listVersions(database)),
    addVersion: (fields, update) => withStoreErrors(() => addVersion(database, fields, update)),
    loadVersion: id => withStoreErrors(() => database.get('versionUpdates', id)),
    removeVersion: id => withStoreErrors(() => removeVersion(database, id)),
    close: () => database.close(),
  }
}

async function openDatabase(name: string): Promise<Database> {
  try {
    return await openDB<DatabaseSchema>(name, 1, {
      upgrade(database) {
        database.createObjectStore('updates', { autoIncrement: true })
        database.createObjectStore('versions', { autoIncrement: true })
        database.createObjectStore('versionUpdates')
      },
      blocking: (_current, _wanted, event) => (event.target as IDBDatabase).close(), // another tab deletes the database
    })
  } catch (error) {
    throw new StoreError('missing', (error as Error).message)
  }
}

async function append(database: Database, update: Uint8Array): Promise<number> {
  const transaction = database.transaction('updates', 'readwrite', strictDurability)
  const { store } = transaction
  const [, count] = await commitTransaction(transaction, Promise.all([store.add(update), store.count()]))
  return count
}

/** One transaction, so another tab's update is either merged or appended afterward, and never lost. */
async function compact(database: Database, merge: (updates: readonly Uint8Array[]) => Uint8Array): Promise<void> {
  const transaction = database.transaction('updates', 'readwrite', strictDurability)
  const done = transaction.done
  try {
    const merged = merge(await transaction.store.getAll())
    void transaction.store.clear()
    void transaction.store.add(merged)
  } catch (error) {
    transaction.abort()
    await done.catch(() => {})
    throw error
  }
  await done
}

async function listVersions(database: Database): Promise<DocumentVersion[]> {
  const transaction = database.transaction('versions')
  const [ids, versions] = await Promise.all([transaction.store.getAllKeys(), transaction.store.getAll()])
  return versions.map((version, index) => ({ ...version, id: ids[index]! }))
}

async function addVersion(
  database: Database,
  fields: Omit<DocumentVersion, 'id'>,
  update: Uint8Array,
): Promise<DocumentVersion> {
  const transaction = database.transaction(['versions', 'versionUpdates'], 'readwrite', strictDurability)
  const id = await transaction.objectStore('versions').add(fields)
  void transaction.objectStore('versionUpdates').add(update, id)
  await transaction.done
  return { ...fields, id }
}

async function removeVersion(database: Database, id: number): Promise<void> {
  const transaction = database.transaction(['versions', 'versionUpdates'], 'readwrite', strictDurability)
  void transaction.objectStore('versions').delete(id)
  void transaction.objectStore('versionUpdates').delete(id)
  await transaction.done
}

async function withStoreErrors<T>(run: () => Promise<T>): Promise<T> {
  try {
    return await run()
  } catch (error) {
    const { name, message } = error as Error
    throw new StoreError(name === 'QuotaExceededError' ? 'full' : 'failed', `${name}: ${message}`)
  }
}
