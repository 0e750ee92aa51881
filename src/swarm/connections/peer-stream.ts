// Message stream between two peers: one libp2p stream that carries length-prefixed messages both ways, with
// backpressure.

import type { Connection, Stream, StreamMessageEvent } from '@libp2p/interface'
import type { Uint8ArrayList } from 'uint8arraylist'
import { startInterval } from '../async/unthrottled-timers.ts'
import { LengthPrefixDecoder, withLengthPrefix } from '../encoding/length-prefix-framing.ts'
import { DataChannelStream, flowControlWindowBytes } from '../libp2p/data-channel-stream.ts'
import { routeOf } from '../libp2p/dialer-transport.ts'
import { resumeStream } from '../libp2p/unpause-stream.ts'
import { sendWithBackpressure } from '../libp2p/when-writable.ts'
import { adapterMessageBytesMax } from '../network-adapters/network-adapter.ts'
import type { PeerRoute } from '../network-adapters/peer-route.ts'

/**
 * A peer with more unsent bytes than this is disconnected: it does not read. In a large room, the eight neighbours of a member can
 * hand over a flow control window each, which it forwards in one turn.
 */
export const peerUnsentBytesMax = 8 * flowControlWindowBytes

export interface PeerStreamListener {
  received(bytes: Uint8Array): void
  /** The remote peer closed its writing side: it migrated to another stream, or left. */
  remoteEnded(): void
  /** The stream is closed in both directions. */
  closed(): void
}

export class PeerStream {
  readonly route: PeerRoute
  readonly connection: Connection
  readonly #stream: Stream
  readonly #decoder = new LengthPrefixDecoder(adapterMessageBytesMax)
  readonly #listener: PeerStreamListener
  #receivedCount = 0
  isRemoteEnded = false

  constructor(stream: Stream, connection: Connection, listener: PeerStreamListener) {
    this.route = routeOf(connection.remoteAddr)
    this.#stream = stream
    this.connection = connection
    this.#listener = listener
    stream.addEventListener('remoteCloseWrite', () => this.#handleRemoteEnd())
    stream.addEventListener('close', () => {
      this.#handleRemoteEnd()
      listener.closed()
    })
    stream.addEventListener('message', ({ data }: StreamMessageEvent) => this.#receive(data))
    if (stream instanceof DataChannelStream) stream.receiveDirectly(bytes => this.#receive(bytes))
  }

  send(bytes: Uint8Array): Promise<void> | undefined {
    if (this.#stream.writeBufferLength > peerUnsentBytesMax)
      return void this.abort(`${this.connection.remotePeer} does not read: ${peerUnsentBytesMax} bytes are unsent`)
    return sendWithBackpressure(this.#stream, withLengthPrefix(bytes))
  }

  pause(): void {
    this.#stream.pause()
  }

  resume(): void {
    resumeStream(this.#stream)
  }

  /** Closes the writing side and reads the rest; aborts the stream after `idleTimeoutMs` without data. */
  closeGracefully(idleTimeoutMs: number): void {
    this.#stream.close().catch(() => {}) // it is already closed
    let countBefore = this.#receivedCount
    const stop = startInterval(idleTimeoutMs, () => {
      if (this.isRemoteEnded) return stop()
      if (this.#receivedCount === countBefore) {
        stop()
        this.abort('idle since the peer migrated to another stream')
      }
      countBefore = this.#receivedCount
    })
  }

  /** Closes the stream and its connection, which has no other stream. */
  closeConnection(): void {
    this.connection.close().catch(error => this.abort(error.message))
  }

  abort(reason: string): void {
    this.connection.abort(new Error(reason))
  }

  /** Returns whether the bytes complete a message. */
  #receive(bytes: Uint8Array | Uint8ArrayList): boolean {
    this.#receivedCount++
    try {
      const messages = this.#decoder.push(bytes)
      for (const message of messages) this.#listener.received(message)
      return messages.length > 0
    } catch (error) {
      this.abort((error as Error).message)
      return false
    }
  }

  #handleRemoteEnd(): void {
    if (this.isRemoteEnded) return
    this.isRemoteEnded = true
    this.#listener.remoteEnded()
  }
}
