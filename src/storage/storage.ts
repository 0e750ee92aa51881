// The interface through which everything is saved: ordered keys and values in named tables.

/** The keys from `from` up to, but not including, `to`, compared by UTF-16 code units. */
export interface KeyRange {
  readonly from: string
  readonly to: string
}

export interface StorageEntry {
  readonly key: string
  /** Only shared files use a `Blob`, which IndexedDB keeps out of memory. A storage may return its bytes instead. */
  readonly value: Uint8Array | Blob
}

/** Puts an entry, or deletes a range of keys. */
export type StorageChange = StorageEntry | { readonly delete: KeyRange }

export interface StorageWriteOptions {
  /** The changes need not have reached the disk when the write resolves. */
  readonly isRelaxed?: boolean
  /** The write rejects with the code `blocked` if one of these entries exists. Only a storage that tabs share has to check them. */
  readonly unless?: readonly (readonly [table: string, key: string])[]
}

/**
 * Where a peer saves its data. Tabswarm provides IndexedDB, a directory and memory, and you can implement your own.
 *
 * A table is named by a path such as `documents/ROOM/ID`, and exists for as long as it has entries. Operations on one table
 * take effect in the order of their calls, and reject with a `StorageError`.
 */
export interface KeyValueStorage {
  /** Whether the data outlives this page or process. */
  readonly isPersistent: boolean
  /** The entries in the range, or in the whole table, in the order of their keys. */
  read(table: string, range?: KeyRange): Promise<StorageEntry[]>
  /** Applies all the changes in order, or none. By default, it resolves once they would survive a power failure. */
  write(table: string, changes: readonly StorageChange[], options?: StorageWriteOptions): Promise<void>
  /** The names of the tables that start with the prefix, in order. */
  tables(prefix: string): Promise<string[]>
}

/**
 * - `missing`: this page has no storage, as in a sandboxed frame.
 * - `blocked`: another tab is holding up the storage.
 * - `full`: the disk or the site's quota is full.
 * - `damaged`: the saved data cannot be read. It has been left untouched.
 * - `newer`: a later release saved the data. It has been left untouched.
 */
export type StorageErrorCode = 'missing' | 'blocked' | 'full' | 'damaged' | 'newer' | 'failed'

/** Data could not be loaded or saved. */
export class StorageError extends Error {
  override readonly name = 'StorageError'
  readonly code: StorageErrorCode

  constructor(code: StorageErrorCode, message: string, options?: ErrorOptions) {
    super(message, options)
    this.code = code
  }
}

export const onlyKey = (key: string): KeyRange => ({ from: key, to: `${key}\0` })
export const keysWithPrefix = (prefix: string): KeyRange => ({ from: prefix, to: `${prefix}\uffff` })
export const allKeys = keysWithPrefix('')

/** Pads a whole number so that keys sort numerically. */
export const numberKey = (number: number): string => `${number}`.padStart(16, '0')

/** Where a value is kept after it has lost a conflict, or has been replaced rather than edited. */
export const replacedKey = (key: string, replacedAtMs: number): string => `replaced ${key} ${numberKey(replacedAtMs)}`
export const replacedKeys = (key: string): KeyRange => keysWithPrefix(`replaced ${key} `)
