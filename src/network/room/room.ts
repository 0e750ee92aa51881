// Room: membership, messages, channels and streams over any network adapter. It does not depend on browsers, keys or
// libp2p. Files, media and other services are built on this API in `src/services`.

import { utf8Length } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Schema } from '../../engine/core/schema.ts'
import { CleanupStack } from '../async/cleanup-stack.ts'
import { EventEmitter } from '../async/event-emitter.ts'
import { decodeIfValid } from '../encoding/schema-codec.ts'
import { json } from '../encoding/value-schemas.ts'
import type { OpenGossipNetwork } from '../gossip/broadcast.ts'
import { InvitationError } from '../invitations/invitation-error.ts'
import type { Invitations } from '../invitations/network-adapter.ts'
import { Budget } from '../limits/budget.ts'
import { Throttle } from '../limits/throttle.ts'
import { StreamError, type StreamOptions } from '../messaging/byte-streams.ts'
import { ChannelRegistry, untypedMessage } from '../messaging/channel-registry.ts'
import { nameBytesMax, payloadBytesMax, presenceBytesMax, truncateText } from '../messaging/messages.ts'
import { RequestError, type RequestOptions } from '../messaging/request-response.ts'
import type { RoomPeer } from '../messaging/room-peer.ts'
import type { Channel, ChannelOptions } from '../messaging/typed-channel.ts'
import { Records } from '../records/records.ts'
import { RecordReplication } from '../records/replication.ts'
import { RecordStore } from '../records/store.ts'
import type { Roster } from '../roster/roster.ts'
import type { DirectConnectionFailure } from '../webrtc/negotiation.ts'
import type { IceOptions } from '../webrtc/prepared-peer-connection.ts'
import type { RoomEvents } from './events.ts'
import { defaultLimits, type RoomLimits } from './limits.ts'
import type { MemberSession } from './member-session.ts'
import { RoomMembership, type RoomMembershipOptions } from './membership.ts'
import type { RoomNetworkAdapter } from './room-network-adapter.ts'

export type { RoomPeer } from '../messaging/room-peer.ts'
export type { RoomEvents } from './events.ts'

/** Further changes of a member within this time are reported together. */
const changeIntervalMs = 50
/** Of the channel that `send` and `broadcast` use. */
const defaultChannelName = ''

export interface RoomOptions<Presence = unknown> {
  readonly adapter: RoomNetworkAdapter
  readonly name?: string
  readonly presence?: Schema<Presence> | undefined
  /** Unique per room. Persistent data of the room is stored under it. */
  readonly id?: string
  readonly limits?: Partial<RoomLimits>
  /** Opens gossipsub, for rooms too large for a full mesh. */
  readonly openGossip?: OpenGossipNetwork
  /** Creates connections by texts that people transfer, without a server. */
  readonly invitations?: Invitations
  /** For the connections that carry media. */
  readonly ice?: IceOptions
  /** Defaults to a store without signatures, which suits in-memory rooms. */
  readonly recordStore?: RecordStore
  readonly roster?: Roster
  /** Monotonic, in milliseconds. */
  readonly now?: () => number
}

export class Room<Presence = unknown> {
  readonly self: PeerId
  readonly id: string
  /** The room's STUN and TURN settings, for opening further WebRTC connections to its members. */
  readonly ice: IceOptions
  /** The member list and the owner's controls. Null unless the room was joined with an `owner`. */
  readonly roster: Roster | null
  /** Starts gossipsub on a further topic, signed with this member's key. The caller carries its RPCs. @internal */
  readonly openGossipsub: OpenGossipNetwork
  readonly #events = new EventEmitter<RoomEvents>()
  /** A page draws them: a member that changes its name thousands of times would block it. */
  readonly #changes = new Throttle<PeerId, RoomPeer>(changeIntervalMs, peer => this.#events.emit('peer-change', peer))
  readonly #adapter: RoomNetworkAdapter
  readonly #budget: Budget
  readonly #membership: RoomMembership
  readonly #channels: ChannelRegistry
  readonly #defaultChannel: Channel<never, never, unknown>
  readonly #invitations: Invitations | null
  readonly #presenceSchema: Schema<unknown>
  readonly #recordStore: RecordStore
  readonly #replication: RecordReplication
  readonly #leaveHandlers = new CleanupStack()
  readonly #left = new AbortController()
  #leaving: Promise<void> | null = null
  #isConnected = true

  constructor({
    adapter,
    name = '',
    id = '',
    limits = {},
    ice = { iceServers: [] },
    invitations,
    openGossip,
    recordStore = new RecordStore({ self: adapter.self, roomId: id }),
    roster,
    presence,
    now = () => performance.now(),
  }: RoomOptions<Presence>) {
    this.self = adapter.self
    this.#adapter = adapter
    this.id = id
    this.ice = ice
    this.openGossipsub = openGossip ?? (() => Promise.reject(new Error('this room has no key to sign with')))
    this.#presenceSchema = presence ?? json
    this.roster = roster ?? null
    roster?.nameChanged(truncateText(name, nameBytesMax))
    this.#invitations = invitations ?? null
    this.#budget = new Budget({ ...defaultLimits, ...limits }, now)
    this.#channels = new ChannelRegistry({
      charge: (member, work) => this.charge(member, work),
      request: (to, channel, question, options) => this.#request(to, channel, question, options),
      send: (to, channel, bytes) =>
        this.#member(to)?.send({ type: 'message', channel, bytes: assertPayloadFits(bytes) }),
      broadcast: async (channel, bytes) =>
        await this.#membership.broadcast({ type: 'broadcast', channel, bytes: assertPayloadFits(bytes) }),
    })
    this.#defaultChannel = this.channel(defaultChannelName)
    this.#recordStore = recordStore
    this.#replication = new RecordReplication(this, recordStore)
    this.#membership = new RoomMembership({
      adapter,
      name: truncateText(name, nameBytesMax),
      presenceSchema: this.#presenceSchema,
      limits: { ...defaultLimits, ...limits },
      budget: this.#budget,
      now,
      openGossip: openGossip ?? null,
      joined: peer => this.#events.emit('peer-join', peer),
      changed: peer => this.#changes.receive(peer.id, peer),
      left: peer => {
        this.#changes.forget(peer.id)
        this.#events.emit('peer-leave', peer)
      },
      limitExceeded: (peer, reason) => this.ban(peer, reason),
      failed: (subject, reason) => this.reportConnectionProblem(subject, reason),
      received: (from, message, copies) => this.#deliver(from, message, copies),
      requestHandlerOf: (peer, channel) => {
        const handler = this.#channels.requestHandlerOf(channel)
        return handler && ((request, signal) => handler(peer, request, signal))
      },
      streamOpened: (from, stream) => {
        if (!this.#events.emit('stream', { from, ...stream })) void stream.readable.cancel('nobody accepts streams')
      },
    })
  }

  /** The other members, by ID. This is an immutable snapshot, and it stays the same object until a member changes. */
  get peers(): ReadonlyMap<PeerId, RoomPeer<Presence>> {
    return this.#membership.peers() as ReadonlyMap<PeerId, RoomPeer<Presence>>
  }

  /** Calls the listener when `peers` changes, and returns a function that unsubscribes. It fits React's `useSyncExternalStore`. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const stops = (['peer-join', 'peer-change', 'peer-leave'] as const).map(name => this.on(name, () => listener()))
    return () => {
      for (const stop of stops) stop()
    }
  }

  get name(): string {
    return this.#membership.profile.name
  }

  /** Changes the name that the other members see, without its control characters. */
  setName(name: string): void {
    this.#membership.setProfile({ ...this.#membership.profile, name: truncateText(name, nameBytesMax) })
    this.roster?.nameChanged(this.name)
  }

  /** Shows the other members a small JSON value, such as a color, a status or a cursor. Null clears it. */
  setPresence(value: Presence | null): void {
    if (value !== null) this.#presenceSchema.check(value, 'presence')
    const presence = JSON.stringify(json.check(value, 'presence'))
    if (utf8Length(presence) > presenceBytesMax)
      throw new RangeError(`presence: expected at most ${presenceBytesMax} bytes of JSON`)
    this.#membership.setProfile({ ...this.#membership.profile, presence })
  }

  on<Name extends keyof RoomEvents>(name: Name, listener: (event: RoomEvents<Presence>[Name]) => void): () => void {
    return this.#events.on(name, listener as (event: RoomEvents[Name]) => void)
  }

  /** Sends JSON or bytes. Resolves when the peer can take more, not when it has received them. Nothing is sent to an absent peer. */
  send(to: PeerId, message: unknown): Promise<void> {
    return this.#defaultChannel.send(to, message)
  }

  /** Sends to every member, once each. Resolves when the slowest of the next hops can take more. */
  broadcast(message: unknown): Promise<void> {
    return this.#defaultChannel.broadcast(message)
  }

  /** Members to which this peer forwards broadcasts of others; null in a full mesh, where nobody forwards any. */
  meshNeighbours(): ReadonlySet<PeerId> | null {
    return this.#membership.meshNeighbours()
  }

  /**
   * Opens a channel for questions with answers, and for messages. It carries JSON and bytes, whose type is not checked;
   * with schemas, only values of their type.
   */
  channel<Request = any, Response = any, Message = any>(
    name: string,
    options: ChannelOptions<Request, Response, Message> = {},
  ): Channel<Request, Response, Message> {
    return this.#channels.open(name, options)
  }

  /** Opens a topic on which each member can publish one signed value for all others, present and future. */
  records<Value>(topic: string, schema: Schema<Value>): Records<Value> {
    return new Records(this.#recordStore, this.self, topic, schema)
  }

  /**
   * Runs expensive synchronous work on behalf of a member, and charges it to that member's budget. Message and request
   * handlers are charged automatically, so this is only for work that follows an `await` or a timer. The work may be put
   * off to a later task to keep the page responsive.
   */
  charge<Result>(member: PeerId, work: () => Result): Promise<Result> {
    return this.#budget.charge(member, work)
  }

  /** Opens a byte stream to one peer, with backpressure: `file.stream().pipeTo(room.stream(peer, { name }))`. */
  stream(to: PeerId, options: StreamOptions): WritableStream<Uint8Array> {
    const member = this.#member(to)
    if (member === undefined) throw new StreamError(`${to} is not in the room`)
    return member.streams.open({ ...options, name: truncateText(options.name, nameBytesMax) })
  }

  /** Creates an invitation, as text or for a QR code, for one peer that no server connects with this one. It contains no password. */
  async invite(): Promise<string> {
    return await this.#requireInvitations().invite()
  }

  /**
   * Accepts an invitation and returns the answer to hand back; or accepts an answer and returns null once both are
   * connected.
   */
  async accept(text: string): Promise<string | null> {
    return await this.#requireInvitations().accept(text)
  }

  #requireInvitations(): Invitations {
    if (this.#invitations === null) throw new InvitationError('noWay', 'this room does not support invitations')
    return this.#invitations
  }

  /**
   * Adds a handler that is called when the room is left, or soon if it has been. The last one added is called first. If one
   * throws, the others still run. Returns a function that removes it.
   */
  onLeave(handler: () => Promise<void> | void): () => void {
    return this.#leaveHandlers.add(handler)
  }

  /** Goes offline without leaving: all connections close, but documents, records and clusters keep their state. */
  disconnect(): void {
    if (this.#adapter.suspend === undefined) throw new TypeError("disconnect: this room's adapter cannot be suspended")
    this.#isConnected = false
    this.#adapter.suspend()
  }

  /** Looks for the other members again after `disconnect()`. */
  reconnect(): void {
    this.#isConnected = true
    this.#adapter.resume?.()
  }

  /** False between `disconnect()` and `reconnect()`. It does not say whether any member is reachable. */
  get isConnected(): boolean {
    return this.#isConnected
  }

  /** Aborted as soon as `leave()` is called, before any `onLeave` handler runs. */
  get signal(): AbortSignal {
    return this.#left.signal
  }

  leave(): Promise<void> {
    this.#leaving ??= this.#leave()
    return this.#leaving
  }

  async #leave(): Promise<void> {
    const closed = this.#membership.close('this peer left the room', this.#replication.close())
    this.#left.abort()
    this.#changes.clear()
    this.#events.clear()
    await closed
    await this.#leaveHandlers.run()
  }

  /**
   * Disconnects a peer that violates a protocol, including those of applications on a channel, and ignores it from then
   * on. The latest 128 bans are remembered.
   */
  ban(peer: PeerId, reason: string): void {
    this.#membership.ban(peer, reason)
    this.#invitations?.disconnect(peer)
    this.#events.emit('peer-ban', { peer, reason })
  }

  /** Emits a failed connection attempt. @internal */
  reportConnectionProblem(subject: string, reason: string, failure: DirectConnectionFailure | null = null): void {
    this.#events.emit('warning', { subject, reason, failure })
  }

  /** @internal */
  networkChanged(isOnline: boolean): void {
    this.#events.emit('network-change', { isOnline })
  }

  /** @internal */
  relayChanged(url: string, error: string | null): void {
    this.#events.emit('relay-change', { url, isJoined: error === null, error })
  }

  #member(id: PeerId): MemberSession | undefined {
    return this.#membership.member(id)
  }

  async #request(to: PeerId, channel: string, question: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    const member = this.#member(to)
    if (member === undefined) throw new RequestError('refused', `${to} is not in the room`)
    return await member.requests.request(channel, question, options)
  }

  #deliver(...[from, message, copies]: Parameters<RoomMembershipOptions['received']>): void {
    if (!('channel' in message)) return
    const { type, channel, bytes } = message
    if (copies !== undefined) this.#events.emit('delivery', { ...copies, author: from, channel })
    this.#channels.deliver(from, channel, bytes, type === 'broadcast')
    if (channel !== defaultChannelName || !this.#events.has(type)) return
    const decoded = decodeIfValid(untypedMessage, bytes, type)
    if (decoded !== null) this.#events.emit(type, { from, message: decoded.value })
  }
}

function assertPayloadFits(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= payloadBytesMax) return bytes
  throw new RangeError(`message: expected at most ${payloadBytesMax} bytes, got ${bytes.length}; use a stream`)
}
