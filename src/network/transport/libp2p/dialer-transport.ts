// A libp2p transport over the WebRTC dialer. A direct connection is authenticated by its signed session description
// (see signaling-messages.ts) and needs only a muxer. A tunnel passes through third parties, so Noise encrypts it.

import {
  type ComponentLogger,
  type Connection,
  type DialTransportOptions,
  type Ed25519PeerId,
  type Listener,
  type MessageStreamDirection,
  type Transport,
  transportSymbol,
  type Upgrader,
} from '@libp2p/interface'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import { assert } from '../../../engine/core/assert.ts'
import { type PeerId, peerId } from '../../../engine/core/ids.ts'
import { HandshakeDeadline, type HandshakeSignal, handshakeBackoff } from '../../base/async/handshake-deadline.ts'
import { parseCanonicalPeerId } from '../../base/identity/ed25519-key-pair.ts'
import type { Port } from '../message-ports/message-port.ts'
import { directRoute, type PeerRoute, viaTabs } from '../network-adapter.ts'
import type { Dialer } from '../webrtc/dialer.ts'
import { DataChannelMultiaddrConnection } from './data-channel-multiaddr-connection.ts'
import { dataChannelMuxer } from './data-channel-muxer.ts'
import { upgradeWithTimeout } from './internals/upgrade-timeout.ts'
import { PortMultiaddrConnection } from './port-multiaddr-connection.ts'

export interface DialerTransportComponents {
  readonly upgrader: Upgrader
  readonly logger: ComponentLogger
}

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
  readonly #components: DialerTransportComponents

  constructor(dialer: Dialer, components: DialerTransportComponents) {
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
    const [connection, options] = this.#createConnection(remotePeer, route, port, 'outbound')
    return await upgradeWithTimeout(connection, signal, upgradeOptions =>
      this.#components.upgrader.upgradeOutbound(connection, { ...options, ...upgradeOptions }),
    )
  }

  /** Upgrades an incoming port to a connection. On failure the port is closed, which the dialing peer notices. */
  async accept(peer: PeerId, route: PeerRoute, port: Port): Promise<void> {
    const remotePeer = parseCanonicalPeerId(peer)
    if (remotePeer === null) return port.close()
    const deadline = new HandshakeDeadline(handshakeBackoff.maxMs)
    const [connection, options] = this.#createConnection(remotePeer, route, port, 'inbound')
    await upgradeWithTimeout(connection, deadline.signal, upgradeOptions =>
      this.#components.upgrader.upgradeInbound(connection, { ...options, ...upgradeOptions }),
    ).catch(() => {}) // `upgradeWithTimeout` has closed the port.
    deadline.clear()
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

  #createConnection(remotePeer: Ed25519PeerId, route: PeerRoute, port: Port, direction: MessageStreamDirection) {
    const log = this.#components.logger.forComponent('tabswarm:dialer')
    const init = { port, remoteAddr: multiaddrOf(peerId(remotePeer.toString()), route), direction, log }
    if (route !== directRoute)
      return [new PortMultiaddrConnection({ ...init, isLocal: route === viaTabs }), {}] as const
    const connection = new DataChannelMultiaddrConnection(init)
    const muxerFactory = dataChannelMuxer(connection)
    return [connection, { remotePeer, skipEncryption: true, skipProtection: true, muxerFactory }] as const
  }
}

function peerIdIn(address: Multiaddr): PeerId {
  const peer = address.getComponents().findLast(({ name }) => name === 'p2p')?.value
  assert(peer !== undefined, 'the address contains the peer id')
  return peerId(peer)
}
