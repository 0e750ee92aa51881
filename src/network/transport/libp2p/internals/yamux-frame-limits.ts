// Limits on incoming yamux frames. The library checks a frame's length only after buffering all of it.

import { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../../engine/core/byte-reader-writer.ts'
import { TokenBucket } from '../../../base/limits/rate-limiter.ts'

/** The flow control window of each stream. Larger frames are invalid. */
export const streamWindowBytes = 262_144

/** More than the relay should handle. Frames without data cost as much time as others, and nothing else counts them. */
export const frameRate = { perSecond: 10_000, capacity: 50_000 } as const

/**
 * An honest frame spans at most five encrypted messages. The library buffers every part and removes them in quadratic
 * time.
 */
export const partsPerFrameMax = 64

const frameHeaderBytes = 12
const dataType = 0

export class YamuxFrameLimits {
  readonly #unread = new Uint8ArrayList()
  /** The rest of the current frame. */
  #missingBodyBytes = 0
  /** Messages since the latest header. */
  #partCount = 0
  readonly #frameRate = new TokenBucket({ ...frameRate, nowMs: performance.now() })

  /** Call this with each decrypted message. It throws `MalformedError`. */
  check(bytes: Uint8Array | Uint8ArrayList): void {
    this.#unread.append(bytes)
    this.#skipBody()
    let frameCount = 0
    while (this.#unread.byteLength >= frameHeaderBytes) {
      const type = this.#unread.getUint8(1)
      const length = this.#unread.getUint32(8)
      this.#unread.consume(frameHeaderBytes)
      frameCount++
      if (type !== dataType) continue
      if (length > streamWindowBytes)
        throw new MalformedError(`frame.length: expected at most ${streamWindowBytes} bytes, got ${length}`)
      this.#missingBodyBytes = length
      this.#skipBody()
    }
    this.#partCount = frameCount > 0 ? 0 : this.#partCount + 1
    if (this.#partCount > partsPerFrameMax) throw new MalformedError(`frame: more than ${partsPerFrameMax} parts`)
    frameCount = Math.max(1, frameCount) // A fragment had to be decrypted too.
    if (!this.#frameRate.take(frameCount, performance.now()))
      throw new MalformedError(`frame: more than ${frameRate.perSecond} a second`)
  }

  #skipBody(): void {
    const skipped = Math.min(this.#missingBodyBytes, this.#unread.byteLength)
    this.#unread.consume(skipped)
    this.#missingBodyBytes -= skipped
  }
}
