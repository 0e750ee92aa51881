// Keeps one link to a remote peer. It starts with the first route that opens, and replaces the link when it stalls or a
// direct route opens. The peer session resends what that loses. Only the peer with the lower ID dials, so dials never cross.

import type { Connection, Stream } from '@libp2p/interface'
import type { PeerId } from '../../engine/core/ids.ts'
import { toError } from '../../engine/core/to-error.ts'
import { HandshakeAttempts } from '../base/async/handshake-deadline.ts'
import { nextTask, sleep } from '../base/async/sleep.ts'
import { startTimeout } from '../base/async/unthrottled-timers.ts'
import { decodeGreeting, encodeGreeting } from '../base/versions/greeting.ts'
import { peerStreamProtocol, routeOf } from '../transport/libp2p/dialer-transport.ts'
import type { Libp2pNode } from '../transport/libp2p/node.ts'
import type { LinkReport } from '../transport/link-report.ts'
import { directRoute, type PeerRoute, viaTabs } from '../transport/network-adapter.ts'
import { type DirectConnectionFailure, NegotiationError } from '../transport/webrtc/negotiation.ts'
import { DialBackoff } from './dial-backoff.ts'
import { PeerStream } from './peer-stream.ts'

/**
 * Within one browser, ICE is so fast that direct dials get this head start over tunnels. Six tabs that open at once on two cores
 * are a direct mesh within it.
 */
export const directHeadStartMs = 1000
const queuedDirectHeadStartMs = 4000
/**
 * Unreachable peers can clog the dial queue. After waiting this long, open a tunnel so that messages do not time out.
 */
const queuedTunnelDelayMs = 5000
/** A tunnel dial gives up its permit after this long, so that sleeping peers do not hold up the others. */
const tunnelPermitMs = 1000
/** After dialing a tunnel first, wait this long before trying WebRTC, so that the rest of the crowd can get in. */
const upgradeDelayMs = 3000
/** A second link over a stalled route usually stalls too, so it is only tried after this long. */
const sameRouteDelayMs = 5000

/** Whether a direct dial waits for the tunnel, and whether to replace a tunnel with a direct route. It matters only if both exist. */
export type RoutePolicy = 'direct-first' | 'tunnel-first' | 'tunnel-only'

export interface PeerConnectorListener {
  received(bytes: Uint8Array): void
  /** Called with the route of each new link, and with null when the link is lost. */
  routeChanged(route: PeerRoute | null): void
  /** Part of a message has arrived. */
  receiving(): void
  failed(error: ConnectError): void
  /** Defaults to `direct-first`. */
  routePolicy?(): RoutePolicy
}

/** A failed dial. The message names the route and the step that failed. */
export class ConnectError extends Error {
  override readonly name = 'ConnectError'
  /** Why the direct route failed, if it was tried. */
  readonly failure: DirectConnectionFailure | null

  constructor(reason: string, causes: readonly unknown[]) {
    super(reason)
    this.failure = causes.map(failureOf).find(failure => failure !== null) ?? null
  }
}

export class PeerConnector {
  readonly #node: Libp2pNode
  readonly #peer: PeerId
  readonly #listener: PeerConnectorListener
  readonly #abortController = new AbortController()
  #stream: PeerStream | null = null
  #report: LinkReport | null = null
  /** No longer read. It stays open until the dialing peer has switched too, so that it is never without a link. */
  #replacedStream: PeerStream | null = null
  /** Outlasts the stream, or a peer could skip its pause by reconnecting. */
  #pause: Promise<void> = Promise.resolve()
  #stalledMs: number | null = null
  #isRerouting = false
  /** Settles once every stream being opened has opened or failed. */
  #opening: Promise<unknown> = Promise.resolve()
  #tunnelDial: Promise<void> | null = null
  #isConnecting = false
  readonly #backoff = new DialBackoff()
  readonly #attempts = { direct: new HandshakeAttempts(), tunnel: new HandshakeAttempts() }

  constructor(node: Libp2pNode, peer: PeerId, listener: PeerConnectorListener) {
    this.#node = node
    this.#peer = peer
    this.#listener = listener
  }

  get route(): PeerRoute | null {
    return this.#stream?.route ?? null
  }

  get report(): LinkReport | null {
    return this.#stream && this.#report
  }

  uses(connection: Connection): boolean {
    return this.#stream?.connection === connection
  }

  send(bytes: Uint8Array): Promise<void> | undefined {
    if (this.#report !== null) this.#report.sentBytes += bytes.length
    return this.#stream?.send(bytes)
  }

  /** If the stream has already closed, its unread messages are dropped instead. */
  pauseReading(delayMs: number): void {
    if (this.#stream?.isOpen) void this.#stream.pauseUntil(() => (this.#pause = sleep(delayMs)))
    else this.#stream?.abort('closed while it was read slowly')
  }

  /** See `LinkAdapter.setStalled`. */
  setStalled(stalledMs: number | null): void {
    this.#stalledMs = stalledMs
    if (stalledMs === null || this.#node.self > this.#peer) return
    this.#backoff.shorten()
    void this.connect()
    if (this.#isRerouting) return
    // `connect` may be waiting for a direct dial that started during the outage.
    this.#isRerouting = true
    void this.#dialTunnelWhenPermitted()
      .catch(() => {}) // The next call retries.
      .then(() => (this.#isRerouting = false))
  }

  hangUp(): void {
    this.#stream?.abort('the session has ended')
  }

  /** Dials until the best route is in use. Call this whenever the routes may have changed. */
  async connect(): Promise<void> {
    this.#backoff.routesChecked(this.#node.dialer.routesTo(this.#peer), this.#stream !== null)
    if (this.#isConnecting || this.#node.self > this.#peer) return
    this.#isConnecting = true
    while (this.#isBetterRouteAvailable()) {
      this.#backoff.startAttempt()
      const error = await this.#dialWhenPermitted().catch(error => error as ConnectError)
      if (!this.#isBetterRouteAvailable()) break
      if (error && this.#stalledMs === null) this.#listener.failed(error)
      await this.#backoff.wait(
        this.#stream === null ? 'unreached' : this.#policy === 'direct-first' ? 'tunneled' : 'crowd',
      )
    }
    this.#backoff.reset()
    this.#isConnecting = false
  }

  /** Call this when the local network changes, which may have opened a direct path. */
  retryNow(): void {
    this.#backoff.reset()
    if (this.#node.self < this.#peer) void this.connect()
    else if (this.#isBetterRouteAvailable()) this.#node.dialer.requestDial(this.#peer)
  }

  /** The remote peer has no connection, or its network has changed. */
  dialRequested(): void {
    this.#backoff.shorten()
    void this.connect()
  }

  /** Accepts an incoming stream. Our greeting confirms that we are now reading from it. */
  acceptStream(stream: Stream, connection: Connection): void {
    const peerStream = this.#createPeerStream(stream, connection, null)
    peerStream.send(encodeGreeting({ type: 'here', version: this.#node.wireVersion, from: this.#node.self }))
    this.#switchTo(peerStream)
  }

  disconnect(): void {
    this.#abortController.abort(new Error('this peer left the room'))
    this.#backoff.reset()
    this.#closeReplacedStream()
    this.#stream?.closeConnection()
    this.#stream = null
  }

  get #policy(): RoutePolicy {
    return this.#listener.routePolicy?.() ?? 'direct-first'
  }

  #isBetterRouteAvailable(): boolean {
    return this.#betterRoutes().length > 0
  }

  /** The routes that are worth dialing, best first. */
  #betterRoutes(): PeerRoute[] {
    if (this.#abortController.signal.aborted) return []
    return this.#node.dialer.routesTo(this.#peer).filter(route => this.#isBetter(route))
  }

  #isBetter(route: PeerRoute): boolean {
    if (this.#stream === null) return true
    if (route === this.route) return (this.#stalledMs ?? 0) >= sameRouteDelayMs
    return route === directRoute ? this.#policy !== 'tunnel-only' : this.#stalledMs !== null
  }

  /** Waits for a dial permit, and releases it early if the dial is slow. */
  async #dialWhenPermitted(): Promise<void> {
    if (this.#stream === null && this.#policy !== 'direct-first') {
      await this.#dialTunnelWhenPermitted().catch(() => {}) // `#dialRoutes` retries.
      if (this.#stream !== null && this.#isBetterRouteAvailable())
        await sleep(upgradeDelayMs, this.#abortController.signal)
      if (!this.#isBetterRouteAvailable()) return
    }
    // A tunnel carries the first messages while ICE is still running. If it fails, `#dialRoutes` retries.
    const dialTunnel = () => void this.#dialTunnelWhenPermitted().catch(() => {})
    if (this.#stream === null && !this.#betterRoutes().includes(viaTabs)) dialTunnel()
    const cancelTunnel = startTimeout(queuedTunnelDelayMs, dialTunnel)
    const release = await this.#node.dialSemaphore.acquire()
    cancelTunnel()
    const cancelTimeout = startTimeout(this.#directHeadStartMs, release)
    try {
      await this.#dialRoutes()
    } finally {
      cancelTimeout()
      release()
    }
  }

  async #dialTunnelWhenPermitted(): Promise<void> {
    const release = await this.#node.tunnelSemaphore.acquire()
    const cancelTimeout = startTimeout(tunnelPermitMs, release)
    try {
      await this.#dialTunnel()
    } finally {
      cancelTimeout()
      release()
    }
  }

  /** Longer while dials are queued, because a busy page would open many tunnels only to replace them a moment later. */
  get #directHeadStartMs(): number {
    return this.#node.dialSemaphore.waitingCount > 0 ? queuedDirectHeadStartMs : directHeadStartMs
  }

  /** Dials the direct route, and also the tunnels if there is still no link when its head start has elapsed or it has failed. */
  async #dialRoutes(): Promise<void> {
    if (!this.#isBetterRouteAvailable()) return // The peer connected while this dial was queued.
    const attempts: Promise<void>[] = []
    if (this.#betterRoutes().includes(directRoute)) {
      const directAttempt = this.#dial(directRoute)
      attempts.push(directAttempt)
      if (this.#stream === null) await this.#waitForHeadStart(directAttempt)
    }
    const results = await Promise.allSettled([...attempts, this.#dialTunnel()])
    const failures = results.filter(result => result.status === 'rejected')
    if (failures.length > 0 && this.#isBetterRouteAvailable())
      throw new ConnectError(
        failures.map(({ reason }) => toError(reason).message).join('; '),
        failures.map(({ reason }) => reason),
      )
  }

  async #waitForHeadStart(directAttempt: Promise<void>): Promise<void> {
    let cancelTimeout = () => {}
    const over = new Promise<void>(resolve => {
      cancelTimeout = startTimeout(this.#directHeadStartMs, resolve)
    })
    await Promise.race([directAttempt, over]).catch(() => {})
    cancelTimeout()
  }

  /** Concurrent calls share one attempt. */
  #dialTunnel(): Promise<void> {
    this.#tunnelDial ??= this.#dialFirstReachableTunnel().finally(() => (this.#tunnelDial = null))
    return this.#tunnelDial
  }

  async #dialFirstReachableTunnel(): Promise<void> {
    const tunnelRoutes = this.#betterRoutes().filter(route => route !== directRoute)
    if (tunnelRoutes.length === 0) return
    const failures: string[] = []
    for (const route of tunnelRoutes) {
      try {
        return await this.#dial(route)
      } catch (error) {
        failures.push((error as Error).message)
      }
    }
    throw new ConnectError(failures.join('; '), [])
  }

  async #dial(route: PeerRoute): Promise<void> {
    const deadline = this.#attempts[route === directRoute ? 'direct' : 'tunnel'].start(this.#abortController.signal)
    const { signal } = deadline
    let step = 'looking for a path'
    let connection: Connection | undefined
    try {
      connection = await this.#node.transport.dialRoute(this.#peer, route, signal)
      step = 'connected, opening a stream'
      await this.#openStreamInTurn(connection, signal)
    } catch (error) {
      connection?.abort(error as Error)
      throw new ConnectError(`${route} to ${this.#peer}, ${step}: ${(error as Error).message}`, [error])
    } finally {
      deadline.clear()
    }
  }

  /**
   * Opens streams one at a time, each until it is greeted. If two opened at once, the peers could disagree about which
   * is newer and close both.
   */
  async #openStreamInTurn(connection: Connection, signal: AbortSignal): Promise<void> {
    const opening = this.#opening.then(async () => {
      if (this.#isBetter(routeOf(connection.remoteAddr))) await this.#openStream(connection, signal)
      else await connection.close()
    })
    this.#opening = opening.catch(() => {}) // The caller handles the error.
    await opening
  }

  async #openStream(connection: Connection, signal: AbortSignal): Promise<void> {
    const stream = await connection.newStream(peerStreamProtocol, { signal })
    if (stream.status !== 'open') throw new Error('it has ended already') // It will fire no close event.
    await new Promise<void>((resolve, reject) => {
      const giveUp = () => reject(new Error(`no greeting from ${this.#peer}`))
      signal.addEventListener('abort', giveUp, { once: true })
      stream.addEventListener('close', giveUp, { once: true })
      const peerStream = this.#createPeerStream(stream, connection, bytes => {
        const greeting = decodeGreeting(bytes)
        // A member could sign another's session description as its own (an unknown key-share attack, RFC 8844).
        if (greeting?.from !== this.#peer) return peerStream.abort('greeted by another peer')
        // Discovery keeps versions apart, but it relies on a server that may lie.
        if (greeting.version !== this.#node.wireVersion) return peerStream.abort('greeted by another version')
        signal.removeEventListener('abort', giveUp)
        this.#switchTo(peerStream)
        resolve()
      })
    })
  }

  /** If there is a `greeted` callback, it gets the first message. */
  #createPeerStream(stream: Stream, connection: Connection, greeted: ((bytes: Uint8Array) => void) | null): PeerStream {
    let count = 0
    const peerStream: PeerStream = new PeerStream(stream, connection, {
      received: bytes => {
        if (count++ === 0 && greeted !== null) return greeted(bytes)
        if (peerStream !== this.#stream) return void peerStream.pauseUntil(() => new Promise(() => {}))
        this.#closeReplacedStream()
        if (this.#report !== null) this.#report.receivedBytes += bytes.length
        this.#listener.received(bytes)
      },
      receiving: () => peerStream === this.#stream && this.#listener.receiving(),
      closed: () => this.#streamClosed(peerStream),
    })
    return peerStream
  }

  #switchTo(peerStream: PeerStream): void {
    if (this.#abortController.signal.aborted) return peerStream.closeConnection()
    this.#closeReplacedStream()
    this.#replacedStream = this.#stream
    this.#stream = peerStream
    const setup = this.#node.dialer.takeSetup(this.#peer, peerStream.route)
    this.#report = { setup, verifiedMs: performance.now(), sentBytes: 0, receivedBytes: 0 }
    this.#stalledMs = null
    // Start in a new task, or a peer could extend its time slice by opening another stream.
    void peerStream.pauseUntil(() => this.#pause.then(nextTask))
    this.#listener.routeChanged(peerStream.route)
    void this.connect()
  }

  #closeReplacedStream(): void {
    this.#replacedStream?.abort('it has been replaced')
    this.#replacedStream = null
  }

  #streamClosed(peerStream: PeerStream): void {
    peerStream.closeConnection() // The peer may have closed only the stream.
    if (peerStream !== this.#stream) return
    this.#closeReplacedStream()
    this.#stream = null
    this.#listener.routeChanged(null)
    void this.connect()
  }
}

const failureOf = (error: unknown): DirectConnectionFailure | null =>
  error instanceof NegotiationError || error instanceof ConnectError ? error.failure : null
