// Bounds the messages and requests that pile up for a node while it is paused, slow or saving.

import { estimatedBytes } from '../../engine/core/estimated-bytes.ts'

const inboxLengthMax = 1000
/** Encoded. */
export const inboxBytesMax = 2_097_152
/** A decoded message can take a hundred times the memory of its bytes. Beyond this factor, memory counts instead. */
const expansionMax = 8
/** Small messages are limited only by count, so that large ones cannot crowd out votes and heartbeats. */
const smallMessageBytesMax = 1024

export class InboxLimit {
  /** The sizes of the latest messages, which include all those still waiting. */
  readonly #sizes: number[] = []

  /** Returns false if the message must be dropped. */
  take(message: unknown, encodedBytes: number, inboxLength: number): boolean {
    if (inboxLength >= inboxLengthMax) return false
    const bytes = Math.max(encodedBytes, estimatedBytes(message) / expansionMax)
    const sizes = this.#sizes
    sizes.splice(0, sizes.length - inboxLength)
    if (bytes > smallMessageBytesMax && sizes.reduce((sum, size) => sum + size, bytes) > inboxBytesMax) return false
    sizes.push(bytes)
    return true
  }
}
