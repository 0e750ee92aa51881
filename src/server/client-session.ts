// One client in one room. Forwards its messages to other members, and delivers theirs through a fair queue. A client of
// another version stays in the room, so that the members know of it, but exchanges only greetings with the relay.

import { setImmediate } from 'node:timers/promises'
import type { Connection, Stream, StreamMessageEvent } from '@libp2p/interface'
import { Uint8ArrayList } from 'uint8arraylist'
import { type PeerId, peerId } from '../engine/core/ids.ts'
import { toError } from '../engine/core/to-error.ts'
import {
  LengthPrefixDecoder,
  lengthPrefixBytes,
  withLengthPrefix,
} from '../network/base/encoding/length-prefix-framing.ts'
import { decodeOrNull, encodeWithSchema } from '../network/base/encoding/schema-codec.ts'
import { TokenBucket } from '../network/base/limits/rate-limiter.ts'
import { decodeGreeting, encodeGreeting, type Greeting, greetingBytesMax } from '../network/base/versions/greeting.ts'
import {
  type RelayServerMessage,
  reclaimFlag,
  relayClientMessage,
  relayMessageBytesMax,
  relayServerMessage,
} from '../network/discovery/relay-protocol.ts'
import { resumeStream } from '../network/transport/libp2p/unpause-stream.ts'
import { whenWritable } from '../network/transport/libp2p/when-writable.ts'
import { pieceBytesMax } from '../network/transport/message-ports/message-port.ts'
import { roomMembersMax } from '../network/transport/network-adapter.ts'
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
  /** The relay's own ID and wire version. */
  readonly relay: Omit<Greeting, 'type'>
  readonly onIncompatible: (peer: PeerId, version: number) => void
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
  otherVersion: number | undefined
  isReclaiming = false
  #state: 'greeting' | 'joined' | 'closing' = 'greeting'
  readonly #roomId: string
  readonly #options: ClientSessionOptions
  readonly #decoder = new LengthPrefixDecoder(relayMessageBytesMax)
  readonly #readRate: TokenBucket
  #unsent: FairQueue
  #pauseTimeout: ReturnType<typeof setTimeout> | undefined
  /** Disconnects a client that does not greet, or that has been refused. */
  #closeTimeout: ReturnType<typeof setTimeout> | undefined
  #isSending = false
  #sentMs = 0
  #unansweredBytes = 0

  constructor(options: ClientSessionOptions) {
    this.#options = options
    const { stream, connection, limits } = options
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
    this.#closeTimeout = setTimeout(() => this.disconnect('it sent no greeting'), limits.joinTimeoutMs)
    // A stream that has already closed fires no event.
    if (stream.status === 'open') stream.addEventListener('message', this.#receive)
    else this.disconnect('it left')
  }

  #join({ version }: Greeting): void {
    const { rooms, metrics, relay, onIncompatible } = this.#options
    clearTimeout(this.#closeTimeout)
    this.#greet()
    if (version !== relay.version) {
      this.otherVersion = version
      metrics.increment('joins_incompatible_total')
      onIncompatible(this.peer, version)
    }
    this.#state = 'joined'
    if (!rooms.join(this.#roomId, this)) {
      metrics.increment('joins_refused_total')
      this.#refuse({ type: 'full' })
    } else if (this.otherVersion === undefined) metrics.increment('joins_total')
  }

  replace(isReclaim: boolean): void {
    // The memory limit covers only members, and the notice must not wait behind a backlog.
    this.#unsent = new FairQueue(this.#options.limits.queuedBytesPerMemberMax)
    this.#refuse({ type: 'replaced', isReclaim })
  }

  #greet(): void {
    this.#unsent.addNotice(this, withLengthPrefix(encodeGreeting({ type: 'here', ...this.#options.relay })))
    this.#flush()
  }

  /** Disconnecting right away would discard the answer. Nothing that the client sends in the meantime is read. */
  #refuse(answer: RelayServerMessage): void {
    this.#options.stream.removeEventListener('message', this.#receive)
    this.#state = 'closing'
    this.send(answer, this)
    this.#closeTimeout = setTimeout(() => this.disconnect('it has no place in the room'), refusalMs)
  }

  get bufferedBytes(): number {
    const { readBufferLength, writeBufferLength } = this.#options.stream
    return readBufferLength + this.#decoder.bufferedBytes + this.#unsent.bufferedBytes + writeBufferLength
  }

  /** Never blocks, so that a slow member cannot hold up the sender or anyone else. */
  send(message: RelayServerMessage, from: Sender): void {
    const { stream, metrics } = this.#options
    if (stream.writeStatus !== 'writable' || this.otherVersion !== undefined) return
    if (this.#unsent.senderCount >= queuedSendersMax) return this.#disconnectSlowReader()
    const bytes = withLengthPrefix(encodeWithSchema(relayServerMessage, message))
    if (message.type !== 'message') this.#unsent.addNotice(from, bytes)
    else if (!this.#unsent.add(from, bytes)) return metrics.increment('messages_dropped_total')
    this.#flush()
  }

  #flush(): void {
    if (!this.#isSending) this.#sendQueue().catch(error => this.disconnect(toError(error).message))
  }

  disconnect(reason: string): void {
    const { rooms, connection } = this.#options
    this.#state = 'closing'
    clearTimeout(this.#pauseTimeout)
    clearTimeout(this.#closeTimeout)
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
    // The memory limit covers only members.
    if (this.#state === 'greeting' && this.#decoder.bufferedBytes > lengthPrefixBytes + greetingBytesMax)
      this.disconnect('its greeting is too long')
  }

  /** Handles buffered messages until none is left or the client exceeds its rate. */
  #read(): void {
    const { stream, metrics } = this.#options
    try {
      while (stream.status === 'open' && this.#state !== 'closing') {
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
    if (this.#state === 'greeting') {
      const greeting = decodeGreeting(bytes)
      if (greeting === null) throw new Error('malformed greeting')
      this.isReclaiming = greeting.rest[0] === reclaimFlag
      return this.#join(greeting)
    }
    if (this.otherVersion !== undefined) return this.#pong()
    const message = decodeOrNull(relayClientMessage, bytes, 'relay')
    if (message === null) throw new Error('malformed message')
    if (message.type === 'ping') return this.#pong()
    const member = rooms.memberOf(this.#roomId, message.to)
    if (member === null || member === this || member.otherVersion !== undefined)
      return metrics.increment('messages_dropped_total')
    metrics.increment('messages_total')
    metrics.increment('bytes_total', message.bytes.length)
    member.send({ type: 'message', from: this.peer, bytes: message.bytes }, this)
  }

  /** Any traffic shows the client that we are alive, so a busy session needs no pong. */
  #pong(): void {
    if (this.#isSending || this.#state !== 'joined') return
    if (this.otherVersion === undefined) this.send({ type: 'pong' }, this)
    else this.#greet()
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
