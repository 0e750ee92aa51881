// A subset of a room's members, with its own channels, records, streams and injected faults. All of its traffic shares one
// channel of the parent room, whose connections a fault never touches. A subroom takes no commands from its members: the code
// that opens it decides who is in it and which faults apply.

import type { PeerId } from '../../../engine/core/ids.ts'
import { uintMax } from '../../../engine/core/schema.ts'
import { CleanupStack } from '../../base/async/cleanup-stack.ts'
import { EventEmitter } from '../../base/async/event-emitter.ts'
import { startTimeout } from '../../base/async/unthrottled-timers.ts'
import { decodeOrNull, encodeWithSchema } from '../../base/encoding/schema-codec.ts'
import { ringOf } from '../../connections/topology.ts'
import { ByteStreams, StreamError, type StreamOptions } from '../../messaging/byte-streams.ts'
import { ChannelRegistry } from '../../messaging/channel-registry.ts'
import { nameBytesMax, roomMessage, truncateText } from '../../messaging/messages.ts'
import { RequestError, type RequestOptions } from '../../messaging/request-response.ts'
import type { RoomPeer } from '../../messaging/room-peer.ts'
import type { Channel, MessageDelivery, RequestContext } from '../../messaging/typed-channel.ts'
import { defaultLimits } from '../../room/limits.ts'
import { RecordReplication } from '../../room/record-replication.ts'
import { Records } from '../../room/records/records.ts'
import type { RecordStore } from '../../room/records/store.ts'
import type { Room } from '../../room/room.ts'
import type { RoomLike, RoomLikeEvents } from '../../room/room-like.ts'
import { fullMeshNeighborsMax, viaOtherPeers } from '../../transport/network-adapter.ts'
import { ActiveFaults } from './active-faults.ts'
import { type Arrival, Inbox } from './inbox.ts'
import {
  type SubroomMessage,
  type SubroomRequest,
  subroomMessage,
  subroomPayloadBytesMax,
  subroomRequest,
  subroomResponse,
} from './messages.ts'
import { firstEpoch, SubroomSession, unknownEpoch } from './session.ts'

/** Lets a burst of joins settle, since each of them can change the ring. */
const ringDelayMs = 1000
/** The parent room counts the length in front of a response too. */
const lengthBytesMax = 8

export interface SubroomRules {
  /** Defaults to every member of the parent room. */
  readonly isMember?: (peer: PeerId) => boolean
  readonly faults?: ActiveFaults
}

export interface SubroomOptions extends SubroomRules {
  /** Hides this peer's name from the services, so that they cannot store it. */
  readonly isAnonymous?: boolean
}

export class Subroom implements RoomLike {
  readonly id: string
  readonly self: PeerId
  readonly storage: Room['storage']
  readonly openGossipsub: Room['openGossipsub']
  readonly #parent: Room
  readonly #isAnonymous: boolean
  readonly #transport: Channel<SubroomRequest, Uint8Array, SubroomMessage>
  readonly #channels: ChannelRegistry
  readonly #recordStore: RecordStore
  readonly #replication: RecordReplication
  /** One for each member of the parent room. */
  readonly #sessions = new Map<PeerId, SubroomSession>()
  readonly #events = new EventEmitter<RoomLikeEvents>()
  readonly #leaveHandlers = new CleanupStack()
  readonly #left = new AbortController()
  readonly #stops: readonly (() => void)[]
  #isMember: (peer: PeerId) => boolean
  #faults: ActiveFaults
  #snapshot: { readonly of: Room['peers']; readonly peers: Room['peers'] } | null = null
  #cancelRingCheck: (() => void) | null = null
  #leaving: Promise<void> | null = null

  /** The subroom with the empty name shares the parent's ID, and so its saved data. Throws if the name is already open. */
  constructor(parent: Room, name: string, options: SubroomOptions = {}) {
    this.id = name === '' ? parent.id : `${parent.id} ${name}`
    this.self = parent.self
    this.storage = parent.storage
    this.openGossipsub = parent.openGossipsub
    this.#parent = parent
    this.#isAnonymous = options.isAnonymous ?? false
    this.#isMember = options.isMember ?? (() => true)
    this.#faults = options.faults ?? ActiveFaults.none
    this.#transport = parent.channel(`tabswarm subroom ${name}`, {
      message: subroomMessage,
      request: subroomRequest,
      response: subroomResponse,
      mayBeBroadcast: ({ type }) => type === 'broadcast',
      isTransient: message => 'isTransient' in message && message.isTransient,
      isBackground: message => 'isBackground' in message && message.isBackground,
      reportsUndelivered: false,
      inspection: null,
    })
    const stopAnswering = this.#transport.onRequest((request, context) => this.#answer(request, context))
    this.#channels = new ChannelRegistry({
      tap: parent.tap,
      isCut: peer => this.#faults.isCut(this.self, peer),
      charge: (member, work) => parent.charge(member, work),
      request: (to, channel, bytes, requestOptions) => this.#request(to, channel, bytes, requestOptions),
      send: (to, channel, bytes, delivery) => this.#send(to, channel, assertPayloadFits(bytes), delivery, false),
      broadcast: (channel, bytes, isTransient) => this.#broadcast(channel, assertPayloadFits(bytes), isTransient),
    })
    this.#recordStore = parent.openRecordStore(name)
    this.#replication = new RecordReplication(this, this.#recordStore)
    const leave = () => void this.leave()
    parent.signal.addEventListener('abort', leave)
    this.#stops = [
      stopAnswering,
      this.#transport.onMessage((from, message) => this.#receive(from, message)),
      parent.on('peer-join', ({ id }) => this.#add(id)),
      parent.on('peer-change', ({ id }) => this.#reportChange(id)),
      parent.on('peer-leave', ({ id }) => this.#remove(id)),
      () => parent.signal.removeEventListener('abort', leave),
    ]
    for (const id of parent.peers.keys()) this.#add(id)
    this.#replication.requestHeaders() // Whatever the others announced before we opened the subroom was dropped.
    if (parent.signal.aborted) leave()
  }

  get name(): string {
    return this.#isAnonymous ? '' : this.#parent.name
  }

  /** The other members that no fault separates from this peer. */
  get peers(): Room['peers'] {
    const all = this.#parent.peers
    if (this.#snapshot?.of !== all) {
      const peers = new Map<PeerId, RoomPeer>()
      for (const session of this.#sessions.values())
        if (session.peer) peers.set(session.id, session.withDelay(all.get(session.id) ?? session.peer))
      this.#snapshot = { of: all, peers }
    }
    return this.#snapshot.peers
  }

  peerOf(member: PeerId): RoomPeer | undefined {
    const session = this.#sessions.get(member)
    return session?.peer ? session.withDelay(this.#parent.peerOf(member) ?? session.peer) : undefined
  }

  /** False while this peer is offline, or a partition has split it off from the first side. */
  get isConnected(): boolean {
    const side = this.#faults.sideOf(this.self)
    return this.#parent.isConnected && !this.#faults.isOffline(this.self) && (side === null || side === 0)
  }

  get signal(): AbortSignal {
    return this.#left.signal
  }

  /** Members that become cut off leave, and the others join. Every member must be given the same rules. */
  update({ isMember = this.#isMember, faults = this.#faults }: SubroomRules): void {
    this.#isMember = isMember
    this.#faults = faults
    for (const session of [...this.#sessions.values()]) this.#applyRules(session)
  }

  on: RoomLike['on'] = (name, listener) => this.#events.on(name, listener)
  channel: Room['channel'] = (name, options = {}) => this.#channels.open(name, options)
  records: Room['records'] = (topic, schema) => new Records(this.#recordStore, this.self, topic, schema)
  onLeave: Room['onLeave'] = handler => this.#leaveHandlers.add(handler)
  sessionOf: Room['sessionOf'] = member => this.#parent.sessionOf(member)
  charge: Room['charge'] = (member, work) => this.#parent.charge(member, work)
  ban: Room['ban'] = (peer, reason) => this.#parent.ban(peer, reason)
  reportConnectionProblem: Room['reportConnectionProblem'] = (...problem) =>
    this.#parent.reportConnectionProblem(...problem)
  reportStorageError: Room['reportStorageError'] = cause => this.#parent.reportStorageError(cause)

  stream(to: PeerId, options: StreamOptions): WritableStream<Uint8Array> {
    const session = this.#sessions.get(to)
    if (!session?.peer) throw new StreamError(`${to} is not in the room`)
    return session.streams.open({ ...options, name: truncateText(options.name, nameBytesMax) })
  }

  /** Closes the subroom on this peer. The others list it for as long as their own rules say that it is a member. */
  leave(): Promise<void> {
    if (this.#leaving !== null) return this.#leaving
    this.#leaving = Promise.resolve().then(() => this.#leaveHandlers.run())
    for (const stop of this.#stops) stop()
    this.#cancelRingCheck?.()
    this.#replication.close()
    this.#events.clear()
    for (const id of [...this.#sessions.keys()]) this.#remove(id)
    this.#left.abort()
    return this.#leaving
  }

  #add(id: PeerId): void {
    if (this.#sessions.has(id)) return // The subroom was opened by an earlier listener for the same event.
    const streams = new ByteStreams({
      account: this.#parent.accountOf(id),
      concurrentStreamsMax: defaultLimits.concurrentStreamsMax,
      send: message => this.#post(id, { type: 'stream', bytes: encodeWithSchema(roomMessage, message) }),
      opened: stream => {
        if (!this.#events.emit('stream', { from: id, ...stream })) void stream.readable.cancel('nobody accepts streams')
      },
    })
    const session = new SubroomSession(id, new Inbox(work => void this.charge(id, work)), streams)
    this.#sessions.set(id, session)
    this.#applyRules(session)
  }

  #remove(id: PeerId): void {
    const session = this.#sessions.get(id)
    this.#sessions.delete(id)
    if (session !== undefined) this.#end(session, session.epoch)
  }

  #applyRules(session: SubroomSession): void {
    const { id } = session
    const peer = this.#parent.peerOf(id)
    this.#checkRingSoon()
    if (peer === undefined || this.#sessions.get(id) !== session) return
    if (!this.#isMember(id) || this.#faults.isCut(this.self, id)) {
      if (session.peer !== null) this.#end(session, session.nextEpoch)
      return
    }
    session.addedRoundTripMs = this.#meanDelayMs(this.self, id) + this.#meanDelayMs(id, this.self)
    this.#snapshot = null
    if (session.peer === null) {
      session.peer = session.withDelay(peer)
      if (session.epoch !== unknownEpoch) void this.#post(id, { type: 'hello', isBackground: true })
      this.#events.emit('peer-join', session.peer)
    }
    if (session.peer !== null) session.inbox.setImpairment(this.#faults.impairmentOf(id, this.self))
  }

  #end(session: SubroomSession, epoch: number): void {
    const { peer } = session
    session.epoch = Math.min(epoch, uintMax)
    session.end()
    this.#snapshot = null
    if (peer !== null) this.#events.emit('peer-leave', peer)
  }

  #restart(session: SubroomSession, epoch: number): void {
    this.#end(session, epoch)
    this.#applyRules(session)
  }

  #reportChange(id: PeerId): void {
    const session = this.#sessions.get(id)
    const peer = this.#parent.peerOf(id)
    if (!session?.peer || peer === undefined) return
    session.peer = session.withDelay(peer)
    this.#checkRingSoon()
    this.#events.emit('peer-change', session.peer)
  }

  #meanDelayMs(from: PeerId, to: PeerId): number {
    const { lowMs, highMs } = this.#faults.impairmentOf(from, to)
    return (lowMs + highMs) / 2
  }

  /**
   * Records and documents spread over open links, but a large room's links need not connect a subset of its members. So the
   * members that can reach each other form a ring of their own. Mostly, the parent room's ring provides its links.
   */
  #checkRingSoon(): void {
    if (this.#sessions.size <= fullMeshNeighborsMax) return
    this.#cancelRingCheck ??= startTimeout(ringDelayMs, () => {
      this.#cancelRingCheck = null
      if (this.peers.size === this.#sessions.size) return
      const ring = ringOf([this.self, ...this.peers.keys()]).map(({ peer }) => peer)
      const next = this.peers.get(ring[(ring.indexOf(this.self) + 1) % ring.length] ?? this.self)
      if (next?.isReachable && next.route === viaOtherPeers)
        void this.#post(next.id, { type: 'hello', isBackground: false })
    })
  }

  #post(to: PeerId, message: WithoutEpoch<SubroomMessage>): Promise<void> | undefined {
    const session = this.#sessions.get(to)
    return session?.peer ? this.#transport.send(to, { ...message, epoch: session.epoch }) : undefined
  }

  #send(to: PeerId, channel: string, bytes: Uint8Array, delivery: MessageDelivery, isBroadcast: boolean) {
    return this.#post(to, { type: 'message', channel, bytes, isBroadcast, ...delivery })
  }

  async #broadcast(channel: string, bytes: Uint8Array, isTransient: boolean): Promise<void> {
    const members = [...this.peers.keys()]
    if (members.length > fullMeshNeighborsMax)
      return await this.#transport.broadcast({ type: 'broadcast', channel, bytes, isTransient })
    await Promise.all(members.map(to => this.#send(to, channel, bytes, { isTransient, isBackground: false }, true)))
  }

  #receive(from: PeerId, message: SubroomMessage): void {
    const session = this.#sessionFor(from, message.type === 'broadcast' ? null : message.epoch)
    if (session === null || message.type === 'hello') return
    const deliver = () => {
      if (message.type !== 'stream')
        return this.#channels.deliver(
          from,
          message.channel,
          message.bytes,
          message.type === 'broadcast' || message.isBroadcast,
        )
      const decoded = decodeOrNull(roomMessage, message.bytes, 'room')
      if (decoded !== null) session.streams.receive(decoded)
    }
    const isTransient = message.type !== 'stream' && message.isTransient
    const lost = () =>
      'channel' in message && this.#channels.report('in', from, message.channel, 'message', message.bytes, 'loss')
    this.#enqueue(session, { byteCount: message.bytes.length, isTransient, deliver, lost })
  }

  /** Returns null if what the member has sent must be dropped. A broadcast has no epoch, since it has many receivers. */
  #sessionFor(from: PeerId, epoch: number | null): SubroomSession | null {
    const session = this.#sessions.get(from)
    if (session === undefined) return null
    if (epoch === null) return session.peer === null ? null : session
    if (session.epoch === unknownEpoch) session.epoch = Math.max(epoch, firstEpoch)
    if (epoch > session.epoch) this.#restart(session, epoch)
    // Until the member knows our epoch, it would mistake our next session for this one.
    if (epoch === unknownEpoch) void this.#post(from, { type: 'hello', isBackground: true })
    return session.peer !== null || epoch === session.epoch || epoch === unknownEpoch ? session : null
  }

  /** As in a room, a session ends rather than lose a reliable message. */
  #enqueue(session: SubroomSession, arrival: Arrival): void {
    if (!session.inbox.add(arrival)) this.#restart(session, session.nextEpoch)
  }

  /** Runs `next` when a request or a response has passed the member's inbox. */
  #afterInbox(session: SubroomSession, bytes: Uint8Array, signal: AbortSignal, next: () => Promise<Uint8Array>) {
    return new Promise<Uint8Array>((resolve, reject) => {
      const fail = () => reject(new RequestError('unknown', `the request was aborted, or ${session.id} was cut off`))
      if (signal.aborted) return fail()
      signal.addEventListener('abort', fail)
      const deliver = () => void (signal.aborted || next().then(resolve, reject))
      this.#enqueue(session, { byteCount: bytes.length, isTransient: false, deliver })
    })
  }

  async #request(to: PeerId, channel: string, bytes: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    const session = this.#sessions.get(to)
    if (!session?.peer) throw new RequestError('refused', `${to} is not in the room`)
    const responseBytesMax = (options.responseBytesMax ?? Infinity) + lengthBytesMax
    return await session.run(options.signal, async signal => {
      const request = { epoch: session.epoch, channel, bytes }
      const response = await this.#transport.request(to, request, { ...options, responseBytesMax, signal })
      return await this.#afterInbox(session, response, signal, async () => response)
    })
  }

  async #answer({ epoch, channel, bytes }: SubroomRequest, { from, signal }: RequestContext): Promise<Uint8Array> {
    const session = this.#sessionFor(from, epoch)
    if (session === null) throw new RequestError('refused', `${from} is not in the room`)
    return await session.run(signal, aborted =>
      this.#afterInbox(session, bytes, aborted, async () => {
        const handler = this.#channels.requestHandlerOf(channel)
        if (handler === undefined) throw new RequestError('refused', 'no handler on this channel')
        return await handler(from, bytes, aborted)
      }),
    )
  }
}

type WithoutEpoch<Message> = Message extends { readonly epoch: number } ? Omit<Message, 'epoch'> : never

function assertPayloadFits(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= subroomPayloadBytesMax) return bytes
  throw new RangeError(`message: expected at most ${subroomPayloadBytesMax} bytes, got ${bytes.length}; use a stream`)
}
