// A message port over a WebSocket, either the browser's or one from Node's `ws`.

import { startInterval } from '../../base/async/unthrottled-timers.ts'
import {
  BufferedPortListener,
  bufferedBytesHighWaterMark,
  type Port,
  type PortListener,
  portMessageBytesMax,
} from './message-port.ts'

/** What the two kinds of WebSocket have in common. */
export interface WebSocketLike {
  binaryType: string
  readonly readyState: number
  readonly bufferedAmount: number
  send(message: Uint8Array<ArrayBuffer> | string): void
  close(): void
  addEventListener(type: 'message', listener: (event: { data: unknown }) => void): void
  addEventListener(type: 'open' | 'close' | 'error', listener: () => void): void
}

/** WebSockets have no drain event. Polling adds at most 2 ms on a saturated path. */
const drainPollIntervalMs = 2
const readyStateOpen = 1

export class WebSocketPort implements Port {
  readonly #socket: WebSocketLike
  readonly #listener = new BufferedPortListener()
  #stopPolling: (() => void) | null = null

  constructor(socket: WebSocketLike) {
    this.#socket = socket
    socket.binaryType = 'arraybuffer'
    socket.addEventListener('message', ({ data }) => this.#receive(data))
    socket.addEventListener('error', () => {}) // A close event with the details follows.
    socket.addEventListener('close', () => {
      this.#stopPolling?.()
      this.#listener.closed()
    })
  }

  get bufferedBytes(): number {
    return this.#socket.bufferedAmount
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    if (this.#socket.readyState !== readyStateOpen) return
    this.#socket.send(bytes)
    if (this.#socket.bufferedAmount >= bufferedBytesHighWaterMark)
      this.#stopPolling ??= startInterval(drainPollIntervalMs, () => this.#checkDrained())
  }

  listen(listener: PortListener): void {
    this.#listener.listen(listener)
  }

  close(): void {
    this.#socket.close()
  }

  #checkDrained(): void {
    if (this.#socket.bufferedAmount >= bufferedBytesHighWaterMark) return
    this.#stopPolling?.()
    this.#stopPolling = null
    this.#listener.drained()
  }

  #receive(data: unknown): void {
    const isFitting = data instanceof ArrayBuffer && data.byteLength <= portMessageBytesMax
    if (isFitting) this.#listener.message(new Uint8Array(data))
    else this.#socket.close() // Text and oversized messages violate the protocol.
  }
}
