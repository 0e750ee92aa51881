// A network adapter over libp2p connections: WebRTC where a path exists, and otherwise a tunnel through a signaling
// adapter.

import { assert } from '../../engine/core/assert.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { addAsLatest } from '../base/limits/least-recently-used.ts'
import type { Libp2pNode } from '../transport/libp2p/node.ts'
import {
  adapterMessageBytesMax,
  adapterPeersMax,
  assertMessageFits,
  type DialRule,
  directRoute,
  type PeerRoute,
  turnRoute,
} from '../transport/network-adapter.ts'
import { ConnectionManager } from './connection-manager.ts'
import type { ConnectError } from './peer-connector.ts'
import type { LinkAdapter, LinkListener } from './sessions/peer-sessions.ts'

/** Also reports the route to each peer, and can pause or ban one. */
export interface Libp2pNetworkAdapter extends LinkAdapter {
  routeTo(peer: PeerId): PeerRoute | null
  /** Stops reading from the peer for a while, so that flow control makes it wait. */
  pauseReading(peer: PeerId, delayMs: number): void
  /** Disconnects the peer and refuses its connections until the adapter is closed. */
  ban(peer: PeerId): void
  /** Redials without delay. Call this when the local network changes. */
  retryNow(): void
  /** Discovered peers without a connection. */
  unconnectedPeers(): readonly PeerId[]
  /** Whether the peer was ever discovered. */
  hasMet(peer: PeerId): boolean
  /** Keeps a connection to the peer while messages are exchanged. Returns false if that is impossible. */
  keepConnected(peer: PeerId): boolean
  setDialRule(ruleFor: (peer: PeerId) => DialRule): void
  /** Closes all connections until `resume`. */
  suspend(): void
  resume(): void
}

export interface Libp2pNetworkAdapterOptions {
  readonly node: Libp2pNode
  /** Called with every failed attempt to reach a peer. */
  readonly onConnectError?: (peer: PeerId, error: ConnectError) => void
}

export function libp2pNetworkAdapter({
  node,
  onConnectError = () => {},
}: Libp2pNetworkAdapterOptions): Libp2pNetworkAdapter {
  let listener: LinkListener | null = null
  let manager: ConnectionManager | null = null
  const bannedPeers = new Set<PeerId>()
  let dialRuleFor = (_peer: PeerId): DialRule => 'topology'
  const connect = () => {
    if (listener !== null)
      manager ??= new ConnectionManager(node, listener, onConnectError, bannedPeers, peer => dialRuleFor(peer))
  }
  const disconnect = () => {
    manager?.close()
    manager = null
  }
  return {
    self: node.self,
    messageBytesMax: adapterMessageBytesMax,
    peers: () => manager?.peers() ?? [],
    pauseReading: (peer, delayMs) => manager?.connectors.get(peer)?.pauseReading(delayMs),
    ban(peer) {
      addAsLatest(bannedPeers, peer, adapterPeersMax)
      manager?.disconnectBanned(peer)
    },
    setStalled: (peer, stalledMs) => manager?.setStalled(peer, stalledMs),
    hangUp: peer => manager?.connectors.get(peer)?.hangUp(),
    retryNow: () => manager?.retryNow(),
    unconnectedPeers: () => manager?.unconnectedPeers() ?? [],
    hasMet: peer => manager?.hasMet(peer) ?? false,
    keepConnected: peer => manager?.keepConnected(peer) ?? false,
    setDialRule(ruleFor) {
      dialRuleFor = ruleFor
      manager?.selectNeighbors()
    },
    linkTo: peer => manager?.connectors.get(peer)?.report ?? null,
    routeTo(peer) {
      const route = manager?.connectors.get(peer)?.route ?? null
      return route === directRoute && node.dialer.usesTurn(peer) ? turnRoute : route
    },
    send(to, bytes) {
      assertMessageFits(bytes)
      return manager?.connectors.get(to)?.send(bytes)
    },
    open(opened) {
      assert(listener === null, 'a network adapter can only be open once')
      listener = opened
      connect()
      return () => {
        if (listener !== opened) return
        disconnect()
        bannedPeers.clear()
        listener = null
      }
    },
    suspend() {
      disconnect()
      listener?.peersChanged([])
      void node.closeConnections()
    },
    resume: connect,
  }
}
