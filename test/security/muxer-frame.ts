// Frames of the data channel muxer, as the remote side writes them.

import { concatBytes } from '../../src/engine/core/bytes.ts'
import {
  frameHeaderBytes,
  type MuxerFrameKind,
  writeFrameHeader,
} from '../../src/network/transport/libp2p/muxer-frames.ts'

export function frame(kind: MuxerFrameKind, stream: number, body: Uint8Array = new Uint8Array(0)): Uint8Array {
  const header = new Uint8Array(frameHeaderBytes)
  writeFrameHeader(new DataView(header.buffer), 0, { kind, stream, byteCount: body.length })
  return concatBytes(header, body)
}
