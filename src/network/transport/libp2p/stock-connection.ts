// Presents a message port to libp2p as a connection, on which it negotiates its own Noise and yamux. The relay needs this for
// stock nodes.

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
import { handshakeBytesMax } from '../noise/noise-port.ts'

interface StockConnectionOptions {
  readonly port: Port
  readonly remoteAddr: Multiaddr
  readonly direction: MessageStreamDirection
  readonly log: Logger
}

/** Batches the writes of one turn, because a muxer writes headers and bodies separately. */
export class StockConnection extends AbstractMultiaddrConnection {
  /** Unlike a `message` listener, this does not consume the bytes. */
  onReceived: (() => void) | undefined
  readonly #port: Port
  readonly #unsent = new Uint8ArrayList()
  #isFlushScheduled = false
  #receivableBytes = handshakeBytesMax

  constructor({ port, ...rest }: StockConnectionOptions) {
    super({ ...rest, inactivityTimeout: Number.POSITIVE_INFINITY })
    this.#port = port
    port.listen({
      message: bytes => this.#receive(bytes),
      drained: () => this.safeDispatchEvent('drain'),
      closed: () => this.onTransportClosed(),
    })
  }

  endHandshake(): void {
    this.#receivableBytes = Number.POSITIVE_INFINITY
  }

  sendData(bytes: Uint8ArrayList): SendResult {
    if (this.#unsent.byteLength + bytes.byteLength > pieceBytesMax) this.#flush()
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
