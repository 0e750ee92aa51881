// The frame format of the port muxer. A port's message holds one or more whole frames.

import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'

/** The dialing side starts with `open`. `data` carries the payload; `windowUpdate` returns that many bytes to the sender's window. */
const frameKinds = ['open', 'data', 'windowUpdate', 'closeWrite', 'reset'] as const
export type MuxerFrameKind = (typeof frameKinds)[number]

export interface MuxerFrameHeader {
  readonly kind: MuxerFrameKind
  /** The length of the body, or the bytes that a window update returns. */
  readonly byteCount: number
}

export interface MuxerFrame extends MuxerFrameHeader {
  readonly body: Uint8Array
  /** Includes the header. */
  readonly length: number
}

export const frameHeaderBytes = 5

export function writeFrameHeader(into: DataView, at: number, { kind, byteCount }: MuxerFrameHeader): void {
  into.setUint8(at, frameKinds.indexOf(kind))
  into.setUint32(at + 1, byteCount)
}

/** Throws `MalformedError` if the frame at this offset is invalid or incomplete. */
export function readFrame(bytes: Uint8Array, at: number): MuxerFrame {
  if (bytes.length < at + frameHeaderBytes) throw new MalformedError('frame: its header is incomplete')
  const header = new DataView(bytes.buffer, bytes.byteOffset + at, frameHeaderBytes)
  const kind = frameKinds[header.getUint8(0)]
  if (kind === undefined)
    throw new MalformedError(`frame.kind: expected less than ${frameKinds.length}, got ${header.getUint8(0)}`)
  const byteCount = header.getUint32(1)
  const start = at + frameHeaderBytes
  const end = start + (kind === 'data' ? byteCount : 0)
  if (bytes.length < end) throw new MalformedError('frame: its body is incomplete')
  return { kind, byteCount, body: bytes.subarray(start, end), length: end - at }
}
