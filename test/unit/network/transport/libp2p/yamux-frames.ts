// Yamux frames, written by hand.

import { concatBytes } from '../../../../../src/engine/core/bytes.ts'

export const [data, windowUpdate] = [0, 1]
export const syn = 1

export function header(type: number, flags: number, stream: number, length: number): Uint8Array {
  const bytes = new DataView(new ArrayBuffer(12))
  bytes.setUint8(1, type)
  bytes.setUint16(2, flags)
  bytes.setUint32(4, stream)
  bytes.setUint32(8, length)
  return new Uint8Array(bytes.buffer)
}

export const dataFrame = (stream: number, body: Uint8Array): Uint8Array =>
  concatBytes(header(data, 0, stream, body.length), body)
