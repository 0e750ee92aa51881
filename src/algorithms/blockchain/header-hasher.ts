// Hashes headers with different nonces. The nonce stands at the end of a header, so most of it is hashed once: several times
// as fast as hashing all of it with a library (`npm run bench mining`).

import { compress, initialState, messageSchedule } from './sha256-compression.ts'

const headerBytes = 80

export class HeaderHasher {
  readonly #start = messageSchedule()
  readonly #end = messageSchedule()
  readonly #firstHash = messageSchedule()
  readonly #stateAfterStart = new Int32Array(8)
  readonly #hash = new Int32Array(8)

  constructor() {
    padMessage(this.#end, headerBytes)
    padMessage(this.#firstHash, 32)
  }

  /** From now on, `hashWithNonce` hashes this header. */
  setHeader(encoded: Uint8Array): void {
    const bytes = new DataView(encoded.buffer, encoded.byteOffset, headerBytes)
    for (let word = 0; word < 16; word++) this.#start[word] = bytes.getInt32(4 * word)
    for (let word = 0; word < 3; word++) this.#end[word] = bytes.getInt32(64 + 4 * word)
    compress(initialState, this.#start, this.#stateAfterStart)
  }

  /** The eight words of the double SHA-256. The next call overwrites them. */
  hashWithNonce(nonce: number): Int32Array {
    this.#end[3] = withReversedBytes(nonce)
    compress(this.#stateAfterStart, this.#end, this.#firstHash)
    compress(initialState, this.#firstHash, this.#hash)
    return this.#hash
  }
}

/** After its last byte, a message has a bit, and at the end of the 64 bytes its length in bits (FIPS 180-4 §5.1.1). */
function padMessage(words: Int32Array, messageBytes: number): void {
  words[(messageBytes % 64) / 4] = 0x8000_0000
  words[15] = 8 * messageBytes
}

export const withReversedBytes = (word: number): number =>
  (word << 24) | ((word & 0xff00) << 8) | ((word >>> 8) & 0xff00) | (word >>> 24)
