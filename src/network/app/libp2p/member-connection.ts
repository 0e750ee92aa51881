// Presents a pair of room streams to libp2p as a connection, multiplexed with yamux.

import type { PeerId, StreamMuxer, StreamMuxerFactory, UpgraderWithoutEncryptionOptions } from '@libp2p/interface'
import { AbstractMultiaddrConnection, type AbstractMultiaddrConnectionInit, type SendResult } from '@libp2p/utils'
import { yamux } from '@libp2p/yamux'
import { Uint8ArrayList } from 'uint8arraylist'
import { toError } from '../../../engine/core/to-error.ts'
import { streamCreditBytes } from '../../messaging/byte-streams.ts'
import { withFiniteIteration } from '../../transport/libp2p/internals/finite-iteration.ts'
import { bufferedBytesHighWaterMark } from '../../transport/message-ports/message-port.ts'

export interface MemberStreams {
  readonly reader: ReadableStreamDefaultReader<Uint8Array>
  readonly writer: WritableStreamDefaultWriter<Uint8Array>
}

interface MemberConnectionOptions extends AbstractMultiaddrConnectionInit, MemberStreams {
  readonly remotePeer: PeerId
  /** Charges the work to the member's budget. */
  readonly charge: (work: () => void) => Promise<void>
}

/** Keep-alive pings are off, because the room sends its own. */
const createYamux = yamux({
  enableKeepAlive: false,
  streamOptions: { initialStreamWindowSize: streamCreditBytes, maxStreamWindowSize: streamCreditBytes },
})

export class MemberConnection extends AbstractMultiaddrConnection {
  readonly #options: MemberConnectionOptions
  readonly #unsent = new Uint8ArrayList()
  #writing: Promise<void> | null = null
  #muxer: StreamMuxer | null = null

  constructor(options: MemberConnectionOptions) {
    super({ ...options, inactivityTimeout: Number.POSITIVE_INFINITY })
    this.#options = options
    const { reader, writer } = options
    // Either stream may have ended already.
    this.addEventListener('close', ({ error }) => {
      void Promise.allSettled([error === undefined ? writer.close() : writer.abort(error), reader.cancel(error)])
    })
  }

  /** Runs libp2p's upgrade without a handshake, and then starts reading. */
  async upgrade<Result>(
    upgrade: (options: UpgraderWithoutEncryptionOptions) => Promise<Result>,
    signal: AbortSignal,
  ): Promise<Result> {
    const factory = createYamux()
    const muxerFactory: StreamMuxerFactory = {
      protocol: factory.protocol,
      createStreamMuxer: connection => (this.#muxer = withFiniteIteration(factory.createStreamMuxer(connection))),
    }
    const { remotePeer } = this.#options
    try {
      const result = await upgrade({ remotePeer, skipEncryption: true, skipProtection: true, muxerFactory, signal })
      this.#read().catch(error => this.#fail(toError(error)))
      return result
    } catch (error) {
      this.#fail(error as Error)
      throw error
    }
  }

  sendData(bytes: Uint8ArrayList): SendResult {
    this.#unsent.append(bytes)
    // Deferred, because yamux writes headers and bodies separately.
    this.#writing ??= Promise.resolve().then(() => this.#write())
    return { sentBytes: bytes.byteLength, canSendMore: this.#unsent.byteLength < bufferedBytesHighWaterMark }
  }

  async sendClose(): Promise<void> {
    await this.#writing
  }

  /** The close listener resets the streams. */
  sendReset(): void {}

  /** Yamux never pauses its connection, because each of its streams has a window. */
  sendPause(): void {}
  sendResume(): void {}

  async #write(): Promise<void> {
    while (this.#unsent.byteLength > 0) {
      const bytes = this.#unsent.slice()
      this.#unsent.consume(bytes.length)
      if (this.writableNeedsDrain) this.safeDispatchEvent('drain')
      // Only the reader ends the connection, since a member that has stopped reading may have sent more for us to read.
      await this.#options.writer.write(bytes).catch(() => {})
    }
    this.#writing = null
  }

  async #read(): Promise<void> {
    const { reader, charge } = this.#options
    for (;;) {
      const { value } = await reader.read()
      if (value === undefined) return this.onTransportClosed()
      await charge(() => this.onData(value))
    }
  }

  /** Left to itself, the muxer would end its streams without an error, and a truncated transfer would look complete. */
  #fail(error: Error): void {
    this.#muxer?.abort(error)
    this.abort(error)
  }
}
