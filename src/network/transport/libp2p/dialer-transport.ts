// A libp2p transport over the WebRTC dialer. A direct connection is authenticated by its signed session description
// (see signaling-messages.ts) and needs only a muxer. A tunnel passes through third parties, so Noise encrypts it.

import {
  type ComponentLogger,
  type Connection,
  type DialTransportOptions,
  type Ed25519PeerId,
  type Listener,
  type MessageStreamDirection,
  type PrivateKey,
  type Transport,
  transportSymbol,
  type Upgrader,
} from '@libp2p/interface'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import { assert } from '../../../engine/core/assert.ts'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import { HandshakeDeadline, type HandshakeSignal, handshakeBackoff } from '../../base/async/handshake-deadline.ts'
import { loadOnce } from '../../base/async/load-once.ts'
import { parseCanonicalPeerId } from '../../base/identity/ed25519-key-pair.ts'
import type { Port } from '../message-ports/message-port.ts'
import { directRoute, type PeerRoute, viaTabs } from '../network-adapter.ts'
import type { TunnelEnd } from '../noise/tunnel-handshake.ts'
import type { Dialer } from '../webrtc/dialer.ts'
import { PortConnection } from './port-connection.ts'
import { flowControls } from './port-muxer.ts'

export const peerStreamProtocol = '/tabswarm/link'

/** Direct connections never need Noise. */
export const loadTunnelHandshake = loadOnce(() => import('../noise/tunnel-handshake.ts'))

export interface TransportComponents {
  readonly privateKey: PrivateKey
  readonly upgrader: Upgrader
  readonly logger: ComponentLogger
}

type OwnEnd = Pick<TunnelEnd, 'self' | 'privateKey' | 'roomId' | 'presharedKey'>

export const multiaddrOf = (peer: PeerId, route: PeerRoute): Multiaddr =>
  multiaddr(route === directRoute ? `/webrtc/p2p/${peer}` : `/memory/${route}/p2p/${peer}`)

/** False for the address of a relay. */
export const isPeerAddress = (address: Multiaddr): boolean =>
  /^\/(webrtc|memory\/[^/]+)\/p2p\/[^/]+$/.test(address.toString())

export function routeOf(address: Multiaddr): PeerRoute {
  const [first] = address.getComponents()
  return first?.name === 'webrtc' ? directRoute : (first?.value ?? 'unknown')
}

export class DialerTransport implements Transport {
  readonly [transportSymbol] = true
  readonly [Symbol.toStringTag] = 'tabswarm-dialer'
  readonly #dialer: Dialer
  readonly #ownEnd: OwnEnd
  readonly #components: TransportComponents

  constructor(dialer: Dialer, ownEnd: OwnEnd, components: TransportComponents) {
    this.#ownEnd = ownEnd
    this.#dialer = dialer
    this.#components = components
  }

  async dial(address: Multiaddr, { signal }: Pick<DialTransportOptions, 'signal'>): Promise<Connection> {
    return await this.dialRoute(peerIdIn(address), routeOf(address), signal)
  }

  /** Bypasses libp2p's dial queue, which would delay a second route to a peer until the first has failed. */
  async dialRoute(peer: PeerId, route: PeerRoute, signal: HandshakeSignal): Promise<Connection> {
    // Someone who announced an alias of a member could splice the tunnel through to that member, where it would replace
    // the real connection.
    const remotePeer = parseCanonicalPeerId(peer)
    if (remotePeer === null) throw new Error('its id is not that of an Ed25519 key')
    const port = await this.#dialer.dial(peer, route, signal)
    const secured = await this.#secure(port, route, { peer, isInitiator: true }, signal)
    const connection = this.#createConnection({ port: secured, remotePeer, route, direction: 'outbound' })
    return await connection.upgradeOutbound(this.#components.upgrader, signal)
  }

  /**
   * Upgrades an incoming port to a connection. On failure the port is closed, which the dialing peer notices.
   *
   * If the peer has no link yet, a tunnel's stream opens at once, so that our greeting travels with our half of the handshake.
   * Otherwise the dialing peer opens it: only that peer can order several links, and a replayed handshake must not replace one.
   */
  async accept(peer: PeerId, route: PeerRoute, port: Port, hasLink = () => true): Promise<void> {
    const remotePeer = parseCanonicalPeerId(peer)
    if (remotePeer === null) return port.close()
    await new HandshakeDeadline(handshakeBackoff.maxMs)
      .run(async signal => {
        const secured = await this.#secure(port, route, { peer, isInitiator: false }, signal)
        const opensAtOnce = route !== directRoute && !hasLink()
        const connection = this.#createConnection({
          port: secured,
          remotePeer,
          route,
          direction: 'inbound',
          opensAtOnce,
        })
        await connection.upgradeInbound(this.#components.upgrader, signal)
      })
      .catch(() => {}) // Each step closes the port if it fails.
  }

  createListener(): Listener {
    throw new Error('the dialer does not listen')
  }

  listenFilter(): Multiaddr[] {
    return []
  }

  dialFilter(addresses: Multiaddr[]): Multiaddr[] {
    return addresses.filter(isPeerAddress)
  }

  async #secure(port: Port, route: PeerRoute, remote: Omit<TunnelEnd, keyof OwnEnd>, signal: HandshakeSignal) {
    if (route === directRoute) return port
    const { secureTunnel } = await loadTunnelHandshake().catch(error => {
      port.close()
      throw error
    })
    return await secureTunnel(port, { ...this.#ownEnd, ...remote }, signal)
  }

  #createConnection({ route, ...options }: NewConnection): PortConnection {
    return new PortConnection({
      ...options,
      remoteAddr: multiaddrOf(peerId(options.remotePeer.toString()), route),
      streamProtocol: peerStreamProtocol,
      flowControl: flowControls[route === directRoute ? 'dataChannel' : route === viaTabs ? 'tabs' : 'tunnel'],
      log: this.#components.logger.forComponent('tabswarm:dialer'),
    })
  }
}

interface NewConnection {
  readonly port: Port
  readonly remotePeer: Ed25519PeerId
  readonly route: PeerRoute
  readonly direction: MessageStreamDirection
  readonly opensAtOnce?: boolean
}

function peerIdIn(address: Multiaddr): PeerId {
  const peer = address.getComponents().findLast(({ name }) => name === 'p2p')?.value
  assert(peer !== undefined, 'the address contains the peer id')
  return peerId(peer)
}
