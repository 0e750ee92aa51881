// Length-prefix framing: whole messages over a byte stream, each preceded by its length, with a size limit.

import type { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../core/byte-reader-writer.ts'
import { concatBytes } from '../../core/bytes.ts'

export function withLengthPrefix(message: Uint8Array): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(lengthPrefixBytes + message.length)
  bytes.set(lengthPrefixOf(message))
  bytes.set(message, lengthPrefixBytes)
  return bytes
}

/**
 * Decoder of a framed byte stream: `push` returns the messages that are complete, and throws `MalformedError` at one
 * that is too long.
 */
export class LengthPrefixDecoder {
  readonly #messageBytesMax: number
  /** Received bytes of an incomplete message. */
  #chunks: Uint8Array[] = []
  bufferedBytes = 0
  /** No message is complete before this many bytes are buffered. */
  #neededBytes = lengthPrefixBytes

  constructor(messageBytesMax: number) {
    this.#messageBytesMax = messageBytesMax
  }

  push(arrived: Uint8Array | Uint8ArrayList): Uint8Array[] {
    const chunk = arrived.subarray()
    this.bufferedBytes += chunk.length
    const isComplete = this.bufferedBytes >= this.#neededBytes
    this.#chunks.push(isComplete || chunk.length > copiedChunkBytesMax ? chunk : new Uint8Array(chunk))
    // A chunk of one byte occupies two hundred.
    if (this.#chunks.length > (isComplete ? 1 : chunksMax)) this.#chunks = [concatBytes(...this.#chunks)]
    return isComplete ? this.#splitMessages(this.#chunks[0]!) : []
  }

  #splitMessages(bytes: Uint8Array): Uint8Array[] {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
    const messages: Uint8Array[] = []
    let at = 0
    for (let end = this.#messageEnd(view, at); end <= bytes.length; end = this.#messageEnd(view, at)) {
      messages.push(bytes.subarray(at + lengthPrefixBytes, end))
      at = end
    }
    this.bufferedBytes = bytes.length - at
    this.#chunks = this.bufferedBytes > 0 ? [bytes.subarray(at)] : []
    return messages
  }

  /** End of the message at this offset, or of its length prefix if that is incomplete. */
  #messageEnd(view: DataView, at: number): number {
    this.#neededBytes = lengthPrefixBytes
    if (at + lengthPrefixBytes > view.byteLength) return at + lengthPrefixBytes
    const length = view.getUint32(at)
    if (length > this.#messageBytesMax)
      throw new MalformedError(`message: expected at most ${this.#messageBytesMax} bytes, got ${length}`)
    this.#neededBytes += length
    return at + this.#neededBytes
  }
}

const lengthPrefixBytes = 4
const chunksMax = 256
/** A view retains the whole buffer in which it arrived, which can have 64 kB. */
const copiedChunkBytesMax = 16_384

/** Computed with shifts: a `DataView` on so small a buffer costs more than the rest of the function. */
const lengthPrefixOf = ({ length }: Uint8Array): Uint8Array =>
  Uint8Array.of(length >>> 24, length >>> 16, length >>> 8, length)
