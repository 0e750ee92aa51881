// Limits of the encrypted bytes of a connection. The library keeps each part of a message and removes them in quadratic time, and
// it skips messages of length zero, which nobody else would count.

import { MalformedError } from '../../core/byte-reader-writer.ts'

/** An honest peer sends a message in three parts at most. */
export const partsPerMessageMax = 64

const lengthPrefixBytes = 2
const authenticationTagBytes = 16
const messageBytesMax = lengthPrefixBytes + 65_535

export class NoiseMessageLimits {
  /** Since the latest message was decrypted. */
  #partCount = 0
  #undecryptedBytes = 0

  /** Throws `MalformedError`. */
  decrypted(byteCount: number): void {
    if (byteCount === 0) throw new MalformedError('message: empty') // the muxer would never count it
    this.#partCount = 0
    this.#undecryptedBytes -= lengthPrefixBytes + byteCount + authenticationTagBytes
  }

  /** To be called when the messages that these bytes complete have been decrypted. Returns the violation, if there is one. */
  received(byteCount: number): MalformedError | null {
    this.#undecryptedBytes += byteCount
    if (this.#undecryptedBytes > messageBytesMax) return new MalformedError('message.length: expected more than 0')
    if (++this.#partCount > partsPerMessageMax)
      return new MalformedError(`message: more than ${partsPerMessageMax} parts`)
    return null
  }
}
