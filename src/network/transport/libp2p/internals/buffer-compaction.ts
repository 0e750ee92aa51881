// Compacts the buffers of libp2p streams, which keep one array per message. A one-byte array occupies 200 bytes and
// retains the whole buffer that it views, and removing one takes linear time.

import type { Stream } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'

/** A buffer is compacted after this many messages. */
export const messagesPerCompaction = 1024

/** Replaces the buffer's arrays with a single copy. */
export function compactBuffer(stream: Stream, name: 'readBuffer' | 'writeBuffer'): void {
  const buffer = (stream as unknown as Record<typeof name, Uint8ArrayList>)[name] // The field is protected.
  if (buffer.byteLength === 0) return
  const bytes = buffer.slice()
  buffer.consume(bytes.length)
  buffer.append(bytes)
}
