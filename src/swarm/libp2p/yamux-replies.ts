// Limits of what a yamux connection sends in reply, so that a peer cannot make it send as many frames as it likes. The libraries
// answer each frame with a window update, and each proposal of a protocol with a refusal.

import type { Stream } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { dataType, streamWindowBytes } from './yamux-frame-limits.ts'

/** Smaller window updates are combined. The sender keeps at least seven eighths of its window. */
export const windowUpdateBytesMin = streamWindowBytes / 8
/** A peer proposes one protocol for a stream, which takes two answers. */
const negotiationAnswersMax = 4

const windowUpdateType = 1

export class YamuxReplies {
  readonly #withheldBytes = new WeakMap<Stream, number>()
  readonly #answerCounts = new WeakMap<Stream, number>()

  /** What to do with a frame that is about to be sent: the frame to send in its place, or a decision. */
  filter(bytes: Uint8Array | Uint8ArrayList, streams: readonly Stream[]): Uint8ArrayList | 'withhold' | 'abort' {
    const frame = new Uint8ArrayList(bytes)
    const [type, flags, streamId] = [frame.getUint8(1), frame.getUint16(2), `${frame.getUint32(4)}`]
    const stream = streams.find(({ id }) => id === streamId)
    if (stream === undefined) return frame
    if (type === windowUpdateType && flags === 0) return this.#combineWindowUpdate(stream, frame)
    if (type !== dataType || stream.direction === 'outbound' || stream.protocol !== '') return frame
    const answerCount = (this.#answerCounts.get(stream) ?? 0) + 1
    this.#answerCounts.set(stream, answerCount)
    return answerCount > negotiationAnswersMax ? 'abort' : frame
  }

  #combineWindowUpdate(stream: Stream, frame: Uint8ArrayList): Uint8ArrayList | 'withhold' {
    const returnedBytes = (this.#withheldBytes.get(stream) ?? 0) + frame.getUint32(8)
    const isDue = returnedBytes >= windowUpdateBytesMin
    this.#withheldBytes.set(stream, isDue ? 0 : returnedBytes)
    if (!isDue) return 'withhold'
    frame.setUint32(8, returnedBytes)
    return frame
  }
}
