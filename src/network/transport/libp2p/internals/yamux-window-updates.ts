// Combines yamux window updates. The library answers every frame with one, so a peer could make us send as many frames
// as it likes.

import type { Stream } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { streamWindowBytes } from './yamux-frame-limits.ts'

/** Smaller updates are combined. The sender always keeps at least seven eighths of its window. */
export const windowUpdateBytesMin = streamWindowBytes / 8

const windowUpdateType = 1

export class WindowUpdateCombiner {
  readonly #withheldBytes = new WeakMap<Stream, number>()

  /** Returns the frame to send instead, or null if it is withheld. */
  filter(bytes: Uint8Array | Uint8ArrayList, streams: readonly Stream[]): Uint8ArrayList | null {
    const frame = new Uint8ArrayList(bytes)
    const [type, flags, streamId] = [frame.getUint8(1), frame.getUint16(2), `${frame.getUint32(4)}`]
    const stream = streams.find(({ id }) => id === streamId)
    if (stream === undefined || type !== windowUpdateType || flags !== 0) return frame
    const returnedBytes = (this.#withheldBytes.get(stream) ?? 0) + frame.getUint32(8)
    const isDue = returnedBytes >= windowUpdateBytesMin
    this.#withheldBytes.set(stream, isDue ? 0 : returnedBytes)
    if (!isDue) return null
    frame.setUint32(8, returnedBytes)
    return frame
  }
}
