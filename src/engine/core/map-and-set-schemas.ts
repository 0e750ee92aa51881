// Schemas for maps and sets. Entries are sorted by encoded key, so that equal collections encode to the same bytes.

import { type ByteReader, ByteWriter } from './byte-reader-writer.ts'
import { compareBytes } from './bytes.ts'
import { failCheck } from './failed-check.ts'
import { listLengthMax, readItems, record, type Schema } from './schema.ts'

/** A `Map` of up to `sizeMax` entries. Encoding does not preserve insertion order. */
export const mapOf = <K, V>(key: Schema<K>, value: Schema<V>, sizeMax = listLengthMax): Schema<ReadonlyMap<K, V>> => {
  const entry = record({ key, value })
  return {
    name: `map from ${key.name} to ${value.name}`,
    check(given, path) {
      if (!(given instanceof Map)) return failCheck(path, 'map', given)
      if (given.size > sizeMax) return failCheck(path, `at most ${sizeMax} entries`, given)
      return new Map([...given].map(([k, v]) => [key.check(k, `${path}.key`), value.check(v, `${path}.${String(k)}`)]))
    },
    write(given, to) {
      to.varUint(given.size)
      for (const [k, v] of sortByEncoding(key.write, [...given], ([k]) => k)) entry.write({ key: k, value: v }, to)
    },
    read(from) {
      const entries = requireAscending(key, item => item.key, readItems(entry, sizeMax, from), from)
      return new Map(entries.map(item => [item.key, item.value]))
    },
    sample: random => new Map([[key.sample(random), value.sample(random)]]),
  }
}

/** A `Set` of up to `sizeMax` items. Encoding does not preserve insertion order. */
export const setOf = <T>(of: Schema<T>, sizeMax = listLengthMax): Schema<ReadonlySet<T>> => ({
  name: `set of ${of.name}`,
  check(value, path) {
    if (!(value instanceof Set)) return failCheck(path, 'set', value)
    if (value.size > sizeMax) return failCheck(path, `at most ${sizeMax} items`, value)
    return new Set([...value].map(item => of.check(item, `${path}.item`)))
  },
  write(value, to) {
    to.varUint(value.size)
    for (const item of sortByEncoding(of.write, [...value], item => item)) of.write(item, to)
  },
  read: from => new Set(requireAscending(of, item => item, readItems(of, sizeMax, from), from)),
  sample: random => new Set([of.sample(random)]),
})

function requireAscending<K, T>(key: Schema<K>, keyOf: (item: T) => K, items: T[], from: ByteReader): T[] {
  return isSortedByEncoding(key.write, items, keyOf) ? items : from.fail('keys must be unique and sorted')
}

type Write<K> = (key: K, to: ByteWriter) => void

function sortByEncoding<K, T>(write: Write<K>, items: readonly T[], keyOf: (item: T) => K): readonly T[] {
  return items
    .map(item => ({ item, order: encodeAlone(write, keyOf(item)) }))
    .sort((left, right) => compareBytes(left.order, right.order))
    .map(({ item }) => item)
}

/** Whether the keys are in strictly ascending order, with no duplicates. */
function isSortedByEncoding<K, T>(write: Write<K>, items: readonly T[], keyOf: (item: T) => K): boolean {
  const encoded = items.map(item => encodeAlone(write, keyOf(item)))
  return encoded.every((bytes, index) => index === 0 || compareBytes(encoded[index - 1]!, bytes) < 0)
}

function encodeAlone<K>(write: Write<K>, key: K): Uint8Array {
  const to = new ByteWriter()
  write(key, to)
  return to.finish()
}
