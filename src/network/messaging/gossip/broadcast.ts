// Sends broadcasts to every member: directly in a full mesh, and by gossip in a larger room. There, a failure detector
// tracks the members to which we have no connection. It is loaded on first use, along with gossipsub.

import type { PeerId } from '../../../engine/core/ids.ts'
import { toError } from '../../../engine/core/to-error.ts'
import { waitAtMost } from '../../base/async/sleep.ts'
import { encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { randomInteger } from '../../base/identity/random-id.ts'
import { messageBudgetBytes } from '../../base/limits/unsent-bytes.ts'
import type { SessionStatus } from '../../connections/sessions/peer-session.ts'
import { type Announcement, payloadBytesMax, type RoomMessage, roomMessage } from '../messages.ts'
import type { MemberProfile } from '../room-peer.ts'
import { AuthorSessions, type SequenceNumber } from './author-sessions.ts'
import { type BroadcastContent, type BroadcastMessage, decodeBroadcast } from './broadcast-message.ts'
import type { FailureDetector } from './failure-detector.ts'
import type { GossipBatch, GossipListener, GossipNetwork } from './gossipsub.ts'

/** Loads gossipsub and joins a topic as this peer. The default topic carries the room's broadcasts. */
export type OpenGossipNetwork = (
  listener: GossipListener,
  topic?: { readonly name: string; readonly meshDegree: number },
) => Promise<GossipNetwork>

/** By this time, an author that we list has heard of us too. If its broadcasts are still unproven, we missed the proof. */
export const proofTimeoutMs = 5000
/** Gossip for an unreachable neighbor is kept up to this size, which leaves its session room for direct messages. */
const unreachableBacklogBytesMax = 2_097_152
/** The longest encoding of a session. */
const sessionBytesMax = 5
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
  readonly statusOf: (peer: PeerId) => SessionStatus | undefined
  /** Whether the author has ever been discovered. Anyone can sign with a new key, so other authors are ignored. */
  readonly hasMet: (author: PeerId) => boolean
  /** Charges a gossiped broadcast to its author, and decides whether it is delivered and forwarded. */
  readonly accepts: (author: PeerId, length: number) => boolean
  readonly received: (author: PeerId, message: BroadcastMessage) => void
  /** A member is present. `isStale` means that a later profile of the same session has already arrived. */
  readonly announced: (announcement: Announcement, isStale: boolean) => void
  /** A suspected member has shown that it is present. */
  readonly refuted: (peer: PeerId) => void
  readonly reachabilityChanged: (peer: PeerId) => void
  /** A member without a connection has left, or has been unreachable for too long. */
  readonly left: (peer: PeerId) => void
  readonly failed: (reason: string) => void
}

export class Broadcaster {
  readonly #options: BroadcasterOptions
  readonly #sessions = new AuthorSessions()
  readonly #connectedPeers = new Set<PeerId>()
  #hasUnconnectedPeers = false
  #gossip: GossipNetwork | null = null
  #detector: FailureDetector | null = null
  #isOpening = false
  #isClosed = false
  #bufferedBroadcasts: Uint8Array[] = []
  readonly #session = randomInteger(32)
  #nextNumber = 0

  constructor(options: BroadcasterOptions) {
    this.#options = options
  }

  /** If it returns a promise, the caller should wait for the slowest next hop. */
  send(content: BroadcastContent): Promise<void> | undefined {
    const isFullMesh = !this.#hasUnconnectedPeers && !this.#detector?.hasDistantMembers
    const bytes = isFullMesh ? this.#encode(content) : this.#encodeWithNewcomers(content)
    const subscribers = isFullMesh ? null : this.#gossip?.subscribers()
    const waits: Promise<void>[] = isFullMesh ? [] : [this.#publish(bytes)]
    for (const peer of this.#connectedPeers) {
      const wait = subscribers?.has(peer) ? undefined : this.#options.send(peer, bytes, isTransient(content))
      if (wait !== undefined) waits.push(wait)
    }
    return waits.length === 0 ? undefined : waitAtMost(slowestHopTimeoutMs, Promise.all(waits))
  }

  /** Sends the current name and presence. */
  sendProfile(): void {
    this.#sendProfileTo(this.#connectedPeers)
    this.#detector?.table.announce()
  }

  /** Handles a broadcast from a connection or from gossip, and drops duplicates and replays. */
  receiveBroadcast(author: PeerId, message: BroadcastMessage, firstFrom: PeerId = author): void {
    const { number } = message
    const session = this.#sessions.touch(author, message.session)
    if (!session.seen.addIfNew(number)) return
    if (firstFrom === author || message.newcomers.includes(this.#session))
      session.freshFrom = Math.min(session.freshFrom, number)
    session.latest = Math.max(session.latest, number)
    if (session.freshFrom === Infinity && this.#options.now() - session.announcedMs >= proofTimeoutMs) {
      session.announcedMs = this.#options.now()
      this.#detector?.suspect(author) // A suspected author lists every session again.
    }
    if (number < session.freshFrom) return
    if (message.type === 'profile') {
      if (number < session.profileFrom) return
      session.profileFrom = number + 1
    }
    if (!this.#connectedPeers.has(author) && this.#detector?.has(author) === false) {
      // A broadcast that was overtaken does not show that its author is still present.
      const isLatest = number === session.latest && message.session === this.currentSessionOf(author)
      if (!isLatest || !this.#detector.expect(author, message.session)) return
    }
    this.#options.received(author, message)
  }

  currentSessionOf(author: PeerId): number | undefined {
    return this.#sessions.currentSessionOf(author)
  }

  /** Whether the other members reach a peer to which we have no connection. */
  isReachable(peer: PeerId): boolean {
    return this.#detector?.isReachable(peer) ?? true
  }

  /** Call this for a member's first hello, and again whenever it has lost its connection state. */
  peerConnected(peer: PeerId, next: SequenceNumber): void {
    this.#connectedPeers.add(peer)
    const session = this.#sessions.touch(peer, next.session)
    session.freshFrom = Math.min(session.freshFrom, next.number)
    session.latest = Math.max(session.latest, next.number)
    session.profileFrom = Math.max(session.profileFrom, next.number) // The hello carries a profile too.
    this.#gossip?.connected(peer)
    this.#detector?.table.connected(peer)
  }

  /** Tells the members that know this peer only through gossip that it has stopped answering us. */
  suspect(peer: PeerId): void {
    this.#detector?.suspect(peer)
  }

  /** Tells them that it has left, unless it has started another session since. */
  reportDeparture(peer: PeerId, session: number | null): void {
    if (session === this.currentSessionOf(peer)) this.#detector?.table.mark(peer, 'departed')
  }

  /** Repairs what a connected member missed while it was unreachable. */
  peerResumed(peer: PeerId): void {
    this.#sendProfileTo([peer])
    this.#detector?.table.resumed(peer)
  }

  /** Returns whether the peer may still be present, because others may be connected to it. */
  peerDisconnected(peer: PeerId): boolean {
    this.#disconnect(peer)
    const session = this.currentSessionOf(peer)
    return session !== undefined && this.#options.hasMet(peer) && this.#detector?.expect(peer, session) === true
  }

  removePeer(peer: PeerId): void {
    this.#disconnect(peer)
    this.#detector?.drop(peer)
  }

  /** See `GossipNetwork.backlogOf`. */
  backlogOf(peer: PeerId): Promise<void> | undefined {
    return this.#gossip?.backlogOf(peer)
  }

  /** Sets the discovered peers to which we have no connection. */
  setUnconnectedPeers(peers: readonly PeerId[]): void {
    this.#hasUnconnectedPeers = peers.length > 0
    this.#detector?.admissionChanged()
    if (this.#hasUnconnectedPeers) this.#startGossip()
  }

  receiveGossip(from: PeerId, message: Extract<RoomMessage, { type: 'gossip' | 'membership' }>): void {
    this.#startGossip() // The sender considers the room too large for a full mesh, so we follow.
    if (message.type === 'gossip') this.#gossip?.receive(from, message)
    else this.#detector?.table.receive(from, message.message)
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#detector?.close()
    await this.#gossip?.close()
  }

  /** The sequence number of our next broadcast. */
  get sequenceNumber(): SequenceNumber {
    return { session: this.#session, number: this.#nextNumber }
  }

  #disconnect(peer: PeerId): void {
    this.#connectedPeers.delete(peer)
    this.#gossip?.disconnected(peer)
    this.#detector?.table.disconnected(peer)
  }

  #sendProfileTo(peers: Iterable<PeerId>): void {
    const bytes = this.#encode(this.#profileContent())
    for (const peer of peers) void this.#options.send(peer, bytes, true)
  }

  #profileContent(): BroadcastContent {
    return { type: 'profile', presence: this.#options.profile().presence }
  }

  #encode(content: BroadcastContent, newcomers: readonly number[] = []): Uint8Array {
    const fields = { ...this.sequenceNumber, newcomers, name: this.#options.profile().name }
    this.#nextNumber++
    return encodeWithSchema(roomMessage, { ...content, ...fields })
  }

  /** If the list does not fit next to the payload, it is published ahead of it. */
  #encodeWithNewcomers(content: BroadcastContent): Uint8Array {
    const newcomers = this.#sessions.takeNewcomers(this.#options.now(), peer => this.#detector?.has(peer) === true)
    const byteCount = ('bytes' in content ? content.bytes.length : 0) + newcomers.length * sessionBytesMax
    if (byteCount <= payloadBytesMax) return this.#encode(content, newcomers)
    void this.#publish(this.#encode(this.#profileContent(), newcomers))
    return this.#encode(content)
  }

  async #publish(bytes: Uint8Array): Promise<void> {
    if (this.#gossip !== null && this.#gossip.subscribers().size > 0) return await this.#gossip.publish(bytes)
    this.#bufferedBroadcasts.push(bytes)
    if (this.#bufferedBroadcasts.length > bufferedBroadcastsMax) this.#bufferedBroadcasts.shift()
  }

  #publishBuffered(): void {
    if (this.#bufferedBroadcasts.length === 0 || !this.#gossip?.subscribers().size) return
    for (const bytes of this.#bufferedBroadcasts.splice(0)) void this.#gossip.publish(bytes)
  }

  /** Nothing waits for an unreachable neighbor, so gossip is dropped before it can overflow the session's buffer. */
  #sendGossip(to: PeerId, batch: GossipBatch): Promise<void> | undefined {
    const { isReachable = true, bufferedBytes = 0 } = this.#options.statusOf(to) ?? {}
    if (!batch.isFirst && bufferedBytes > (isReachable ? messageBudgetBytes : unreachableBacklogBytesMax)) return
    return this.#options.send(to, encodeWithSchema(roomMessage, { type: 'gossip', ...batch }))
  }

  #startGossip(): void {
    const { openGossip, hasMet, failed } = this.#options
    if (this.#isOpening || this.#gossip !== null || openGossip === null) return
    this.#isOpening = true
    openGossip({
      send: (to, batch) => this.#sendGossip(to, batch),
      changed: () => this.#publishBuffered(),
      hasMet: author => this.#connectedPeers.has(author) || hasMet(author),
      shouldForward: (author, bytes) => this.#shouldForward(author, bytes),
      shouldSkip: (to, bytes) =>
        this.#options.statusOf(to)?.isReachable === false && isTransient(decodeBroadcast(bytes)),
      received: (author, bytes, { firstFrom }) => {
        const message = decodeBroadcast(bytes)
        if (message !== null) this.receiveBroadcast(author, message, firstFrom)
      },
    })
      .then(gossip => this.#gossipStarted(gossip))
      .catch(error => failed(`gossip could not be loaded: ${toError(error).message}`))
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
    const { self, now, profile, send, statusOf, hasMet, accepts, reachabilityChanged, left } = this.#options
    this.#detector = gossip.trackMembers({
      self,
      now,
      ownAnnouncement: () => ({ ...profile(), ...this.sequenceNumber }),
      send: (to, message) => send(to, encodeWithSchema(roomMessage, { type: 'membership', message }), true),
      isReachable: neighbor => statusOf(neighbor)?.isReachable ?? true,
      roundTripMsTo: neighbor => statusOf(neighbor)?.roundTripMs ?? null,
      admits: hasMet,
      accepts,
      announced: (announcement, wasSuspected) => this.#announced(announcement, wasSuspected),
      suspected: () => this.#sessions.addAllAsNewcomers(),
      reachabilityChanged,
      left,
    })
    for (const peer of this.#connectedPeers) {
      gossip.connected(peer)
      this.#detector.table.connected(peer)
    }
  }

  #announced(announcement: Announcement, wasSuspected: boolean): void {
    const { member, number } = announcement
    const session = this.#sessions.announced(member, announcement.session, this.#options.now())
    if (wasSuspected) this.#sessions.addNewcomer(member) // It may have missed the broadcasts that listed it.
    session.profileFrom = Math.max(session.profileFrom, number)
    this.#options.announced(announcement, number < session.profileFrom)
    if (wasSuspected) this.#options.refuted(member)
  }
}

const isTransient = (content: BroadcastContent | null): boolean => content?.type === 'broadcast' && content.isTransient
