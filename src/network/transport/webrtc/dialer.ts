// Opens message ports to other peers: over WebRTC where a path exists, and otherwise by tunneling through a signaling
// adapter. It does not depend on libp2p.

import { assert } from '../../../engine/core/assert.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { toError } from '../../../engine/core/to-error.ts'
import { HandshakeDeadline, type HandshakeSignal, handshakeBackoff } from '../../base/async/handshake-deadline.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { setAsLatest } from '../../base/limits/least-recently-used.ts'
import { RateLimiter } from '../../base/limits/rate-limiter.ts'
import type { LinkSetup } from '../link-report.ts'
import type { Port } from '../message-ports/message-port.ts'
import { TunnelPort } from '../message-ports/tunnel.ts'
import { directRoute, type NetworkAdapter, type PeerRoute, roomMembersMax } from '../network-adapter.ts'
import { Negotiation } from './negotiation.ts'
import {
  createPeerConnection,
  type IceOptions,
  isWebRtcAvailable,
  type PreparedPeerConnection,
} from './prepared-peer-connection.ts'
import {
  newSessionNumber,
  type SessionSignalingMessage,
  type SignalingMessage,
  signalingMessage,
} from './signaling-messages.ts'
import { TurnDetector } from './turn-detector.ts'

/** An honest peer needs one session, or two while it upgrades from a tunnel. Counted per signaling adapter. */
export const sessionsPerPeerMax = 6
/**
 * Signaling bypasses the room's budget, and each session costs a key exchange or one of the page's 500 peer
 * connections. The burst leaves room for a script that rejoins several times per second.
 */
export const sessionRate = { perSecond: 16, capacity: 64 } as const

/** A dial that starts later than this after the peer was discovered is a new attempt, with a timeline of its own. */
const promptDialMsMax = 10_000

/** A network adapter used for discovery, signaling and tunnels. Its name becomes the route of its tunnels. */
export interface SignalingAdapter {
  readonly name: PeerRoute
  readonly adapter: NetworkAdapter
  /** Set for third-party servers, which must not carry tunnels. */
  readonly isForSignalingOnly?: boolean
}

export interface DialerListener {
  /** Called with every peer that a signaling adapter reaches, whenever those peers or the paths to them change. */
  peersChanged(peers: readonly PeerId[]): void
  /** See `NetworkAdapterListener.departed`. */
  departed?(peer: PeerId): void
  /** Offers and tunnels from banned peers are refused. */
  isBanned(peer: PeerId): boolean
  /** A peer asks this one to dial it. */
  dialRequested(peer: PeerId): void
  /** An incoming dial succeeded. */
  accepted(peer: PeerId, route: PeerRoute, port: Port): void
  /** An incoming WebRTC dial failed. */
  notReached(peer: PeerId, error: Error): void
}

export interface DialerOptions {
  readonly self: PeerId
  /** In order of preference. */
  readonly signalingAdapters: readonly SignalingAdapter[]
  readonly ice: IceOptions
  /** Used for the first direct connection. */
  readonly preparedConnection?: PreparedPeerConnection | null
  readonly sign: (bytes: Uint8Array) => Promise<Uint8Array> | Uint8Array
}

type DialSession = { readonly peer: PeerId; readonly adapter: NetworkAdapter } & (
  | { readonly type: 'direct'; readonly negotiation: Negotiation }
  | { readonly type: 'tunnel'; readonly port: TunnelPort }
)

export class Dialer {
  readonly #options: DialerOptions
  readonly #sessions = new Map<string, DialSession>()
  readonly #sessionRate = new RateLimiter<string>(sessionRate)
  readonly #turn = new TurnDetector(() => this.#listener?.peersChanged(this.peers()))
  /** When each signaling adapter discovered the peers that it lists. */
  readonly #foundMs = new WeakMap<SignalingAdapter, ReadonlyMap<PeerId, number>>()
  /** Of the ports that have opened but are not a link yet, by route and peer. */
  readonly #setups = new Map<string, LinkSetup>()
  #listener: DialerListener | null = null
  /** In order of preference. An adapter that is open has the function that closes it. */
  readonly #signaling = new Map<SignalingAdapter, (() => void) | null>()
  #preparedConnection: PreparedPeerConnection | null

  constructor(options: DialerOptions) {
    this.#options = options
    this.#preparedConnection = options.preparedConnection ?? null
    for (const signaling of options.signalingAdapters) this.addSignaling(signaling)
  }

  open(listener: DialerListener): () => void {
    assert(this.#listener === null, 'a dialer can only be open once')
    this.#listener = listener
    for (const signaling of this.#signaling.keys()) this.#openAdapter(signaling)
    return () => {
      if (this.#listener === listener) this.#close()
    }
  }

  /** Adds the least preferred adapter so far. Returns a function that removes it. */
  addSignaling(signaling: SignalingAdapter): () => void {
    this.#signaling.set(signaling, null)
    if (this.#listener !== null) this.#openAdapter(signaling)
    return () => {
      const close = this.#signaling.get(signaling)
      this.#signaling.delete(signaling)
      this.#peersChanged(signaling, [])
      close?.()
    }
  }

  #openAdapter(signaling: SignalingAdapter): void {
    const close = signaling.adapter.open({
      receive: (from, bytes) => this.#receive(signaling, from, bytes),
      peersChanged: peers => this.#peersChanged(signaling, peers),
      departed: peer => this.#listener?.departed?.(peer),
    })
    this.#signaling.set(signaling, close)
  }

  peers(): readonly PeerId[] {
    const lists = [...this.#signaling.keys()].map(({ adapter }) => adapter.peers()).filter(peers => peers.length > 0)
    // A large room usually has one list, the relay's, which is then not copied.
    return lists.length > 1 ? [...new Set(lists.flat())] : (lists[0] ?? [])
  }

  /** See `NetworkAdapter.probe`. */
  probe(): void {
    for (const { adapter } of this.#signaling.keys()) adapter.probe?.()
  }

  /** The available routes to a peer, best first. */
  routesTo(peer: PeerId): PeerRoute[] {
    const signalingAdapters = this.#adaptersReaching(peer)
    const tunnelRoutes = signalingAdapters.filter(carriesTunnels).map(({ name }) => name)
    return signalingAdapters.length > 0 && isWebRtcAvailable() ? [directRoute, ...tunnelRoutes] : tunnelRoutes
  }

  /** Whether the latest WebRTC connection to the peer goes through a TURN server. */
  usesTurn(peer: PeerId): boolean {
    return this.#turn.isUsedFor(peer)
  }

  /** Hands over the timeline of the latest port that opened on this route. */
  takeSetup(peer: PeerId, route: PeerRoute): LinkSetup | null {
    const setup = this.#setups.get(`${route} ${peer}`) ?? null
    this.#setups.delete(`${route} ${peer}`)
    return setup
  }

  async dial(peer: PeerId, route: PeerRoute, signal: HandshakeSignal): Promise<Port> {
    const signalingAdapters = this.#adaptersReaching(peer)
    const signaling =
      route === directRoute ? signalingAdapters[0] : signalingAdapters.find(({ name }) => name === route)
    if (signaling === undefined) throw new Error('no signaling adapter reaches the peer')
    if (!this.#isWithinRate('dial', route, peer)) throw new Error('it is dialed too often')
    const session = newSessionNumber()
    if (route === directRoute) {
      const negotiation = this.#startNegotiation(signaling, peer, session, signal)
      if (negotiation === null) throw new Error('this page has too many peer connections')
      void negotiation.offer()
      return await negotiation.port
    }
    if (!this.#mayAddSession(signaling.adapter, peer)) throw new Error('this page opens too many tunnels')
    const port = this.#openTunnel(signaling, peer, session)
    signaling.adapter.send(peer, encodeWithSchema(signalingMessage, { type: 'openTunnel', session }))
    return port
  }

  /** Asks a peer to dial this one. The request goes over several routes, since the best one may drop it. */
  requestDial(peer: PeerId): void {
    for (const [rank, signaling] of this.#adaptersReaching(peer).entries())
      if (rank === 0 || carriesTunnels(signaling))
        signaling.adapter.send(peer, encodeWithSchema(signalingMessage, { type: 'dialRequest' }))
  }

  #peersChanged(signaling: SignalingAdapter, peers: readonly PeerId[]): void {
    const known = this.#foundMs.get(signaling)
    const remaining = new Map(peers.map(peer => [peer, known?.get(peer) ?? performance.now()]))
    this.#foundMs.set(signaling, remaining)
    for (const session of [...this.#sessions.values()]) {
      if (session.adapter !== signaling.adapter || remaining.has(session.peer)) continue
      if (session.type === 'tunnel') session.port.remoteClosed()
      else if (carriesTunnels(signaling)) session.negotiation.signalingLost()
    }
    this.#listener?.peersChanged(this.peers())
  }

  #adaptersReaching(peer: PeerId): SignalingAdapter[] {
    return [...this.#signaling.keys()].filter(({ adapter }) => adapter.peers().includes(peer))
  }

  #receive(signaling: SignalingAdapter, from: PeerId, bytes: Uint8Array): void {
    const message = decodeOrNull(signalingMessage, bytes, 'signal')
    if (message === null) return
    if (message.type === 'dialRequest') return this.#handleDialRequest(signaling.name, from)
    const session = this.#sessions.get(`${from} ${message.session}`)
    if (session === undefined) return this.#handleUnknownSession(signaling, from, message)
    if (session.type === 'direct') return void session.negotiation.receive(message)
    if (message.type === 'tunnelData') session.port.receive(message.bytes)
    else if (message.type === 'end') session.port.remoteClosed()
  }

  #handleDialRequest(route: PeerRoute, from: PeerId): void {
    if (this.#isWithinRate('dialRequest', route, from)) this.#listener?.dialRequested(from)
  }

  #handleUnknownSession(signaling: SignalingAdapter, from: PeerId, message: SessionSignalingMessage): void {
    const { type, session } = message
    if (type === 'end' || type === 'candidate' || !this.#isWithinRate(type, signaling.name, from)) return
    if (this.#acceptSession(signaling, from, message)) return
    // Third-party servers limit how much we publish, so there the dial is left to time out.
    if (carriesTunnels(signaling))
      signaling.adapter.send(from, encodeWithSchema(signalingMessage, { type: 'end', session }))
  }

  #acceptSession(signaling: SignalingAdapter, from: PeerId, message: SessionSignalingMessage): boolean {
    const { name: route, adapter } = signaling
    if (this.#listener?.isBanned(from) || !this.#mayAddSession(adapter, from)) return false
    if (message.type === 'openTunnel' && carriesTunnels(signaling)) {
      this.#listener?.accepted(from, route, this.#openTunnel(signaling, from, message.session))
      return true
    }
    if (message.type !== 'offer' || !isWebRtcAvailable()) return false
    const deadline = new HandshakeDeadline(handshakeBackoff.maxMs)
    const negotiation = this.#startNegotiation(signaling, from, message.session, deadline.signal)
    if (negotiation === null) {
      deadline.clear()
      return false
    }
    deadline
      .run(() => negotiation.port)
      .then(
        port => (this.#listener === null ? port.close() : this.#listener.accepted(from, directRoute, port)),
        error => this.#listener?.notReached(from, toError(error)),
      )
    void negotiation.receive(message)
    return true
  }

  /** Each action has its own bucket, so that data still in flight for a closed tunnel cannot block the next one. */
  #isWithinRate(action: SignalingMessage['type'] | 'dial', route: PeerRoute, peer: PeerId): boolean {
    return this.#sessionRate.take(`${action} ${route} ${peer}`, 1, performance.now())
  }

  /** Returns null if the page has run out of peer connections. */
  #startNegotiation(
    signaling: SignalingAdapter,
    peer: PeerId,
    session: number,
    signal: HandshakeSignal,
  ): Negotiation | null {
    const { self, sign, ice } = this.#options
    const { adapter } = signaling
    const send = (message: SignalingMessage): void =>
      void adapter.send(peer, encodeWithSchema(signalingMessage, message))
    const preparedConnection = this.#preparedConnection ?? createPeerConnection(ice)
    if (preparedConnection === null) return null
    this.#preparedConnection = null
    const start = this.#startOfSetup(signaling, peer)
    const opened = (mayUseTurn: boolean) => {
      this.#keepSetup(peer, directRoute, { ...start, webRtc: negotiation.setup })
      return this.#turn.watch(peer, preparedConnection.connection, mayUseTurn)
    }
    const negotiation: Negotiation = new Negotiation({
      self,
      peer,
      session,
      preparedConnection,
      sign,
      send,
      signal,
      opened,
    })
    const forget = this.#addSession(session, { type: 'direct', peer, negotiation, adapter })
    negotiation.port.then(forget, () => {
      if (forget()) send({ type: 'end', session })
    })
    return negotiation
  }

  #mayAddSession(adapter: NetworkAdapter, peer: PeerId): boolean {
    const sessions = [...this.#sessions.values()].filter(other => other.peer === peer && other.adapter === adapter)
    return sessions.length < sessionsPerPeerMax
  }

  #startOfSetup(signaling: SignalingAdapter, peer: PeerId): Pick<LinkSetup, 'signaling' | 'foundMs'> {
    const nowMs = performance.now()
    const foundMs = this.#foundMs.get(signaling)?.get(peer) ?? nowMs
    return { signaling: signaling.name, foundMs: nowMs - foundMs <= promptDialMsMax ? foundMs : nowMs }
  }

  #keepSetup(peer: PeerId, route: PeerRoute, setup: Omit<LinkSetup, 'openedMs'>): void {
    setAsLatest(this.#setups, `${route} ${peer}`, { ...setup, openedMs: performance.now() }, roomMembersMax)
  }

  #openTunnel(signaling: SignalingAdapter, peer: PeerId, session: number): TunnelPort {
    const { adapter } = signaling
    this.#keepSetup(peer, signaling.name, this.#startOfSetup(signaling, peer))
    const port = new TunnelPort({
      send: bytes => adapter.send(peer, encodeWithSchema(signalingMessage, { type: 'tunnelData', session, bytes })),
      closedLocally: () =>
        void (forget() && adapter.send(peer, encodeWithSchema(signalingMessage, { type: 'end', session }))),
      closedRemotely: () => void forget(),
    })
    const forget = this.#addSession(session, { type: 'tunnel', peer, port, adapter })
    return port
  }

  /** Returns a function that removes the session and reports whether it still existed. */
  #addSession(session: number, dialSession: DialSession): () => boolean {
    const key = `${dialSession.peer} ${session}`
    this.#sessions.set(key, dialSession)
    return () => this.#sessions.delete(key)
  }

  #close(): void {
    for (const session of [...this.#sessions.values()]) {
      if (session.type === 'direct') session.negotiation.fail('this peer left')
      else session.port.close()
    }
    this.#listener = null
    this.#preparedConnection?.connection.close()
    this.#preparedConnection = null
    for (const [signaling, close] of this.#signaling) {
      this.#signaling.set(signaling, null)
      close?.()
    }
  }
}

const carriesTunnels = ({ isForSignalingOnly }: SignalingAdapter): boolean => isForSignalingOnly !== true
