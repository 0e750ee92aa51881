// Codec of messages between peers, derived from their schemas: a malformed message decodes to null, for the receiver to
// count and drop.

import { ByteReader, ByteWriter, MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import type { Schema } from '../../../engine/core/schema.ts'

export function encodeWithSchema<T>(schema: Schema<T>, value: T): Uint8Array<ArrayBuffer> {
  const writer = new ByteWriter()
  schema.write(value, writer)
  return writer.finish() as Uint8Array<ArrayBuffer>
}

export const decodeOrNull = <T>(schema: Schema<T>, bytes: Uint8Array, name: string): T | null =>
  decodeIfValid(schema, bytes, name)?.value ?? null

/** Null if the bytes are malformed; for schemas whose values include null. */
export function decodeIfValid<T>(schema: Schema<T>, bytes: Uint8Array, name: string): { readonly value: T } | null {
  try {
    const reader = new ByteReader(bytes, name)
    const value = schema.read(reader)
    reader.expectEnd()
    return { value }
  } catch (error) {
    if (error instanceof MalformedError) return null
    throw error
  }
}
