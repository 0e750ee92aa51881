// The muxer of every connection to a peer or a relay. Each of those carries one stream of a known protocol, so this does less
// than yamux: it negotiates nothing, and sends window updates four times per window rather than after every frame.

import type { StreamMuxerFactory } from '@libp2p/interface'
import { type AbstractMultiaddrConnection, AbstractStreamMuxer } from '@libp2p/utils'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import { toError } from '../../../engine/core/to-error.ts'
import { nextTask } from '../../base/async/sleep.ts'
import { TokenBucket } from '../../base/limits/rate-limiter.ts'
import {
  bufferedBytesHighWaterMark,
  type Port,
  pieceBytesMax,
  portMessageBytesMax,
} from '../message-ports/message-port.ts'
import {
  frameHeaderBytes,
  type MuxerFrame,
  type MuxerFrameHeader,
  type MuxerFrameKind,
  readFrame,
  writeFrameHeader,
} from './muxer-frames.ts'
import { PortStream } from './port-stream.ts'

const protocol = '/tabswarm/port'
/** The send buffer is flushed at the end of the turn, or at this size so that transmission overlaps a long turn. */
const flushThresholdBytes = 16_384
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
/** A port holds more windows only if the peer acknowledges data that it has not read. Chromium throws at 16 MB. */
export const bufferedWindowsMax = 8

export interface FlowControl {
  /** How many unacknowledged bytes a side may have in flight. */
  readonly windowBytes: number
  readonly messageBytesMax: number
}

/** For Noise, and for the headers around a tunnel's message. */
const headroomBytes = 256

/** By what carries the port. */
export const flowControls = {
  dataChannel: { windowBytes: 1_048_576, messageBytesMax: portMessageBytesMax },
  /** A port within one browser is never slow, so it gets full-size messages, which cost less per byte. */
  tabs: { windowBytes: 262_144, messageBytesMax: portMessageBytesMax - headroomBytes },
  relay: { windowBytes: 262_144, messageBytesMax: pieceBytesMax },
  tunnel: { windowBytes: 262_144, messageBytesMax: pieceBytesMax - headroomBytes },
} as const satisfies Record<string, FlowControl>

export interface PortMuxerOptions {
  readonly port: Port
  readonly streamProtocol: string
  readonly flowControl: FlowControl
  /** Lets the accepting side speak first, without waiting for the dialing side to open the stream. */
  readonly opensAtOnce?: boolean
}

export const portMuxer = (connection: AbstractMultiaddrConnection, options: PortMuxerOptions): StreamMuxerFactory => ({
  protocol,
  createStreamMuxer: () => new PortMuxer(connection, options),
})

class PortMuxer extends AbstractStreamMuxer<PortStream> {
  readonly #port: Port
  readonly #flowControl: FlowControl
  /** It exists from the start, so that the dialing side keeps the data that arrives before it opens the stream. */
  readonly #stream: PortStream
  #isStreamOpen = false
  readonly #uncountedFrameRate = new TokenBucket({ ...uncountedFrameRate, nowMs: performance.now() })
  /** Frames written in one turn share a message, because each message costs a handoff to another thread, or an encryption. */
  readonly #sendBuffer: Uint8Array<ArrayBuffer>
  readonly #sendBufferView: DataView
  #sendBufferBytes = 0
  /** The last frame in the send buffer. More data extends a data frame. */
  #lastFrame: (MuxerFrameHeader & { readonly at: number }) | null = null
  readonly #immediateFlushRate = new TokenBucket({ ...immediateFlushRate, nowMs: performance.now() })
  /** Cached at the last write, because reading a data channel's state takes as long as sending a small message. */
  #isPortWritable = true

  constructor(
    connection: AbstractMultiaddrConnection,
    { port, streamProtocol, flowControl, opensAtOnce = false }: PortMuxerOptions,
  ) {
    super(connection, { protocol, name: 'port' })
    this.#port = port
    this.#flowControl = flowControl
    this.#sendBuffer = new Uint8Array(flowControl.messageBytesMax)
    this.#sendBufferView = new DataView(this.#sendBuffer.buffer)
    this.#stream = new PortStream({
      direction: connection.direction,
      protocol: streamProtocol,
      log: this.log,
      windowBytes: flowControl.windowBytes,
      frameBodyBytesMax: flowControl.messageBytesMax - frameHeaderBytes,
      sendFrame: (kind, byteCount, body) => this.#writeFrame(kind, byteCount, body),
    })
    if (opensAtOnce) this.#acceptStream()
    port.listen({
      message: bytes => {
        try {
          this.onData(bytes)
        } catch (error) {
          connection.abort(toError(error))
        }
      },
      drained: () => {
        this.#isPortWritable = true
        this.#stream.onMuxerDrain()
      },
      closed: () => {
        this.#flush() // A room that is leaving closes its tunnels in the same turn as it sends its last messages.
        connection.onTransportClosed()
      },
    })
  }

  onCreateStream(): PortStream {
    if (this.#isStreamOpen || this.#stream.direction === 'inbound')
      throw new Error('a connection has one stream, which the dialing side opens')
    this.#isStreamOpen = true
    this.#writeFrame('open', 0, new Uint8Array(0))
    return this.#stream
  }

  onData(bytes: Uint8Array): void {
    let at = 0
    // A port stays open until its data has been sent, but the rest of what it receives is of no use.
    while (this.maConn.status !== 'aborted') {
      const frame = readFrame(bytes, at)
      this.#handleFrame(frame)
      at += frame.length
      if (at === bytes.length) return
    }
  }

  override async close(options?: { signal?: AbortSignal }): Promise<void> {
    await super.close(options)
    this.#flush()
  }

  #handleFrame(frame: MuxerFrame): void {
    const isInbound = this.#stream.direction === 'inbound'
    if (frame.kind === 'open' && !isInbound)
      throw new MalformedError('frame.kind: only the dialing side opens the stream')
    if (frame.kind === 'open') this.#acceptStream()
    else if (isInbound && !this.#isStreamOpen) throw new MalformedError('frame.kind: the stream is not open')
    if (frame.kind === 'windowUpdate' && this.#port.bufferedBytes > bufferedWindowsMax * this.#flowControl.windowBytes)
      throw new MalformedError('frame.byteCount: more bytes acknowledged than have left')
    // We may have closed the stream while this frame was in transit.
    const hasCompletedMessage = this.#stream.status === 'open' && this.#stream.handleFrame(frame)
    if (!hasCompletedMessage && !this.#uncountedFrameRate.take(1, performance.now()))
      throw new MalformedError(`frame: more than ${uncountedFrameRate.perSecond} a second complete no message`)
  }

  #acceptStream(): void {
    if (this.#isStreamOpen || this.status !== 'open') return
    this.#isStreamOpen = true
    this.onRemoteStream(this.#stream)
  }

  /** Returns whether more may be sent at once. */
  #writeFrame(kind: MuxerFrameKind, byteCount: number, body: Uint8Array): boolean {
    if (this.#sendBufferBytes + frameHeaderBytes + body.length > this.#sendBuffer.length) this.#flush()
    if (this.#sendBufferBytes === 0) this.#scheduleFlush()
    const last = this.#lastFrame
    const isContinuation = kind === 'data' && last?.kind === kind
    const at = isContinuation ? last.at : this.#sendBufferBytes
    this.#lastFrame = { at, kind, byteCount: isContinuation ? last.byteCount + byteCount : byteCount }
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
    const message = this.#sendBuffer.subarray(0, this.#sendBufferBytes)
    this.#sendBufferBytes = 0 // This comes first, because a port can close while it sends.
    this.#lastFrame = null
    this.#port.send(message)
    this.#isPortWritable = this.#port.bufferedBytes < bufferedBytesHighWaterMark
  }
}
