// Tunnel port: carries its messages through a network adapter, such as a BroadcastChannel or a relay, where no direct
// path exists.

import { BufferedPortListener, type Port, type PortListener } from './message-port.ts'

/** What the port needs of its adapter. A promise from `send` asks to wait. */
export interface TunnelEndpoint {
  send(bytes: Uint8Array): Promise<void> | undefined
  /** This side closed the port; the remote side should be told. */
  closedLocally(): void
  /** The remote side closed the port. */
  closedRemotely(): void
}

export class TunnelPort implements Port {
  readonly #endpoint: TunnelEndpoint
  readonly #listener = new BufferedPortListener()
  #unsentBytes = 0
  #isClosed = false

  constructor(endpoint: TunnelEndpoint) {
    this.#endpoint = endpoint
  }

  get bufferedBytes(): number {
    return this.#unsentBytes
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#isClosed) return // messages after the close are lost, as on any network
    const wait = this.#endpoint.send(bytes)
    if (wait === undefined) return
    this.#unsentBytes += bytes.length
    wait.then(() => {
      this.#unsentBytes -= bytes.length
      if (this.#unsentBytes === 0) this.#listener.drained()
    })
  }

  listen(listener: PortListener): void {
    this.#listener.listen(listener)
  }

  close(): void {
    this.#listener.closed() // first: it can still send what it has collected
    if (this.#isClosed) return
    this.#isClosed = true
    this.#endpoint.closedLocally()
  }

  /** To be called when the adapter delivers data for this tunnel. */
  receive(bytes: Uint8Array): void {
    if (!this.#isClosed) this.#listener.message(bytes)
  }

  remoteClosed(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#endpoint.closedRemotely()
    this.#listener.closed()
  }
}
