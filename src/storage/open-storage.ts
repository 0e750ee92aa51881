// Turns the `storage` option of the public API into a storage.

import { browserStorage } from './indexeddb.ts'
import { memoryStorage } from './memory.ts'
import { type KeyValueStorage, StorageError } from './storage.ts'

export type StorageOption = 'browser' | 'memory' | KeyValueStorage

const fallbackReasons = new WeakMap<KeyValueStorage, StorageError>()

/** Falls back to memory where there is no IndexedDB, as in Node or a sandboxed frame. `isPersistent` tells the two apart. */
export async function openStorage(option: StorageOption = 'browser'): Promise<KeyValueStorage> {
  if (option === 'memory') return memoryStorage()
  if (option !== 'browser') return option
  return await browserStorage().catch(error => {
    if (!(error instanceof StorageError && error.code === 'missing')) throw error
    const fallback = memoryStorage()
    fallbackReasons.set(fallback, error)
    return fallback
  })
}

/** Undefined unless the storage stands in for IndexedDB. */
export const reasonForFallback = (storage: KeyValueStorage): StorageError | undefined => fallbackReasons.get(storage)
