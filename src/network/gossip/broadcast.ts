// Sends broadcasts to every member: directly in a full mesh, and by gossip in a larger room. There, heartbeats also
// show which unconnected members are present. Gossipsub is loaded on first use.

import type { PeerId } from '../../engine/core/ids.ts'
import { waitAtMost } from '../async/sleep.ts'
import { startInterval } from '../async/unthrottled-timers.ts'
import { encodeWithSchema } from '../encoding/schema-codec.ts'
import { randomInteger } from '../identity/random-id.ts'
import { roomMessage } from '../messaging/messages.ts'
import type { MemberProfile } from '../messaging/room-peer.ts'
import { adapterPeersMax } from '../network-adapters/network-adapter.ts'
import { AuthorSessions, type SequenceNumber } from './author-sessions.ts'
import { type BroadcastContent, type BroadcastMessage, decodeBroadcast } from './broadcast-message.ts'
import { FailureDetector, HeartbeatSchedule } from './failure-detector.ts'
import type { GossipBatch, GossipListener, GossipNetwork } from './gossipsub.ts'

/** Loads gossipsub and joins a topic as this peer. The default topic carries the room's broadcasts. */
export type OpenGossipNetwork = (
  listener: GossipListener,
  topic?: { readonly name: string; readonly meshDegree: number },
) => Promise<GossipNetwork>

/** How often we look for silent peers and check whether a heartbeat is due. */
export const failureCheckIntervalMs = 250
/** For this long, every broadcast lists a newcomer's session. After that only heartbeats do, since one will have arrived. */
export const newcomerPeriodMs = 10_000
/** The longest that a stalled member can hold up a broadcast. Slow uplinks need seconds for a large message. */
export const slowestHopTimeoutMs = 10_000
/** How many broadcasts are buffered while gossipsub loads. */
const bufferedBroadcastsMax = 256

export interface BroadcasterOptions {
  readonly self: PeerId
  readonly profile: () => MemberProfile
  readonly now: () => number
  /** Null where a full mesh is always possible, as in memory. */
  readonly openGossip: OpenGossipNetwork | null
  readonly send: (to: PeerId, bytes: Uint8Array, isTransient?: boolean) => Promise<void> | undefined
  /** Whether the author has ever been discovered. Anyone can sign with a new key, so other authors are ignored. */
  readonly hasMet: (author: PeerId) => boolean
  /** Charges a gossiped broadcast to its author, and decides whether it is delivered and forwarded. */
  readonly accepts: (author: PeerId, length: number) => boolean
  readonly received: (author: PeerId, message: BroadcastMessage) => void
  /** A member without a connection has been silent for too long. */
  readonly peerFailed: (peer: PeerId) => void
  readonly failed: (reason: string) => void
}

export class Broadcaster {
  readonly #options: BroadcasterOptions
  readonly #sessions = new AuthorSessions()
  readonly #failureDetector = new FailureDetector()
  readonly #heartbeat = new HeartbeatSchedule()
  readonly #connectedPeers = new Set<PeerId>()
  #unconnectedPeers: ReadonlySet<PeerId> = new Set()
  #gossip: GossipNetwork | null = null
  #isOpening = false
  #isClosed = false
  #bufferedBroadcasts: Uint8Array[] = []
  /** Null in a full mesh, which needs no heartbeats. */
  #stopChecks: (() => void) | null = null
  #checkedMs = 0
  readonly #session = randomInteger(32)
  #nextNumber = 0

  constructor(options: BroadcasterOptions) {
    this.#options = options
  }

  /** If it returns a promise, the caller should wait for the slowest next hop. */
  send(content: BroadcastContent, isTransient = false): Promise<void> | undefined {
    const bytes = this.#encode(content)
    const isFullMesh = this.#isFullMesh()
    const subscribers = isFullMesh ? null : this.#gossip?.subscribers()
    const waits: Promise<void>[] = isFullMesh ? [] : [this.#publish(bytes)]
    for (const peer of this.#connectedPeers) {
      const wait = subscribers?.has(peer) ? undefined : this.#options.send(peer, bytes, isTransient)
      if (wait !== undefined) waits.push(wait)
    }
    return waits.length === 0 ? undefined : waitAtMost(slowestHopTimeoutMs, Promise.all(waits))
  }

  /** Sends the current name and presence. */
  sendProfile(): void {
    void this.send(this.#heartbeatContent())
  }

  /** Handles a broadcast from a connection or from gossip, and drops duplicates and replays. */
  receiveBroadcast(author: PeerId, message: BroadcastMessage, firstFrom: PeerId = author): void {
    const nowMs = this.#options.now()
    const { number } = message
    const session = this.#sessions.touch(author, message.session, nowMs)
    if (!session.seen.addIfNew(number)) return
    if (firstFrom === author || message.heard.includes(this.#session))
      session.freshFrom = Math.min(session.freshFrom, number)
    session.latest = Math.max(session.latest, number)
    if (message.type === 'heartbeat') {
      if (number < session.latestProfile) return
      session.latestProfile = number
    }
    if (number < session.freshFrom && !this.#isIntroduction(author, message)) return
    if (number < session.latest) {
      // A broadcast that was overtaken does not show that its author is still present.
      if (!this.#connectedPeers.has(author) && !this.#failureDetector.has(author)) return
    } else if (!this.#connectedPeers.has(author)) {
      if (!this.#failureDetector.has(author)) this.#heartbeat.peerJoined(nowMs)
      this.#failureDetector.heartbeatReceived(author, nowMs)
      this.#startChecks()
    }
    if (message.type === 'suspect') {
      if (message.peer === this.#options.self) this.#heartbeat.suspected(nowMs)
      else this.#failureDetector.suspicionReceived(message.peer, nowMs)
    }
    if (message.type === 'probe' && message.peers.includes(this.#options.self)) this.#heartbeat.suspected(nowMs)
    this.#options.received(author, message)
  }

  /** A newcomer learns the names of discovered members from their first heartbeats, even before those are proven fresh. */
  #isIntroduction(author: PeerId, { type }: BroadcastMessage): boolean {
    return type === 'heartbeat' && this.#unconnectedPeers.has(author) && this.currentSessionOf(author) === undefined
  }

  currentSessionOf(author: PeerId): number | undefined {
    return this.#sessions.currentSessionOf(author)
  }

  /** Call this for a member's first hello, and again whenever it has lost its connection state. */
  peerConnected(peer: PeerId, next: SequenceNumber): void {
    this.#connectedPeers.add(peer)
    const session = this.#sessions.touch(peer, next.session, this.#options.now())
    session.freshFrom = Math.min(session.freshFrom, next.number)
    session.latest = Math.max(session.latest, next.number)
    session.latestProfile = Math.max(session.latestProfile, next.number) // The hello carries a profile too.
    this.#failureDetector.remove(peer)
    this.#gossip?.connected(peer)
  }

  /** Tells the members that know this peer only through gossip that it has stopped answering us. */
  suspect(peer: PeerId): void {
    if (this.#gossip !== null) void this.send({ type: 'suspect', peer })
  }

  /** Returns whether the peer may still be present, because others may be connected to it. */
  peerDisconnected(peer: PeerId): boolean {
    this.#connectedPeers.delete(peer)
    this.#gossip?.disconnected(peer)
    if (this.#gossip === null) return false
    const nowMs = this.#options.now()
    this.#failureDetector.heartbeatReceived(peer, nowMs)
    this.#startChecks()
    if (!this.#unconnectedPeers.has(peer)) this.#suspectDisconnected(peer, nowMs)
    return true
  }

  removePeer(peer: PeerId): void {
    this.#failureDetector.remove(peer)
  }

  /** Sets the discovered peers to which we have no connection. A peer in neither list has left. */
  setUnconnectedPeers(peers: readonly PeerId[], connected: readonly PeerId[]): void {
    const [before, nowMs] = [this.#unconnectedPeers, this.#options.now()]
    this.#unconnectedPeers = new Set(peers)
    for (const peer of before)
      if (!this.#unconnectedPeers.has(peer) && !connected.includes(peer)) this.#suspectDisconnected(peer, nowMs)
    if (peers.some(peer => !before.has(peer) && !this.#connectedPeers.has(peer))) this.#heartbeat.peerJoined(nowMs)
    if (peers.length === 0) return
    this.#startGossip()
    this.#startChecks()
  }

  receiveGossip(from: PeerId, batch: GossipBatch): void {
    this.#startGossip() // The sender considers the room too large for a full mesh, so we follow.
    this.#gossip?.receive(from, batch)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopChecks?.()
    await this.#gossip?.close()
  }

  #heartbeatContent(): BroadcastContent {
    return { type: 'heartbeat', presence: this.#options.profile().presence }
  }

  #isFullMesh(): boolean {
    return this.#unconnectedPeers.size === 0 && this.#failureDetector.size === 0
  }

  /** The sequence number of our next broadcast. */
  get sequenceNumber(): SequenceNumber {
    return { session: this.#session, number: this.#nextNumber }
  }

  #encode(content: BroadcastContent): Uint8Array {
    const sinceMs = content.type === 'heartbeat' ? Number.NEGATIVE_INFINITY : this.#options.now() - newcomerPeriodMs
    const heard = this.#isFullMesh() ? [] : this.#sessions.sessionsSince(sinceMs, adapterPeersMax)
    const fields = { ...this.sequenceNumber, heard, name: this.#options.profile().name }
    this.#nextNumber++
    return encodeWithSchema(roomMessage, { ...content, ...fields })
  }

  async #publish(bytes: Uint8Array): Promise<void> {
    if (this.#gossip !== null && this.#gossip.subscribers().size > 0) return await this.#gossip.publish(bytes)
    this.#bufferedBroadcasts.push(bytes)
    if (this.#bufferedBroadcasts.length > bufferedBroadcastsMax) this.#bufferedBroadcasts.shift()
  }

  #startGossip(): void {
    const { openGossip, hasMet, failed } = this.#options
    if (this.#isOpening || this.#gossip !== null || openGossip === null) return
    this.#isOpening = true
    openGossip({
      send: (to, batch) => this.#options.send(to, encodeWithSchema(roomMessage, { type: 'gossip', ...batch })),
      hasMet: author => this.#connectedPeers.has(author) || hasMet(author),
      shouldForward: (author, bytes) => this.#shouldForward(author, bytes),
      received: (author, bytes, { firstFrom }) => {
        const message = decodeBroadcast(bytes)
        if (message !== null) this.receiveBroadcast(author, message, firstFrom)
      },
    })
      .then(gossip => this.#gossipStarted(gossip))
      .catch(error => failed(`gossip could not be loaded: ${error.message}`))
      .finally(() => {
        this.#isOpening = false
      })
  }

  #shouldForward(author: PeerId, bytes: Uint8Array): boolean {
    const message = decodeBroadcast(bytes)
    // Gossipsub forgets messages after two minutes, so it would forward a replay and charge its author again.
    if (message === null || this.#sessions.hasSeen(author, message)) return false
    return this.#options.accepts(author, bytes.length)
  }

  async #gossipStarted(gossip: GossipNetwork): Promise<void> {
    if (this.#isClosed) return await gossip.close()
    this.#gossip = gossip
    for (const peer of this.#connectedPeers) gossip.connected(peer)
    this.#startChecks()
  }

  #startChecks(): void {
    const gossip = this.#gossip
    if (gossip === null || this.#stopChecks !== null) return
    this.#checkedMs = this.#options.now()
    this.#stopChecks = startInterval(failureCheckIntervalMs, () => this.#checkHeartbeats(gossip))
  }

  #checkHeartbeats(gossip: GossipNetwork): void {
    const nowMs = this.#options.now()
    this.#failureDetector.extendDeadlines(Math.max(0, nowMs - this.#checkedMs - 2 * failureCheckIntervalMs))
    this.#checkedMs = nowMs
    for (const peer of this.#failureDetector.takeFailed(nowMs)) this.#options.peerFailed(peer)
    if (this.#isFullMesh() && this.#bufferedBroadcasts.length === 0) {
      this.#stopChecks?.()
      this.#stopChecks = null
      return
    }
    if (gossip.subscribers().size === 0) return
    for (const bytes of this.#bufferedBroadcasts.splice(0)) void gossip.publish(bytes)
    const peers = this.#failureDetector.takeReported(nowMs)
    if (peers.length > 0) void this.send({ type: 'probe', peers })
    if (!this.#heartbeat.isDue(nowMs)) return
    this.#heartbeat.heartbeatSent(nowMs)
    void gossip.publish(this.#encode(this.#heartbeatContent()))
  }

  /** Either the peer has failed, or it has lost its connection to us and now suspects us. */
  #suspectDisconnected(peer: PeerId, nowMs: number): void {
    this.#failureDetector.suspect(peer, nowMs)
    this.#heartbeat.suspected(nowMs)
  }
}
