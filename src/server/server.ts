// The relay server. It serves the site, the relay's endpoint and a health check on one HTTP port.

import { createHash, timingSafeEqual } from 'node:crypto'
import { createServer, type IncomingMessage, type RequestListener, type Server, type ServerResponse } from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import { type AddressInfo, isIPv6, type Socket } from 'node:net'
import { peerIdOfKey } from '../network/base/identity/ed25519-key-pair.ts'
import { wireVersion } from '../network/base/versions/greeting.ts'
import { multiaddrFromUrl, relayProtocol } from '../network/transport/libp2p/relay-transport.ts'
import { Acceptor, isVisitor } from './acceptor.ts'
import { Admission, rateLimitedLog } from './admission.ts'
import { ClientSession } from './client-session.ts'
import { loadOrCreateRelayKey } from './identity-file.ts'
import { type RelayLimits, relayLimits } from './limits.ts'
import { Metrics } from './metrics.ts'
import { createRelayNode } from './relay-node.ts'
import { RoomRegistry } from './room-registry.ts'
import { createSiteHandler, type PageHandler, requestPath, type SharedAddress, sendNotFound } from './static-site.ts'
import { createVisitorNode } from './visitor-node.ts'

export type { RelayLimits }

/** Options for `startRelay`. */
export interface RelayOptions {
  /** The port to listen on. Defaults to 4040. Pass 0 to use any free port. */
  readonly port?: number
  /** The address to listen on. Defaults to `0.0.0.0`. */
  readonly host?: string
  /** A folder of built pages to serve. Default: none. */
  readonly pagesFolder?: string
  /** Serves `index.html` for pages that the folder lacks, as an app with client-side routing needs. */
  readonly isSinglePageApp?: boolean
  /** The path under which a reverse proxy serves the relay, such as `/lab`. The proxy may strip it or not. */
  readonly pathPrefix?: string
  /** The host name or IP address at which other devices reach this computer. Pages use it in links. */
  readonly sharedHost?: string
  /**
   * The URL at which anyone can open the relay's pages, such as `https://relay.example.org/`. Links and QR codes use it, and its
   * origin may always connect.
   */
  readonly publicUrl?: string
  /** Reads client addresses from `addressHeader`. Set this only behind a proxy, or clients can forge them. */
  readonly isBehindProxy?: boolean
  /** The header in which the proxy names the client. Defaults to `X-Forwarded-For`, of which only the last entry counts. */
  readonly addressHeader?: string
  /** Serves `/metrics` to requests with the header `Authorization: Bearer TOKEN`. */
  readonly metricsToken?: string
  /** Serves `/metrics` on this port instead. Without `metricsToken`, it listens on the loopback address only. */
  readonly metricsPort?: number
  /** Tells the served pages that the load balancer has a backup relay for each room, at `?pool=backup`. */
  readonly hasFailover?: boolean
  /** Other origins whose pages may connect. Default: all. */
  readonly allowedOrigins?: readonly string[]
  /** Where to store the relay's key. Without it, pages loaded before and after a restart end up in different rooms. */
  readonly identityFile?: string
  /** The relay's private key: 32 random bytes in hexadecimal or base64. It takes precedence over `identityFile`. */
  readonly key?: string
  /** A certificate and its private key in PEM format, for serving HTTPS. */
  readonly tls?: { readonly cert: string | Uint8Array; readonly key: string | Uint8Array }
  /** Overrides the limits on connections, traffic and memory. */
  readonly limits?: Partial<RelayLimits>
  /** Receives one plain object per log line. */
  readonly log?: (line: Readonly<Record<string, unknown>>) => void
  /** Lets a test pose as another release. @internal */
  readonly wireVersion?: number
}

/** A running relay. */
export interface Relay {
  /** The relay's peer ID, which is also the site name of the pages that it serves. */
  readonly id: string
  /** The port that the relay is listening on. */
  readonly port: number
  /** Where a stock libp2p node can dial, identify and ping the relay. */
  readonly multiaddr: string
  /** The port that serves `/metrics`, if it is a separate one. */
  readonly metricsPort: number | null
  /** @internal */
  readonly metrics: Metrics
  /** Lets the instructor's console say so. @internal */
  isTunnelDown: boolean
  /** Replaces `publicUrl`, for example when a tunnel has reconnected with another address. */
  setPublicUrl(url: string): void
  /** Closes all connections, then stops. */
  stop(): Promise<void>
}

/** Longer than proxies keep an idle connection. Otherwise a proxy could send a POST on one that the relay has just closed. */
const proxyKeepAliveMs = 620_000

/** Starts a relay, which introduces peers and forwards their traffic. Resolves once it is listening. */
export async function startRelay(options: RelayOptions = {}): Promise<Relay> {
  const {
    port = 4040,
    host = '0.0.0.0',
    pagesFolder,
    pathPrefix = '',
    sharedHost,
    isBehindProxy = false,
    addressHeader = 'x-forwarded-for',
    metricsToken,
    metricsPort,
    hasFailover = false,
    isSinglePageApp = false,
    allowedOrigins = null,
    identityFile = null,
    tls,
    log = () => {},
    wireVersion: version = wireVersion,
  } = options
  const limits = { ...relayLimits, ...options.limits }
  let publicUrl = options.publicUrl === undefined ? null : parsePublicUrl(options.publicUrl)
  const metrics = new Metrics()
  const rooms = new RoomRegistry(limits)
  const server = tls
    ? createTlsServer({
        cert: pemOf(tls.cert),
        key: pemOf(tls.key),
        ...httpOptions,
        handshakeTimeout: limits.joinTimeoutMs,
      })
    : createServer(httpOptions)
  server.setTimeout(limits.downloadTimeoutMs)
  if (isBehindProxy) server.keepAliveTimeout = proxyKeepAliveMs
  const admission = new Admission({
    limits,
    metrics,
    log,
    addressHeader: isBehindProxy ? addressHeader.toLowerCase() : null,
    allowedOrigins,
    publicUrl: () => publicUrl,
  })
  server.prependListener('connection', (socket: Socket) => admission.admitSocket(socket))
  const privateKey = await loadOrCreateRelayKey(identityFile, options.key)
  const id = peerIdOfKey(privateKey)
  const sharedAddress = (): SharedAddress | null => {
    if (publicUrl !== null) return { url: publicUrl, isPublic: true }
    if (sharedHost === undefined) return null
    return { url: `${tls ? 'https' : 'http'}://${sharedHost}:${portOf(server)}${pathPrefix}/`, isPublic: false }
  }
  const siteHandler =
    pagesFolder === undefined
      ? null
      : createSiteHandler({ folder: pagesFolder, site: id, hasFailover, isSinglePageApp, sharedAddress })
  const { libp2p, accept } = await createRelayNode(privateKey, limits)
  const logClient = rateLimitedLog(log)
  const onIncompatible = (peer: string, peerVersion: number) =>
    logClient({
      event: 'incompatible',
      peer,
      version: peerVersion,
      mustUpdate: peerVersion > version ? 'self' : 'other',
    })
  const shared = { rooms, limits, metrics, relay: { from: id, version }, onIncompatible }
  await libp2p.handle(relayProtocol, (stream, connection) => void new ClientSession({ ...shared, stream, connection }))
  const visitors = await createVisitorNode(privateKey, limits)
  const stopNodes = () => Promise.all([libp2p.stop(), visitors.libp2p.stop()])
  const acceptor = new Acceptor({
    limits,
    metrics,
    admission,
    describeRelay: () => ({ relayId: id, publicUrl, isTunnelDown: relay.isTunnelDown }),
    onAccepted: accept,
    onVisitor: visitors.accept,
  })
  const serveMetrics = createMetricsHandler({ admission, rooms, metrics, token: metricsToken })
  const metricsServer = metricsPort === undefined ? null : createServer(httpOptions, serveMetrics)
  const metricsHandler = metricsServer === null && metricsToken !== undefined ? serveMetrics : null
  const httpHandler = stripPrefix(pathPrefix, createHttpHandler(siteHandler, metricsHandler))
  routeRequests(server, tls ? 'secureConnection' : 'connection', httpHandler, acceptor)
  try {
    await listen(server, port, host)
    if (metricsServer !== null) await listen(metricsServer, metricsPort ?? 0, metricsToken ? host : '127.0.0.1')
  } catch (error) {
    server.close()
    acceptor.close()
    await stopNodes()
    throw error
  }
  const memoryTimer = setInterval(() => rooms.enforceMemoryLimit(), limits.memoryCheckIntervalMs)
  const bound = server.address() as AddressInfo
  const socketUrl = `${tls ? 'wss' : 'ws'}://${urlHostOf(sharedHost ?? bound.address)}:${bound.port}`
  const relay: Relay = {
    id,
    port: bound.port,
    multiaddr: `${multiaddrFromUrl(socketUrl)}/p2p/${id}`,
    metricsPort: metricsServer && portOf(metricsServer),
    metrics,
    isTunnelDown: false,
    setPublicUrl(url) {
      publicUrl = parsePublicUrl(url)
    },
    async stop() {
      log({ event: 'stopping', connections: admission.connectionCount })
      clearInterval(memoryTimer)
      acceptor.close()
      await stopNodes()
      await Promise.all([close(server), metricsServer && close(metricsServer)])
      log({ event: 'stopped' })
    },
  }
  log({ event: 'started', id, host, port: relay.port, wireVersion: version })
  return relay
}

/**
 * Dispatches requests and upgrades, and closes connections that pipeline them. Browsers never pipeline, whereas Node
 * would start all pipelined requests at once, with an open file and a queued response for each.
 */
function routeRequests(server: Server, connectionEvent: string, handler: RequestListener, acceptor: Acceptor): void {
  const latestResponses = new WeakMap<object, ServerResponse>()
  server.on('request', (request, response) => {
    latestResponses.set(request.socket, response)
    if (response.socket === null || request.socket.destroyed) request.socket.destroy()
    else if (isRelayEndpoint(request)) acceptor.handleRequest(request, response)
    else if (!isPlain(request)) refuseAtOnce(request.socket)
    else handler(request, response)
  })
  // Node would answer these itself, bypassing the check above.
  server.on('checkExpectation', request => request.socket.destroy())
  server.on('upgrade', (request, socket, head) => {
    // Node has detached from this socket: it has no timeout, and an unhandled error on it would crash the process.
    const isPipelined = !socket.writable || latestResponses.get(socket)?.socket === socket
    if (isPipelined) socket.destroy()
    else if (!isPlain(request)) refuseAtOnce(request.socket)
    else if (isRelayPath(request) || isVisitor(request)) acceptor.handleUpgrade(request, socket, head)
    else {
      // curl and Java offer to upgrade to HTTP/2. Ignore that (RFC 9110 §7.8) and answer over HTTP/1.1.
      socket.unshift(withoutUpgrade(request, head))
      server.emit(connectionEvent, socket)
    }
  })
}

const httpOptions = {
  // By default, an idle connection could hold a file descriptor for a minute or more.
  headersTimeout: 10_000,
  requestTimeout: 15_000,
  connectionsCheckingInterval: 5000,
  // Node would reject such a request itself, bypassing the check for pipelining.
  requireHostHeader: false,
}

/** Browsers send about 20. Node obeys headers past the 1,000th but omits them from `headers`. */
const headersMax = 100

/** Only long polling has a use for request bodies, so the relay never reads another. */
const isPlain = ({ headers, rawHeaders }: IncomingMessage): boolean =>
  rawHeaders.length <= 2 * headersMax &&
  !('transfer-encoding' in headers) &&
  Number(headers['content-length'] ?? 0) === 0

/** Responds before closing, or a reverse proxy would mark the relay as down. */
function refuseAtOnce(socket: Socket): void {
  socket.write('HTTP/1.1 400 Bad Request\r\nConnection: close\r\nContent-Length: 0\r\n\r\n')
  socket.destroy()
}

function createHttpHandler(siteHandler: PageHandler | null, metricsHandler: RequestListener | null): RequestListener {
  return (request, response) => {
    const path = requestPath(request)
    if (request.method !== 'GET' && request.method !== 'HEAD') response.writeHead(405).end()
    else if (path.endsWith('/health'))
      response.writeHead(200, { 'content-type': 'application/json' }).end('{"status":"ok"}\n')
    else if (path.endsWith('/metrics') && metricsHandler !== null) metricsHandler(request, response)
    else if (siteHandler !== null) siteHandler(request, response)
    else sendNotFound(response)
  }
}

interface MetricsHandlerOptions {
  readonly admission: Admission
  readonly rooms: RoomRegistry
  readonly metrics: Metrics
  readonly token: string | undefined
}

function createMetricsHandler({ admission, rooms, metrics, token }: MetricsHandlerOptions): RequestListener {
  const gauges = {
    connections: { help: 'Open connections.', read: () => admission.connectionCount },
    rooms: { help: 'Rooms with a member.', read: () => rooms.roomCount },
    members: { help: 'Members of all rooms.', read: () => rooms.members.length },
  }
  const digestOf = (text = '') => createHash('sha256').update(text).digest() // The comparison needs equal lengths.
  return (request, response) => {
    if (!requestPath(request).endsWith('/metrics')) sendNotFound(response)
    else if (
      token !== undefined &&
      !timingSafeEqual(digestOf(request.headers.authorization), digestOf(`Bearer ${token}`))
    )
      response.writeHead(401, { 'www-authenticate': 'Bearer' }).end()
    else response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(metrics.toPrometheusText(gauges))
  }
}

/** Links between pages are relative, so the prefix matters only here. */
function stripPrefix(prefix: string, handler: RequestListener): RequestListener {
  return (request, response) => {
    const { url = '/' } = request
    if (prefix !== '' && url === prefix) response.writeHead(308, { location: `${prefix}/` }).end()
    else {
      if (url.startsWith(`${prefix}/`)) request.url = url.slice(prefix.length)
      handler(request, response)
    }
  }
}

/** Rebuilds the raw request without its Upgrade header, followed by the bytes that came after it. */
function withoutUpgrade({ method, url, rawHeaders }: IncomingMessage, rest: Buffer): Buffer {
  const lines = [`${method} ${url} HTTP/1.1`]
  for (let at = 0; at < rawHeaders.length; at += 2)
    if (rawHeaders[at]!.toLowerCase() !== 'upgrade') lines.push(`${rawHeaders[at]}: ${rawHeaders[at + 1]}`)
  return Buffer.concat([Buffer.from(`${lines.join('\r\n')}\r\n\r\n`, 'latin1'), rest])
}

/** Accepts any prefix, since a proxy may or may not strip it. */
const isRelayPath = (request: IncomingMessage): boolean => requestPath(request).endsWith('/relay')

/** The query tells it from a page or a folder named `relay`. */
const isRelayEndpoint = (request: IncomingMessage): boolean =>
  isRelayPath(request) && request.rawHeaders.length <= 2 * headersMax && /[?&](room|report)\b/.test(request.url ?? '')

/** Percent-encodes the URL, which also makes it safe in an attribute. */
function parsePublicUrl(text: string): string {
  const url = URL.parse(text)
  if (url === null || !/^https?:\/\/[\w.:[\]-]+$/.test(url.origin) || url.href !== url.origin + url.pathname)
    throw new TypeError(`publicUrl: expected an address such as https://relay.example.org, got ${text}`)
  return url.href.replace(/\/?$/, '/')
}

const portOf = (server: Server): number => (server.address() as AddressInfo).port

/** A wildcard address cannot be dialed, so it becomes the loopback address. */
function urlHostOf(host: string): string {
  const dialable = host === '0.0.0.0' || host === '::' ? '127.0.0.1' : host
  return isIPv6(dialable) ? `[${dialable.replace(/%.*$/, '')}]` : dialable
}

function listen(server: Server, port: number, host: string): Promise<void> {
  return new Promise((resolve, reject) => {
    server.once('error', reject)
    server.listen(port, host, () => {
      server.off('error', reject)
      resolve()
    })
  })
}

function close(server: Server): Promise<unknown> {
  server.closeAllConnections()
  return new Promise(resolve => server.close(resolve))
}

const pemOf = (content: string | Uint8Array): string => Buffer.from(content).toString()
