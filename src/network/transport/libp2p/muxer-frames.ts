// The frame format of the data channel muxer. Each frame belongs to one stream, and a message can hold several frames.

import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { portMessageBytesMax } from '../message-ports/message-port.ts'

/**
 * `open` carries a protocol name and `data` the payload; `windowUpdate` returns that many bytes to the sender's window.
 */
const frameKinds = ['open', 'data', 'windowUpdate', 'closeWrite', 'reset'] as const
export type MuxerFrameKind = (typeof frameKinds)[number]

export interface MuxerFrameHeader {
  readonly kind: MuxerFrameKind
  readonly stream: number
  /** The length of the body, or the bytes that a window update returns. */
  readonly byteCount: number
}

export interface MuxerFrame extends MuxerFrameHeader {
  readonly body: Uint8Array
  /** Includes the header. */
  readonly length: number
}

export const frameHeaderBytes = 7
/** A frame fits into one message. */
export const frameBodyBytesMax = portMessageBytesMax - frameHeaderBytes
export const protocolNameBytesMax = 256

export function writeFrameHeader(into: DataView, at: number, { kind, stream, byteCount }: MuxerFrameHeader): void {
  into.setUint8(at, frameKinds.indexOf(kind))
  into.setUint16(at + 1, stream)
  into.setUint32(at + 3, byteCount)
}

/** Returns null if the frame at this offset is incomplete, and throws `MalformedError` if it is invalid. */
export function readFrame(bytes: Uint8Array, at: number): MuxerFrame | null {
  if (bytes.length < at + frameHeaderBytes) return null
  const header = new DataView(bytes.buffer, bytes.byteOffset + at, frameHeaderBytes)
  const kind = frameKinds[header.getUint8(0)]
  if (kind === undefined)
    throw new MalformedError(`frame.kind: expected less than ${frameKinds.length}, got ${header.getUint8(0)}`)
  const byteCount = header.getUint32(3)
  const bodyBytes = kind === 'open' || kind === 'data' ? byteCount : 0
  const bodyBytesMax = kind === 'open' ? protocolNameBytesMax : frameBodyBytesMax
  if (bodyBytes > bodyBytesMax)
    throw new MalformedError(`frame.byteCount: expected at most ${bodyBytesMax} bytes, got ${bodyBytes}`)
  const end = at + frameHeaderBytes + bodyBytes
  if (bytes.length < end) return null
  return { kind, stream: header.getUint16(1), byteCount, body: bytes.subarray(end - bodyBytes, end), length: end - at }
}
