// A tab's libp2p node: the WebRTC dialer transport and a transport for relays. Both secure and multiplex their own
// connections. It does not listen on any address.

import type { Connection, PrivateKey, Transport } from '@libp2p/interface'
import type { Multiaddr } from '@multiformats/multiaddr'
import type { Libp2p } from 'libp2p'
import { assert } from '../../../engine/core/assert.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { toError } from '../../../engine/core/to-error.ts'
import { type HandshakeSignal, handshakeMsMax } from '../../base/async/handshake-deadline.ts'
import { prefetch } from '../../base/async/prefetch.ts'
import { Semaphore } from '../../base/async/semaphore.ts'
import { peerIdOfKey } from '../../base/identity/ed25519-key-pair.ts'
import { wireVersion } from '../../base/versions/greeting.ts'
import { Dialer, type SignalingAdapter } from '../webrtc/dialer.ts'
import type { IceOptions, PreparedPeerConnection } from '../webrtc/prepared-peer-connection.ts'
import { DialerTransport, loadTunnelHandshake, type TransportComponents } from './dialer-transport.ts'
import { createLibp2pWithoutPeerStore } from './internals/without-peer-store.ts'
import { noopLogger } from './noop-logger.ts'

export type DialRelay = (address: Multiaddr, signal: HandshakeSignal) => Promise<Connection>

export type RelayTransportFactory = (components: TransportComponents) => Transport

export interface Libp2pNodeOptions {
  readonly privateKey: PrivateKey
  /** Tunnels open only between nodes that agree on this and on the `presharedKey`. */
  readonly roomId?: string
  readonly presharedKey?: Uint8Array | null
  /** The adapters through which peers are discovered and dialed, best first. */
  readonly signalingAdapters: () => readonly SignalingAdapter[]
  readonly ice?: IceOptions
  readonly wireVersion?: number
  /** Used for the first direct connection. */
  readonly preparedConnection?: PreparedPeerConnection | null
}

export interface Libp2pNode {
  readonly self: PeerId
  readonly wireVersion: number
  readonly libp2p: Libp2p
  readonly dialer: Dialer
  readonly transport: DialerTransport
  /** Limits concurrent dials. */
  readonly dialSemaphore: Semaphore
  /** Limits concurrent dials of tunnels that do not wait for a direct dial. */
  readonly tunnelSemaphore: Semaphore
  /** The caller supplies the transport, because only pages that use relays load it. */
  relayDialer(transport: RelayTransportFactory): DialRelay
  /** Closes all connections once their data has been sent. */
  closeConnections(): Promise<void>
  /** Closes all connections, and stops the node. */
  stop(): Promise<void>
}

/** Each dial costs both peers a tenth of a second of CPU time. */
export const concurrentDialsMax = 5
/** Many peers may join a large room at once. With more concurrent dials, none of them would finish in time. */
export const largeRoomConcurrentDialsMax = 2
/** Hundreds of concurrent handshakes would all finish at the same late moment, after their timeout. */
const concurrentTunnelDialsMax = 16

export async function createLibp2pNode(options: Libp2pNodeOptions): Promise<Libp2pNode> {
  const { privateKey, roomId = '', presharedKey = null, ice = { iceServers: [] }, preparedConnection = null } = options
  const self = peerIdOfKey(privateKey)
  const sign = (bytes: Uint8Array) => privateKey.sign(bytes)
  const dialer = new Dialer({ self, signalingAdapters: options.signalingAdapters(), ice, preparedConnection, sign })
  let components: TransportComponents
  let transport: DialerTransport | undefined
  const libp2p: Libp2p = await createLibp2pWithoutPeerStore({
    privateKey,
    logger: noopLogger, // Libp2p's own logger adds 8 ms to a page load.
    transports: [
      given =>
        (transport = new DialerTransport(dialer, { self, privateKey, roomId, presharedKey }, (components = given))),
    ],
    connectionGater: { denyDialMultiaddr: () => false },
    connectionManager: {
      inboundConnectionThreshold: Number.POSITIVE_INFINITY, // A whole class may share one address.
      // The dialer already limits each peer's sessions, and the room's connection manager limits its connections.
      maxIncomingPendingConnections: Number.POSITIVE_INFINITY,
      maxConnections: Number.POSITIVE_INFINITY,
      inboundUpgradeTimeout: handshakeMsMax, // Each handshake has its own deadline.
    },
    connectionMonitor: { enabled: false },
  })
  assert(transport !== undefined, 'libp2p made its transport')
  const cancelPrefetch = prefetch(loadTunnelHandshake)
  return {
    self,
    wireVersion: options.wireVersion ?? wireVersion,
    libp2p,
    dialer,
    transport,
    dialSemaphore: new Semaphore(concurrentDialsMax),
    tunnelSemaphore: new Semaphore(concurrentTunnelDialsMax),
    relayDialer(createTransport) {
      const created = createTransport(components)
      // Libp2p's dial queue would add a fixed timeout, and return the very connection that a dial is meant to replace.
      return (address, signal) => created.dial(address, { signal, upgrader: components.upgrader })
    },
    closeConnections: () => closeConnections(libp2p),
    async stop() {
      cancelPrefetch()
      // libp2p's own `stop` misses connections that close at the same moment, and then waits half a second for them.
      await closeConnections(libp2p)
      await libp2p.stop()
    },
  }
}

async function closeConnections(libp2p: Libp2p): Promise<void> {
  const closed = libp2p.getConnections().map(
    connection =>
      new Promise<void>(resolve => {
        const timeout = setTimeout(resolve, closeTimeoutMs)
        connection.addEventListener('close', () => {
          clearTimeout(timeout)
          resolve()
        })
        connection.close().catch(error => connection.abort(toError(error)))
      }),
  )
  await Promise.all(closed)
}

const closeTimeoutMs = 1000
