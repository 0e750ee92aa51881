// Makes each table wait for its migration, and tells whether a browser has any old data for it. Only this file of the migration
// is always loaded.

import { type IDBPDatabase, wrap } from 'idb'
import type { IndexedDbStorage } from '../indexeddb.ts'
import { type KeyValueStorage, StorageError } from '../storage.ts'

/** Data that could not be moved. The tables that start with `prefix` must not be used, or it would seem to be absent. */
export interface Failure {
  readonly prefix: string
  readonly error: StorageError
}

/** The receipt of a verified copy holds the name of its table. Up to commit a4aae48c, it was empty. */
export const receiptsTable = 'migrated'

/** An old IndexedDB database, or the localStorage keys that start with a prefix. */
export type Source = { readonly database: string } | { readonly keyPrefix: string }

/** By the first part of a table's name. */
const sources: { readonly [area: string]: Source } = {
  identities: { database: 'tabswarm' },
  clusters: { database: 'tabswarm disks' },
  files: { database: 'tabswarm files' },
  replicas: { database: 'tabswarm replicated state' },
  rosters: { keyPrefix: 'tabswarm rosters' },
  classes: { keyPrefix: 'tabswarm saved class' },
  walkthroughs: { keyPrefix: 'tabswarm walkthroughs ' },
  assignments: { keyPrefix: 'tabswarm-assignment:' },
  course: { keyPrefix: 'tabswarm-course:' },
  playground: { keyPrefix: 'tabswarm-playground' },
}

/** Each document had its own database, whose name continued with the room's ID and the document's. */
const documentDatabasePrefix = 'tabswarm document '

export function afterMigration(
  storage: KeyValueStorage,
  failuresOf: (table: string, isPrefix: boolean) => Promise<readonly Failure[]>,
  onRefused = (_failure: Failure) => {},
): KeyValueStorage {
  async function whenMigrated<Result>(table: string, isPrefix: boolean, use: () => Promise<Result>): Promise<Result> {
    const isAffected = ({ prefix }: Failure) => table.startsWith(prefix) || (isPrefix && prefix.startsWith(table))
    const failures = (await failuresOf(table, isPrefix)).filter(isAffected)
    if (failures[0] === undefined) return await use()
    failures.forEach(onRefused)
    throw failures[0].error
  }
  return {
    isPersistent: storage.isPersistent,
    read: (table, range) => whenMigrated(table, false, () => storage.read(table, range)),
    write: (table, changes, options) => whenMigrated(table, false, () => storage.write(table, changes, options)),
    tables: prefix => whenMigrated(prefix, true, () => storage.tables(prefix)),
  }
}

/** Moves old data when its table is first used or listed, so that a page waits only for what it needs. A failure is retried on the next use. */
export async function withBrowserMigration(opening: Promise<IndexedDbStorage>): Promise<KeyValueStorage> {
  const databases = indexedDB.databases?.().catch(() => undefined) // Firefox before 126 cannot list them.
  const storage = await opening
  const migrations = new Map<string, Promise<readonly Failure[]>>()
  const areaOf = (table: string) => table.split('/', table.startsWith('documents/') ? 3 : 1).join('/')

  async function migrate(area: string): Promise<readonly Failure[]> {
    const [name = '', roomId, id] = area.split('/')
    const source = id === undefined ? sources[name] : { database: `${documentDatabasePrefix}${roomId} ${id}` }
    if (source === undefined) return []
    const isListed = (database: string) => databases?.then(all => all?.some(({ name }) => name === database))
    const hasData =
      'database' in source
        ? (await isListed(source.database)) !== false && (await hasRecords(source.database))
        : oldKeys(source.keyPrefix).length > 0
    return hasData ? await (await import('./browser.ts')).migrateArea(storage, area, source) : []
  }

  function failuresOf(table: string): Promise<readonly Failure[]> {
    const area = areaOf(table)
    const failed = (cause: unknown) => [{ prefix: area, error: migrationError(cause) }]
    if (!migrations.has(area)) migrations.set(area, migrate(area).catch(failed))
    return migrations.get(area)!
  }

  async function failuresUnder(prefix: string): Promise<readonly Failure[]> {
    const documents = 'documents/'.startsWith(prefix) || prefix.startsWith('documents/') ? await documentAreas() : []
    const areas = [...Object.keys(sources), ...documents].filter(area => area.startsWith(prefix))
    return (await Promise.all([prefix, ...areas].map(failuresOf))).flat()
  }

  return afterMigration(
    storage,
    (table, isPrefix) => (isPrefix ? failuresUnder(table) : failuresOf(table)),
    ({ prefix }) => migrations.delete(areaOf(prefix)),
  )
}

async function documentAreas(): Promise<string[]> {
  const databases = await indexedDB.databases?.().catch(cause => Promise.reject(migrationError(cause)))
  return (databases ?? []).flatMap(({ name }) =>
    name?.startsWith(documentDatabasePrefix)
      ? name.replace(documentDatabasePrefix, 'documents/').replace(' ', '/')
      : [],
  )
}

export function migrationError(cause: unknown): StorageError {
  const code = cause instanceof StorageError ? cause.code : 'failed'
  const message = `Data from an earlier version of Tabswarm could not be converted, and has been kept. ${(cause as Error).message}`
  return new StorageError(code, message, { cause })
}

export function oldKeys(prefix: string): string[] {
  try {
    const keys = Array.from({ length: localStorage.length }, (_, index) => localStorage.key(index)!)
    // The assignments' choice of programming language is a preference, and stays where it is.
    return keys.filter(key => key.startsWith(prefix) && !key.endsWith(':language'))
  } catch {
    return [] // The page has no access to localStorage, so it cannot have saved anything there.
  }
}

/** A frozen tab can hold a transaction open indefinitely. */
export const blockedTimeoutMs = 10_000

/** Resolves to undefined if the database does not exist, and never creates it. */
export function withOldDatabase<Result>(
  name: string,
  use: (database: IDBPDatabase) => Promise<Result>,
): Promise<Result | undefined> {
  return new Promise((resolve, reject) => {
    const blocked = new StorageError('blocked', 'Another tab is using it. Close the other tabs of this site.')
    const timer = setTimeout(() => reject(blocked), blockedTimeoutMs)
    const opening = indexedDB.open(name)
    opening.onupgradeneeded = () => {
      resolve(undefined)
      opening.transaction!.abort()
    }
    opening.onerror = event => {
      event.preventDefault() // Firefox would report it as uncaught.
      clearTimeout(timer)
      reject(opening.error)
    }
    opening.onsuccess = async () => {
      await use(wrap(opening.result)).then(resolve, reject)
      clearTimeout(timer)
      opening.result.close()
    }
  })
}

async function hasRecords(name: string): Promise<boolean> {
  const counts = await withOldDatabase(name, database =>
    Promise.all([...database.objectStoreNames].map(store => database.count(store))),
  )
  return counts?.some(count => count > 0) === true
}
