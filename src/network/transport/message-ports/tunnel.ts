// A message port that tunnels through a network adapter, such as a BroadcastChannel or a relay, when there is no direct
// path.

import { ByteWriter } from '../../../engine/core/byte-reader-writer.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { BufferedPortListener, type Port, type PortListener, pieceBytesMax } from './message-port.ts'

/** What the port needs from its adapter. If `send` returns a promise, the port waits. */
export interface TunnelEndpoint {
  send(bytes: Uint8Array): Promise<void> | undefined
  /** This side closed the port, and the remote side should be told. */
  closedLocally(): void
  /** The remote side closed the port. */
  closedRemotely(): void
}

/**
 * After this long, the next message is sent anyway. Others may keep the adapter congested, and the remote peer must
 * still hear from us.
 */
export const waitMsMax = 1000

/** The tunnel carries a byte stream, so it can combine messages while its adapter is congested. */
export class TunnelPort implements Port {
  readonly #endpoint: TunnelEndpoint
  readonly #listener = new BufferedPortListener()
  /** Messages not yet handed to the adapter. */
  readonly #queue: ByteWriter[] = []
  /** Covers the queue and the messages for which the adapter is still asking us to wait. */
  #unsentBytes = 0
  #isWaiting = false
  #isClosed = false

  constructor(endpoint: TunnelEndpoint) {
    this.#endpoint = endpoint
  }

  get bufferedBytes(): number {
    return this.#unsentBytes
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#isClosed) return
    this.#unsentBytes += bytes.length
    if (!this.#isWaiting) return this.#sendMessage(bytes)
    if ((this.#queue.at(-1)?.length ?? Infinity) + bytes.length > pieceBytesMax) this.#queue.push(new ByteWriter())
    this.#queue.at(-1)!.rawBytes(bytes)
  }

  listen(listener: PortListener): void {
    this.#listener.listen(listener)
  }

  close(): void {
    this.#listener.closed() // This comes first, so that the listener can still flush its data.
    if (this.#isClosed) return
    this.#isClosed = true
    if (this.#queue.length === 0) this.#endpoint.closedLocally()
  }

  /** Call this when the adapter delivers data for this tunnel. */
  receive(bytes: Uint8Array): void {
    if (!this.#isClosed) this.#listener.message(bytes)
  }

  remoteClosed(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#queue.length = 0
    this.#endpoint.closedRemotely()
    this.#listener.closed()
  }

  #sendMessage(bytes: Uint8Array): void {
    const wait = this.#endpoint.send(bytes)
    if (wait === undefined) {
      this.#unsentBytes -= bytes.length
      return
    }
    this.#isWaiting = true
    let isOverdue = false
    const cancelTimeout = startTimeout(waitMsMax, () => {
      isOverdue = true
      this.#resume()
    })
    void wait.then(() => {
      cancelTimeout()
      this.#unsentBytes -= bytes.length
      if (!isOverdue) this.#resume()
      if (this.#unsentBytes === 0) this.#listener.drained()
    })
  }

  #resume(): void {
    this.#isWaiting = false
    while (!this.#isWaiting && this.#queue.length > 0) {
      this.#sendMessage(this.#queue.shift()!.finish())
      if (this.#isClosed && this.#queue.length === 0) this.#endpoint.closedLocally()
    }
  }
}
