// Limits on incoming yamux frames. The library checks a frame's length only after buffering all of it, and it counts
// open streams but not how many were ever opened.

import { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../../engine/core/byte-reader-writer.ts'
import { TokenBucket } from '../../../base/limits/rate-limiter.ts'

/** The flow control window of each stream. Larger frames are invalid. */
export const streamWindowBytes = 262_144

/** More than a page can handle. Frames without data cost as much time as others, and nothing else counts them. */
export const frameRate = { perSecond: 10_000, capacity: 50_000 } as const

/**
 * An honest frame spans at most five encrypted messages. The library buffers every part and removes them in quadratic
 * time.
 */
export const partsPerFrameMax = 64

export const frameHeaderBytes = 12
const dataType = 0
/** Set on a stream's first frame, and on pings, which our peers never send. */
const synFlag = 1

export class YamuxFrameLimits {
  readonly #openedStreamsMax: number
  readonly #unread = new Uint8ArrayList()
  /** The rest of the current frame. */
  #missingBodyBytes = 0
  /** Messages since the latest header. */
  #partCount = 0
  #openedCount = 0
  readonly #frameRate = new TokenBucket({ ...frameRate, nowMs: performance.now() })

  constructor(openedStreamsMax: number) {
    this.#openedStreamsMax = openedStreamsMax
  }

  /** Call this with each decrypted message. Returns how many frames it counts as, or throws `MalformedError`. */
  check(bytes: Uint8Array | Uint8ArrayList): number {
    this.#unread.append(bytes)
    this.#skipBody()
    let frameCount = 0
    while (this.#unread.byteLength >= frameHeaderBytes) {
      const type = this.#unread.getUint8(1)
      const flags = this.#unread.getUint16(2)
      const length = this.#unread.getUint32(8)
      this.#unread.consume(frameHeaderBytes)
      frameCount++
      if ((flags & synFlag) !== 0 && ++this.#openedCount > this.#openedStreamsMax)
        throw new MalformedError(`frame.streamID: ${this.#openedStreamsMax} were opened`)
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
    return frameCount
  }

  #skipBody(): void {
    const skipped = Math.min(this.#missingBodyBytes, this.#unread.byteLength)
    this.#unread.consume(skipped)
    this.#missingBodyBytes -= skipped
  }
}
