// Builds yjs updates byte by byte, including ones that yjs would never write.

import { Doc, encodeStateAsUpdate } from 'yjs'
import { ByteWriter } from '../../../../src/engine/core/byte-reader-writer.ts'

type UpdatePart = number | string | Uint8Array

/** Writes numbers as variable-length integers, strings with their length, and bytes as they are. */
export function bytesOf(...parts: readonly (UpdatePart | readonly UpdatePart[])[]): Uint8Array {
  const writer = new ByteWriter()
  for (const part of parts.flat()) {
    if (typeof part === 'number') writer.varUint(part)
    else if (typeof part === 'string') writer.text(part)
    else writer.rawBytes(part)
  }
  return writer.finish()
}

export const times = (count: number, partsOf: (index: number) => readonly UpdatePart[]): UpdatePart[] =>
  Array.from({ length: count }, (_, index) => partsOf(index)).flat()

/** An update by a new client that inserts this text. */
export function typed(text: string, name = 'text'): Uint8Array {
  const doc = new Doc()
  doc.getText(name).insert(0, text)
  return encodeStateAsUpdate(doc)
}
