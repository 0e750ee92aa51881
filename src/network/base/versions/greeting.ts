// The wire version, and the greeting that announces it wherever two programs first meet. The greeting is the one format
// that must never change, so it is written by hand instead of with a schema, whose encoding belongs to a version.

import { concatBytes, utf8Encode } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'

/**
 * Covers every built-in message: relay, signaling, links, rooms, services and protocols. Programs work together only if
 * their numbers are equal. CONTRIBUTING.md says when and how to raise it.
 */
export const wireVersion = 1

const types = ['hello', 'here', 'bye'] as const

export interface Greeting {
  /** `hello` asks for a `here` in return, whatever the version. `bye` says that the sender is leaving. */
  readonly type: (typeof types)[number]
  readonly version: number
  readonly from: PeerId
}

const magic = utf8Encode('tabswarm')
const headerBytes = magic.length + 6
const idBytesMax = 128
export const greetingBytesMax = headerBytes + idBytesMax

/** "tabswarm", the type (1 byte), the version (4 bytes, big-endian), the ID's length (1 byte) and the ID in UTF-8. */
export function encodeGreeting({ type, version, from }: Greeting): Uint8Array {
  const id = utf8Encode(from)
  const fields = Uint8Array.of(types.indexOf(type), version >>> 24, version >>> 16, version >>> 8, version, id.length)
  return concatBytes(magic, fields, id)
}

/** Returns null unless the bytes start with a greeting. Only its own version can interpret the `rest`. */
export function decodeGreeting(bytes: Uint8Array): (Greeting & { readonly rest: Uint8Array }) | null {
  if (bytes.length < headerBytes || magic.some((byte, at) => bytes[at] !== byte)) return null
  const fields = new DataView(bytes.buffer, bytes.byteOffset + magic.length)
  const [type, version, idBytes] = [types[fields.getUint8(0)], fields.getUint32(1), fields.getUint8(5)]
  const end = headerBytes + idBytes
  if (type === undefined || idBytes === 0 || idBytes > idBytesMax || end > bytes.length) return null
  const from = new TextDecoder().decode(bytes.subarray(headerBytes, end))
  return from.includes('\ufffd') ? null : { type, version, from: from as PeerId, rest: bytes.subarray(end) }
}
