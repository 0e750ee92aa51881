// Presents an encrypted, authenticated port to libp2p as a connection. Both sides know its muxer and the protocol of its one
// stream, so nothing is negotiated. Data flows directly between the muxer and the port.

import type { Connection, Logger, MessageStreamDirection, PeerId, Upgrader } from '@libp2p/interface'
import { AbstractMultiaddrConnection } from '@libp2p/utils'
import type { Multiaddr } from '@multiformats/multiaddr'
import { toError } from '../../../engine/core/to-error.ts'
import { type PortMuxerOptions, portMuxer } from './port-muxer.ts'

export interface PortConnectionOptions extends PortMuxerOptions {
  readonly remotePeer: PeerId
  readonly remoteAddr: Multiaddr
  readonly direction: MessageStreamDirection
  readonly log: Logger
}

export class PortConnection extends AbstractMultiaddrConnection {
  readonly #options: PortConnectionOptions

  constructor(options: PortConnectionOptions) {
    super({ ...options, inactivityTimeout: Number.POSITIVE_INFINITY })
    this.#options = options
  }

  upgradeOutbound(upgrader: Upgrader, signal: AbortSignal): Promise<Connection> {
    return upgrader.upgradeOutbound(this, this.#upgradeOptions(signal)).catch(error => this.#fail(error))
  }

  upgradeInbound(upgrader: Upgrader, signal: AbortSignal): Promise<void> {
    return upgrader.upgradeInbound(this, this.#upgradeOptions(signal)).catch(error => this.#fail(error))
  }

  sendData(): never {
    throw new Error('this connection sends through its muxer')
  }

  async sendClose(): Promise<void> {
    this.#options.port.close()
  }

  sendReset(): void {
    this.#options.port.close()
  }

  sendPause(): void {}
  sendResume(): void {}

  #upgradeOptions(signal: AbortSignal) {
    const { remotePeer } = this.#options
    const muxerFactory = portMuxer(this, this.#options)
    return { remotePeer, skipEncryption: true, skipProtection: true, muxerFactory, signal } as const
  }

  /** Libp2p leaves a connection open when its upgrade fails. */
  #fail(error: unknown): never {
    this.abort(toError(error))
    throw error
  }
}
