// Backpressure for libp2p streams.

import type { Stream } from '@libp2p/interface'
import { compactBuffer, messagesPerCompaction } from './internals/buffer-compaction.ts'
import { withResolvers } from './promise-with-resolvers-polyfill.ts'

/** Consecutive messages share one promise, up to this many bytes. */
const bytesPerWait = 16_384

/** Only full streams have a queue. */
const queues = new WeakMap<Stream, SenderQueue>()

/** Returns a promise if the sender should wait. A closing stream drops the message. */
export function sendWithBackpressure(stream: Stream, bytes: Uint8Array): Promise<void> | undefined {
  if (stream.writeStatus !== 'writable' || stream.send(bytes)) return
  if (!isFull(stream)) return Promise.resolve()
  const queue = queues.get(stream) ?? new SenderQueue(stream)
  queues.set(stream, queue)
  return queue.add(bytes.length)
}

/**
 * Resolves when a full stream accepts data again or closes. `Stream.onDrain()` waits only the first time, and buffered
 * data can refill the stream right after a `drain` event.
 */
export async function whenWritable(stream: Stream): Promise<void> {
  while (isFull(stream)) await nextDrainOrClose(stream)
}

/**
 * The senders waiting on a full stream. Each waits only until its own message has left, because a slow reader can keep
 * the buffer from ever emptying. They share one listener, since adding and removing listeners takes linear time.
 */
class SenderQueue {
  readonly #stream: Stream
  /** `start` is the value of `#sentBytes` before the wait's first message. */
  readonly #waits: { readonly start: number; readonly promise: Promise<void>; readonly resolve: () => void }[] = []
  #sentBytes = 0
  #sentCount = 0

  constructor(stream: Stream) {
    this.#stream = stream
    void this.#releaseInOrder()
  }

  add(bytes: number): Promise<void> {
    const [start, last] = [this.#sentBytes, this.#waits.at(-1)]
    this.#sentBytes += bytes
    if (++this.#sentCount % messagesPerCompaction === 0) compactBuffer(this.#stream, 'writeBuffer')
    if (last !== undefined && start - last.start < bytesPerWait) return last.promise
    const wait = { start, ...withResolvers<void>() }
    this.#waits.push(wait)
    return wait.promise
  }

  async #releaseInOrder(): Promise<void> {
    const waits = this.#waits
    while (isFull(this.#stream)) {
      const flushedBytes = this.#sentBytes - this.#stream.writeBufferLength
      while (waits.length > 1 && waits[1]!.start <= flushedBytes) waits.shift()!.resolve()
      await nextDrainOrClose(this.#stream)
    }
    queues.delete(this.#stream)
    for (const { resolve } of waits) resolve()
  }
}

const isFull = (stream: Stream): boolean => stream.writableNeedsDrain && stream.status === 'open'

const nextDrainOrClose = (stream: Stream): Promise<void> =>
  new Promise(resolve => {
    const events = ['drain', 'close'] as const
    const end = () => {
      for (const event of events) stream.removeEventListener(event, end)
      resolve()
    }
    for (const event of events) stream.addEventListener(event, end)
  })
