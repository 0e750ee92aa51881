// A libp2p transport that reaches relays over WebSockets or HTTP long polling. Unlike the stock WebSocket transport, it
// accepts URLs that have a path, since a reverse proxy may serve a relay under a prefix.

import {
  type Connection,
  type DialTransportOptions,
  type Listener,
  type Transport,
  transportSymbol,
} from '@libp2p/interface'
import { type Multiaddr, multiaddr } from '@multiformats/multiaddr'
import type { HandshakeSignal } from '../../base/async/handshake-deadline.ts'
import type { Port } from '../message-ports/message-port.ts'
import { type WebSocketLike, WebSocketPort } from '../message-ports/web-socket.ts'
import { connectToRelay } from '../noise/relay-handshake.ts'
import type { TransportComponents } from './dialer-transport.ts'
import { PortConnection } from './port-connection.ts'
import { flowControls } from './port-muxer.ts'

export const relayProtocol = '/tabswarm/relay'

export type WebSocketFactory = (url: string) => WebSocketLike

/** `wss://school.example/lab/relay` becomes `/dns4/school.example/tcp/443/tls/ws/http-path/lab%2Frelay`. */
export function multiaddrFromUrl(url: string | URL, scheme: 'ws' | 'http' = 'ws'): Multiaddr {
  const { protocol, hostname, port, pathname, search } = new URL(url)
  const isSafe = protocol === 'wss:' || protocol === 'https:'
  const host = hostname.startsWith('[')
    ? `/ip6/${hostname.slice(1, -1)}`
    : `/${isIpv4(hostname) ? 'ip4' : 'dns4'}/${hostname}`
  const target = pathname.slice(1) + search
  const path = target === '' ? '' : `/http-path/${encodeURIComponent(target)}`
  return multiaddr(`${host}/tcp/${port || (isSafe ? 443 : 80)}${isSafe ? '/tls' : ''}/${scheme}${path}`)
}

export function urlFromMultiaddr(address: Multiaddr): string {
  const parts = new Map(address.getComponents().map(({ name, value }) => [name, value ?? '']))
  const ip6 = parts.get('ip6')
  const host = ip6 ? `[${ip6}]` : (parts.get('ip4') ?? parts.get('dns4'))
  const path = parts.get('http-path') ?? '/'
  const scheme = `${parts.has('http') ? 'http' : 'ws'}${parts.has('tls') ? 's' : ''}`
  return `${scheme}://${host}:${parts.get('tcp')}${path.startsWith('/') ? path : `/${path}`}`
}

export const createBrowserWebSocket: WebSocketFactory = url => new WebSocket(url)

export const relayTransport =
  (createWebSocket = createBrowserWebSocket) =>
  (components: TransportComponents): Transport =>
    new RelayTransport(components, createWebSocket)

class RelayTransport implements Transport {
  readonly [transportSymbol] = true
  readonly [Symbol.toStringTag] = 'tabswarm-relay'
  readonly #components: TransportComponents
  readonly #createWebSocket: WebSocketFactory

  constructor(components: TransportComponents, createWebSocket: WebSocketFactory) {
    this.#components = components
    this.#createWebSocket = createWebSocket
  }

  async dial(address: Multiaddr, { signal, upgrader }: DialTransportOptions): Promise<Connection> {
    const { privateKey, logger } = this.#components
    const openPort = (url: string) =>
      url.startsWith('ws') ? openWebSocket(this.#createWebSocket(url), signal) : poll(url, signal)
    const connection = new PortConnection({
      ...(await connectToRelay(urlFromMultiaddr(address), privateKey, openPort, signal)),
      remoteAddr: address,
      direction: 'outbound',
      streamProtocol: relayProtocol,
      flowControl: flowControls.relay,
      log: logger.forComponent('tabswarm:relay'),
    })
    return await connection.upgradeOutbound(upgrader, signal)
  }

  createListener(): Listener {
    throw new Error('browsers do not listen; the relay accepts its sockets itself')
  }

  listenFilter(): Multiaddr[] {
    return []
  }

  dialFilter(addresses: Multiaddr[]): Multiaddr[] {
    return addresses.filter(address => address.getComponents().some(({ name }) => name === 'ws' || name === 'http'))
  }
}

async function poll(url: string, signal: HandshakeSignal): Promise<Port> {
  const { openPollingPort } = await import('../message-ports/polling-client.ts')
  signal.progress?.()
  const port = await openPollingPort(url, signal)
  signal.progress?.()
  return port
}

function openWebSocket(socket: WebSocketLike, signal: HandshakeSignal): Promise<Port> {
  const port = new WebSocketPort(socket)
  return new Promise((resolve, reject) => {
    const giveUp = (reason: string) => {
      socket.close()
      reject(new Error(reason))
    }
    const abort = () => giveUp('no answer in time')
    signal.addEventListener('abort', abort)
    const settle = (end: () => void) => {
      signal.removeEventListener('abort', abort)
      end()
    }
    socket.addEventListener('open', () => {
      signal.progress?.()
      settle(() => resolve(port))
    })
    socket.addEventListener('close', () => settle(() => giveUp('the WebSocket failed')))
  })
}

const isIpv4 = (host: string): boolean => /^\d+\.\d+\.\d+\.\d+$/.test(host)
