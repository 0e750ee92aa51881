// Backpressure of libp2p streams.

import type { Stream } from '@libp2p/interface'
import { compactBuffer, messagesPerCompaction } from './buffer-compaction.ts'

/** All senders share one: each listener of a stream makes adding and removing the others slower. */
const waits = new WeakMap<Stream, Promise<void>>()
/** Of the messages that were sent while the stream was full. */
const queuedCounts = new WeakMap<Stream, number>()

/** Returns a promise if the sender should wait. A stream that is closing loses the message, as any network may. */
export function sendWithBackpressure(stream: Stream, bytes: Uint8Array): Promise<void> | undefined {
  if (stream.writeStatus !== 'writable' || stream.send(bytes)) return
  const queuedCount = (queuedCounts.get(stream) ?? 0) + 1
  queuedCounts.set(stream, queuedCount)
  if (queuedCount % messagesPerCompaction === 0) compactBuffer(stream, 'writeBuffer')
  return whenWritable(stream)
}

/**
 * Resolves when a full stream accepts data again, or closes. `Stream.onDrain()` waits only the first time. After a `drain`, what
 * was buffered can fill the stream again.
 */
export function whenWritable(stream: Stream): Promise<void> {
  if (!isFull(stream)) return Promise.resolve()
  const wait = waits.get(stream) ?? waitWhileFull(stream)
  waits.set(stream, wait)
  return wait
}

const isFull = (stream: Stream): boolean => stream.writableNeedsDrain && stream.status === 'open'

async function waitWhileFull(stream: Stream): Promise<void> {
  while (isFull(stream)) await nextDrainOrClose(stream)
  waits.delete(stream)
}

const nextDrainOrClose = (stream: Stream): Promise<void> =>
  new Promise(resolve => {
    const events = ['drain', 'close'] as const
    const end = () => {
      for (const event of events) stream.removeEventListener(event, end)
      resolve()
    }
    for (const event of events) stream.addEventListener(event, end)
  })
