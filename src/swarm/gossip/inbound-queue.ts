// The bytes of a neighbour that gossipsub has not read yet. It takes this for a stream: from one of libp2p, it would move them at
// once to a queue of its own, which has no limit.

import { nextTask } from '../async/sleep.ts'
import { arrayOverheadBytes } from '../limits/memory-budget.ts'

/** A page does other work after so much of a backlog. Measured: decoding a megabyte of small entries takes 70 ms. */
const bytesPerTaskMax = 524_288

export class InboundQueue {
  readonly #count: (bytes: number) => void
  readonly #chunks: Uint8Array[] = []
  #wake = () => {}
  #hasReaderFailed = false

  /** `count` is called with the memory that a chunk takes, and with its negative when the chunk is read. */
  constructor(count: (bytes: number) => void) {
    this.#count = count
  }

  push(chunk: Uint8Array): void {
    if (this.#hasReaderFailed || chunk.length === 0) return
    this.#count(chunk.length + arrayOverheadBytes)
    this.#chunks.push(chunk)
    this.#wake()
  }

  /**
   * What has arrived is still read: it can be the last broadcast of a member that leaves. The stream does not end, or gossipsub
   * would take an incomplete RPC for an error, and remove a neighbour that has reconnected since.
   */
  async close(): Promise<void> {}

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        for (let readBytes = 0; this.#chunks.length > 0 && readBytes < bytesPerTaskMax; ) {
          readBytes += this.#chunks[0]!.length
          yield this.#take()
        }
        await (this.#chunks.length > 0 ? nextTask() : new Promise<void>(resolve => (this.#wake = resolve)))
      }
    } finally {
      this.#hasReaderFailed = true
      while (this.#chunks.length > 0) this.#take()
    }
  }

  #take(): Uint8Array {
    const chunk = this.#chunks.shift()!
    this.#count(-chunk.length - arrayOverheadBytes)
    return chunk
  }
}
