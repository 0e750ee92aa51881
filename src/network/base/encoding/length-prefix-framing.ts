// Length-prefix framing: whole messages over a byte stream, each preceded by its length, with a size limit.

import type { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { concatBytes } from '../../../engine/core/bytes.ts'

export const lengthPrefixBytes = 4

/** In a new buffer, unless one is given. */
export function withLengthPrefix(message: Uint8Array, buffer?: ArrayBuffer): Uint8Array<ArrayBuffer> {
  const length = lengthPrefixBytes + message.length
  const bytes = buffer === undefined ? new Uint8Array(length) : new Uint8Array(buffer, 0, length)
  for (let at = 0; at < lengthPrefixBytes; at++) bytes[at] = message.length >>> (24 - 8 * at) // big-endian
  bytes.set(message, lengthPrefixBytes)
  return bytes
}

/** Decoder of a framed byte stream. It throws `MalformedError` at a message that is too long. */
export class LengthPrefixDecoder {
  readonly #messageBytesMax: number
  #chunks: Uint8Array[] = []
  bufferedBytes = 0
  /** No message is complete before this many bytes are buffered. */
  #neededBytes = lengthPrefixBytes

  constructor(messageBytesMax: number) {
    this.#messageBytesMax = messageBytesMax
  }

  /** Appends the bytes, and takes all complete messages. */
  push(arrived: Uint8Array | Uint8ArrayList): Uint8Array[] {
    this.append(arrived)
    const messages: Uint8Array[] = []
    for (let message = this.take(); message !== null; message = this.take()) messages.push(message)
    return messages
  }

  append(arrived: Uint8Array | Uint8ArrayList): void {
    const chunk = arrived.subarray()
    this.bufferedBytes += chunk.length
    const isComplete = this.bufferedBytes >= this.#neededBytes
    this.#chunks.push(isComplete ? chunk : compacted(chunk))
    // A chunk of one byte occupies two hundred.
    if (this.#chunks.length > chunksMax) this.#chunks = [concatBytes(...this.#chunks)]
  }

  /** The next message; null if it is incomplete. */
  take(): Uint8Array | null {
    const message = this.#takeComplete()
    if (message === null && this.bufferedBytes > 0) this.#chunks[0] = compacted(this.#chunks[0]!)
    return message
  }

  #takeComplete(): Uint8Array | null {
    if (this.bufferedBytes < this.#neededBytes) return null
    if (this.#chunks.length > 1) this.#chunks = [concatBytes(...this.#chunks)]
    const bytes = this.#chunks[0]!
    const length = lengthInPrefix(bytes)
    if (length > this.#messageBytesMax)
      throw new MalformedError(`message: expected at most ${this.#messageBytesMax} bytes, got ${length}`)
    const end = lengthPrefixBytes + length
    this.#neededBytes = end > bytes.length ? end : lengthPrefixBytes
    if (end > bytes.length) return null
    this.bufferedBytes -= end
    this.#chunks = this.bufferedBytes > 0 ? [bytes.subarray(end)] : []
    return bytes.subarray(lengthPrefixBytes, end)
  }
}

const chunksMax = 256

/** A view retains its whole buffer, which `bufferedBytes` does not count: so it is copied if it is less than half of that. */
const compacted = (view: Uint8Array): Uint8Array =>
  2 * view.length < view.buffer.byteLength ? new Uint8Array(view) : view

/** Computed with shifts: a `DataView` on so small a buffer costs more than the rest of the function. */
const lengthInPrefix = (bytes: Uint8Array): number =>
  ((bytes[0]! << 24) | (bytes[1]! << 16) | (bytes[2]! << 8) | bytes[3]!) >>> 0
