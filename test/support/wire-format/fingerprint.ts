// A hash of what a schema puts on the wire and what it accepts.

import { createHash } from 'node:crypto'
import { ByteReader } from '../../../src/engine/core/byte-reader-writer.ts'
import { encode } from '../../../src/engine/core/codec.ts'
import { isRecord, type Schema } from '../../../src/engine/core/schema.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'

const sampleCount = 300

export const isSchema = (value: unknown): value is Schema<unknown> =>
  isRecord(value) && ['check', 'write', 'read', 'sample'].every(method => typeof value[method] === 'function')

/** The value is a schema, or plain data that contains schemas. The order of fields matters, as it does on the wire. */
export const fingerprint = (value: unknown): string =>
  createHash('sha256')
    .update(JSON.stringify(describe(value)))
    .digest('hex')
    .slice(0, 16)

function describe(value: unknown): unknown {
  if (isSchema(value)) return describeSchema(value)
  if (typeof value !== 'object' || value === null) return value
  return Object.entries(value).map(([key, part]) => [key, describe(part)])
}

/** The samples include their field names, because two swapped numbers have the same encoding. */
function describeSchema(schema: Schema<unknown>): unknown {
  const random = new SeededRandom(1)
  const limits = new Map<string, string>()
  const samples = Array.from({ length: sampleCount }, () => {
    const value = schema.sample(random)
    const bytes = encode(schema, value)
    for (const [index, path] of readNumbers(schema, bytes).paths.entries())
      if (!limits.has(path)) limits.set(path, readNumbers(schema, bytes, index).limit)
    return [value instanceof Map || value instanceof Set ? [...value] : value, bytes.join()]
  })
  return [samples, [...limits]]
}

/**
 * Samples are small, so they say nothing about size limits. To find those, this replaces one number or length with a huge
 * one, and takes the figures from the error.
 */
function readNumbers(schema: Schema<unknown>, bytes: Uint8Array, replacedIndex = -1) {
  const [fields, paths]: [string[], string[]] = [[], []]
  class Reader extends ByteReader {
    override enterField(field: string): void {
      fields.push(field.replace(/^\d+$/, 'item'))
    }
    override leaveField(): void {
      fields.pop()
    }
    override varUint(): number {
      const isReplaced = paths.push(fields.join('.')) - 1 === replacedIndex
      const value = super.varUint()
      return isReplaced ? Number.MAX_SAFE_INTEGER : value
    }
  }
  try {
    schema.read(new Reader(bytes, ''))
    return { paths, limit: '' }
  } catch (error) {
    return { paths, limit: `${(error as Error).message.match(/\d+/g)}` }
  }
}
