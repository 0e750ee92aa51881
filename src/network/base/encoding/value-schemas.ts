// Schemas of values that pages send, but protocols do not: floating-point numbers, JSON, and a choice of JSON or bytes.

import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { failCheck } from '../../../engine/core/failed-check.ts'
import type { Schema } from '../../../engine/core/schema.ts'
import { multipartBytesMax } from './multipart-payload.ts'
import { assertKeysFit, parseUntrustedJson } from './untrusted-json.ts'

/** Any number, including fractions, `NaN` and infinities. */
export const float: Schema<number> = {
  name: 'float',
  check: (value, path) => (typeof value === 'number' ? value : failCheck(path, 'number', value)),
  write(value, to) {
    for (const byte of new Uint8Array(Float64Array.of(value).buffer)) to.byte(byte)
  },
  read: from => new Float64Array(Uint8Array.from({ length: 8 }, () => from.byte()).buffer)[0]!,
  sample: random => random.pick([0, -1.5, 0.1, 1e300, Number.POSITIVE_INFINITY]),
}

// The UTF-8 of `core` is made for short texts: it builds an array of all characters, which takes seconds for 16 MB.
const encoder = new TextEncoder()
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true })

/** Any JSON value. This schema does not check the value's shape, so validate what you receive. */
export const json: Schema<unknown> = {
  name: 'JSON',
  check(value, path) {
    assertJson(value, path)
    return value
  },
  write(value, to) {
    assertKeysFit(value)
    to.bytes(encoder.encode(JSON.stringify(value)))
  },
  read(from) {
    const bytes = from.view(multipartBytesMax)
    try {
      return parseUntrustedJson(decoder.decode(bytes))
    } catch {
      return from.fail('expected JSON')
    }
  },
  sample: random => random.pick([null, true, 0.5, 'ñandú', [1, 2], { x: 1.5 }]),
}

/** JSON or a `Uint8Array`, after a byte that tells which. */
export function jsonOrBytes(bytes: Schema<Uint8Array>): Schema<any> {
  const schemas = [bytes, json] as const
  return {
    name: 'JSON or bytes',
    check: (value, path) => (value instanceof Uint8Array ? bytes : json).check(value, path),
    write(value, to) {
      const isJson = !(value instanceof Uint8Array)
      to.byte(isJson ? 1 : 0)
      schemas[isJson ? 1 : 0].write(value, to)
    },
    read: from => (schemas[from.byte()] ?? from.fail('expected JSON or bytes')).read(from),
    sample: random => random.pick(schemas).sample(random),
  }
}

/** `JSON.stringify` would replace or omit other values without an error. */
function assertJson(value: unknown, path: string): void {
  if (value === null || typeof value === 'boolean' || typeof value === 'string' || Number.isFinite(value)) return
  if (typeof value !== 'object') failCheck(path, 'JSON', value)
  const prototype = Object.getPrototypeOf(value)
  if (prototype !== Object.prototype && prototype !== null && !Array.isArray(value))
    throw new MalformedError(`${path}: expected JSON, got an instance of ${prototype.constructor?.name || 'a class'}`)
  for (const [field, part] of Object.entries(value)) if (part !== undefined) assertJson(part, `${path}.${field}`)
}
