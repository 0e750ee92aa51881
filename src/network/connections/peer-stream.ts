// A two-way stream of length-prefixed messages between two peers, with backpressure. It reads in time slices, and
// pausing it withholds flow-control credit from the sender.

import type { Connection, Stream, StreamMessageEvent } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { startInterval } from '../async/unthrottled-timers.ts'
import { LengthPrefixDecoder, lengthPrefixBytes, withLengthPrefix } from '../encoding/length-prefix-framing.ts'
import { DataChannelStream, flowControlWindowBytes } from '../libp2p/data-channel-stream.ts'
import { routeOf } from '../libp2p/dialer-transport.ts'
import { resumeStream } from '../libp2p/unpause-stream.ts'
import { sendWithBackpressure } from '../libp2p/when-writable.ts'
import { forwardedBytesMax } from '../limits/forwarding-limit.ts'
import { TimeSlice } from '../limits/time-slice.ts'
import { adapterMessageBytesMax, directRoute, type PeerRoute } from '../network-adapters/network-adapter.ts'

/**
 * The part of the write buffer for our own messages and gossip. In a large room, each of a member's eight neighbors can
 * deliver a full window that it forwards in one turn.
 */
export const messageBudgetBytes = 8 * flowControlWindowBytes
/** A peer that leaves more than this unread is disconnected. */
export const writeBufferBytesMax = messageBudgetBytes + forwardedBytesMax
/** A closing stream that is idle for this long has lost its connection. */
const closingIntervalMs = 2000
/** The next stream waits for a closing one, so a relay must not be able to stall it by trickling messages. */
const closingIntervalBytesMin = 8192
/** A few slow intervals are allowed, because they can also come from latency. */
const slowClosingIntervalsMax = 5
/** Several times as long as a room waits for a pong. */
export const tunnelSilenceMsMax = 30_000
const silenceCheckIntervalMs = 5000
/**
 * For streams that copy what they send. Allocating a buffer per message took a quarter of the time of a broadcast to
 * five peers.
 */
const reusedBuffer = new ArrayBuffer(lengthPrefixBytes + adapterMessageBytesMax)

/** The end of a stream is reported after its last message, and never from inside `send`. */
export interface PeerStreamListener {
  received(bytes: Uint8Array): void
  /** The stream is closed in both directions. */
  closed(): void
}

export class PeerStream {
  readonly route: PeerRoute
  readonly connection: Connection
  readonly #stream: Stream
  readonly #decoder = new LengthPrefixDecoder(adapterMessageBytesMax)
  readonly #listener: PeerStreamListener
  #state: 'reading' | 'paused' | 'aborted' = 'reading'
  /** End-of-stream reports that are waiting for unread messages. */
  readonly #deferredReports: (() => void)[] = []
  /** Counts both chunks and messages. */
  #receivedCount = 0
  #receivedBytes = 0
  readonly #timeSlice = new TimeSlice()
  #resolveEnded = (_isComplete: boolean) => {}
  /**
   * Resolves after the last message, with true if none was lost, which means that the remote peer closed its writing
   * side.
   */
  readonly ended = new Promise<boolean>(resolve => (this.#resolveEnded = resolve))
  isRemoteEnded = false

  constructor(stream: Stream, connection: Connection, listener: PeerStreamListener) {
    this.route = routeOf(connection.remoteAddr)
    this.#stream = stream
    this.connection = connection
    this.#listener = listener
    stream.addEventListener('remoteCloseWrite', () =>
      this.#report(() => this.#handleRemoteEnd(this.#state !== 'aborted')),
    )
    stream.addEventListener('close', () => this.#report(() => this.#handleRemoteEnd(false), listener.closed))
    stream.addEventListener('message', ({ data }: StreamMessageEvent) => this.#receive(data))
    if (stream instanceof DataChannelStream) stream.receiveDirectly(bytes => this.#receive(bytes))
    if (this.route !== directRoute) this.#abortWhenSilent()
  }

  get isOpen(): boolean {
    return this.#stream.status === 'open'
  }

  send(bytes: Uint8Array): Promise<void> | undefined {
    if (this.#stream.writeBufferLength > writeBufferBytesMax)
      return void this.abort(`${this.connection.remotePeer} does not read: ${writeBufferBytesMax} bytes are unsent`)
    const buffer = this.#stream instanceof DataChannelStream ? reusedBuffer : undefined
    return sendWithBackpressure(this.#stream, withLengthPrefix(bytes, buffer))
  }

  /** Delivers nothing until `resumed` resolves. The remote peer can keep sending only until its window is full. */
  async pauseUntil(resumed: () => Promise<void>): Promise<void> {
    if (this.#state !== 'reading') return
    this.#state = 'paused'
    await Promise.resolve() // Yamux forgets a pause that starts while it is resuming.
    if (this.#stream.readStatus === 'readable') this.#stream.pause()
    await resumed()
    if (this.#state === 'paused') this.#state = 'reading'
    this.#deliverMessages()
    if (this.#state === 'reading') resumeStream(this.#stream)
    this.#report()
  }

  /** Closes the writing side and reads the rest. Aborts the stream if the rest arrives too slowly. */
  closeGracefully(): void {
    this.#stream.close().catch(() => {}) // It is already closed.
    let [countBefore, bytesBefore, slowIntervalCount] = [this.#receivedCount, this.#receivedBytes, 0]
    const stop = startInterval(closingIntervalMs, () => {
      if (this.isRemoteEnded) return stop()
      const isIdle = this.#receivedCount === countBefore
      const isSlow = this.#receivedBytes - bytesBefore < closingIntervalBytesMin
      countBefore = this.#receivedCount
      bytesBefore = this.#receivedBytes
      if (this.#state === 'paused') return
      if (isSlow) slowIntervalCount++
      if (!isIdle && slowIntervalCount < slowClosingIntervalsMax) return
      stop()
      this.abort('stalled since the peer migrated to another stream')
    })
  }

  /** The connection has no other stream, so this closes both. */
  closeConnection(): void {
    this.connection.close().catch(error => this.abort(error.message))
  }

  /** Unread messages are lost. */
  abort(reason: string): void {
    this.#state = 'aborted'
    this.connection.abort(new Error(reason))
    this.#report()
  }

  /** Lost data is normally noticed when later data fails to decrypt. If a whole window is lost, no later data comes. */
  #abortWhenSilent(): void {
    let [countBefore, silentMs] = [0, 0]
    const stop = startInterval(silenceCheckIntervalMs, () => {
      const isSilent = this.#receivedCount === countBefore && this.#state === 'reading'
      countBefore = this.#receivedCount
      silentMs = isSilent ? silentMs + silenceCheckIntervalMs : 0
      if (silentMs >= tunnelSilenceMsMax) this.abort(`nothing has arrived for ${tunnelSilenceMsMax} ms`)
    })
    void this.ended.then(stop)
  }

  /** Returns whether the bytes complete a message. */
  #receive(bytes: Uint8Array | Uint8ArrayList): boolean {
    const countBefore = ++this.#receivedCount
    this.#receivedBytes += bytes.byteLength
    this.#decoder.append(bytes)
    this.#deliverMessages()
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

  #report(...reports: (() => void)[]): void {
    this.#deferredReports.push(...reports)
    queueMicrotask(() => {
      if (this.#state !== 'paused') for (const report of this.#deferredReports.splice(0)) report()
    })
  }

  #handleRemoteEnd(isComplete: boolean): void {
    this.isRemoteEnded = true
    this.#resolveEnded(isComplete)
  }
}
