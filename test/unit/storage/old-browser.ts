// Restores what the last release before `src/storage` saved. That release wrote the fixtures, so never regenerate them.

import { openDB } from 'idb'
import { connectToIndexedDb, type IndexedDbStorage } from '../../../src/storage/indexeddb.ts'
import { withBrowserMigration } from '../../../src/storage/migration/pending.ts'
import type { KeyValueStorage } from '../../../src/storage/storage.ts'
import { restoreProfile } from './browser-profile.ts'
import browser from './fixtures/first-browser.json' with { type: 'json' }

export const oldBrowser = browser.expected

export const restoreOldBrowser = (): Promise<void> => restoreProfile(browser)

/** The names of the old databases and localStorage keys that still hold saved data. */
export async function remainingOldData(): Promise<string[]> {
  const names = Object.keys(browser.localStorage).filter(key => !key.endsWith(':language') && localStorage.getItem(key))
  for (const { name, stores } of browser.databases) {
    const database = await openDB(name)
    if ((await Promise.all(stores.map(store => database.count(store.name)))).some(Boolean)) names.push(name)
    database.close()
  }
  return names
}

export const allOldData = [
  ...Object.keys(browser.localStorage).filter(key => !key.endsWith(':language')),
  ...browser.databases.map(({ name }) => name),
]

/** A table prefix for each source of old data. */
export const areas = [
  ...'identities clusters files replicas rosters classes walkthroughs assignments course playground'.split(' '),
  ...browser.databases.flatMap(({ name }) =>
    name.includes('document') ? name.replace(/.*?document /, 'documents/').replace(' ', '/') : [],
  ),
]

/** Opens the storage as a new tab does. `wrap` injects faults below the migration. */
export const openTab = (wrap = (storage: IndexedDbStorage) => storage) =>
  withBrowserMigration(connectToIndexedDb().then(wrap))

export async function contentsOf(storage: KeyValueStorage, prefixes = areas) {
  const contents: [string, string, number[]][] = []
  for (const prefix of prefixes)
    for (const table of await storage.tables(prefix))
      for (const { key, value } of await storage.read(table))
        contents.push([table, key, [...new Uint8Array(await new Blob([value as BlobPart]).arrayBuffer())]])
  return contents
}
