// One client in one room. Forwards its messages to other members, and delivers theirs through a fair queue.

import { setImmediate } from 'node:timers/promises'
import type { Connection, Stream, StreamMessageEvent } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { type PeerId, peerId } from '../engine/core/ids.ts'
import { LengthPrefixDecoder, withLengthPrefix } from '../network/encoding/length-prefix-framing.ts'
import { decodeOrNull, encodeWithSchema } from '../network/encoding/schema-codec.ts'
import { resumeStream } from '../network/libp2p/unpause-stream.ts'
import { whenWritable } from '../network/libp2p/when-writable.ts'
import { TokenBucket } from '../network/limits/rate-limiter.ts'
import { pieceBytesMax } from '../network/message-ports/message-port.ts'
import { roomMembersMax } from '../network/network-adapters/network-adapter.ts'
import {
  type RelayServerMessage,
  relayClientMessage,
  relayMessageBytesMax,
  relayServerMessage,
  roomFullError,
} from '../network/network-adapters/relay-protocol.ts'
import { networkOf } from './client-address.ts'
import { FairQueue, type Sender } from './fair-queue.ts'
import type { RelayLimits } from './limits.ts'
import type { Metrics } from './metrics.ts'
import { clientOf, pageClosedError } from './relay-node.ts'
import type { RoomMember, RoomRegistry } from './room-registry.ts'

export interface ClientSessionOptions {
  readonly stream: Stream
  readonly connection: Connection
  readonly rooms: RoomRegistry
  readonly limits: RelayLimits
  readonly metrics: Metrics
}

/** A smaller message is charged as this size, which allows about 1,500 messages per second at the default rate. */
const messageCostBytesMin = 2800
/** Small messages are sent in batches of about this size. */
const batchBytes = pieceBytesMax / 2
/** A client that has sent this much, and has heard nothing for this long, gets a pong without asking. */
const uploadPong = { bytes: 4096, intervalMs: 400 }
/** The queue's operations are linear in its senders, so a member that falls four full rooms behind is disconnected. */
export const queuedSendersMax = 4 * roomMembersMax
/** How long a refused client stays connected, so that it can read the reason. */
const refusalMs = 1000

export class ClientSession implements RoomMember {
  readonly peer: PeerId
  readonly network: string
  readonly #roomId: string
  readonly #options: ClientSessionOptions
  readonly #decoder = new LengthPrefixDecoder(relayMessageBytesMax)
  readonly #readRate: TokenBucket
  readonly #unsent: FairQueue
  #pauseTimeout: ReturnType<typeof setTimeout> | undefined
  #isSending = false
  #sentMs = 0
  #unansweredBytes = 0

  constructor(options: ClientSessionOptions) {
    this.#options = options
    const { stream, connection, rooms, limits, metrics } = options
    const { address, roomId } = clientOf(connection)
    this.peer = peerId(connection.remotePeer.toString())
    this.network = networkOf(address)
    this.#roomId = roomId
    const { bytesPerSecondMax: perSecond, byteBurstMax: capacity } = limits
    this.#readRate = new TokenBucket({ perSecond, capacity, nowMs: performance.now() })
    this.#unsent = new FairQueue(limits.queuedBytesPerMemberMax)
    // A client closes its stream only to leave. It resets a stream that it means to replace.
    stream.addEventListener('remoteCloseWrite', () => this.#depart())
    connection.addEventListener('close', ({ error }) => error === pageClosedError && this.#depart())
    // This is deferred, because the stream closes just before the connection reports why.
    stream.addEventListener('close', () => queueMicrotask(() => this.disconnect('its stream has ended')))
    // A stream that has already closed fires no event, so its member would stay in the room forever.
    const hasJoined = stream.status === 'open' && rooms.join(roomId, this)
    metrics.increment(hasJoined ? 'joins_total' : 'joins_refused_total')
    if (hasJoined) stream.addEventListener('message', this.#receive)
    else this.#refuse()
  }

  /** Disconnecting right away would discard the answer. Nothing that the client sends in the meantime is read. */
  #refuse(): void {
    if (this.#options.stream.status !== 'open') return this.disconnect('it left')
    this.send({ type: 'full' }, this)
    this.#pauseTimeout = setTimeout(() => this.disconnect(roomFullError), refusalMs)
  }

  get bufferedBytes(): number {
    const { readBufferLength, writeBufferLength } = this.#options.stream
    return readBufferLength + this.#decoder.bufferedBytes + this.#unsent.bufferedBytes + writeBufferLength
  }

  /** Never blocks, so that a slow member cannot hold up the sender or anyone else. */
  send(message: RelayServerMessage, from: Sender): void {
    const { stream, metrics } = this.#options
    if (stream.writeStatus !== 'writable') return
    if (this.#unsent.senderCount >= queuedSendersMax) return this.#disconnectSlowReader()
    const bytes = withLengthPrefix(encodeWithSchema(relayServerMessage, message))
    if (message.type !== 'message') this.#unsent.addNotice(from, bytes)
    else if (!this.#unsent.add(from, bytes)) return metrics.increment('messages_dropped_total')
    if (!this.#isSending) this.#sendQueue().catch(error => this.disconnect(error.message))
  }

  disconnect(reason: string): void {
    const { rooms, connection } = this.#options
    clearTimeout(this.#pauseTimeout)
    rooms.leave(this.#roomId, this)
    if (connection.status === 'open') connection.abort(new Error(reason))
  }

  #depart(): void {
    this.#options.rooms.leave(this.#roomId, this, 'departed')
    this.disconnect('it left')
  }

  async #sendQueue(): Promise<void> {
    const { stream, limits } = this.#options
    this.#isSending = true
    // Wait for the rest of this turn's messages. When a whole class leaves, each member then gets one write, not 60.
    await setImmediate()
    while (stream.writeStatus === 'writable' && this.#unsent.senderCount > 0) {
      const batch = new Uint8ArrayList()
      while (batch.byteLength < batchBytes && this.#unsent.senderCount > 0) batch.append(this.#unsent.take()!)
      stream.send(batch)
      this.#sentMs = performance.now()
      this.#unansweredBytes = 0
      if (!stream.writableNeedsDrain) continue
      const timeout = setTimeout(() => this.#disconnectSlowReader(), limits.slowReaderTimeoutMs)
      await whenWritable(stream)
      clearTimeout(timeout)
    }
    this.#isSending = false
  }

  #disconnectSlowReader(): void {
    this.#options.metrics.increment('slow_readers_total')
    this.disconnect('it does not read')
  }

  readonly #receive = ({ data }: StreamMessageEvent): void => {
    this.#decoder.append(data)
    this.#unansweredBytes += data.byteLength
    if (this.#unansweredBytes >= uploadPong.bytes && performance.now() - this.#sentMs >= uploadPong.intervalMs)
      this.#pong()
    if (this.#pauseTimeout === undefined) this.#read()
  }

  /** Handles buffered messages until none is left or the client exceeds its rate. */
  #read(): void {
    const { stream, metrics } = this.#options
    try {
      while (stream.status === 'open') {
        const bytes = this.#decoder.take()
        if (bytes === null) return
        this.#handle(bytes)
        const waitMs = this.#readRate.overdraw(Math.max(bytes.length, messageCostBytesMin), performance.now())
        if (waitMs > 0 && stream.status === 'open') return this.#pause(waitMs)
      }
    } catch (error) {
      metrics.increment('malformed_total')
      this.disconnect((error as Error).message)
    }
  }

  #handle(bytes: Uint8Array): void {
    const { rooms, metrics } = this.#options
    const message = decodeOrNull(relayClientMessage, bytes, 'relay')
    if (message === null) throw new Error('malformed message')
    if (message.type === 'ping') return this.#pong()
    const member = rooms.memberOf(this.#roomId, message.to)
    if (member === null || member === this) return metrics.increment('messages_dropped_total')
    metrics.increment('messages_total')
    metrics.increment('bytes_total', message.bytes.length)
    member.send({ type: 'message', from: this.peer, bytes: message.bytes }, this)
  }

  /** Any traffic shows the client that we are alive, so a busy session needs no pong. */
  #pong(): void {
    if (!this.#isSending) this.send({ type: 'pong' }, this)
  }

  /** A paused stream grants no flow-control credit, which slows the sender down without losing anything. */
  #pause(waitMs: number): void {
    const { stream, metrics } = this.#options
    metrics.increment('slowed_total')
    // Deferred, because `resume` delivers buffered data and then grants credit even if a listener paused it again.
    queueMicrotask(() => {
      if (stream.readStatus === 'readable') stream.pause()
    })
    this.#pauseTimeout = setTimeout(() => {
      this.#pauseTimeout = undefined
      this.#read()
      if (this.#pauseTimeout === undefined) resumeStream(stream)
    }, waitMs)
  }
}
