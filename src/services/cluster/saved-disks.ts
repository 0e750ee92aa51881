// The table in which a peer keeps one cluster or vote: a header, and the values of the run that the header names.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Durable, ProtocolSchema } from '../../engine/core/protocol.ts'
import { enumOf, type Infer, record, type Schema, text, uint } from '../../engine/core/schema.ts'
import { SavedFormat } from '../../storage/format.ts'
import { allKeys, type KeyValueStorage, onlyKey, type StorageEntry } from '../../storage/storage.ts'

/** For each kind, across all rooms of a storage. Beyond this, the oldest is evicted, with the tables of all its peers. */
export const storedClustersMax = 16

/** Clusters evict only their own kind, so labs and classes cannot push out an application's data. */
const kind = enumOf('cluster', 'lab', 'class', 'vote')
type Kind = Infer<typeof kind>

/** @public */
export const headerFormat = new SavedFormat('cluster', 1, record({ runId: text, kind, createdMs: uint }))

export function diskFormatOf<V extends ProtocolSchema>({ durable, earlierDurables = [] }: V): SavedFormat<Durable<V>> {
  const earlier = Object.fromEntries(earlierDurables.map((read, index) => [index + 1, read]))
  return new SavedFormat('disk', earlierDurables.length + 1, durable as Schema<Durable<V>>, earlier)
}

export interface LoadedDisks {
  readonly runId: string
  readonly createdMs: number
  readonly values: ReadonlyMap<string, StorageEntry['value']>
}

export class SavedDisks {
  readonly #storage: KeyValueStorage
  readonly #table: string
  readonly #kind: Kind

  constructor(
    storage: KeyValueStorage,
    room: { readonly id: string; readonly self: PeerId },
    name: string,
    kind: Kind,
  ) {
    this.#storage = storage
    this.#table = `clusters/${room.id}/${room.self}/${name}`
    this.#kind = kind
  }

  async load(): Promise<LoadedDisks | null> {
    const entries = await this.#storage.read(this.#table)
    const header = entries.find(({ key }) => key === 'header')
    if (header === undefined) return null
    const { runId, createdMs } = headerFormat.decode(header.value)
    const prefix = keyOf(runId, '')
    const ofRun = entries.filter(({ key }) => key.startsWith(prefix))
    return { runId, createdMs, values: new Map(ofRun.map(({ key, value }) => [key.slice(prefix.length), value])) }
  }

  /** Atomically replaces everything in the table. */
  async reset(runId: string, entries: readonly StorageEntry[]): Promise<void> {
    await this.#storage.write(this.#table, [
      { delete: allKeys },
      headerFormat.entry('header', { runId, kind: this.#kind, createdMs: Date.now() }),
      ...entries.map(({ key, value }) => ({ key: keyOf(runId, key), value })),
    ])
    this.#evictOldest().catch(() => {}) // The next reset tries again.
  }

  /** Null deletes the value. Returns null if there is nothing to wait for. A late save for a replaced run is never loaded. */
  save(runId: string, name: string, value: Uint8Array | null): Promise<void> | null {
    const key = keyOf(runId, name)
    const saved = this.#storage.write(this.#table, [value === null ? { delete: onlyKey(key) } : { key, value }])
    return this.#storage.isPersistent ? saved : null
  }

  /** Copies the table to one that is never evicted or reset. */
  async archive(): Promise<void> {
    await this.#storage.write(`archive/${this.#table}/${Date.now()}`, await this.#storage.read(this.#table))
  }

  async #evictOldest(): Promise<void> {
    const others: { readonly table: string; readonly createdMs: number }[] = []
    for (const table of await this.#storage.tables('clusters/')) {
      if (table === this.#table) continue
      const header = await headerFormat.load(this.#storage, table, 'header').catch(() => null)
      // A table has no header if a node saved its disk after the eviction. An unreadable one is left alone.
      if (header === undefined) await this.#storage.write(table, [{ delete: allKeys }])
      else if (header?.kind === this.#kind) others.push({ table, createdMs: header.createdMs })
    }
    const newestFirst = others.sort((left, right) => right.createdMs - left.createdMs).map(({ table }) => table)
    const kept = [...new Set([this.#table, ...newestFirst].map(clusterOf))].slice(0, storedClustersMax)
    for (const table of newestFirst)
      if (!kept.includes(clusterOf(table))) await this.#storage.write(table, [{ delete: allKeys }])
  }
}

/** A table's name without its peer. */
const clusterOf = (table: string): string => table.split('/').toSpliced(2, 1).join('/')

const keyOf = (runId: string, name: string): string => `${JSON.stringify(runId)} ${name}`
