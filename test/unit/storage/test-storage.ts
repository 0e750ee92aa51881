// Storage for tests: disks in memory, and the storage of a new browser profile.

import * as fakeIndexedDb from 'fake-indexeddb'
import { onTestFinished, vi } from 'vitest'
import { memoryStorage } from '../../../src/storage/memory.ts'
import { type KeyValueStorage, type StorageChange, StorageError } from '../../../src/storage/storage.ts'

/** Memory that counts as a disk. A test simulates a reload by opening it again. */
export const memoryDisk = (): KeyValueStorage => ({ ...memoryStorage(), isPersistent: true })

/** Each write waits for `before`, and fails if that does. */
export const beforeWrites = (
  storage: KeyValueStorage,
  before: (table: string, changes: readonly StorageChange[]) => unknown,
): KeyValueStorage => ({
  ...storage,
  async write(table, changes, options) {
    await before(table, changes)
    await storage.write(table, changes, options)
  },
})

/** Writes fail for as long as `isFull` is set. */
export function fillable(inner: KeyValueStorage) {
  const write: KeyValueStorage['write'] = (...all) =>
    disk.isFull ? Promise.reject(new StorageError('full', 'There is no space.')) : inner.write(...all)
  const disk = { isFull: false, storage: { ...inner, write } }
  return disk
}

export const beforeReads = (storage: KeyValueStorage, before: () => unknown): KeyValueStorage => ({
  ...storage,
  async read(table, range) {
    await before()
    return await storage.read(table, range)
  },
})

export function stubWebStorage(name: 'localStorage' | 'sessionStorage'): Map<string, string> {
  const items = new Map<string, string>()
  vi.stubGlobal(name, {
    get length() {
      return items.size
    },
    key: (index: number) => [...items.keys()][index] ?? null,
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  })
  return items
}

/** Gives the current test an empty IndexedDB and empty web storage. */
export function stubBrowserProfile(): void {
  for (const [name, value] of Object.entries(fakeIndexedDb)) if (name.startsWith('IDB')) vi.stubGlobal(name, value)
  vi.stubGlobal('indexedDB', new fakeIndexedDb.IDBFactory())
  stubWebStorage('localStorage')
  stubWebStorage('sessionStorage')
  onTestFinished(() => void vi.unstubAllGlobals())
}
