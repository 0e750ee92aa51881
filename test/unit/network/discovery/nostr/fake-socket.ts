// WebSocket without a network, whose events a test triggers.

import type { WebSocketLike } from '../../../../../src/network/transport/message-ports/web-socket.ts'

export class FakeSocket implements WebSocketLike {
  binaryType = 'arraybuffer'
  readonly readyState = 0
  readonly bufferedAmount = 0
  isClosed = false
  send: WebSocketLike['send'] = () => {}
  readonly #listeners = new Map<string, (event: { data: unknown }) => void>()

  addEventListener(type: string, listener: (event: { data: unknown }) => void): void {
    this.#listeners.set(type, listener)
  }

  emit(type: 'open' | 'close' | 'message', data: unknown = null): void {
    this.#listeners.get(type)?.({ data })
  }

  close(): void {
    this.isClosed = true
  }
}
