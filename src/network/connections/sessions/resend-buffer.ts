// Keeps a session's messages until they are acknowledged, and makes senders wait while too many of them are not.

import { FifoQueue } from '../../../engine/core/fifo-queue.ts'
import { withResolvers } from '../../transport/libp2p/promise-with-resolvers-polyfill.ts'

/** A sender waits until no more than this is unacknowledged, counting up to its own message. */
export const sendWindowBytes = 1_048_576
/** Consecutive messages share one promise, up to this many bytes. */
const bytesPerWait = 16_384

/** Includes a fixed charge, which bounds the number of tiny messages. */
export const sizeOf = ({ length }: Uint8Array): number => length + 64

export interface Delivery {
  /** The message is dropped rather than kept for an unreachable peer. */
  readonly isTransient?: boolean
  /** The message also goes to other peers, so its sender never waits for an unreachable one. */
  readonly isBroadcast?: boolean
}

interface BufferedMessage {
  /** Null once it has been dropped. A message that was already written keeps its sequence number. */
  bytes: Uint8Array | null
  readonly size: number
  readonly isTransient: boolean
}

/** `end` is the total size of all messages up to and including the first one that waits. */
type Wait = { readonly end: number } & ReturnType<typeof withResolvers<void>>

export class ResendBuffer {
  readonly #written = new FifoQueue<BufferedMessage>()
  #unwritten: BufferedMessage[] = []
  /** Also the sequence number of the first written message. */
  #acknowledgedCount = 0
  #addedBytes = 0
  #removedBytes = 0
  readonly #directWaits: Wait[] = []
  readonly #broadcastWaits: Wait[] = []

  get size(): number {
    return this.#addedBytes - this.#removedBytes
  }

  add(bytes: Uint8Array, isTransient: boolean): void {
    const size = sizeOf(bytes)
    this.#addedBytes += size
    this.#unwritten.push({ bytes, size, isTransient })
  }

  /** Returns a promise if the sender of the latest message should wait. */
  backpressure(isBroadcast: boolean): Promise<void> | undefined {
    if (this.size <= sendWindowBytes) return
    const waits = isBroadcast ? this.#broadcastWaits : this.#directWaits
    if (this.#addedBytes - (waits.at(-1)?.end ?? 0) >= bytesPerWait)
      waits.push({ end: this.#addedBytes, ...withResolvers<void>() })
    return waits.at(-1)!.promise
  }

  /** Gives the waiting messages their sequence numbers, and writes them to the link. */
  flush(write: (bytes: Uint8Array) => void): void {
    for (const message of this.#unwritten.splice(0)) {
      this.#written.push(message)
      write(message.bytes!)
    }
  }

  /** Returns whether this acknowledges anything new. */
  acknowledge(count: number): boolean {
    const countBefore = this.#acknowledgedCount
    for (; this.#acknowledgedCount < count && this.#written.length > 0; this.#acknowledgedCount++)
      this.#removedBytes += this.#written.shift()!.size
    this.#releaseSenders()
    return this.#acknowledgedCount > countBefore
  }

  /** Call this once the peer has said how much of the previous link it read. The rest is written again. */
  rewind(): void {
    this.#unwritten = [...this.#takeWritten(), ...this.#unwritten]
    this.#removeDropped()
  }

  /** Returns the messages that were dropped, oldest first. */
  drop(shouldDrop: (bytes: Uint8Array, isTransient: boolean) => boolean): Uint8Array[] {
    const written = this.#takeWritten()
    const dropped: Uint8Array[] = []
    for (const message of [...written, ...this.#unwritten]) {
      if (message.bytes === null || !shouldDrop(message.bytes, message.isTransient)) continue
      dropped.push(message.bytes)
      message.bytes = null
    }
    for (const message of written) this.#written.push(message)
    this.#removeDropped()
    return dropped
  }

  peerUnreachable(): void {
    this.drop((_, isTransient) => isTransient)
    for (const { resolve } of this.#broadcastWaits.splice(0)) resolve()
  }

  /** Empties the buffer, and returns the messages that the peer was owed. */
  close(): Uint8Array[] {
    this.peerUnreachable()
    this.rewind()
    return this.drop(() => true)
  }

  #takeWritten(): BufferedMessage[] {
    return Array.from({ length: this.#written.length }, () => this.#written.shift()!)
  }

  #removeDropped(): void {
    for (const { bytes, size } of this.#unwritten) if (bytes === null) this.#removedBytes += size
    this.#unwritten = this.#unwritten.filter(({ bytes }) => bytes !== null)
    this.#releaseSenders()
  }

  #releaseSenders(): void {
    for (const waits of [this.#directWaits, this.#broadcastWaits])
      while (waits.length > 0 && waits[0]!.end - this.#removedBytes <= sendWindowBytes) waits.shift()!.resolve()
  }
}
