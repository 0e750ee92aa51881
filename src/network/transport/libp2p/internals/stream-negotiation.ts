// Limits what multistream-select reads on a stream. The library answers any number of proposals, and reads a length
// prefix of any size, keeping one array per byte.

import type { AbstractStream } from '@libp2p/utils'
import type { Uint8ArrayList } from 'uint8arraylist'
import { negotiationLengthDecoder } from './negotiation-length-decoder.ts'

/** Each side sends a header and one proposal or answer. To try another protocol version, open another stream. */
const messageCount = 2

/** Patches the stream to throw `MalformedError` on anything else until it has a protocol. */
export function limitNegotiation<S extends AbstractStream>(stream: S): S {
  const decodeLength = negotiationLengthDecoder(messageCount)
  let missingMessageCount = messageCount
  /** The rest of the current message. */
  let missingBytes = 0
  const check = (bytes: Uint8Array | Uint8ArrayList) => {
    let at = missingBytes
    // Data may directly follow an answer, but not a proposal.
    for (; at < bytes.byteLength && (missingMessageCount > 0 || stream.direction === 'inbound'); missingMessageCount--)
      at += 1 + decodeLength(bytes.subarray(at, at + 1))
    missingBytes = Math.max(0, at - bytes.byteLength)
  }
  const [handleData, send] = [stream.onData.bind(stream), stream.send.bind(stream)]
  stream.onData = bytes => {
    if (stream.protocol === '') check(bytes)
    handleData(bytes)
  }
  // These few bytes ignore backpressure, because the stream must have its protocol by the time the answer is read.
  stream.send = bytes => send(bytes) || stream.protocol === ''
  return stream
}
