// A message port over a WebRTC data channel. It owns the peer connection and closes it too.

import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import {
  BufferedPortListener,
  bufferedBytesLowWaterMark,
  type Port,
  type PortListener,
  portMessageBytesMax,
} from '../message-ports/message-port.ts'
import { sessionTimeoutMs } from '../network-adapter.ts'
import { closePeerConnection } from '../webrtc/close-peer-connection.ts'

/** How long queued messages get to leave before the connection is closed. */
const flushTimeoutMs = 1000

export class DataChannelPort implements Port {
  readonly #connection: RTCPeerConnection
  readonly #channel: RTCDataChannel
  readonly #listener = new BufferedPortListener()
  readonly #eventListeners = new AbortController()
  #cancelDisconnectTimeout: (() => void) | null = null
  #isClosing = false

  constructor(connection: RTCPeerConnection, channel: RTCDataChannel) {
    this.#connection = connection
    this.#channel = channel
    channel.binaryType = 'arraybuffer'
    channel.bufferedAmountLowThreshold = bufferedBytesLowWaterMark
    const { signal } = this.#eventListeners
    channel.addEventListener('message', event => this.#receive(event.data), { signal })
    channel.addEventListener('bufferedamountlow', () => this.#listener.drained(), { signal })
    channel.addEventListener('close', () => this.#closeNow(), { signal })
    // Our only channel is pre-negotiated. Each extra channel that the peer opens can take 130 kB.
    connection.addEventListener('datachannel', () => this.#closeNow(), { signal })
    connection.addEventListener('connectionstatechange', () => this.#connectionStateChanged(), { signal })
  }

  get bufferedBytes(): number {
    return this.#channel.bufferedAmount
  }

  send(bytes: Uint8Array<ArrayBuffer>): void {
    try {
      if (this.#channel.readyState === 'open') this.#channel.send(bytes)
    } catch {
      // The send queue is full because the peer is not reading. The caller may be serving others, and expects neither
      // an error nor a callback.
      this.#channel.close()
      queueMicrotask(() => this.#closeNow())
    }
  }

  listen(listener: PortListener): void {
    this.#listener.listen(listener)
  }

  close(): void {
    if (this.#isClosing) return
    this.#isClosing = true
    if (this.#channel.readyState !== 'open' || this.#channel.bufferedAmount === 0) return this.#closeNow()
    this.#channel.bufferedAmountLowThreshold = 0
    const stopWaiting = startTimeout(flushTimeoutMs, () => this.#closeNow())
    this.#channel.addEventListener('bufferedamountlow', () => {
      stopWaiting()
      this.#closeNow()
    })
  }

  #receive(message: unknown): void {
    if (message instanceof ArrayBuffer && message.byteLength <= portMessageBytesMax)
      this.#listener.message(new Uint8Array(message))
    else this.#closeNow() // The peer violated the protocol.
  }

  #connectionStateChanged(): void {
    const state = this.#connection.connectionState
    this.#cancelDisconnectTimeout?.()
    if (state === 'closed') this.#closeNow()
    // Chromium recovers even from `failed` if the path comes back, and this may be the only route to the peer.
    if (state === 'disconnected' || state === 'failed')
      this.#cancelDisconnectTimeout = startTimeout(sessionTimeoutMs, () => this.#closeNow())
  }

  #closeNow(): void {
    this.#cancelDisconnectTimeout?.()
    this.#eventListeners.abort()
    closePeerConnection(this.#connection, this.#channel)
    this.#listener.closed()
  }
}
