// The stream muxer for direct connections. A data channel is already encrypted, ordered and reliable, so this does less
// than yamux: a stream's first frame names its protocol, and window updates are sent four times per window rather than
// after every frame.

import type { CreateStreamOptions, StreamMuxerFactory } from '@libp2p/interface'
import { AbstractStreamMuxer } from '@libp2p/utils'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { concatBytes, utf8Decode } from '../../../engine/core/bytes.ts'
import { nextTask } from '../../base/async/sleep.ts'
import { TokenBucket } from '../../base/limits/rate-limiter.ts'
import { bufferedBytesHighWaterMark, type Port, portMessageBytesMax } from '../message-ports/message-port.ts'
import type { DataChannelMultiaddrConnection } from './data-channel-multiaddr-connection.ts'
import { DataChannelStream, flowControlWindowBytes } from './data-channel-stream.ts'
import {
  frameHeaderBytes,
  type MuxerFrame,
  type MuxerFrameHeader,
  type MuxerFrameKind,
  readFrame,
  writeFrameHeader,
} from './muxer-frames.ts'

const protocol = '/tabswarm/direct/1.0.0'
/** The send buffer is flushed at the end of the turn, or at this size so that transmission overlaps a long turn. */
const flushThresholdBytes = 16_384
/** How many streams a peer may open over a connection's lifetime. An honest peer opens one. */
export const acceptedStreamsMax = 4
/**
 * Limits frames that complete no message, which the room's budget never sees. A gigabyte takes 16,000 of them, plus
 * 4,000 window updates.
 */
export const uncountedFrameRate = { perSecond: 10_000, capacity: 50_000 } as const
/**
 * Above this rate, all messages of a task share one frame. A receiver that has paused the stream cannot tell that a
 * frame completes a message, and would disconnect a loop that awaits 100,000 sends one by one.
 */
const immediateFlushRate = { perSecond: 2500, capacity: 5000 } as const
/** The port holds more only if the peer acknowledges data that it has not read. Chromium throws at 16 MB. */
export const portBufferedBytesMax = 8 * flowControlWindowBytes

export const dataChannelMuxer = (connection: DataChannelMultiaddrConnection): StreamMuxerFactory => ({
  protocol,
  createStreamMuxer: () => new DataChannelMuxer(connection),
})

class DataChannelMuxer extends AbstractStreamMuxer<DataChannelStream> {
  readonly #port: Port
  readonly #streamsByNumber = new Map<number, DataChannelStream>()
  readonly #uncountedFrameRate = new TokenBucket({ ...uncountedFrameRate, nowMs: performance.now() })
  #acceptedCount = 0
  /** The dialing side uses even numbers, and the other side odd ones. */
  #nextStreamNumber: number
  /** The start of a frame whose end has not arrived yet. */
  #incompleteFrame: Uint8Array = new Uint8Array(0)
  /** Frames written in one turn share a message, because each message costs a handoff to another thread. */
  readonly #sendBuffer = new Uint8Array(portMessageBytesMax)
  readonly #sendBufferView = new DataView(this.#sendBuffer.buffer)
  #sendBufferBytes = 0
  /** The last frame in the send buffer. More data for the same stream extends it. */
  #lastFrame: (MuxerFrameHeader & { readonly at: number }) | null = null
  readonly #immediateFlushRate = new TokenBucket({ ...immediateFlushRate, nowMs: performance.now() })
  /** Cached at the last write, because reading a data channel's state takes as long as sending a small message. */
  #isPortWritable = true

  constructor(connection: DataChannelMultiaddrConnection) {
    super(connection, { protocol, name: 'direct' })
    this.#port = connection.port
    this.#nextStreamNumber = connection.direction === 'outbound' ? 0 : 1
    this.#port.listen({
      message: bytes => {
        try {
          this.onData(bytes)
        } catch (error) {
          connection.abort(error as Error)
        }
      },
      drained: () => {
        this.#isPortWritable = true
        for (const stream of this.streams) stream.onMuxerDrain()
      },
      closed: () => connection.onTransportClosed(),
    })
  }

  onCreateStream({ protocol = '' }: CreateStreamOptions): DataChannelStream {
    const stream = this.#createDataChannelStream(this.#nextStreamNumber, 'outbound', protocol)
    this.#nextStreamNumber += 2
    stream.sendOpen()
    return stream
  }

  onData(arrived: Uint8Array): void {
    const bytes = this.#incompleteFrame.length > 0 ? concatBytes(this.#incompleteFrame, arrived) : arrived
    let at = 0
    for (let frame = readFrame(bytes, at); frame !== null; frame = readFrame(bytes, at)) {
      at += frame.length
      this.#handleFrame(frame)
    }
    this.#incompleteFrame = bytes.subarray(at)
    if (at === 0) this.#countFrame() // Each fragment causes the earlier ones to be copied.
  }

  override async close(options?: { signal?: AbortSignal }): Promise<void> {
    await super.close(options)
    this.#flush()
  }

  #handleFrame(frame: MuxerFrame): void {
    if (frame.kind === 'windowUpdate' && this.#port.bufferedBytes > portBufferedBytesMax)
      throw new MalformedError('frame.byteCount: more bytes acknowledged than have left')
    const stream = this.#streamsByNumber.get(frame.stream)
    if (stream === undefined && frame.kind === 'open') this.#acceptStream(frame)
    else if (!stream?.handleFrame(frame)) this.#countFrame() // We may have closed the stream while this frame was in transit.
  }

  #countFrame(): void {
    if (!this.#uncountedFrameRate.take(1, performance.now()))
      throw new MalformedError(`frame: more than ${uncountedFrameRate.perSecond} a second complete no message`)
  }

  #acceptStream({ stream: number, body }: MuxerFrame): void {
    if (this.status !== 'open') return // The port stays open until its data has been sent.
    if (number % 2 === this.#nextStreamNumber % 2)
      throw new MalformedError(`frame.stream: ${number} must be opened by this side`)
    if (++this.#acceptedCount > acceptedStreamsMax)
      throw new MalformedError(`frame.stream: ${acceptedStreamsMax} were opened`)
    const protocol = utf8Decode(body)
    // Libp2p would start a negotiation, and answer any number of proposals.
    if (protocol === '') throw new MalformedError('frame.body: expected a protocol, got nothing')
    this.onRemoteStream(this.#createDataChannelStream(number, 'inbound', protocol))
  }

  #createDataChannelStream(number: number, direction: 'inbound' | 'outbound', protocol: string): DataChannelStream {
    const { log } = this
    const stream = new DataChannelStream({
      number,
      direction,
      protocol,
      log,
      sendFrame: (kind, byteCount, body) => this.#writeFrame(number, kind, byteCount, body),
    })
    this.#streamsByNumber.set(number, stream)
    stream.addEventListener('close', () => this.#streamsByNumber.delete(number))
    return stream
  }

  /** Returns whether more may be sent at once. */
  #writeFrame(stream: number, kind: MuxerFrameKind, byteCount: number, body: Uint8Array): boolean {
    if (this.#sendBufferBytes + frameHeaderBytes + body.length > portMessageBytesMax) this.#flush()
    else if (this.#sendBufferBytes === 0) this.#scheduleFlush()
    const last = this.#lastFrame
    const isContinuation = kind === 'data' && last?.kind === kind && last.stream === stream
    const at = isContinuation ? last.at : this.#sendBufferBytes
    this.#lastFrame = { at, kind, stream, byteCount: isContinuation ? last.byteCount + byteCount : byteCount }
    writeFrameHeader(this.#sendBufferView, at, this.#lastFrame)
    if (!isContinuation) this.#sendBufferBytes += frameHeaderBytes
    this.#sendBuffer.set(body, this.#sendBufferBytes)
    this.#sendBufferBytes += body.length
    if (this.#sendBufferBytes >= flushThresholdBytes) this.#flush()
    return this.#isPortWritable
  }

  #scheduleFlush(): void {
    const isImmediate = this.#immediateFlushRate.take(1, performance.now())
    void (isImmediate ? Promise.resolve() : nextTask()).then(this.#flush)
  }

  readonly #flush = (): void => {
    if (this.#sendBufferBytes === 0) return
    this.#port.send(this.#sendBuffer.subarray(0, this.#sendBufferBytes))
    this.#isPortWritable = this.#port.bufferedBytes < bufferedBytesHighWaterMark
    this.#sendBufferBytes = 0
    this.#lastFrame = null
  }
}
