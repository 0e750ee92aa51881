// Presents a message port to libp2p as a connection, which its upgrader then encrypts and multiplexes.

import type { Logger, MessageStreamDirection } from '@libp2p/interface'
import { AbstractMultiaddrConnection, type SendResult } from '@libp2p/utils'
import type { Multiaddr } from '@multiformats/multiaddr'
import { Uint8ArrayList } from 'uint8arraylist'
import { MalformedError } from '../../../engine/core/byte-reader-writer.ts'
import {
  bufferedBytesHighWaterMark,
  type Port,
  pieceBytesMax,
  portMessageBytesMax,
} from '../message-ports/message-port.ts'

export interface PortMultiaddrConnectionOptions {
  readonly port: Port
  readonly remoteAddr: Multiaddr
  readonly direction: MessageStreamDirection
  readonly log: Logger
  /** A port within one browser is never slow, so it gets full-size messages, which cost less per byte. */
  readonly isLocal?: boolean
}

/** A handshake takes a few hundred bytes. The limits on Noise and yamux apply only after it. */
export const handshakeBytesMax = 4096

/** Batches the writes of one turn, because a muxer writes headers and bodies separately. */
export class PortMultiaddrConnection extends AbstractMultiaddrConnection {
  /** Unlike a `message` listener, this does not consume the bytes. */
  onReceived: (() => void) | undefined
  readonly #port: Port
  readonly #batchBytesMax: number
  readonly #unsent = new Uint8ArrayList()
  #isFlushScheduled = false
  #receivableBytes = handshakeBytesMax

  constructor({ port, isLocal = false, ...rest }: PortMultiaddrConnectionOptions) {
    super({ ...rest, inactivityTimeout: Number.POSITIVE_INFINITY })
    this.#port = port
    this.#batchBytesMax = isLocal ? portMessageBytesMax : pieceBytesMax
    port.listen({
      message: bytes => this.#receive(bytes),
      drained: () => this.safeDispatchEvent('drain'),
      closed: () => {
        this.#flush() // A room that is leaving closes its tunnels in the same turn as it sends its last messages.
        this.onTransportClosed()
      },
    })
  }

  endHandshake(): void {
    this.#receivableBytes = Number.POSITIVE_INFINITY
  }

  sendData(bytes: Uint8ArrayList): SendResult {
    if (this.#unsent.byteLength + bytes.byteLength > this.#batchBytesMax) this.#flush()
    this.#unsent.append(bytes)
    while (this.#unsent.byteLength >= portMessageBytesMax) this.#sendMessage(portMessageBytesMax)
    if (!this.#isFlushScheduled) {
      this.#isFlushScheduled = true
      queueMicrotask(this.#flush)
    }
    return { sentBytes: bytes.byteLength, canSendMore: this.#port.bufferedBytes < bufferedBytesHighWaterMark }
  }

  async sendClose(): Promise<void> {
    this.#flush()
    this.#port.close()
  }

  sendReset(): void {
    this.#port.close()
  }

  /** Ports cannot be paused, so we rely on the muxer's flow control. */
  sendPause(): void {}
  sendResume(): void {}

  #receive(bytes: Uint8Array): void {
    this.onReceived?.()
    this.#receivableBytes -= bytes.length
    if (this.#receivableBytes >= 0) this.onData(bytes)
    else this.abort(new MalformedError(`handshake: more than ${handshakeBytesMax} bytes`))
  }

  readonly #flush = (): void => {
    this.#isFlushScheduled = false
    if (this.#unsent.byteLength > 0) this.#sendMessage(this.#unsent.byteLength)
  }

  #sendMessage(length: number): void {
    this.#port.send(this.#unsent.slice(0, length))
    this.#unsent.consume(length)
  }
}
