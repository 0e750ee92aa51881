// Presents a direct WebRTC connection to libp2p as an address and a close event. Data flows directly between the muxer
// and the port.

import { AbstractMultiaddrConnection } from '@libp2p/utils'
import type { Port } from '../message-ports/message-port.ts'
import type { PortMultiaddrConnectionOptions } from './port-multiaddr-connection.ts'

export class DataChannelMultiaddrConnection extends AbstractMultiaddrConnection {
  readonly port: Port

  constructor({ port, ...init }: PortMultiaddrConnectionOptions) {
    super({ ...init, inactivityTimeout: Number.POSITIVE_INFINITY })
    this.port = port
  }

  sendData(): never {
    throw new Error('a direct connection sends through its muxer')
  }

  async sendClose(): Promise<void> {
    this.port.close()
  }

  sendReset(): void {
    this.port.close()
  }

  sendPause(): void {}
  sendResume(): void {}
}
