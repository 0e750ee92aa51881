// Decides which peers to stay connected to. In a room of up to 13 that is everyone. In a larger one, it is the
// neighbors that the topology selects, plus the peers that we exchange messages with. A connection is closed only once
// its replacement is open.

import type { Connection } from '@libp2p/interface'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import { backoffMs } from '../base/async/backoff.ts'
import { startInterval, startTimeout } from '../base/async/unthrottled-timers.ts'
import { addAsLatest } from '../base/limits/least-recently-used.ts'
import { isPeerAddress, peerStreamProtocol } from '../transport/libp2p/dialer-transport.ts'
import { concurrentDialsMax, type Libp2pNode, largeRoomConcurrentDialsMax } from '../transport/libp2p/node.ts'
import {
  type DialRule,
  directAudienceMax,
  directRoute,
  fullMeshNeighborsMax,
  roomMembersMax,
} from '../transport/network-adapter.ts'
import { NeighborSelection } from './neighbor-selection.ts'
import { ConnectError, PeerConnector, type RoutePolicy } from './peer-connector.ts'
import type { LinkListener } from './sessions/peer-sessions.ts'
import { neighborsOf } from './topology.ts'
import { UnusedConnections } from './unused-connections.ts'

/**
 * A member that sees the room as large does not dial everyone, so the others have to ask it. They back off, because it
 * may be unreachable and signaling may be scarce.
 */
class DialRequestBackoff {
  #waits = new Map<PeerId, { count: number; sinceMs: number }>()

  /** Call this periodically with the peers that have not dialed. Returns those to ask now. */
  takeDue(missing: readonly PeerId[]): PeerId[] {
    const nowMs = performance.now()
    this.#waits = new Map(missing.map(peer => [peer, this.#waits.get(peer) ?? { count: 1, sinceMs: nowMs }]))
    // A little under the maintenance interval, so that timer jitter does not cost a whole round.
    const backoff = { firstMs: 0.9 * maintenanceIntervalMs, maxMs: 30 * 60_000 }
    const due = [...this.#waits].filter(([, { count, sinceMs }]) => nowMs - sinceMs >= backoffMs(count, backoff))
    for (const [peer, { count }] of due) this.#waits.set(peer, { count: count + 1, sinceMs: nowMs })
    return due.map(([peer]) => peer)
  }
}

/** Peers can briefly disagree about the membership, so a new connection is kept at least this long. */
export const connectionLifetimeMsMin = 10_000
/**
 * Up to this many peers are dialed as soon as they are discovered. With more, dialing waits for the membership to
 * settle, because a partial membership yields the wrong neighbors.
 */
const immediateDialsMax = 6
const joinBurstDelayMs = 1000
export const maintenanceIntervalMs = 2500
/** An on-demand connection is closed after this long without a message. */
export const onDemandIdleTimeoutMs = 60_000

const probeIntervalMs = 1000

/** How many discovered peers are remembered. */
const metPeersMax = 8 * roomMembersMax

export class ConnectionManager {
  readonly connectors = new Map<PeerId, PeerConnector>()
  readonly #node: Libp2pNode
  readonly #listener: LinkListener
  readonly #onConnectError: (peer: PeerId, error: ConnectError) => void
  readonly #closeDialer: () => void
  readonly #stopMaintenance: () => void
  readonly #bannedPeers: ReadonlySet<PeerId>
  readonly #dialRuleFor: (peer: PeerId) => DialRule
  /** Peers that the dial rule wants connected regardless of the topology. */
  #pinned: ReadonlySet<PeerId> = new Set()
  readonly #metPeers = new Set<PeerId>()
  /** Peers connected on demand, with the time of their last message. */
  readonly #onDemand = new Map<PeerId, number>()
  /** Peers whose session is looking for a route. */
  readonly #stalled = new Set<PeerId>()
  #probedMs = Number.NEGATIVE_INFINITY
  readonly #unused = new UnusedConnections()
  readonly #connectedSinceMs = new Map<PeerId, number>()
  readonly #selection = new NeighborSelection()
  readonly #dialRequests = new DialRequestBackoff()
  #cancelJoinBurstDelay: (() => void) | null = null
  #isOpen = true

  constructor(
    node: Libp2pNode,
    listener: LinkListener,
    onConnectError: (peer: PeerId, error: ConnectError) => void,
    bannedPeers: ReadonlySet<PeerId>,
    dialRuleFor: (peer: PeerId) => DialRule = () => 'topology',
  ) {
    this.#dialRuleFor = dialRuleFor
    this.#node = node
    this.#bannedPeers = bannedPeers
    this.#listener = listener
    this.#onConnectError = onConnectError
    void node.libp2p.handle(peerStreamProtocol, (stream, connection) => {
      if (stream.status !== 'open') return // It has already closed, and will fire no event.
      const connector = this.#connectorFor(peerOf(connection))
      if (connector === null) connection.abort(new Error('the room is full, or closed'))
      else connector.acceptStream(stream, connection)
    })
    node.libp2p.addEventListener('connection:open', this.#closeUnusedConnections)
    this.#closeDialer = node.dialer.open({
      peersChanged: peers => this.#peersChanged(peers),
      departed: peer => listener.departed?.(peer),
      isBanned: peer => this.#bannedPeers.has(peer),
      dialRequested: peer => this.#dialRequested(peer),
      accepted: (peer, route, port) => {
        if (this.#bannedPeers.has(peer)) port.close()
        else void node.transport.accept(peer, route, port, () => Boolean(this.connectors.get(peer)?.route))
      },
      notReached: (peer, error) => {
        const isStillSought = node.dialer.peers().includes(peer) && this.connectors.get(peer)?.route !== directRoute
        if (isStillSought) onConnectError(peer, new ConnectError(error.message, [error]))
      },
    })
    this.#stopMaintenance = startInterval(maintenanceIntervalMs, () => this.#maintain())
  }

  peers(): PeerId[] {
    return [...this.connectors].filter(([, connector]) => connector.route !== null).map(([peer]) => peer)
  }

  /** Discovered peers that are neither connected nor neighbors. The room needs gossip if there are any. */
  unconnectedPeers(): PeerId[] {
    // A full mesh is about to include its newcomers. Gossip would reorder its broadcasts in the meantime.
    const fullMesh = this.#fullMesh() ?? []
    return this.#knownPeers()
      .filter(peer => !this.#isNeighbor(peer) && !fullMesh.includes(peer))
      .filter(peer => !this.#bannedPeers.has(peer) && !this.connectors.get(peer)?.route)
  }

  hasMet(peer: PeerId): boolean {
    return this.#metPeers.has(peer)
  }

  /** Keeps a connection to the peer while messages are exchanged. Returns false for a banned or unknown peer. */
  keepConnected(peer: PeerId): boolean {
    const isNew = !this.#onDemand.has(peer)
    // A peer that is no longer discovered may only have lost its relay for a moment.
    if (this.#bannedPeers.has(peer) || (!this.hasMet(peer) && !this.#knownPeers().includes(peer))) return false
    this.#onDemand.set(peer, performance.now())
    if (isNew) this.#connectOrRequestDial(peer)
    return true
  }

  /** Call this after adding the peer to the banned set. */
  disconnectBanned(peer: PeerId): void {
    this.#closeUnusedConnections()
    this.#disconnect(peer)
    this.#listener.peersChanged(this.peers())
  }

  /** See `LinkAdapter.setStalled`. */
  setStalled(peer: PeerId, stalledMs: number | null): void {
    if (stalledMs === null || this.#dialRuleFor(peer) === 'never') {
      this.#stalled.delete(peer)
      this.connectors.get(peer)?.setStalled(null)
      return this.#removeIfUnreachable(peer)
    }
    this.#stalled.add(peer)
    this.#connectorFor(peer)?.setStalled(stalledMs)
    // Our own address may have changed, and browsers often do not report that.
    if (performance.now() - this.#probedMs < probeIntervalMs) return
    this.#probedMs = performance.now()
    this.#node.dialer.probe()
  }

  retryNow(): void {
    this.#node.dialer.probe()
    for (const connector of this.connectors.values()) connector.retryNow()
  }

  close(): void {
    if (!this.#isOpen) return
    this.#isOpen = false
    this.#stopMaintenance()
    this.#cancelJoinBurstDelay?.()
    for (const connector of this.connectors.values()) connector.disconnect()
    this.connectors.clear()
    this.#closeDialer()
    this.#node.libp2p.removeEventListener('connection:open', this.#closeUnusedConnections)
    void this.#node.libp2p.unhandle(peerStreamProtocol)
  }

  get #neighbors(): ReadonlySet<PeerId> {
    return this.#pinned.size === 0
      ? this.#selection.neighbors
      : new Set([...this.#pinned, ...this.#selection.neighbors])
  }

  #isNeighbor(peer: PeerId): boolean {
    return this.#pinned.has(peer) || this.#selection.neighbors.has(peer)
  }

  /** Links outside the topology all end at the room's owner, who would need minutes to try WebRTC with a crowd. */
  #routePolicyFor(peer: PeerId): RoutePolicy {
    const count = this.#node.dialer.peers().length
    if (count <= fullMeshNeighborsMax || this.#dialRuleFor(peer) === 'topology') return 'direct-first'
    return count <= directAudienceMax ? 'tunnel-first' : 'tunnel-only'
  }

  /** Discovered or connected peers. This includes banned ones, because everyone must compute the same topology. */
  #knownPeers(): PeerId[] {
    return [...new Set([...this.#node.dialer.peers(), ...this.peers()])]
  }

  /**
   * Other members may not know the peers that are no longer discovered, so those must not make a small room large. Nor do
   * they count while they are stalled, or a partition could leave a member with only dead neighbors until their sessions end.
   */
  #members(): readonly PeerId[] {
    const discovered = this.#node.dialer.peers()
    if (discovered.length <= fullMeshNeighborsMax) return discovered
    return [...new Set([...discovered, ...this.peers().filter(peer => !this.#stalled.has(peer))])]
  }

  /** The members that the topology chooses from. */
  #candidatesAmong(members: readonly PeerId[]): PeerId[] {
    return members.filter(peer => this.#dialRuleFor(peer) === 'topology')
  }

  /** The topology's candidates, or null as soon as there are too many for a full mesh. */
  #fullMesh(): PeerId[] | null {
    const candidates: PeerId[] = []
    for (const peer of this.#members()) {
      if (this.#dialRuleFor(peer) === 'topology') candidates.push(peer)
      if (candidates.length > fullMeshNeighborsMax) return null
    }
    return candidates
  }

  #peersChanged(peers: readonly PeerId[]): void {
    for (const peer of peers) addAsLatest(this.#metPeers, peer, metPeersMax)
    this.#dialPinned()
    if (peers.length <= immediateDialsMax) this.selectNeighbors()
    else if (this.#cancelJoinBurstDelay === null) {
      this.#cancelJoinBurstDelay = startTimeout(joinBurstDelayMs, () => {
        this.#cancelJoinBurstDelay = null
        this.selectNeighbors()
      })
      if (this.connectors.size === 0) this.#dialFirstNeighbor(this.#candidatesAmong(peers))
    }
    const discovered = new Set(peers)
    for (const peer of this.connectors.keys()) if (!discovered.has(peer)) this.#removeIfUnreachable(peer)
  }

  /** In a large room, one link gives a newcomer the member list and all broadcasts, so that link does not wait. */
  #dialFirstNeighbor(candidates: readonly PeerId[]): void {
    if (candidates.length <= fullMeshNeighborsMax) return
    // This peer can dial a higher ID without asking.
    const highest = [...neighborsOf(this.#node.self, candidates)].reduce((one, other) => (one > other ? one : other))
    this.#connectOrRequestDial(highest)
  }

  /** The other side may have no reason to dial, so it is asked to at once. */
  #dialPinned(): void {
    const before = this.#pinned
    this.#pinned = new Set(this.#knownPeers().filter(peer => this.#dialRuleFor(peer) === 'always'))
    for (const peer of this.#pinned) if (!before.has(peer)) this.#connectOrRequestDial(peer)
  }

  selectNeighbors(): void {
    this.#dialPinned()
    const members = this.#members()
    this.#node.dialSemaphore.permits =
      members.length <= fullMeshNeighborsMax ? concurrentDialsMax : largeRoomConcurrentDialsMax
    this.#selection.select(this.#node.self, this.#candidatesAmong(members), this.peers(), performance.now())
    for (const peer of this.#neighbors) void this.#connectorFor(peer)?.connect()
    this.#prune()
    this.#listener.peersChanged(this.peers())
  }

  /** Only the peer with the lower ID dials, so that dials never cross. The other one has to ask for it. */
  #connectOrRequestDial(peer: PeerId): void {
    const connector = this.#connectorFor(peer)
    if (connector === null || connector.route !== null) return
    if (this.#node.self > peer) this.#node.dialer.requestDial(peer)
    else void connector.connect()
  }

  #dialRequested(peer: PeerId): void {
    if (this.keepConnected(peer)) this.#connectorFor(peer)?.dialRequested()
  }

  /** Repeats unanswered dial requests, and closes connections that are no longer needed. */
  #maintain(): void {
    for (const [peer, usedMs] of this.#onDemand)
      if (performance.now() - usedMs >= onDemandIdleTimeoutMs) this.#onDemand.delete(peer)
    this.#closeUnusedConnections()
    // Even a small room has connections to close if the dial rule has changed since they were opened.
    const unwanted = this.peers().filter(peer => this.#dialRuleFor(peer) === 'never')
    for (const peer of unwanted) this.#onDemand.delete(peer)
    if (unwanted.length > 0) this.#prune()
    if (this.#knownPeers().length <= fullMeshNeighborsMax) return this.#requestMissingDials()
    this.selectNeighbors()
    for (const peer of [...this.#neighbors, ...this.#onDemand.keys()]) this.#connectOrRequestDial(peer)
  }

  #requestMissingDials(): void {
    const missing = [...this.#neighbors].filter(peer => this.connectors.get(peer)?.route === null)
    for (const peer of this.#dialRequests.takeDue(missing))
      if (this.#node.self > peer) this.#node.dialer.requestDial(peer)
  }

  readonly #closeUnusedConnections = (): void => {
    const unused: Connection[] = []
    for (const connection of this.#node.libp2p.getConnections()) {
      if (!isPeerAddress(connection.remoteAddr)) continue
      if (this.#bannedPeers.has(peerOf(connection))) connection.abort(new Error('banned'))
      else if (!this.connectors.get(peerOf(connection))?.uses(connection)) unused.push(connection)
    }
    this.#unused.enforce(unused, performance.now())
  }

  #isNeeded(peer: PeerId): boolean {
    return this.#isNeighbor(peer) || this.#onDemand.has(peer) || this.#stalled.has(peer)
  }

  /** Closes unneeded connections, but keeps one for each needed connection that is not open yet. */
  #prune(): void {
    const nowMs = performance.now()
    const eldestMs = nowMs - connectionLifetimeMsMin
    const missing = [...this.#neighbors].filter(
      peer => !this.connectors.get(peer)?.route && !this.#selection.isUnreachable(peer, nowMs),
    ).length
    const unneeded = [...this.connectors].filter(([peer]) => !this.#isNeeded(peer))
    const known = new Set(this.#node.dialer.peers())
    // Keep connections to peers that are no longer discovered, since they could not be reopened.
    const up = unneeded.filter(([peer, { route }]) => route !== null && known.has(peer))
    const idle = unneeded.filter(([, { route }]) => route === null)
    const spare = up.slice(missing).filter(([peer]) => (this.#connectedSinceMs.get(peer) ?? 0) <= eldestMs)
    for (const [peer] of idle) this.#disconnect(peer)
    for (const [peer, connector] of spare)
      if (this.#listener.unneeded === undefined) connector.hangUp()
      else this.#listener.unneeded(peer)
  }

  #disconnect(peer: PeerId): void {
    const connector = this.connectors.get(peer)
    this.connectors.delete(peer)
    this.#connectedSinceMs.delete(peer)
    connector?.disconnect()
  }

  #connectorFor(peer: PeerId): PeerConnector | null {
    const known = this.connectors.get(peer)
    if (known !== undefined) return known
    if (!this.#isOpen || this.#bannedPeers.has(peer) || !this.#hasSlotFor(peer)) return null
    const connector: PeerConnector = new PeerConnector(this.#node, peer, {
      received: bytes => this.#isOpen && this.#listener.receive(peer, bytes),
      routeChanged: route => this.#routeChanged(peer, route),
      receiving: () => this.#listener.receiving?.(peer),
      failed: error => this.#onConnectError(peer, error),
      routePolicy: () => this.#routePolicyFor(peer),
    })
    this.connectors.set(peer, connector)
    return connector
  }

  /** A discovered peer always gets a slot. The signaling adapters limit how many they report. */
  #hasSlotFor(peer: PeerId): boolean {
    return this.connectors.size < roomMembersMax || this.#node.dialer.peers().includes(peer)
  }

  /** In a full room, a new connection displaces the newest peer that is no longer discovered. */
  #evictIfFull(): void {
    const connected = this.peers()
    if (connected.length <= roomMembersMax) return
    const discovered = this.#node.dialer.peers()
    const replaced = connected.findLast(peer => !discovered.includes(peer))
    if (replaced !== undefined) this.#disconnect(replaced)
  }

  #routeChanged(peer: PeerId, route: string | null): void {
    if (!this.#isOpen) return
    if (route === null) this.#connectedSinceMs.delete(peer)
    else if (this.#connectedSinceMs.has(peer)) this.#listener.replaced?.(peer)
    else {
      this.#connectedSinceMs.set(peer, performance.now())
      this.#evictIfFull()
    }
    this.#listener.peersChanged(this.peers()) // If the peer has a session, this marks it as stalled.
    if (route !== null) return
    // The other side may have timed the connection out just before we would.
    if (performance.now() - (this.#onDemand.get(peer) ?? 0) > onDemandIdleTimeoutMs / 2) this.#onDemand.delete(peer)
    if (!this.#isNeeded(peer)) this.#disconnect(peer)
    this.#removeIfUnreachable(peer)
  }

  #removeIfUnreachable(peer: PeerId): void {
    if (this.#stalled.has(peer)) return
    if (this.connectors.get(peer)?.route === null && !this.#node.dialer.peers().includes(peer)) this.#disconnect(peer)
  }
}

const peerOf = ({ remotePeer }: Connection): PeerId => peerId(remotePeer.toString())
