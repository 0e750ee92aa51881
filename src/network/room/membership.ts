// Tracks the members of a room: connected ones by their sessions, and the others through gossip. Every
// incoming message enters here and is charged to a member's budget.

import type { PeerId } from '../../engine/core/ids.ts'
import { waitAtMost } from '../base/async/sleep.ts'
import { decodeOrNull, encodeWithSchema } from '../base/encoding/schema-codec.ts'
import type { Validator } from '../base/encoding/validator.ts'
import type { Budget } from '../base/limits/budget.ts'
import { addAsLatest } from '../base/limits/least-recently-used.ts'
import type { SessionEnd, SessionEndReason } from '../connections/sessions/peer-session.ts'
import type { Delivery } from '../connections/sessions/resend-buffer.ts'
import type { RoomNetworkAdapter } from '../connections/sessions/room-network-adapter.ts'
import type { IncomingStream } from '../messaging/byte-streams.ts'
import { Broadcaster, type OpenGossipNetwork } from '../messaging/gossip/broadcast.ts'
import {
  type BroadcastContent,
  type BroadcastMessage,
  isBroadcastMessage,
} from '../messaging/gossip/broadcast-message.ts'
import { type Announcement, introductionsChannelName, type RoomMessage, roomMessage } from '../messaging/messages.ts'
import type { RequestHandler } from '../messaging/request-response.ts'
import type { MemberProfile, RoomPeer } from '../messaging/room-peer.ts'
import { adapterPeersMax, roomMembersMax } from '../transport/network-adapter.ts'
import type { TrafficTap } from '../transport/traffic-tap.ts'
import type { RoomLimits } from './limits.ts'
import { MemberSession } from './member-session.ts'

/** How long a member that has left stays listed while its last broadcasts are verified. */
const lastBroadcastsTimeoutMs = 1000

const endDescriptions: Readonly<Record<SessionEndReason, string>> = {
  left: 'it left',
  restarted: 'it started a new session',
  timeout: 'it was unreachable for too long',
  overflow: 'too much data was waiting for it',
  released: 'it was closed before everything was acknowledged',
  closed: 'this peer went offline',
}

/** The channels report these themselves, because only they can decode the payload. */
const channelMessageTypes: readonly string[] = ['message', 'background', 'broadcast', 'request', 'response', 'part']
/** An inspector cannot decode what gossip and streams carry, so it could not find the secrets in them. */
const ownMessageFormat = { schema: roomMessage, secretFields: ['rpcs', 'bytes'] }

export interface RoomMembershipOptions {
  readonly tap: TrafficTap
  readonly adapter: RoomNetworkAdapter
  readonly name: string
  readonly presenceSchema: Validator<unknown>
  readonly limits: RoomLimits
  readonly budget: Budget
  readonly now: () => number
  readonly openGossip: OpenGossipNetwork | null
  readonly joined: (peer: RoomPeer) => void
  readonly changed: (peer: RoomPeer) => void
  readonly left: (peer: RoomPeer) => void
  /** The encoded messages that the peer may not have received. */
  readonly undelivered: (peer: PeerId, messages: readonly Uint8Array[], reason: string) => void
  readonly limitExceeded: (peer: PeerId, reason: string) => void
  readonly failed: (subject: string, reason: string) => void
  readonly received: (
    from: PeerId,
    message: BroadcastMessage | Extract<RoomMessage, { type: 'message' | 'background' }>,
  ) => void
  readonly requestHandlerOf: (peer: PeerId, channel: string) => RequestHandler | undefined
  readonly streamOpened: (from: PeerId, stream: IncomingStream) => void
}

export interface LastMessage {
  readonly to: PeerId
  readonly message: RoomMessage
}

export class RoomMembership {
  readonly #options: RoomMembershipOptions
  readonly #adapter: RoomNetworkAdapter
  readonly #members = new Map<PeerId, MemberSession>()
  readonly #broadcaster: Broadcaster
  /** Their broadcasts are rejected even when others forward them. */
  readonly #bannedPeers = new Set<PeerId>()
  readonly #closeAdapter: () => void
  /** Null when a member has changed. */
  #peers: ReadonlyMap<PeerId, RoomPeer> | null = null
  #profile: MemberProfile
  #isClosed = false

  constructor(options: RoomMembershipOptions) {
    this.#options = options
    const { adapter, name, budget, now, openGossip } = options
    this.#profile = { name, presence: '' }
    this.#adapter = adapter
    this.#broadcaster = new Broadcaster({
      self: adapter.self,
      profile: () => this.#profile,
      now,
      openGossip,
      send: (to, bytes, isTransient = false) => this.#send(to, bytes, { isTransient, isBroadcast: true }),
      statusOf: peer => adapter.statusOf?.(peer),
      hasMet: author => !this.#bannedPeers.has(author) && (adapter.hasMet?.(author) ?? true),
      accepts: (author, length) => this.#acceptsBroadcast(author, length),
      received: (author, message) =>
        budget.measure(budget.accountOf(author), () => this.#handleBroadcast(author, message)),
      announced: (announcement, isStale) =>
        budget.measure(budget.accountOf(announcement.member), () => this.#handleAnnouncement(announcement, isStale)),
      refuted: peer => {
        // It may have dropped us meanwhile. Without its hello, our streams would wait forever.
        if (this.#members.get(peer)?.streams.isIdle === false) adapter.keepConnected?.(peer)
      },
      reachabilityChanged: peer => this.#statusChanged(peer),
      left: peer => {
        if (!this.#members.get(peer)?.isConnected) this.#removeMember(peer, endDescriptions.left)
      },
      failed: reason => options.failed('gossip', reason),
    })
    this.#closeAdapter = adapter.open({
      receive: (from, bytes) => this.#receive(from, bytes),
      peersChanged: peers => this.#connectionsChanged(peers),
      statusChanged: peer => this.#statusChanged(peer),
      departed: peer => {
        const member = this.#members.get(peer)
        if (member?.isConnected === false) this.#broadcaster.reportDeparture(peer, member.session)
      },
      sessionEnded: (peer, end) => this.#sessionEnded(peer, end),
    })
  }

  /** Every member that has sent its name. Returns the same map until one of them changes. */
  peers(): ReadonlyMap<PeerId, RoomPeer> {
    if (this.#peers !== null) return this.#peers
    const peers = new Map<PeerId, RoomPeer>()
    for (const { peer } of this.#members.values()) if (peer !== null) peers.set(peer.id, peer)
    this.#peers = peers
    return peers
  }

  /** Returns only members that have sent their name. Messages to others are refused. */
  member(id: PeerId): MemberSession | undefined {
    const member = this.#members.get(id)
    return member?.peer ? member : undefined
  }

  get session(): number {
    return this.#broadcaster.sequenceNumber.session
  }

  get profile(): MemberProfile {
    return this.#profile
  }

  /** Announces the profile to all members, including those that join later. */
  setProfile(profile: MemberProfile): void {
    this.#profile = profile
    this.#broadcaster.sendProfile()
  }

  broadcast(content: BroadcastContent): Promise<void> | undefined {
    return this.#broadcaster.send(content)
  }

  ban(peer: PeerId, reason: string): void {
    addAsLatest(this.#bannedPeers, peer, adapterPeersMax)
    this.#removeMember(peer, reason)
    this.#adapter.ban?.(peer)
  }

  /** Takes effect at once, except that the adapter stays open until the last messages have been handed to it. */
  async close(reason: string, lastMessages: readonly Promise<LastMessage>[]): Promise<void> {
    this.#isClosed = true
    for (const member of this.#members.values()) member.close(reason)
    this.#members.clear()
    this.#peers = null
    const closed = this.#broadcaster.close() // This comes first, because it flushes pending gossip.
    for (const last of lastMessages.length > 0 ? await Promise.allSettled(lastMessages) : [])
      if (last.status === 'fulfilled')
        void this.#adapter.send(last.value.to, encodeWithSchema(roomMessage, last.value.message))
    this.#closeAdapter()
    await closed
  }

  #connectionsChanged(connected: readonly PeerId[]): void {
    if (this.#isClosed) return
    const unconnected = this.#adapter.unconnectedPeers?.() ?? []
    this.#broadcaster.setUnconnectedPeers(unconnected)
    const remaining = new Set(connected)
    for (const [id, member] of [...this.#members])
      if (member.isConnected && !remaining.has(id)) {
        member.close(`the connection to ${id} was lost`)
        // No session has ended, so either the roster hides the member now, or the adapter has no sessions.
        if (unconnected.includes(id)) this.#memberDisconnected(id, member)
        else this.#memberDeparted(id, member)
      }
    for (const id of connected) {
      const member = this.#members.get(id) ?? this.#addMember(id)
      if (!member.isConnected) this.#memberConnected(id, member)
      this.#statusChanged(id)
    }
  }

  #memberConnected(id: PeerId, member: MemberSession): void {
    // It is back before we have reported its departure.
    if (member.unacknowledged !== null) this.#reportLeave(id, member, endDescriptions.left)
    member.connected()
  }

  #statusChanged(id: PeerId): void {
    const member = this.#members.get(id)
    const wasReachable = member?.peer?.isReachable
    if (!member?.updateConnection()) return
    if (member.hasReceivedHello && wasReachable !== member.peer!.isReachable) {
      if (wasReachable) this.#broadcaster.suspect(id)
      else this.#broadcaster.peerResumed(id)
    }
    this.#options.changed(member.peer!)
  }

  /** If messages may have been lost, the member leaves, so that everything built on them starts over when it returns. */
  #sessionEnded(id: PeerId, { reason, undelivered }: SessionEnd): void {
    const member = this.#members.get(id)
    if (!member?.isConnected) return
    if (reason === 'released' && !undelivered.some(isDirect)) return this.#memberDisconnected(id, member)
    member.unacknowledged = undelivered
    if (reason === 'left') this.#memberDeparted(id, member)
    else {
      if (reason !== 'closed') this.#broadcaster.suspect(id)
      this.#removeMember(id, endDescriptions[reason])
    }
  }

  #memberDeparted(id: PeerId, member: MemberSession): void {
    const remove = () => this.#removeMember(id, endDescriptions.left)
    if (this.#adapter.hasMet?.(id) === false) return remove() // The roster hides it from us, but perhaps not from others.
    this.#broadcaster.reportDeparture(id, member.session)
    const backlog = this.#broadcaster.backlogOf(id)
    if (backlog === undefined || !this.#broadcaster.peerDisconnected(id)) return remove()
    member.disconnected()
    void waitAtMost(lastBroadcastsTimeoutMs, backlog).then(() => {
      if (this.#members.get(id) === member && !member.isConnected) remove()
    })
  }

  #addMember(id: PeerId): MemberSession {
    const { adapter, limits, budget, now, requestHandlerOf, streamOpened } = this.#options
    const member = new MemberSession({
      id,
      ownHello: () => ({ ...this.#profile, ...this.#broadcaster.sequenceNumber }),
      presenceSchema: this.#options.presenceSchema,
      limits,
      account: budget.accountOf(id),
      now,
      route: () => adapter.routeTo?.(id) ?? 'link',
      status: () => adapter.statusOf?.(id),
      isReachableByOthers: () => this.#broadcaster.isReachable(id),
      send: (bytes, delivery) => this.#send(id, bytes, delivery),
      keepConnected: () => adapter.keepConnected?.(id),
      connectFailed: reason => this.#removeMember(id, endDescriptions[reason]),
      peerReplaced: () => (this.#peers = null),
      requestHandlerOf: channel => requestHandlerOf(id, channel),
      streamOpened: stream => streamOpened(id, stream),
    })
    this.#members.set(id, member)
    return member
  }

  #memberDisconnected(id: PeerId, member: MemberSession): void {
    if (!this.#broadcaster.peerDisconnected(id) || member.peer === null) return this.#removeMember(id, 'it left')
    member.disconnected()
    this.#options.changed(member.peer)
  }

  #removeMember(id: PeerId, reason: string): void {
    const member = this.#members.get(id)
    this.#broadcaster.removePeer(id)
    this.#members.delete(id)
    if (member !== undefined) this.#reportLeave(id, member, reason)
  }

  #reportLeave(id: PeerId, member: MemberSession, reason: string): void {
    const { peer, unacknowledged } = member
    member.peer = null
    member.epoch = null
    member.unacknowledged = null
    const unsent = member.close(`the connection to ${id} was lost: ${reason}`)
    if (peer === null) return
    this.#options.undelivered(id, [...(unacknowledged ?? []), ...unsent], reason)
    this.#options.left(peer)
  }

  #send(to: PeerId, bytes: Uint8Array, delivery?: Delivery): Promise<void> | undefined {
    this.#options.budget.sent(bytes.length)
    this.#reportOwnMessage('out', to, bytes)
    return this.#adapter.send(to, bytes, delivery)
  }

  #reportOwnMessage(direction: 'in' | 'out', peer: PeerId, bytes: Uint8Array): void {
    const { report } = this.#options.tap
    if (report === null || channelMessageTypes.includes(decodeOrNull(roomMessage, bytes, 'room')?.type ?? '')) return
    report({ direction, peer, channel: null, kind: 'message', bytes, format: ownMessageFormat })
  }

  #receive(from: PeerId, bytes: Uint8Array): void {
    if (this.#isClosed || this.#bannedPeers.has(from)) return // The message arrived before the connection closed.
    const member = this.#members.get(from) ?? this.#addMember(from)
    if (!member.isConnected) this.#memberConnected(from, member) // Its first message can precede the adapter's notification.
    this.#reportOwnMessage('in', from, bytes)
    const { account } = member
    const { budget, limits, limitExceeded } = this.#options
    budget.measure(account, () => {
      const message = decodeOrNull(roomMessage, bytes, 'room')
      if (!account.chargeMessage(bytes.length, isForwarded(message)))
        limitExceeded(
          from,
          `more than ${limits.messagesPerSecondMax} messages or ${limits.bytesPerSecondMax} bytes a second`,
        )
      else if (message !== null) this.#handleMessage(from, member, message)
    })
    const { pauseMs } = account
    if (pauseMs > 0) this.#adapter.pauseReading?.(from, pauseMs)
  }

  #handleMessage(from: PeerId, member: MemberSession, message: RoomMessage): void {
    if (message.type === 'hello') return this.#handleHello(from, member, message)
    if (!member.hasReceivedHello) return // The hello must come first.
    if (isBroadcastMessage(message)) this.#broadcaster.receiveBroadcast(from, message)
    else if (message.type === 'gossip' || message.type === 'membership') this.#broadcaster.receiveGossip(from, message)
    else member.receive(message)
    if (message.type === 'message' || message.type === 'background') this.#options.received(from, message)
  }

  #handleHello(from: PeerId, member: MemberSession, hello: Extract<RoomMessage, { type: 'hello' }>): void {
    this.#setSession(member, hello.session)
    // It has dropped us since our last connection was released, so what we kept for it is void.
    if (!member.hasReceivedHello && (member.epoch ?? hello.epoch) !== hello.epoch)
      this.#reportLeave(from, member, endDescriptions.restarted)
    member.epoch = hello.epoch
    if (!this.#members.has(from)) return // A listener banned it.
    this.#setProfile(member, hello, () => {
      if (member.handleHello(hello.expectsReply)) this.#broadcaster.peerConnected(from, hello)
    })
  }

  /** With gossip, a member can reload before anyone misses it. We report that as leaving and then joining again. */
  #setSession(member: MemberSession, session: number): void {
    const { peer, session: former } = member
    member.session = session
    if (peer !== null && former !== session) this.#reportLeave(peer.id, member, endDescriptions.restarted)
  }

  /** Emits the event only after `handle`, so that listeners can send to the member at once. */
  #setProfile(member: MemberSession, profile: MemberProfile, handle = () => {}): void {
    const { joined, changed } = this.#options
    const isNew = member.peer === null
    const isChanged = member.setProfile(profile)
    handle()
    if (isChanged) (isNew ? joined : changed)(member.peer!)
  }

  #acceptsBroadcast(author: PeerId, length: number): boolean {
    if (this.#bannedPeers.has(author)) return false
    if (!this.#members.has(author) && this.#members.size >= roomMembersMax) return false
    return this.#options.budget.accountOf(author).chargeGossip(length)
  }

  #handleAnnouncement(announcement: Announcement, isStale: boolean): void {
    const { member: id, session } = announcement
    const member = this.#members.get(id) ?? this.#addMember(id)
    if (session !== (member.hasReceivedHello ? member.session : this.#broadcaster.currentSessionOf(id))) return
    this.#setSession(member, session)
    if (!this.#members.has(id)) return // A listener banned it.
    if (!isStale || member.peer === null) this.#setProfile(member, announcement)
  }

  #handleBroadcast(author: PeerId, message: BroadcastMessage): void {
    const member = this.#members.get(author) ?? this.#addMember(author)
    const latestSession = () => this.#broadcaster.currentSessionOf(author) ?? member.session ?? message.session
    if (!member.hasReceivedHello) this.#setSession(member, latestSession())
    else if (message.session !== member.session && message.session !== latestSession()) return // It predates a reload.
    if (!this.#members.has(author)) return // A listener banned it.
    if (message.type === 'profile') this.#setProfile(member, message)
    else if (member.peer === null) this.#setProfile(member, { name: message.name, presence: '' })
    if (this.#bannedPeers.has(author)) return // A listener banned it on arrival.
    this.#options.received(author, message)
  }
}

/** Whether the message was meant for one member, which no other neighbor would give it. */
function isDirect(bytes: Uint8Array): boolean {
  const message = decodeOrNull(roomMessage, bytes, 'room')
  return message !== null && ('call' in message || 'stream' in message || message.type === 'message')
}

/** Gossip and introductions carry the traffic of other members. */
const isForwarded = (message: RoomMessage | null): boolean =>
  message?.type === 'gossip' ||
  message?.type === 'membership' ||
  (message?.type === 'message' && message.channel === introductionsChannelName)
