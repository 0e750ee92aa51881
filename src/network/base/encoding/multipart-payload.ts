// Splits a request or response that is too large for one message into parts, and reassembles it.

/** The largest request or response: a 16 MiB node disk plus a few fields. Larger data needs a stream or a file transfer. */
export const multipartBytesMax = 16_777_216 + 65_536
/** Small enough to interleave with other messages. */
export const partBytesMax = 64_512

export function splitPayload(bytes: Uint8Array): readonly [first: Uint8Array, ...rest: Uint8Array[]] {
  if (bytes.length > multipartBytesMax)
    throw new RangeError(`expected at most ${multipartBytesMax} bytes, got ${bytes.length}; use a stream, or a file`)
  const rest: Uint8Array[] = []
  for (let from = partBytesMax; from < bytes.length; from += partBytesMax)
    rest.push(bytes.subarray(from, from + partBytesMax))
  return [bytes.subarray(0, partBytesMax), ...rest]
}

/** Reassembles one payload. */
export class MultipartPayload {
  readonly size: number
  readonly #parts: Uint8Array[] = []
  #receivedBytes = 0

  constructor(size: number) {
    this.size = size
  }

  get receivedBytes(): number {
    return this.#receivedBytes
  }

  get isComplete(): boolean {
    return this.#receivedBytes === this.size
  }

  /**
   * Returns false if the part is invalid. Every part but the last must be full, or a peer could trickle single bytes
   * forever.
   */
  add(part: Uint8Array): boolean {
    if (part.length !== Math.min(partBytesMax, this.size - this.#receivedBytes)) return false
    this.#parts.push(part)
    this.#receivedBytes += part.length
    return true
  }

  /** Allocates only what has arrived, whatever size was announced. */
  get bytes(): Uint8Array {
    const [only, second] = this.#parts
    if (second === undefined) return only ?? new Uint8Array(0)
    const bytes = new Uint8Array(this.#receivedBytes)
    let at = 0
    for (const part of this.#parts) {
      bytes.set(part, at)
      at += part.length
    }
    return bytes
  }
}
