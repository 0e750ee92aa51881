// Moves old data in three steps: copy it, read the copy back, and only then remove the original. Any step can be repeated.

import { compareBytes } from '../../engine/core/bytes.ts'
import {
  type KeyValueStorage,
  onlyKey,
  replacedKey,
  replacedKeys,
  type StorageChange,
  type StorageEntry,
  StorageError,
} from '../storage.ts'
import { type Failure, migrationError } from './pending.ts'

export interface Copy {
  readonly table: string
  /** Null deletes the entry. */
  readonly entries: readonly { readonly key: string; readonly value: StorageEntry['value'] | null }[]
  /**
   * An entry can already exist if an earlier release has run since the last migration. Its write then counts as the later one,
   * unless this is set. The other value is kept as a replaced one.
   */
  readonly isFallback?: boolean
}

export interface Original {
  /** For error messages. */
  readonly name: string
  /** Of the tables that it is copied to. */
  readonly prefix: string
  /** Throws if the original is unreadable. */
  copies(): readonly Copy[] | Promise<readonly Copy[]>
  /** Must keep anything that has changed since it was read. */
  remove(): Promise<void> | void
}

export async function moveAll(originals: readonly Original[], save: (copy: Copy) => Promise<void>): Promise<Failure[]> {
  const failures: Failure[] = []
  for (const original of originals) {
    try {
      for (const copy of await copiesOf(original)) await save(copy)
      await original.remove()
    } catch (cause) {
      failures.push({ prefix: original.prefix, error: migrationError(cause) })
    }
  }
  return failures
}

async function copiesOf({ name, copies }: Original): Promise<readonly Copy[]> {
  try {
    return await copies()
  } catch (cause) {
    throw new StorageError('damaged', `${name} is unreadable: ${(cause as Error).message}`, { cause })
  }
}

export async function changesFor(storage: KeyValueStorage, copy: Copy): Promise<StorageChange[]> {
  const existing = new Map((await storage.read(copy.table)).map(({ key, value }) => [key, value]))
  const changes: StorageChange[] = []
  for (const { key, value } of copy.entries) {
    const current = existing.get(key)
    if (value === null) changes.push({ delete: onlyKey(key) })
    else if (current === undefined) changes.push({ key, value })
    else if (await isCopyOf(value, current)) continue
    else if (copy.isFallback) changes.push({ key: replacedKey(key, Date.now()), value })
    else changes.push({ key: replacedKey(key, Date.now()), value: current }, { key, value })
  }
  return changes
}

export async function verify(storage: KeyValueStorage, { table, entries }: Copy): Promise<void> {
  const saved = await storage.read(table)
  for (const { key, value } of entries) {
    if (value === null) continue
    const { from, to } = replacedKeys(key)
    const candidates = saved.filter(entry => entry.key === key || (entry.key >= from && entry.key < to))
    if (!(await Promise.all(candidates.map(entry => isCopyOf(value, entry.value)))).includes(true))
      throw new StorageError('failed', `The copy in ${table} differs from the original.`)
  }
}

async function isCopyOf(original: StorageEntry['value'], copy: StorageEntry['value']): Promise<boolean> {
  // A Blob can refer to a file that the user has since changed or deleted. Nothing is then left to preserve.
  const expected = await bytesOf(original).catch(() => null)
  return expected === null || compareBytes(expected, await bytesOf(copy)) === 0
}

const bytesOf = async (value: StorageEntry['value']) =>
  value instanceof Blob ? new Uint8Array(await value.arrayBuffer()) : value
