// Storage in a directory, for Node. Each table is a log of batches in its own file, so damage to one table spares the others.

import { readdir } from 'node:fs/promises'
import { join, sep } from 'node:path'
import { bytesOf, type Infer, list, record, textOf, variantOf } from '../../engine/core/schema.ts'
import { toError } from '../../engine/core/to-error.ts'
import { SavedFormat } from '../format.ts'
import { Table } from '../memory.ts'
import { type KeyValueStorage, type StorageChange, StorageError } from '../storage.ts'
import { AppendLog } from './append-log.ts'

const key = textOf(2 ** 16)
const change = variantOf({ put: { key, value: bytesOf(2 ** 31) }, delete: { range: record({ from: key, to: key }) } })
/** @public */
export const batchFormat = new SavedFormat('table', 1, list(change, 2 ** 31))

const extension = '.table'
/** A log is compacted when it has doubled, plus this much, so compaction adds a constant factor to the bytes written. */
const slackBytes = 65_536

export interface DirectoryStorage extends KeyValueStorage {
  /** Waits for the operations that have been started, and refuses further ones. */
  close(): Promise<void>
}

/** The caller must ensure that nobody else is using the directory. */
export function directoryStorage(path: string): DirectoryStorage {
  const files = new Map<string, TableFile>()
  let isClosed = false
  const fileOf = (table: string) => {
    if (isClosed) throw new StorageError('failed', `The storage in ${path} is closed.`)
    const file = files.get(table) ?? new TableFile(join(path, ...table.split('/').map(escapeName)) + extension)
    files.set(table, file)
    return file
  }
  return {
    isPersistent: true,
    read: async (table, range) => (await fileOf(table).read()).read(range),
    write: async (table, changes) => await fileOf(table).write(changes),
    async tables(prefix) {
      const paths = await readdir(path, { recursive: true }).catch(error => {
        const cause: NodeJS.ErrnoException = toError(error)
        if (cause.code === 'ENOENT') return []
        throw new StorageError('failed', `${path}: ${cause.message}`, { cause })
      })
      const names = paths
        .filter(name => name.endsWith(extension))
        .map(name => name.slice(0, -extension.length).split(sep).map(unescapeName).join('/'))
      return names.filter(name => name.startsWith(prefix)).sort()
    },
    async close() {
      isClosed = true
      await Promise.all([...files.values()].map(file => file.settled))
    },
  }
}

/** Safe on file systems that ignore case, and never `..` or empty. */
const escapeName = (name: string): string =>
  name.replace(/[^a-z0-9-]/g, unit => `_${unit.charCodeAt(0).toString(16).padStart(4, '0')}`) || '_'

const unescapeName = (name: string): string =>
  name.replace(/_([0-9a-f]{4})?/g, (_, hex?: string) => (hex ? String.fromCharCode(Number.parseInt(hex, 16)) : ''))

class TableFile {
  settled: Promise<unknown> = Promise.resolve()
  readonly #log: AppendLog
  #compactedBytes = 0

  constructor(path: string) {
    this.#log = new AppendLog(path)
  }

  read(): Promise<Table<Uint8Array>> {
    return this.#inTurn(async () => replay(await this.#log.read()))
  }

  write(changes: readonly StorageChange[]): Promise<void> {
    return this.#inTurn(async () => {
      const logBytes = await this.#log.append(batchFormat.encode(await Promise.all(changes.map(savedChange))))
      const mayBeEmpty = changes.every(change => 'delete' in change)
      // The batch is saved even if compaction fails.
      if (mayBeEmpty || logBytes > 2 * this.#compactedBytes + slackBytes) await this.#compact().catch(() => {})
    })
  }

  async #compact(): Promise<void> {
    const entries = replay(await this.#log.read()).read()
    const batch = batchFormat.encode(entries.map(entry => ({ type: 'put', ...entry })))
    this.#compactedBytes = batch.length
    await this.#log.replace(entries.length === 0 ? [] : [batch])
  }

  #inTurn<Result>(operation: () => Promise<Result>): Promise<Result> {
    const result = this.settled.then(operation)
    this.settled = result.catch(() => {})
    return result
  }
}

async function savedChange(change: StorageChange): Promise<Infer<typeof batchFormat.schema>[number]> {
  if ('delete' in change) return { type: 'delete', range: change.delete }
  const { key, value } = change
  return { type: 'put', key, value: value instanceof Blob ? new Uint8Array(await value.arrayBuffer()) : value }
}

function replay(batches: readonly Uint8Array[]): Table<Uint8Array> {
  const table = new Table<Uint8Array>()
  for (const batch of batches)
    table.apply(batchFormat.decode(batch).map(change => (change.type === 'put' ? change : { delete: change.range })))
  return table
}
