// Storage in memory, for pages that have no other and for tests.

import { allKeys, type KeyRange, type KeyValueStorage, onlyKey, type StorageEntry, StorageError } from './storage.ts'

const isInRange = (key: string, { from, to }: KeyRange) => key >= from && key < to

/** The contents of one table. */
export class Table<Value = StorageEntry['value']> {
  readonly #values = new Map<string, Value>()

  get isEmpty(): boolean {
    return this.#values.size === 0
  }

  read(range = allKeys): { key: string; value: Value }[] {
    const keys = [...this.#values.keys()].filter(key => isInRange(key, range))
    return keys.sort().map(key => ({ key, value: this.#values.get(key)! }))
  }

  apply(changes: readonly ({ readonly key: string; readonly value: Value } | { readonly delete: KeyRange })[]): void {
    for (const change of changes) {
      if ('key' in change) this.#values.set(change.key, change.value)
      else for (const key of this.#values.keys()) if (isInRange(key, change.delete)) this.#values.delete(key)
    }
  }
}

/** Keeps data for as long as the returned object lives. */
export function memoryStorage(): KeyValueStorage {
  const tables = new Map<string, Table>()
  return {
    isPersistent: false,
    read: async (name, range) => tables.get(name)?.read(range) ?? [],
    async write(name, changes, { unless = [] } = {}) {
      if (unless.some(([other, key]) => tables.get(other)?.read(onlyKey(key)).length))
        throw new StorageError('blocked', 'Another peer has taken over this data.')
      const table = tables.get(name) ?? new Table()
      table.apply(changes)
      if (table.isEmpty) tables.delete(name)
      else tables.set(name, table)
    },
    tables: async prefix => [...tables.keys()].filter(name => name.startsWith(prefix)).sort(),
  }
}
