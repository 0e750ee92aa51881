// Decodes the length prefixes of multistream-select. The library's decoder accepts any number of them, of any length.

import type { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../../engine/core/byte-reader-writer.ts'

/** All our protocol names are short enough for a one-byte prefix. */
const lengthMax = 127

/** Creates a decoder for one negotiation. It throws `MalformedError`. */
export function negotiationLengthDecoder(messageCountMax: number): (prefix: Uint8Array | Uint8ArrayList) => number {
  let messageCount = 0
  return prefix => {
    const length = prefix.subarray()[0]!
    if (length > lengthMax || ++messageCount > messageCountMax)
      throw new MalformedError(`negotiation: more than ${messageCountMax} messages of ${lengthMax} bytes`)
    return length
  }
}
