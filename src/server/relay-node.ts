// The relay's libp2p node. It neither listens nor dials: the acceptor hands it connections.

import type { Connection, PrivateKey, Upgrader } from '@libp2p/interface'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import type { Libp2p, Libp2pOptions } from 'libp2p'
import type { WebSocket } from 'ws'
import { assert } from '../engine/core/assert.ts'
import { HandshakeDeadline, handshakeMsMax } from '../network/base/async/handshake-deadline.ts'
import { createLibp2pWithoutPeerStore } from '../network/transport/libp2p/internals/without-peer-store.ts'
import { PortConnection } from '../network/transport/libp2p/port-connection.ts'
import { flowControls } from '../network/transport/libp2p/port-muxer.ts'
import { relayProtocol } from '../network/transport/libp2p/relay-transport.ts'
import type { Port } from '../network/transport/message-ports/message-port.ts'
import { type WebSocketLike, WebSocketPort } from '../network/transport/message-ports/web-socket.ts'
import { acceptRelayClient } from '../network/transport/noise/relay-handshake.ts'
import type { RelayLimits } from './limits.ts'

/** What a client's HTTP request says about it. */
export interface RelayClient {
  /** Null if it is unknown. */
  readonly address: string | null
  readonly roomId: string
  readonly url: string
}

/** A client's connection, whichever transport carries it. */
export interface ClientLink {
  readonly port: Port
  /** The listener runs before the port reports that it has closed. */
  onPageClosed(listener: () => void): void
}

/** The reason that a connection ends when the client's browser has closed the page. */
export const pageClosedError = new Error('its page was closed')
/** RFC 6455 §7.4.1. Scripts cannot send this code, and a broken TCP connection is reported as 1006. */
const goingAwayCode = 1001
const unknownAddress = '0.0.0.0'

export const linkOfWebSocket = (socket: WebSocket): ClientLink => ({
  port: new WebSocketPort(socket as unknown as WebSocketLike), // ws also implements the browser's events.
  onPageClosed: listener => socket.prependListener('close', code => code === goingAwayCode && listener()),
})

interface RelayNode {
  readonly libp2p: Libp2p
  readonly accept: (link: ClientLink, client: RelayClient) => void
}

export async function createRelayNode(privateKey: PrivateKey, limits: RelayLimits): Promise<RelayNode> {
  const { libp2p, upgrader, log } = await createAcceptingNode(privateKey)
  libp2p.addEventListener('connection:open', ({ detail: connection }) => {
    if (connection.status !== 'open') return // It closed during the handshake, and will fire no close event.
    const timer = setInterval(() => {
      if (connection.streams.length === 0) connection.abort(new Error('it is in no room'))
    }, limits.joinTimeoutMs)
    connection.addEventListener('close', () => clearInterval(timer))
  })
  return {
    libp2p,
    accept({ port, onPageClosed }, { address, roomId, url }) {
      let connection: PortConnection | undefined
      onPageClosed(() => connection?.abort(pageClosedError))
      new HandshakeDeadline(limits.joinTimeoutMs)
        .run(async signal => {
          connection = new PortConnection({
            ...(await acceptRelayClient(url, privateKey, port, signal)),
            remoteAddr: multiaddrOfClient(address, `/tcp/1/ws/http-path/${roomId}`),
            direction: 'inbound',
            streamProtocol: relayProtocol,
            flowControl: flowControls.relay,
            log,
          })
          await connection.upgradeInbound(upgrader, signal)
        })
        .catch(() => {}) // Each step closes the port if it fails.
    },
  }
}

export async function createAcceptingNode(
  privateKey: PrivateKey,
  options: Pick<Libp2pOptions, 'services' | 'connectionEncrypters' | 'streamMuxers'> = {},
) {
  let upgrader: Upgrader | undefined
  const libp2p = await createLibp2pWithoutPeerStore({
    ...options,
    privateKey,
    connectionManager: {
      // The acceptor limits the number of connections.
      maxConnections: Number.POSITIVE_INFINITY,
      maxIncomingPendingConnections: Number.POSITIVE_INFINITY,
      inboundConnectionThreshold: Number.POSITIVE_INFINITY,
      inboundUpgradeTimeout: handshakeMsMax, // Each handshake has its own deadline.
    },
    connectionMonitor: { enabled: false }, // The acceptor pings the sockets.
    services: {
      ...options.services,
      acceptor: components => {
        upgrader = components.upgrader
        return {}
      },
    },
  })
  assert(upgrader !== undefined, 'libp2p made its services')
  return { libp2p, upgrader, log: libp2p.logger.forComponent('tabswarm:relay') }
}

/** The IP address followed by `suffix`. */
export function multiaddrOfClient(knownAddress: string | null, suffix = ''): Multiaddr {
  const address = knownAddress ?? unknownAddress
  return multiaddr(`/${address.includes(':') ? 'ip6' : 'ip4'}/${address.replace(/%.*$/, '')}${suffix}`)
}

/** Reads back what `accept` stored in the remote address, the only data that libp2p carries through an upgrade. */
export function clientOf({ remoteAddr }: Connection): { readonly address: string; readonly roomId: string } {
  const [, , address, , , , , roomId] = remoteAddr.toString().split('/')
  return { address: address!, roomId: roomId! }
}
