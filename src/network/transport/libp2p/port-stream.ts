// The stream of the port muxer, with flow control. Small messages bypass libp2p's queues, where they would spend
// more time than in transit.

import type { Logger } from '@libp2p/interface'
import { AbstractStream, type SendResult } from '@libp2p/utils'
import type { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { compactBuffer, messagesPerCompaction } from './internals/buffer-compaction.ts'
import type { MuxerFrame, MuxerFrameKind } from './muxer-frames.ts'

export interface PortStreamOptions {
  readonly direction: 'inbound' | 'outbound'
  readonly protocol: string
  readonly log: Logger
  readonly windowBytes: number
  readonly frameBodyBytesMax: number
  /** Copies and writes a frame. Returns whether more may be sent at once. */
  readonly sendFrame: (kind: MuxerFrameKind, byteCount: number, body: Uint8Array) => boolean
}

export class PortStream extends AbstractStream {
  readonly #sendFrame: PortStreamOptions['sendFrame']
  readonly #windowBytes: number
  /** An update after every message would double the number of messages. */
  readonly #windowUpdateBytesMin: number
  readonly #frameBodyBytesMax: number
  #sendWindowBytes: number
  /** Received bytes that no window update has acknowledged yet. */
  #unacknowledgedBytes = 0
  #queuedFrameCount = 0
  #directReceiver: ((bytes: Uint8Array) => boolean) | null = null

  constructor({ sendFrame, windowBytes, frameBodyBytesMax, ...init }: PortStreamOptions) {
    super({
      ...init,
      id: '0',
      inactivityTimeout: Number.POSITIVE_INFINITY,
      maxMessageSize: frameBodyBytesMax,
    })
    this.#sendFrame = sendFrame
    this.#windowBytes = windowBytes
    this.#windowUpdateBytesMin = windowBytes / 4
    this.#frameBodyBytesMax = frameBodyBytesMax
    this.#sendWindowBytes = windowBytes
  }

  /**
   * Sets a receiver that is called directly while the read queue is empty, because a browser event costs more than a
   * small message. The receiver returns whether the bytes completed a message.
   */
  receiveDirectly(receiver: (bytes: Uint8Array) => boolean): void {
    this.#directReceiver = receiver
  }

  /** Returns whether the frame has completed a message. */
  handleFrame({ kind, body, byteCount }: MuxerFrame): boolean {
    if (kind === 'data') return this.#handleData(body)
    if (kind === 'windowUpdate') this.#extendSendWindow(byteCount)
    else if (kind === 'closeWrite') this.onRemoteCloseWrite()
    else if (kind === 'reset') this.onRemoteReset()
    return false
  }

  /** The bytes are copied. */
  override send(bytes: Uint8Array | Uint8ArrayList): boolean {
    const isFree = this.writeStatus === 'writable' && !this.writableNeedsDrain && this.writeBufferLength === 0
    const isSmall = bytes.byteLength > 0 && bytes.byteLength <= Math.min(this.#frameBodyBytesMax, this.#sendWindowBytes)
    if (!isFree || !isSmall) return super.send(bytes.slice())
    this.writableNeedsDrain = !this.#sendDataFrame(bytes.subarray())
    return !this.writableNeedsDrain
  }

  sendData(bytes: Uint8ArrayList): SendResult {
    const sentBytes = Math.min(bytes.byteLength, this.#sendWindowBytes)
    if (sentBytes === 0) return { sentBytes, canSendMore: false }
    return { sentBytes, canSendMore: this.#sendDataFrame(bytes.subarray(0, sentBytes)) }
  }

  async sendCloseWrite(): Promise<void> {
    this.#sendFrame('closeWrite', 0, noBytes)
  }

  /** Needs no frame, because the remote side stops writing once this stream has closed. */
  async sendCloseRead(): Promise<void> {}

  sendReset(): void {
    this.#sendFrame('reset', 0, noBytes)
  }

  /** A paused stream acknowledges nothing, so the remote side stops when its window is full. */
  sendPause(): void {}

  sendResume(): void {
    this.#sendWindowUpdate()
  }

  #sendDataFrame(bytes: Uint8Array): boolean {
    this.#sendWindowBytes -= bytes.length
    const canSendMore = this.#sendFrame('data', bytes.length, bytes)
    return canSendMore && this.#sendWindowBytes > 0
  }

  #handleData(body: Uint8Array): boolean {
    this.#unacknowledgedBytes += body.length
    if (this.#unacknowledgedBytes > this.#windowBytes)
      throw new MalformedError(`frame.body: more than the ${this.#windowBytes} bytes of the window`)
    const isFree = this.readStatus === 'readable' && this.readBufferLength === 0
    let hasCompletedMessage = false
    if (isFree && this.#directReceiver !== null) hasCompletedMessage = this.#directReceiver(body)
    else this.#queue(body)
    if (this.#unacknowledgedBytes >= this.#windowUpdateBytesMin && this.readStatus !== 'paused')
      this.#sendWindowUpdate()
    return hasCompletedMessage
  }

  /** Copies the body, because a one-byte view could retain the whole 64 kB message. */
  #queue(body: Uint8Array): void {
    this.onData(body.slice())
    if (++this.#queuedFrameCount % messagesPerCompaction === 0) compactBuffer(this, 'readBuffer')
  }

  #sendWindowUpdate(): void {
    const byteCount = this.#unacknowledgedBytes
    this.#unacknowledgedBytes = 0
    if (byteCount > 0) this.#sendFrame('windowUpdate', byteCount, noBytes)
  }

  #extendSendWindow(bytes: number): void {
    this.#sendWindowBytes += bytes
    if (this.#sendWindowBytes > this.#windowBytes)
      throw new MalformedError('frame.byteCount: more bytes acknowledged than sent')
    // Sending after every tiny update would fragment the write buffer. A peer that is reading returns more than this.
    if (this.#sendWindowBytes >= this.#windowUpdateBytesMin) this.safeDispatchEvent('drain')
  }
}

const noBytes = new Uint8Array(0)
