// Limits how a peer may fragment Noise messages. The library buffers every fragment and removes them in quadratic time,
// and it skips empty messages, so nothing else would count them.

import type { MessageStream } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../../engine/core/byte-reader-writer.ts'

/** An honest peer sends a message in at most three parts. */
export const partsPerMessageMax = 64

const lengthPrefixBytes = 2
const authenticationTagBytes = 16

/** Private to the library, which calls it after every fragment and message, and aborts the connection if it throws. */
interface NoiseDecoder {
  lengthDecoder(unread: Uint8ArrayList): number
}

export function limitDecryption(connection: MessageStream & { readonly decoder?: NoiseDecoder }): void {
  const { decoder } = connection
  if (decoder === undefined) return // The connection is not encrypted.
  const { lengthDecoder } = decoder
  let partCount = 0
  decoder.lengthDecoder = unread => {
    if (connection.status === 'aborted') throw new MalformedError('message: its connection has ended')
    if (unread.byteLength > 0 && ++partCount > partsPerMessageMax)
      throw new MalformedError(`message: more than ${partsPerMessageMax} parts`)
    const length = lengthDecoder(unread)
    if (length <= authenticationTagBytes) throw new MalformedError('message: empty')
    if (unread.byteLength >= lengthPrefixBytes + length) partCount = 0
    return length
  }
}
