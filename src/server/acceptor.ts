// Accepts the connections that `Admission` allows, over WebSockets or HTTP long polling, and closes those that have gone silent.

import type { IncomingMessage, ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { Server as EngineServer, type Socket as EngineSocket } from 'engine.io'
import { type WebSocket, WebSocketServer } from 'ws'
import { roomIdInUrl } from '../network/discovery/relay-protocol.ts'
import { type RelayRefusal, type RelayReport, reportParameter } from '../network/discovery/relay-report.ts'
import { bufferedBytesHighWaterMark, portMessageBytesMax } from '../network/transport/message-ports/message-port.ts'
import { goodbyeParameter, PollingPort, pollingBodyBytesMax } from '../network/transport/message-ports/polling.ts'
import type { Admission } from './admission.ts'
import type { RelayLimits } from './limits.ts'
import type { Metrics } from './metrics.ts'
import { type ClientLink, linkOfWebSocket, type RelayClient } from './relay-node.ts'

export interface AcceptorOptions {
  readonly limits: RelayLimits
  readonly metrics: Metrics
  readonly admission: Admission
  readonly describeRelay: () => Omit<RelayReport, 'refusal'>
  readonly onAccepted: (link: ClientLink, client: RelayClient) => void
  readonly onVisitor: (socket: WebSocket, address: string | null) => void
}

interface OpenConnection {
  /** The number of checks since its last byte. Unlike elapsed time, it does not grow while the relay stalls. */
  silentCount: number
  bufferedBytes(): number
  /** Called at each check once it has been silent for a whole interval. */
  nudge(): void
  close(): void
  terminate(): void
}

/** How long `close` waits for clients. A sleeping laptop would otherwise delay shutdown by 30 seconds. */
const closeTimeoutMs = 1000
/** An idle poll is answered at least this often, well within the 30 to 60 seconds after which proxies give up. */
const pollIntervalMs = 20_000
/** A tiny chunk can pin the whole 64 kB buffer that it arrived in, so their number is limited too. */
const maxBufferedChunks = 1024

const refusalStatuses: Readonly<Record<RelayRefusal, readonly [code: number, text: string]>> = {
  origin: [403, 'Forbidden'],
  'address-limit': [429, 'Too Many Requests'],
  full: [503, 'Service Unavailable'],
}

export class Acceptor {
  readonly #options: AcceptorOptions
  readonly #connections = new Set<OpenConnection>()
  readonly #webSockets = new WebSocketServer({
    noServer: true,
    maxPayload: portMessageBytesMax,
    maxFragments: 16,
    maxBufferedChunks,
    perMessageDeflate: false,
    autoPong: false,
  })
  readonly #polling: EngineServer
  /** By Engine.IO session ID, which only the client knows. */
  readonly #goodbyeListeners = new Map<string, () => void>()
  readonly #pingTimer: ReturnType<typeof setInterval>
  #isOpen = true

  constructor(options: AcceptorOptions) {
    this.#options = options
    this.#pingTimer = setInterval(() => this.#checkAll(), options.limits.pingIntervalMs)
    this.#polling = new EngineServer({
      transports: ['polling'],
      allowUpgrades: false,
      httpCompression: false, // The data is encrypted.
      maxHttpBufferSize: pollingBodyBytesMax,
      maxBufferedChunks,
      pingInterval: pollIntervalMs,
      pingTimeout: options.limits.silenceTimeoutMs,
    }).on('connection', (socket: EngineSocket) => this.#acceptPolling(socket))
  }

  handleUpgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    const { admission, onAccepted, onVisitor } = this.#options
    const refuse = (status: string) => {
      socket.once('finish', () => socket.destroy()) // The client may never close its side.
      socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\n\r\n`)
    }
    socket.on('error', () => socket.destroy())
    // A socket that was already reset has no address, and would escape the cap.
    if (request.socket.remoteAddress === undefined || !this.#isOpen) return void socket.destroy()
    const { url = '' } = request
    const roomId = roomIdInUrl(url)
    if (roomId === null && !isVisitor(request)) return refuse('400 Bad Request')
    const refusal = admission.check(request, roomId === null)
    if (refusal !== null) return refuse(refusalStatuses[refusal].join(' '))
    this.#webSockets.handleUpgrade(request, socket, head, opened => {
      this.#watchWebSocket(opened, socket, admission.admit(request, roomId === null))
      const address = admission.addressOf(request)
      if (roomId === null) onVisitor(opened, address)
      else onAccepted(linkOfWebSocket(opened), { address, roomId, url })
    })
  }

  /** Handles a plain request to the relay's URL: a request for the report, a goodbye, or long polling. */
  handleRequest(request: IncomingMessage, response: ServerResponse): void {
    const { admission, describeRelay } = this.#options
    const query = URL.parse(request.url ?? '', 'http://relay')?.searchParams
    if (query === undefined || request.socket.remoteAddress === undefined || !this.#isOpen)
      return void response.destroy()
    response.setHeader('access-control-allow-origin', '*') // No request carries credentials.
    response.setHeader('cache-control', 'no-store')
    if (query.has(reportParameter)) {
      const report: RelayReport = { ...describeRelay(), refusal: admission.refusalFor(request) }
      return void response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(report))
    }
    if (query.has(goodbyeParameter)) {
      this.#goodbyeListeners.get(query.get(goodbyeParameter) ?? '')?.()
      return void response.writeHead(204).end()
    }
    // `j` selects JSONP. With two session IDs, Engine.IO and this check could read different ones.
    const sessions = query.getAll('sid')
    if (roomIdInUrl(request.url ?? '') === null || query.has('j') || sessions.length > 1)
      return void response.writeHead(400).end()
    const refusal = sessions[0] ? null : admission.check(request)
    if (refusal !== null) response.writeHead(refusalStatuses[refusal][0]).end()
    else this.#polling.handleRequest(request, response)
  }

  close(): void {
    this.#isOpen = false
    clearInterval(this.#pingTimer)
    for (const connection of this.#connections) connection.close()
    setTimeout(() => {
      for (const connection of this.#connections) connection.terminate()
    }, closeTimeoutMs).unref()
    this.#webSockets.close()
  }

  #watchWebSocket(socket: WebSocket, transport: Duplex, release: () => void): void {
    const connection: OpenConnection = {
      silentCount: 0,
      bufferedBytes: () => socket.bufferedAmount,
      nudge: () => socket.ping(),
      close: () => socket.close(1001, 'the relay is shutting down'),
      terminate: () => socket.terminate(),
    }
    this.#connections.add(connection)
    transport.on('data', () => (connection.silentCount = 0)) // A pong may be stuck behind data, so any byte counts.
    // Automatic pongs would pile up for a client that sends pings and reads nothing.
    socket.on('ping', payload => socket.bufferedAmount === 0 && socket.pong(payload))
    socket.on('close', () => {
      this.#connections.delete(connection)
      release()
    })
  }

  #acceptPolling(socket: EngineSocket): void {
    const { admission, limits, metrics, onAccepted } = this.#options
    const { request } = socket
    const release = admission.admit(request)
    const { sid } = socket.transport
    socket.transport.discard() // Otherwise a closed session would wait 30 seconds for one more poll.
    metrics.increment('connections_polling_total')
    const port = new PollingPort(socket, limits.goodbyeTimeoutMs)
    const terminate = () => socket.close(true)
    const connection: OpenConnection = {
      silentCount: 0,
      bufferedBytes: () => port.bufferedBytes,
      // An idle client pings the relay by itself. A closing port is waiting for a last poll, which is now overdue.
      nudge: () => port.isOpen || terminate(),
      close: terminate,
      terminate,
    }
    this.#connections.add(connection)
    socket.on('message', () => port.isOpen && (connection.silentCount = 0))
    port.onEnded = () => {
      this.#connections.delete(connection)
      this.#goodbyeListeners.delete(sid)
      release()
    }
    const onPageClosed = (listener: () => void) =>
      this.#goodbyeListeners.set(sid, () => {
        listener()
        terminate()
      })
    const { url = '' } = request
    onAccepted({ port, onPageClosed }, { address: admission.addressOf(request), roomId: roomIdInUrl(url)!, url })
  }

  #checkAll(): void {
    const { pingIntervalMs, silenceTimeoutMs } = this.#options.limits
    for (const connection of this.#connections) {
      // Flow control keeps the buffer far below this mark, unless the client acknowledges data that it has not read.
      const isOverflowing = connection.bufferedBytes() >= bufferedBytesHighWaterMark
      if (isOverflowing || connection.silentCount * pingIntervalMs >= silenceTimeoutMs) connection.terminate()
      else if (connection.silentCount++ > 0) connection.nudge()
    }
  }
}

/** Stock js-libp2p cannot dial a WebSocket address that has a path, so its nodes arrive at the root. */
export const isVisitor = ({ url, headers }: IncomingMessage): boolean =>
  url === '/' && headers.upgrade?.toLowerCase() === 'websocket'
