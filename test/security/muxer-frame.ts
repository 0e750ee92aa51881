// A port muxer on its own, and its frames as the remote side writes them.

import type { MessageStreamDirection, StreamMuxer } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import { concatBytes } from '../../src/engine/core/bytes.ts'
import {
  frameHeaderBytes,
  type MuxerFrameKind,
  writeFrameHeader,
} from '../../src/network/transport/libp2p/muxer-frames.ts'
import { noopLogger } from '../../src/network/transport/libp2p/noop-logger.ts'
import { PortConnection } from '../../src/network/transport/libp2p/port-connection.ts'
import { flowControls, type PortMuxerOptions, portMuxer } from '../../src/network/transport/libp2p/port-muxer.ts'
import type { PortStream } from '../../src/network/transport/libp2p/port-stream.ts'
import type { Port } from '../../src/network/transport/message-ports/message-port.ts'

export const { windowBytes } = flowControls.dataChannel
export const testProtocol = '/test/1'

export function frameHeader(kind: MuxerFrameKind, byteCount: number): Uint8Array<ArrayBuffer> {
  const header = new Uint8Array(frameHeaderBytes)
  writeFrameHeader(new DataView(header.buffer), 0, { kind, byteCount })
  return header
}

export const frame = (kind: MuxerFrameKind, body: Uint8Array = new Uint8Array(0)): Uint8Array =>
  concatBytes(frameHeader(kind, body.length), body)

/** By default, it behaves as on a data channel. */
export function muxerOn(port: Port, direction: MessageStreamDirection, overrides: Partial<PortMuxerOptions> = {}) {
  const options = { port, streamProtocol: testProtocol, flowControl: flowControls.dataChannel, ...overrides }
  const remote = { remoteAddr: multiaddr('/webrtc'), remotePeer: null as never }
  const connection = new PortConnection({ ...options, ...remote, direction, log: noopLogger.forComponent('test') })
  return { connection, muxer: portMuxer(connection, options).createStreamMuxer(connection) as StreamMuxer<PortStream> }
}
