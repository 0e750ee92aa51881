// A two-way stream of length-prefixed messages between two peers, with backpressure. It reads in time slices, and
// pausing it withholds flow-control credit from the sender.

import type { Connection, Stream, StreamMessageEvent } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { toError } from '../../engine/core/to-error.ts'
import { LengthPrefixDecoder, lengthPrefixBytes, withLengthPrefix } from '../base/encoding/length-prefix-framing.ts'
import { TimeSlice } from '../base/limits/time-slice.ts'
import { unsentBytesMax } from '../base/limits/unsent-bytes.ts'
import { routeOf } from '../transport/libp2p/dialer-transport.ts'
import { PortStream } from '../transport/libp2p/port-stream.ts'
import { resumeStream } from '../transport/libp2p/unpause-stream.ts'
import { sendWithBackpressure } from '../transport/libp2p/when-writable.ts'
import { adapterMessageBytesMax, type PeerRoute } from '../transport/network-adapter.ts'

/**
 * For streams that copy what they send. Allocating a buffer per message took a quarter of the time of a broadcast to
 * five peers.
 */
const reusedBuffer = new ArrayBuffer(lengthPrefixBytes + adapterMessageBytesMax)

/** The end of a stream is reported after its last message, and never from inside `send`. */
export interface PeerStreamListener {
  received(bytes: Uint8Array): void
  /** Part of a message has arrived. */
  receiving(): void
  /** Nothing more will arrive. */
  closed(): void
}

export class PeerStream {
  readonly route: PeerRoute
  readonly connection: Connection
  readonly #stream: Stream
  readonly #decoder = new LengthPrefixDecoder(adapterMessageBytesMax)
  readonly #listener: PeerStreamListener
  #state: 'reading' | 'paused' | 'aborted' = 'reading'
  /** The end of the stream is waiting for unread messages. */
  #isEndPending = false
  #receivedCount = 0
  readonly #timeSlice = new TimeSlice()

  constructor(stream: Stream, connection: Connection, listener: PeerStreamListener) {
    this.route = routeOf(connection.remoteAddr)
    this.#stream = stream
    this.connection = connection
    this.#listener = listener
    for (const type of ['remoteCloseWrite', 'close'] as const)
      stream.addEventListener(type, () => {
        this.#isEndPending = true
        this.#reportEnd()
      })
    stream.addEventListener('message', ({ data }: StreamMessageEvent) => this.#receive(data))
    if (stream instanceof PortStream) stream.receiveDirectly(bytes => this.#receive(bytes))
  }

  get isOpen(): boolean {
    return this.#stream.status === 'open'
  }

  send(bytes: Uint8Array): Promise<void> | undefined {
    if (this.#stream.writeBufferLength > unsentBytesMax)
      return void this.abort(`${this.connection.remotePeer} does not read: ${unsentBytesMax} bytes are unsent`)
    const buffer = this.#stream instanceof PortStream ? reusedBuffer : undefined
    return sendWithBackpressure(this.#stream, withLengthPrefix(bytes, buffer))
  }

  /** Delivers nothing until `resumed` resolves. The remote peer can keep sending only until its window is full. */
  async pauseUntil(resumed: () => Promise<void>): Promise<void> {
    if (this.#state !== 'reading') return
    this.#state = 'paused'
    await Promise.resolve() // A stream that is resuming would return its window even though it has been paused again.
    if (this.#stream.readStatus === 'readable') this.#stream.pause()
    await resumed()
    if (this.#state === 'paused') this.#state = 'reading'
    this.#deliverMessages()
    if (this.#state === 'reading') resumeStream(this.#stream)
    this.#reportEnd()
  }

  /** The connection has no other stream, so this closes both. */
  closeConnection(): void {
    this.connection.close().catch(error => this.abort(toError(error).message))
  }

  /** Unread messages are lost. */
  abort(reason: string): void {
    this.#state = 'aborted'
    this.connection.abort(new Error(reason))
    this.#reportEnd()
  }

  /** Returns whether the bytes complete a message. */
  #receive(bytes: Uint8Array | Uint8ArrayList): boolean {
    const countBefore = this.#receivedCount
    this.#decoder.append(bytes)
    this.#deliverMessages()
    if (this.#receivedCount === countBefore) this.#listener.receiving()
    return this.#receivedCount > countBefore
  }

  #deliverMessages(): void {
    try {
      while (this.#state === 'reading') {
        const message = this.#decoder.take()
        if (message === null) return
        this.#receivedCount++
        const startMs = performance.now()
        this.#listener.received(message)
        this.#timeSlice.spend(performance.now() - startMs)
        const { pause } = this.#timeSlice
        if (pause !== null) void this.pauseUntil(() => pause)
      }
    } catch (error) {
      this.abort((error as Error).message)
    }
  }

  #reportEnd(): void {
    queueMicrotask(() => {
      if (!this.#isEndPending || this.#state === 'paused') return
      this.#isEndPending = false
      this.#listener.closed()
    })
  }
}
