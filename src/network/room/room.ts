// Room: membership, messages, channels and streams over any network adapter. It does not depend on browsers, keys or
// libp2p. Files, media and other services are built on this API in `src/services`.

import { utf8Length } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { memoryStorage } from '../../storage/memory.ts'
import { type KeyValueStorage, StorageError } from '../../storage/storage.ts'
import { CleanupStack } from '../base/async/cleanup-stack.ts'
import { EventEmitter } from '../base/async/event-emitter.ts'
import { decodeIfValid, decodeOrNull } from '../base/encoding/schema-codec.ts'
import { type Validator, validate } from '../base/encoding/validator.ts'
import { json } from '../base/encoding/value-schemas.ts'
import { type Account, Budget } from '../base/limits/budget.ts'
import { Throttle } from '../base/limits/throttle.ts'
import { type Incompatibility, VersionTracker } from '../base/versions/version-tracker.ts'
import type { RoomNetworkAdapter } from '../connections/sessions/room-network-adapter.ts'
import { InvitationError } from '../discovery/invitations/invitation-error.ts'
import type { Invitations } from '../discovery/invitations/network-adapter.ts'
import type { RelayStatus } from '../discovery/relay-status.ts'
import { StreamError, type StreamOptions } from '../messaging/byte-streams.ts'
import { ChannelRegistry, untypedMessage } from '../messaging/channel-registry.ts'
import type { OpenGossipNetwork } from '../messaging/gossip/broadcast.ts'
import { nameBytesMax, payloadBytesMax, presenceBytesMax, roomMessage, truncateText } from '../messaging/messages.ts'
import { RequestError, type RequestOptions } from '../messaging/request-response.ts'
import type { RoomPeer } from '../messaging/room-peer.ts'
import type { Channel, ChannelOptions } from '../messaging/typed-channel.ts'
import type { LinkReport } from '../transport/link-report.ts'
import { TrafficTap } from '../transport/traffic-tap.ts'
import type { DirectConnectionFailure } from '../transport/webrtc/negotiation.ts'
import type { IceOptions } from '../transport/webrtc/prepared-peer-connection.ts'
import type { RoomEvents } from './events.ts'
import { defaultLimits, type RoomLimits } from './limits.ts'
import type { RoomAddress, ServerOptions } from './link.ts'
import type { MemberSession } from './member-session.ts'
import { RoomMembership, type RoomMembershipOptions } from './membership.ts'
import { RecordReplication } from './record-replication.ts'
import { Records } from './records/records.ts'
import { RecordStore } from './records/store.ts'
import { libp2pRefusal, libp2pStreamPrefix, type RoomLibp2p } from './room-libp2p.ts'
import type { Roster } from './roster/roster.ts'

export type { RoomPeer } from '../messaging/room-peer.ts'
export type { RoomEvents } from './events.ts'

/** Further changes of a member within this time are reported together. */
const changeIntervalMs = 50
/** Of the channel that `send` and `broadcast` use. */
const defaultChannelName = ''

/** What a room needs of `RoomServers`. Naming that class would make the published types depend on libp2p's. */
interface Servers {
  readonly inUse: ServerOptions & { readonly relays: readonly string[] }
  readonly isAnyInUse: boolean
  add(servers: ServerOptions): Promise<void>
  removeAll(): void
}

export interface RoomOptions<Presence = unknown> {
  readonly adapter: RoomNetworkAdapter
  readonly name?: string
  readonly presence?: Validator<Presence> | undefined
  /** Unique per room. Persistent data of the room is stored under it. */
  readonly id?: string
  readonly address?: RoomAddress
  /** @internal */
  readonly tabIndex?: number
  /** Defaults to memory. */
  readonly storage?: KeyValueStorage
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
  readonly libp2p?: RoomLibp2p<unknown> | undefined
  /** @internal */
  readonly servers?: Servers
  /** Whether the room finds other devices through relays, which report to `relayChanged`. @internal */
  readonly usesRelays?: boolean
  /** Where the room's adapters report other versions. Defaults to the adapter's own tracker. @internal */
  readonly versions?: VersionTracker
  /** Monotonic, in milliseconds. */
  readonly now?: () => number
}

export class Room<Presence = unknown> {
  /** This peer's ID. */
  readonly self: PeerId
  /** The room's ID, which is derived from its name, site, owner, and key or password. */
  readonly id: string
  /** Tells a browser's tabs in this room apart, and survives a reload. The first tab has 0. @internal */
  readonly tabIndex: number
  /** Where this peer saves its data, as chosen by the `storage` option. The room's services use it by default. */
  readonly storage: KeyValueStorage
  /** The room's STUN and TURN settings, for opening further WebRTC connections to its members. @internal */
  readonly ice: IceOptions
  /** The member list and the owner's controls. Null unless the room was joined with an `owner`. */
  readonly roster: Roster | null
  /** The application's libp2p node. Undefined unless the room was joined with the `libp2p` option. */
  readonly libp2p: unknown
  /** Starts gossipsub on a further topic, signed with this member's key. The caller carries its RPCs. @internal */
  readonly openGossipsub: OpenGossipNetwork
  /** Reports the messages of this peer and of its subrooms to an inspector. @internal */
  readonly tap: TrafficTap
  readonly #events = new EventEmitter<RoomEvents>()
  /** A page draws them: a member that changes its name thousands of times would block it. */
  readonly #changes = new Throttle<PeerId, RoomPeer>(changeIntervalMs, peer => this.#events.emit('peer-change', peer))
  readonly #adapter: RoomNetworkAdapter
  readonly #budget: Budget
  readonly #membership: RoomMembership
  readonly #channels: ChannelRegistry
  readonly #defaultChannel: Channel<never, never, unknown>
  readonly #invitations: Invitations | null
  readonly #presenceSchema: Validator<unknown>
  readonly #recordStore: RecordStore
  readonly #replication: RecordReplication
  readonly #leaveHandlers = new CleanupStack()
  readonly #lastTasks: (() => Promise<void> | null)[] = []
  readonly #left = new AbortController()
  /** Whether each relay that has reported is joined. Null if the room uses none. */
  #relays: Map<string, boolean> | null
  readonly #address: RoomAddress | null
  readonly #servers: Servers | undefined
  readonly #versions: VersionTracker
  #incompatibilities: readonly Incompatibility[] = []
  #leaving: Promise<void> | null = null
  #isConnected = true

  /** @internal */
  constructor({
    adapter,
    name = '',
    id = '',
    address,
    tabIndex = 0,
    storage = memoryStorage(),
    limits = {},
    ice = { iceServers: [] },
    invitations,
    openGossip,
    recordStore = new RecordStore({ self: adapter.self, roomId: id }),
    roster,
    libp2p,
    presence,
    servers,
    usesRelays = servers?.isAnyInUse ?? false,
    versions = adapter.versions ?? new VersionTracker(),
    now = () => performance.now(),
  }: RoomOptions<Presence>) {
    this.self = adapter.self
    this.#adapter = adapter
    this.tap = adapter.tap ?? new TrafficTap()
    this.id = id
    this.#address = address ?? null
    this.#servers = servers
    this.tabIndex = tabIndex
    this.storage = storage
    this.ice = ice
    this.#relays = usesRelays ? new Map() : null
    this.#versions = versions
    this.openGossipsub = openGossip ?? (() => Promise.reject(new Error('this room has no key to sign with')))
    this.#presenceSchema = presence ?? json
    this.roster = roster ?? null
    this.libp2p = libp2p?.node
    roster?.nameChanged(truncateText(name, nameBytesMax))
    this.#invitations = invitations ?? null
    this.#budget = new Budget({ ...defaultLimits, ...limits }, now)
    this.#channels = new ChannelRegistry({
      tap: this.tap,
      charge: (member, work) => this.charge(member, work),
      request: (to, channel, question, options) => this.#request(to, channel, question, options),
      send: (to, channel, bytes, { isTransient, isBackground }) =>
        this.#member(to)?.send(
          { type: isBackground ? 'background' : 'message', channel, bytes: assertPayloadFits(bytes) },
          { isTransient },
        ),
      broadcast: async (channel, bytes, isTransient) =>
        await this.#membership.broadcast({ type: 'broadcast', channel, bytes: assertPayloadFits(bytes), isTransient }),
    })
    this.#defaultChannel = this.channel(defaultChannelName)
    this.#recordStore = recordStore
    this.#replication = new RecordReplication(this, recordStore)
    this.#membership = new RoomMembership({
      adapter,
      tap: this.tap,
      name: truncateText(name, nameBytesMax),
      presenceSchema: this.#presenceSchema,
      limits: { ...defaultLimits, ...limits },
      budget: this.#budget,
      now,
      openGossip: openGossip ?? null,
      joined: peer => {
        this.#updateIncompatibilities()
        this.#events.emit('peer-join', peer)
      },
      changed: peer => {
        this.#updateIncompatibilities()
        this.#changes.receive(peer.id, peer)
      },
      left: peer => {
        this.#changes.forget(peer.id)
        this.#updateIncompatibilities()
        this.#events.emit('peer-leave', peer)
      },
      undelivered: (peer, messages, reason) => this.#reportUndelivered(peer, messages, reason),
      limitExceeded: (peer, reason) => this.ban(peer, reason),
      failed: (subject, reason) => this.reportConnectionProblem(subject, reason),
      received: (from, message) => this.#deliver(from, message),
      requestHandlerOf: (peer, channel) => {
        const handler = this.#channels.requestHandlerOf(channel)
        return handler && ((request, signal) => handler(peer, request, signal))
      },
      streamOpened: (from, stream) => {
        if (stream.name.startsWith(libp2pStreamPrefix)) {
          if (libp2p === undefined) void stream.readable.cancel(libp2pRefusal)
          else libp2p.acceptStream(from, stream)
        } else if (!this.#events.emit('stream', { from, ...stream }))
          void stream.readable.cancel('nobody accepts streams')
      },
    })
    versions.onChange = () => this.#updateIncompatibilities()
    libp2p?.attach(this)
  }

  /** How other peers can find the room, including its key or password. `roomLink` turns it into a link. */
  get address(): RoomAddress | null {
    return this.#address && { ...this.#address, ...this.#servers?.inUse }
  }

  /** The other members, by ID. This is an immutable snapshot, and it stays the same object until a member changes. */
  get peers(): ReadonlyMap<PeerId, RoomPeer<Presence>> {
    return this.#membership.peers() as ReadonlyMap<PeerId, RoomPeer<Presence>>
  }

  /** Like `peers.get`, which would copy the whole room for each newcomer. @internal */
  peerOf(member: PeerId): RoomPeer | undefined {
    return this.#membership.member(member)?.peer ?? undefined
  }

  /** Calls the listener when `peers` changes. Returns a function that unsubscribes. You can pass it to React's `useSyncExternalStore`. */
  readonly subscribe = (listener: () => void): (() => void) => {
    const stops = (['peer-join', 'peer-change', 'peer-leave'] as const).map(name => this.on(name, () => listener()))
    return () => {
      for (const stop of stops) stop()
    }
  }

  /** The random number that identifies the current page load of a member, or of this peer. @internal */
  sessionOf(member: PeerId): number | null {
    return member === this.self ? this.#membership.session : (this.#member(member)?.session ?? null)
  }

  /** How the link to a member came about, and what it has carried. Null if there is none. @internal */
  linkTo(member: PeerId): LinkReport | null {
    return this.#adapter.linkTo?.(member) ?? null
  }

  /** This peer's display name. */
  get name(): string {
    return this.#membership.profile.name
  }

  /** Changes the name that the other members see. Control characters are removed. */
  setName(name: string): void {
    this.#membership.setProfile({ ...this.#membership.profile, name: truncateText(name, nameBytesMax) })
    this.roster?.nameChanged(this.name)
  }

  /** Shows the other members a small JSON value, such as a color, a status or a cursor. Null clears it. */
  setPresence(value: Presence | null): void {
    if (value !== null) validate(this.#presenceSchema, value, 'presence')
    const presence = JSON.stringify(json.check(value, 'presence'))
    if (utf8Length(presence) > presenceBytesMax)
      throw new RangeError(`presence: expected at most ${presenceBytesMax} bytes of JSON`)
    this.#membership.setProfile({ ...this.#membership.profile, presence })
  }

  /** Listens for an event. Returns a function that removes the listener. */
  on<Name extends keyof RoomEvents>(name: Name, listener: (event: RoomEvents<Presence>[Name]) => void): () => void {
    return this.#events.on(name, listener as (event: RoomEvents[Name]) => void)
  }

  /** Sends JSON or bytes to a member, if it is present. Resolves when the connection is ready for more data. */
  send(to: PeerId, message: unknown): Promise<void> {
    return this.#defaultChannel.send(to, message)
  }

  /** Sends JSON or bytes to every other member. Resolves when all connections are ready for more data. */
  broadcast(message: unknown): Promise<void> {
    return this.#defaultChannel.broadcast(message)
  }

  /**
   * Opens a named channel for messages and requests. Pass schemas to validate and type its values. Without them, the
   * channel accepts any JSON value or bytes, and what you receive has the type `unknown`.
   */
  channel<
    Request = unknown,
    Response = unknown,
    Message = unknown,
    RequestInput = Request,
    ResponseInput = Response,
    MessageInput = Message,
  >(
    name: string,
    options: ChannelOptions<Request, Response, Message, RequestInput, ResponseInput, MessageInput> = {},
  ): Channel<Request, Response, Message, RequestInput, ResponseInput, MessageInput> {
    return this.#channels.open(name, options)
  }

  /** Opens a topic on which each member can publish one signed value for all others, present and future. */
  records<Value, Input = Value>(topic: string, schema: Validator<Value, Input>): Records<Value, Input> {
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

  /** What a subroom's records are kept in. @internal */
  openRecordStore(subroom: string): RecordStore {
    return this.#recordStore.forSubroom(subroom)
  }

  /** A subroom charges a member to the same budget. @internal */
  accountOf(member: PeerId): Account {
    return this.#budget.accountOf(member)
  }

  /** Opens a byte stream to one peer, with backpressure: `file.stream().pipeTo(room.stream(peer, { name }))`. */
  stream(to: PeerId, options: StreamOptions): WritableStream<Uint8Array> {
    const member = this.#member(to)
    if (member === undefined) throw new StreamError(`${to} is not in the room`)
    return member.streams.open({ ...options, name: truncateText(options.name, nameBytesMax) })
  }

  /** Creates an invitation that lets one device connect without a server. It does not contain the room's key or password. */
  async invite(): Promise<string> {
    return await this.#requireInvitations().invite()
  }

  /**
   * Accepts an invitation or an answer. For an invitation, it resolves with the answer to send back to the host. For an
   * answer, it resolves with null once the two devices are connected.
   */
  async accept(text: string): Promise<string | null> {
    return await this.#requireInvitations().accept(text)
  }

  #requireInvitations(): Invitations {
    if (this.#invitations === null) throw new InvitationError('unreachable', 'this room does not support invitations')
    return this.#invitations
  }

  /**
   * Adds a handler that runs when this peer leaves, or shortly afterward if it has already left. Handlers run in reverse
   * order, even if one of them throws. Returns a function that removes the handler.
   */
  onLeave(handler: () => Promise<void> | void): () => void {
    return this.#leaveHandlers.add(handler)
  }

  /**
   * Adds a task that `leave()` waits for while the other members are still connected. The task must limit its own duration,
   * and returns null if it has nothing to do. @internal
   */
  beforeLeave(task: () => Promise<void> | null): void {
    this.#lastTasks.push(task)
  }

  /**
   * Adds ways to meet other devices while the room keeps running. By default, it adds the relay that serves this page. The
   * promise resolves without waiting for a server to answer.
   */
  async addServers(servers: ServerOptions = {}): Promise<void> {
    if (this.#servers === undefined) throw new TypeError('addServers: expected a room that joinRoom returned')
    await this.#servers.add(servers)
    if (this.#servers.isAnyInUse) this.#relays ??= new Map()
  }

  /** Stops using relays and public servers, and closes all connections. Only the peers in this browser connect again. */
  removeServers(): void {
    const mustReconnect = this.#isConnected && this.#servers?.isAnyInUse && !this.signal.aborted
    if (mustReconnect) this.disconnect()
    this.#servers?.removeAll()
    this.#relays = null
    if (mustReconnect) this.reconnect()
  }

  /** Goes offline without leaving: all connections close, but documents, records and clusters keep their state. */
  disconnect(): void {
    if (this.#adapter.suspend === undefined) throw new TypeError("disconnect: this room's adapter cannot be suspended")
    this.#isConnected = false
    this.#relays?.clear()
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

  /** Whether this peer can find the other members. Unless it is `online`, an empty room proves nothing. @internal */
  get discovery(): 'online' | 'connecting' | 'offline' {
    if (!this.#isConnected) return 'offline'
    if (this.#relays === null || [...this.#relays.values()].includes(true)) return 'online'
    return this.#relays.size === 0 ? 'connecting' : 'offline'
  }

  /**
   * The peers and relays that are present but run another version of Tabswarm. Such a peer is missing from `peers`, although
   * it is not gone. Anyone who knows the room's name can claim a version, so show this to the user rather than acting on it.
   */
  get incompatibilities(): readonly Incompatibility[] {
    return this.#incompatibilities
  }

  /** Aborted as soon as `leave()` is called, before any `onLeave` handler runs. */
  get signal(): AbortSignal {
    return this.#left.signal
  }

  /**
   * Leaves the room permanently. It first hands over the values that this peer stores for `room.dht`, and waits for pending
   * messages to be delivered, as long as they make progress.
   */
  leave(): Promise<void> {
    this.#leaving ??= this.#leave()
    return this.#leaving
  }

  /** For a page that is closing, which will not run long enough for the tasks of `beforeLeave`. @internal */
  leaveAtOnce(): Promise<void> {
    this.#lastTasks.length = 0
    return this.leave()
  }

  async #leave(): Promise<void> {
    const tasks = this.#lastTasks.flatMap(task => task() ?? [])
    if (tasks.length > 0) {
      this.#left.abort()
      await Promise.allSettled(tasks)
    }
    const closed = this.#membership.close('this peer left the room', this.#replication.close())
    this.#left.abort()
    this.#changes.clear()
    this.#events.clear()
    await closed
    await this.#leaveHandlers.run()
  }

  /**
   * Disconnects a misbehaving peer and ignores it from then on. The ban applies only on this peer, which remembers its
   * latest 128 bans.
   */
  ban(peer: PeerId, reason: string): void {
    this.#membership.ban(peer, reason)
    this.#invitations?.disconnect(peer)
    this.#events.emit('peer-ban', { peer, reason })
  }

  /** Emits a failed connection attempt. @internal */
  reportConnectionProblem(subject: string, message: string, code: DirectConnectionFailure | null = null): void {
    this.#events.emit('warning', { subject, message, code })
  }

  /** Reports a failure to load or save in the background, where no caller is waiting for the result. @internal */
  reportStorageError(cause: unknown): void {
    const error =
      cause instanceof StorageError ? cause : new StorageError('failed', (cause as Error).message, { cause })
    if (!this.#events.emit('storage-error', error) && !this.signal.aborted) console.warn(error.message)
  }

  /** Reports that a save is waiting for space or, with null, that it has succeeded. @internal */
  reportFullStorage(subject: string, cause: StorageError | null): void {
    if (cause === null) return void this.#events.emit('storage-recovery', { message: `Saving ${subject} works again.` })
    const message = `Cannot save ${subject}, and will keep trying. ${cause.message}`
    this.reportStorageError(new StorageError('full', message, { cause }))
  }

  /** @internal */
  networkChanged(isOnline: boolean): void {
    this.#events.emit('network-change', { isOnline })
  }

  /** @internal */
  relayChanged(url: string, status: RelayStatus): void {
    if (this.#isConnected) this.#relays?.set(url, status.isJoined)
    this.#events.emit('relay-change', { url, ...status })
  }

  /** A claim about a member that answers us is stale or forged, so it is left out. */
  #updateIncompatibilities(): void {
    const current = this.#versions
      .incompatibilities()
      .filter(({ id }) => !this.#member(id as PeerId)?.peer?.isReachable)
    if (JSON.stringify(current) === JSON.stringify(this.#incompatibilities)) return
    this.#incompatibilities = current
    this.#events.emit('incompatibility-change', current)
  }

  #member(id: PeerId): MemberSession | undefined {
    return this.#membership.member(id)
  }

  async #request(to: PeerId, channel: string, question: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    const member = this.#member(to)
    if (member === undefined) throw new RequestError('refused', `${to} is not in the room`)
    return await member.requests.request(channel, question, options)
  }

  /** Requests and streams are left out, because they report their own failure. */
  #reportUndelivered(peer: PeerId, messages: readonly Uint8Array[], reason: string): void {
    if (!this.#events.has('undelivered')) return
    const counts = new Map<string, number>()
    for (const message of messages.map(bytes => decodeOrNull(roomMessage, bytes, 'room')))
      if (message?.type === 'message' || message?.type === 'broadcast')
        counts.set(message.channel, (counts.get(message.channel) ?? 0) + 1)
    for (const [channel, count] of counts)
      if (this.#channels.reportsUndelivered(channel)) this.#events.emit('undelivered', { peer, channel, count, reason })
  }

  #deliver(...[from, message]: Parameters<RoomMembershipOptions['received']>): void {
    if (!('channel' in message)) return
    const { type, channel, bytes } = message
    this.#channels.deliver(from, channel, bytes, type === 'broadcast')
    if (channel !== defaultChannelName || type === 'background' || !this.#events.has(type)) return
    const decoded = decodeIfValid(untypedMessage, bytes, type)
    if (decoded !== null) this.#events.emit(type, { from, message: decoded.value })
  }
}

function assertPayloadFits(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= payloadBytesMax) return bytes
  throw new RangeError(`message: expected at most ${payloadBytesMax} bytes, got ${bytes.length}; use a stream`)
}
