// Byte streams between two members, exposed as web streams, with credit-based flow control.

import { ByteWriter } from '../../engine/core/byte-reader-writer.ts'
import { uint } from '../../engine/core/schema.ts'
import { raceWithSignal } from '../base/async/deadline.ts'
import { randomInteger } from '../base/identity/random-id.ts'
import { arrayOverheadBytes } from '../base/limits/array-overhead.ts'
import type { Account } from '../base/limits/budget.ts'
import { type RoomMessage, reasonBytesMax, streamChunkBytesMax, truncateText } from './messages.ts'

/** The flow control window, on which both sides must agree. It is the bandwidth-delay product of 30 MB/s and 30 ms. */
export const streamCreditBytes = 1_048_576

/** The memory that an empty stream occupies, measured in Chromium. */
const streamOverheadBytes = 2000

/** Thrown when a stream cannot be opened, is canceled by the other side or loses its connection. */
export class StreamError extends Error {
  override readonly name = 'StreamError'
}

/** Options for `room.stream`. */
export interface StreamOptions {
  /** A label for the receiver, such as a file name. It is truncated to 64 bytes. */
  readonly name: string
  /** The size in bytes, if known, so that the receiver can show progress. */
  readonly size?: number
}

/** A stream that another member has opened. The sender pauses whenever you stop reading. */
export interface IncomingStream {
  /** The label that the sender chose. */
  readonly name: string
  /** The size that the sender announced, if any. It is not enforced. */
  readonly size: number | null
  readonly readable: ReadableStream<Uint8Array>
}

export interface ByteStreamsOptions {
  readonly send: (message: RoomMessage) => Promise<void> | undefined
  readonly account: Account
  readonly opened: (stream: IncomingStream) => void
  readonly concurrentStreamsMax: number
}

interface OutgoingStreamState {
  creditBytes: number
  wake: (() => void) | null
  /** Set while `close()` waits for the receiver to confirm that everything has arrived. */
  finished?: () => void
  readonly failed: AbortSignal
  fail(reason: string): void
}

/** The receiving end of a stream. What it buffers is charged to the sender's account until it is read, even after a disconnection. */
class StreamReceiver {
  readonly readable: ReadableStream<Uint8Array>
  readonly #name: string
  readonly #account: Account
  readonly #grantCredit: (bytes: number) => void
  #controller!: ReadableStreamDefaultController<Uint8Array>
  #chunks: Uint8Array[] = []
  #retainedBytes = 0
  /** What the sender may still send, and what has been read since the last grant. */
  #creditBytes = streamCreditBytes
  #readBytes = 0
  #isReaderWaiting = false
  #isFinished = false

  constructor(
    name: string,
    account: Account,
    grantCredit: (bytes: number) => void,
    cancelled: (reason: string) => void,
  ) {
    this.#name = name
    this.#account = account
    this.#grantCredit = grantCredit
    this.readable = new ReadableStream<Uint8Array>(
      {
        start: controller => void (this.#controller = controller),
        pull: () => {
          this.#isReaderWaiting = true
          this.#deliver()
        },
        cancel: reason => {
          this.#dropChunks()
          if (!this.#isFinished) cancelled(reasonText(reason))
        },
      },
      { highWaterMark: 0 },
    )
  }

  /** Returns why the chunk was refused, or null. */
  push(chunk: Uint8Array): string | null {
    if (chunk.length > this.#creditBytes || chunk.length === 0) return 'the sender exceeded its credit'
    const occupiedBytes = chunk.length + (this.#chunks.length === 0 ? streamOverheadBytes : arrayOverheadBytes)
    if (!this.#account.retain(occupiedBytes)) return 'too much is unread'
    this.#retainedBytes += occupiedBytes
    this.#creditBytes -= chunk.length
    this.#chunks.push(chunk)
    this.#deliver()
    return null
  }

  finish(): void {
    this.#isFinished = true
    if (this.#chunks.length === 0) this.#controller.close()
  }

  fail(reason: string): void {
    this.#dropChunks()
    this.#controller.error(new StreamError(`${this.#name}: ${reason}`))
  }

  /** Hands over all chunks at once, because reading a million one-byte chunks would block the page. */
  #deliver(): void {
    if (!this.#isReaderWaiting || this.#chunks.length === 0) return
    this.#isReaderWaiting = false
    const received = new ByteWriter()
    for (const chunk of this.#chunks) received.rawBytes(chunk)
    this.#dropChunks()
    this.#readBytes += received.length
    this.#controller.enqueue(received.finish())
    if (this.#isFinished) return this.#controller.close()
    if (this.#readBytes < streamCreditBytes / 2) return
    this.#creditBytes += this.#readBytes
    this.#grantCredit(this.#readBytes)
    this.#readBytes = 0
  }

  #dropChunks(): void {
    this.#account.release(this.#retainedBytes)
    this.#retainedBytes = 0
    this.#chunks = []
  }
}

export class ByteStreams {
  readonly #options: ByteStreamsOptions
  readonly #outgoing = new Map<number, OutgoingStreamState>()
  /** Unfinished streams only. */
  readonly #incoming = new Map<number, StreamReceiver>()
  /** Starts at random, because credits and resets from an earlier session on this connection can still arrive. */
  #nextStream = randomInteger(32)

  constructor(options: ByteStreamsOptions) {
    this.#options = options
  }

  get isIdle(): boolean {
    return this.#outgoing.size + this.#incoming.size === 0
  }

  open({ name, size }: StreamOptions): WritableStream<Uint8Array> {
    const { send, concurrentStreamsMax } = this.#options
    if (this.#outgoing.size >= concurrentStreamsMax)
      throw new StreamError(`${concurrentStreamsMax} streams are open to this peer`)
    uint.check(size ?? 0, 'size')
    const stream = this.#nextStream++
    const failure = new AbortController()
    const outgoing: OutgoingStreamState = {
      creditBytes: streamCreditBytes,
      wake: null,
      failed: failure.signal,
      fail() {},
    }
    this.#outgoing.set(stream, outgoing)
    const writable = new WritableStream<Uint8Array>({
      start: controller => {
        outgoing.fail = reason => {
          failure.abort(new StreamError(`${name}: ${reason}`))
          controller.error(failure.signal.reason)
        }
        // The sink's own `abort` is called only after the current write, which may never settle.
        controller.signal.addEventListener('abort', () => {
          this.#reset(this.#outgoing, stream, true, reasonText(controller.signal.reason))
          failure.abort(controller.signal.reason)
        })
      },
      write: bytes => this.#write(stream, outgoing, bytes),
      close: () => {
        const finished = new Promise<void>(resolve => (outgoing.finished = resolve))
        send({ type: 'finish', stream })
        return raceWithSignal(outgoing.failed, finished)
      },
    })
    send({ type: 'open', stream, name, size: size ?? null })
    return writable
  }

  receive(message: RoomMessage): void {
    if (message.type === 'open') return this.#handleOpen(message)
    if (message.type === 'chunk') return this.#handleChunk(message)
    if (message.type === 'finish') return this.#handleFinish(message)
    if (message.type === 'reset') return this.#handleReset(message)
    if (message.type !== 'credit' && message.type !== 'finished') return
    const outgoing = this.#outgoing.get(message.stream)
    if (outgoing === undefined) return // We aborted the stream while this was in transit.
    if (message.type === 'credit') {
      outgoing.creditBytes += message.bytes
      outgoing.wake?.()
    } else if (outgoing.finished !== undefined) {
      this.#outgoing.delete(message.stream)
      outgoing.finished()
    }
  }

  /** Streams that have arrived completely can still be read. */
  close(reason: string): void {
    for (const { fail } of this.#outgoing.values()) fail(reason)
    for (const incoming of this.#incoming.values()) incoming.fail(reason)
    this.#outgoing.clear()
    this.#incoming.clear()
  }

  async #write(stream: number, outgoing: OutgoingStreamState, bytes: Uint8Array): Promise<void> {
    if (!(bytes instanceof Uint8Array)) {
      const error = new TypeError('chunk: expected a Uint8Array')
      this.#reset(this.#outgoing, stream, true, error.message)
      throw error
    }
    for (let at = 0; at < bytes.length; ) {
      while (outgoing.creditBytes === 0)
        await raceWithSignal(outgoing.failed, new Promise<void>(resolve => (outgoing.wake = resolve)))
      outgoing.failed.throwIfAborted()
      const chunk = bytes.subarray(at, at + Math.min(streamChunkBytesMax, outgoing.creditBytes))
      outgoing.creditBytes -= chunk.length
      at += chunk.length
      await raceWithSignal(
        outgoing.failed,
        Promise.resolve(this.#options.send({ type: 'chunk', stream, bytes: chunk })),
      )
    }
  }

  #handleOpen({ stream, name, size }: Extract<RoomMessage, { type: 'open' }>): void {
    const { send, account, opened, concurrentStreamsMax } = this.#options
    if (this.#incoming.has(stream) || this.#incoming.size >= concurrentStreamsMax)
      return void send({ type: 'reset', stream, isSender: false, reason: 'too many streams' })
    const incoming = new StreamReceiver(
      name,
      account,
      bytes => void send({ type: 'credit', stream, bytes }),
      reason => this.#reset(this.#incoming, stream, false, reason),
    )
    this.#incoming.set(stream, incoming)
    opened({ name, size, readable: incoming.readable })
  }

  #handleChunk({ stream, bytes }: Extract<RoomMessage, { type: 'chunk' }>): void {
    const incoming = this.#incoming.get(stream)
    if (incoming === undefined) return // It was reset while the chunk was in transit.
    const refusal = incoming.push(bytes)
    if (refusal === null) return
    incoming.fail(refusal)
    this.#reset(this.#incoming, stream, false, refusal)
  }

  #handleFinish({ stream }: Extract<RoomMessage, { type: 'finish' }>): void {
    const incoming = this.#incoming.get(stream)
    if (incoming === undefined)
      return void this.#options.send({ type: 'reset', stream, isSender: false, reason: 'the stream was dropped' })
    this.#incoming.delete(stream)
    void this.#options.send({ type: 'finished', stream })
    incoming.finish()
  }

  #handleReset({ stream, isSender, reason }: Extract<RoomMessage, { type: 'reset' }>): void {
    if (isSender) {
      const incoming = this.#incoming.get(stream)
      this.#incoming.delete(stream)
      incoming?.fail(reason)
    } else {
      const outgoing = this.#outgoing.get(stream)
      this.#outgoing.delete(stream)
      outgoing?.fail(reason)
    }
  }

  #reset(streams: Map<number, unknown>, stream: number, isSender: boolean, reason: string): void {
    if (!streams.delete(stream)) return
    this.#options.send({ type: 'reset', stream, isSender, reason: truncateText(reason, reasonBytesMax) })
  }
}

const reasonText = (reason: unknown): string =>
  reason instanceof Error ? reason.message : String(reason ?? 'cancelled')
