// Saved values. Each starts with the version of its format, so that a release can tell old, newer and damaged data apart.

import { ByteReader, ByteWriter, MalformedError } from '../engine/core/byte-reader-writer.ts'
import type { Schema } from '../engine/core/schema.ts'
import { type KeyValueStorage, onlyKey, type StorageEntry, StorageError } from './storage.ts'

export class SavedFormat<Value> {
  /** Appears in error messages, as in "The saved replica is damaged". */
  readonly name: string
  readonly version: number
  readonly schema: Schema<Value>
  readonly #earlier: { readonly [version: number]: (from: ByteReader) => Value }

  /** When the schema changes, increase the version and add a reader for the previous one to `earlier`. */
  constructor(
    name: string,
    version: number,
    schema: Schema<Value>,
    earlier: { readonly [version: number]: (from: ByteReader) => Value } = {},
  ) {
    this.name = name
    this.version = version
    this.schema = schema
    this.#earlier = earlier
  }

  encode(value: Value): Uint8Array {
    const to = new ByteWriter()
    to.varUint(this.version)
    this.schema.write(value, to)
    return to.finish()
  }

  /** Throws a `StorageError`, which callers must report. Unreadable data is not the same as no data. */
  decode(saved: StorageEntry['value']): Value {
    try {
      if (saved instanceof Blob) throw new MalformedError('expected bytes, got a Blob')
      const from = new ByteReader(saved, this.name)
      const version = from.varUint()
      if (version > this.version)
        throw new StorageError('newer', `A newer version of Tabswarm saved this ${this.name}. Update to open it.`)
      const read = version === this.version ? () => this.schema.read(from) : this.#earlier[version]
      const value = read === undefined ? from.fail(`unknown version ${version}`) : read(from)
      from.expectEnd()
      return value
    } catch (cause) {
      if (!(cause instanceof MalformedError)) throw cause
      throw new StorageError('damaged', `The saved ${this.name} is damaged (${cause.message}).`, { cause })
    }
  }

  /** Resolves to undefined only if nothing is saved under the key. */
  async load(storage: KeyValueStorage, table: string, key: string): Promise<Value | undefined> {
    const [entry] = await storage.read(table, onlyKey(key))
    return entry && this.decode(entry.value)
  }

  entry(key: string, value: Value): StorageEntry {
    return { key, value: this.encode(value) }
  }
}
