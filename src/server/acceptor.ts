// Accepts WebSockets up to the relay's capacity, and closes those that have gone silent.

import type { IncomingMessage } from 'node:http'
import { isIP } from 'node:net'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import { roomIdInUrl } from '../network/discovery/relay-protocol.ts'
import { bufferedBytesHighWaterMark, portMessageBytesMax } from '../network/transport/message-ports/message-port.ts'
import { clientAddress } from './client-address.ts'
import type { RelayLimits } from './limits.ts'
import type { Metrics } from './metrics.ts'
import type { RelayClient } from './relay-node.ts'

export interface AcceptorOptions {
  readonly limits: RelayLimits
  readonly metrics: Metrics
  readonly isBehindProxy: boolean
  /** Origins whose pages may connect. Null allows all. */
  readonly allowedOrigins: readonly string[] | null
  readonly onAccepted: (socket: WebSocket, client: RelayClient) => void
  readonly onVisitor: (socket: WebSocket, address: string) => void
}

/** How long `close` waits for clients. A sleeping laptop would otherwise delay shutdown by 30 seconds. */
const closeTimeoutMs = 1000

export class Acceptor {
  readonly #options: AcceptorOptions
  /** The number of checks since each socket's last byte. Unlike elapsed time, it does not grow while the relay stalls. */
  readonly #sockets = new Map<WebSocket, { silentCount: number }>()
  readonly #visitors = new Set<WebSocket>()
  readonly #server = new WebSocketServer({
    noServer: true,
    maxPayload: portMessageBytesMax,
    // A tiny fragment or chunk can pin the whole 64 kB buffer that it arrived in, so limit their number too.
    maxFragments: 16,
    maxBufferedChunks: 1024,
    perMessageDeflate: false,
    autoPong: false,
  })
  readonly #pingTimer: ReturnType<typeof setInterval>
  #isOpen = true

  constructor(options: AcceptorOptions) {
    this.#options = options
    this.#pingTimer = setInterval(() => this.#checkAll(), options.limits.pingIntervalMs)
  }

  get connectionCount(): number {
    return this.#sockets.size
  }

  handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const { limits, metrics, isBehindProxy, onAccepted, onVisitor } = this.#options
    const refuse = (status: string) => {
      metrics.increment('connections_refused_total')
      socket.once('finish', () => socket.destroy()) // The client may never close its side.
      socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`)
    }
    socket.on('error', () => socket.destroy())
    const address = clientAddress(request, isBehindProxy)
    const roomId = roomIdInUrl(request.url ?? '')
    if (isIP(address) === 0) return void socket.destroy() // A socket that was already reset has no address.
    if (roomId === null && !isVisitor(request)) return refuse('400 Bad Request')
    if (!this.#isAllowedOrigin(request)) return refuse('403 Forbidden')
    const isFull =
      this.#sockets.size >= limits.connectionsMax || (roomId === null && this.#visitors.size >= limits.visitorsMax)
    if (!this.#isOpen || isFull) return refuse('503 Service Unavailable\r\nRetry-After: 2')
    this.#server.handleUpgrade(request, socket, head, opened => {
      this.#watch(opened, socket)
      if (roomId !== null) return onAccepted(opened, { address, roomId })
      this.#visitors.add(opened)
      onVisitor(opened, address)
    })
  }

  close(): void {
    this.#isOpen = false
    clearInterval(this.#pingTimer)
    for (const socket of this.#sockets.keys()) socket.close(1001, 'the relay is shutting down')
    setTimeout(() => {
      for (const socket of this.#sockets.keys()) socket.terminate()
    }, closeTimeoutMs).unref()
    this.#server.close()
  }

  /** This only restricts browsers. Other programs can send any origin. */
  #isAllowedOrigin({ headers: { origin, host } }: IncomingMessage): boolean {
    const { allowedOrigins } = this.#options
    if (allowedOrigins === null || origin === undefined) return true
    return allowedOrigins.includes(origin) || isOwnOrigin(origin, host)
  }

  #watch(socket: WebSocket, transport: Duplex): void {
    this.#options.metrics.increment('connections_total')
    const state = { silentCount: 0 }
    this.#sockets.set(socket, state)
    transport.on('data', () => (state.silentCount = 0)) // A pong may be stuck behind data, so any byte counts.
    // Automatic pongs would pile up for a client that sends pings and reads nothing.
    socket.on('ping', payload => socket.bufferedAmount === 0 && socket.pong(payload))
    socket.on('close', () => {
      this.#sockets.delete(socket)
      this.#visitors.delete(socket)
    })
  }

  #checkAll(): void {
    const { pingIntervalMs, silenceTimeoutMs } = this.#options.limits
    for (const [socket, state] of this.#sockets) {
      // Flow control keeps the buffer far below this mark, unless the client acknowledges data that it has not read.
      const isOverflowing = socket.bufferedAmount >= bufferedBytesHighWaterMark
      if (isOverflowing || state.silentCount * pingIntervalMs >= silenceTimeoutMs) socket.terminate()
      else if (state.silentCount++ > 0) socket.ping()
    }
  }
}

/** Stock js-libp2p cannot dial a WebSocket address that has a path, so its nodes arrive at the root. */
export const isVisitor = ({ url, headers }: IncomingMessage): boolean =>
  url === '/' && headers.upgrade?.toLowerCase() === 'websocket'

/** Over plain HTTP a host name proves nothing, because any site can point its name at the relay (DNS rebinding). */
function isOwnOrigin(origin: string, host = ''): boolean {
  const name = host.replace(/:\d+$/, '').replace(/^\[(.*)]$/, '$1')
  return origin === `https://${host}` || (origin === `http://${host}` && (name === 'localhost' || isIP(name) !== 0))
}
