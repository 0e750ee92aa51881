// Multiplexes the documents of a room. In a full mesh, each peer assigns numbers to the documents that it has open, and sends their
// ids only in heartbeats. Broadcasts always contain the id: others can deliver them after a reload, when the numbers are new.

import { toHex } from '../../core/bytes.ts'
import type { PeerId } from '../../core/ids.ts'
import type { Schema } from '../../core/schema.ts'
import { startTimeout } from '../../swarm/async/unthrottled-timers.ts'
import { setAsLatest } from '../../swarm/limits/least-recently-used.ts'
import { RateLimiter, TokenBucket } from '../../swarm/limits/rate-limiter.ts'
import { viaOtherPeers } from '../../swarm/network-adapters/network-adapter.ts'
import { announcementRate, heartbeatRate, reservedHeartbeatRate, totalAnnouncementRate } from '../limits.ts'
import { BroadcastChannelTransport } from './broadcast-channel-transport.ts'
import { type DocumentMessage, type MessageWithId, type MuxedMessage, messageWithId, muxedMessage } from './messages.ts'

/** One letter, as it is part of every message. */
export const documentsChannelName = 'd'
export const idChannelName = 'tabswarm documents'
/** In one room: one for each of its members. */
export const openDocumentsPerPeerMax = 128
/** Of its open documents, which each heartbeat renews, and of those that it has closed lately. */
const numbersPerPeerMax = 4 * openDocumentsPerPeerMax
/** Announcements to peers without a direct link wait for others within this time. */
export const announcementDelayMs = 100

export type DocumentRoomPeers = ReadonlyMap<PeerId, { readonly route: string; readonly roundTripMs: number | null }>

/** The part of `Room` that documents use. */
export interface DocumentRoom {
  readonly self: PeerId
  /** Equal for all members of the room, and different for other rooms. */
  readonly id: string
  readonly peers: DocumentRoomPeers
  on(name: 'peer' | 'left', listener: (peer: { readonly id: PeerId }) => void): () => void
  channel<Message>(name: string, schemas: { readonly message: Schema<Message> }): MuxChannel<Message>
  onLeave(handler: () => Promise<void> | void): void
  /** Disconnects a peer that violates the protocol. */
  ban(peer: PeerId, reason: string): void
}

export interface MuxChannel<Message> {
  send(to: PeerId, message: Message): Promise<void>
  broadcast(message: Message): Promise<void>
  onMessage(listener: (from: PeerId, message: Message) => void): () => void
}

/** Sends the messages of one open document. */
export interface DocumentChannel {
  /** Sends to this peer only, over a direct link, which is opened if there is none. */
  send(to: PeerId, messages: Iterable<DocumentMessage>): Promise<void>
  /** Tells this peer the state of this one. If it has no direct link, others are told as well. */
  announce(to: PeerId, message: DocumentMessage): void
  /** Sends to all peers of the room, whether they have the document open or not. */
  broadcast(message: DocumentMessage): Promise<void>
  /**
   * Sends to these peers, and to others only if one of them has no direct link. All messages of one call take the same route
   * and arrive in order; each is sent when the previous one has been accepted.
   */
  multicast(ids: readonly PeerId[], messages: Iterable<DocumentMessage>): Promise<void>
  close(): void
}

export interface DocumentChannelListener {
  onPeerJoined(peer: PeerId): void
  /** The peer has a new route. The first message on it must be a heartbeat, which contains the document id. */
  onRouteChanged(peer: PeerId): void
  onPeerLeft(peer: PeerId): void
  onMessage(from: PeerId, message: DocumentMessage): void
  /** This peer left the room, and receives no more messages. */
  onRoomLeft(): void
}

interface OpenChannel {
  readonly id: Uint8Array
  readonly number: number
  readonly listener: DocumentChannelListener
  readonly reservedHeartbeats: RateLimiter<PeerId>
  /** Whether heartbeats have told all peers the number: since the last one to all, nothing was broadcast. */
  isNumberKnown: boolean
}

/**
 * The mux belongs to the room, not to this module: a page can load the module twice, from two packages or versions, and both
 * copies would assign the same numbers.
 */
const muxProperty = Symbol.for('tabswarm document mux')

/** Throws if the document is open in this room already, or too many others are. */
export function openDocumentChannel(
  room: DocumentRoom,
  documentId: Uint8Array,
  listener: DocumentChannelListener,
): DocumentChannel {
  const owner: DocumentRoom & { [muxProperty]?: DocumentMux } = room
  owner[muxProperty] ??= new DocumentMux(room)
  return owner[muxProperty].open(documentId, listener)
}

class DocumentMux {
  readonly #room: DocumentRoom
  readonly #numberChannel: MuxChannel<MuxedMessage>
  readonly #idChannel: MuxChannel<MessageWithId>
  readonly #tabTransport: BroadcastChannelTransport | null
  readonly #openChannels = new Map<string, OpenChannel>()
  /** The documents of each peer, by the numbers that it assigned. */
  readonly #documentIdsByPeer = new Map<PeerId, Map<number, string>>()
  readonly #heartbeatRate = new RateLimiter<PeerId>(heartbeatRate)
  /** By document and peer. */
  readonly #announcementRate = new RateLimiter<string>(announcementRate)
  readonly #totalAnnouncementRate = new TokenBucket({ ...totalAnnouncementRate, nowMs: performance.now() })
  /** Of each document, those that will be broadcast soon, by type. */
  readonly #announcements = new Map<number, Map<string, DocumentMessage>>()
  /** No number is used twice: the last chunks of a closed document can follow the heartbeat of the next one. */
  #nextNumber = 0

  constructor(room: DocumentRoom) {
    this.#room = room
    this.#numberChannel = room.channel(documentsChannelName, { message: muxedMessage })
    this.#idChannel = room.channel(idChannelName, { message: messageWithId })
    const unsubscribes = [
      this.#numberChannel.onMessage((from, message) => this.#receiveWithNumber(from, message)),
      this.#idChannel.onMessage((from, { document, message }) => {
        if (this.#isWithinRate(from, message)) this.#deliver(from, toHex(document), message)
      }),
      room.on('peer', ({ id }) => {
        this.#tabTransport?.addPeer(id)
        this.#notifyListeners(listener => listener.onPeerJoined(id))
      }),
      room.on('left', ({ id }) => {
        this.#tabTransport?.removePeer(id)
        this.#documentIdsByPeer.delete(id)
        this.#notifyListeners(listener => listener.onPeerLeft(id))
      }),
    ]
    this.#tabTransport = this.#openTabTransport()
    room.onLeave(() => {
      for (const stop of unsubscribes) stop()
      this.#notifyListeners(listener => listener.onRoomLeft())
      this.#tabTransport?.close()
    })
  }

  open(id: Uint8Array, listener: DocumentChannelListener): DocumentChannel {
    if (this.#openChannels.has(toHex(id))) throw new Error('document: it is already open in this room')
    if (this.#openChannels.size === openDocumentsPerPeerMax)
      throw new RangeError(`document: ${openDocumentsPerPeerMax} are open in this room already`)
    const channel: OpenChannel = {
      id,
      number: this.#nextNumber++,
      listener,
      reservedHeartbeats: new RateLimiter(reservedHeartbeatRate),
      isNumberKnown: false,
    }
    this.#openChannels.set(toHex(id), channel)
    return {
      send: (to, messages) => this.#send(channel, to, messages),
      announce: (to, message) => this.#announce(channel, to, message),
      broadcast: message => {
        if (message.type === 'heartbeat') channel.isNumberKnown = true
        return this.#multicast(channel, [...this.#room.peers.keys()], [message])
      },
      multicast: (ids, messages) => this.#multicast(channel, ids, messages),
      close: () => {
        this.#openChannels.delete(toHex(id))
        this.#announcements.delete(channel.number)
      },
    }
  }

  /** Null outside of browsers. Node has a BroadcastChannel, but no tabs. */
  #openTabTransport(): BroadcastChannelTransport | null {
    if (typeof document === 'undefined' || typeof BroadcastChannel === 'undefined') return null
    const { self, id, peers } = this.#room
    const transport = new BroadcastChannelTransport({
      name: `tabswarm documents ${id}`,
      self,
      onTabFound: peer => this.#notifyListeners(listener => listener.onRouteChanged(peer)),
      onMessage: (from, message) => this.#receiveWithNumber(from, message),
    })
    for (const peer of peers.keys()) transport.addPeer(peer)
    return transport
  }

  /**
   * Sends over the direct links, to each peer as fast as it reads, or as a broadcast if a peer has none. Broadcasts arrive in any
   * order, so that peers without a link request what is sent in chunks.
   */
  async #multicast(channel: OpenChannel, ids: readonly PeerId[], toSend: Iterable<DocumentMessage>): Promise<void> {
    const messages = [...toSend]
    const tabPeers = ids.filter(id => this.#tabTransport?.has(id))
    const roomPeers = ids.filter(id => !this.#tabTransport?.has(id))
    if (tabPeers.length > 0)
      for (const message of messages) this.#tabTransport?.send(tabPeers, { documentNumber: channel.number, message })
    const linked = roomPeers.filter(id => this.#isLinked(id))
    const [first] = messages
    if (linked.length < roomPeers.length && first!.type !== 'chunk') return await this.#broadcast(channel, first!)
    await Promise.all(linked.map(id => this.#send(channel, id, messages)))
  }

  async #send(channel: OpenChannel, to: PeerId, messages: Iterable<DocumentMessage>): Promise<void> {
    if (this.#tabTransport?.has(to)) return await this.#multicast(channel, [to], messages)
    for (const message of messages) {
      if (channel.isNumberKnown) await this.#numberChannel.send(to, { documentNumber: channel.number, message })
      else await this.#idChannel.send(to, { document: channel.id, message })
    }
  }

  #broadcast(channel: OpenChannel, message: DocumentMessage): Promise<void> {
    channel.isNumberKnown = false
    return this.#idChannel.broadcast({ document: channel.id, message })
  }

  /** When a class opens a document, each peer has to answer all others: one broadcast does that. */
  #announce(channel: OpenChannel, to: PeerId, message: DocumentMessage): void {
    const { number } = channel
    if (this.#tabTransport?.has(to) || this.#isLinked(to)) return void this.#send(channel, to, [message])
    if (!this.#announcementRate.take(`${number} ${to}`, 1, performance.now())) return
    const waiting = this.#announcements.get(number)
    if (waiting !== undefined) return void waiting.set(message.type, message)
    const announcements = new Map([[message.type as string, message]])
    this.#announcements.set(number, announcements)
    startTimeout(announcementDelayMs + this.#totalAnnouncementRate.overdraw(1, performance.now()), () => {
      if (this.#announcements.get(number) !== announcements) return // the document was closed
      this.#announcements.delete(number)
      for (const latest of announcements.values()) void this.#broadcast(channel, latest)
    })
  }

  #isLinked(peer: PeerId): boolean {
    const { route = viaOtherPeers } = this.#room.peers.get(peer) ?? {}
    return route !== viaOtherPeers
  }

  #receiveWithNumber(from: PeerId, { documentNumber, message }: MuxedMessage): void {
    if (!this.#isWithinRate(from, message)) return
    if (message.type === 'heartbeat') this.#registerNumber(from, documentNumber, toHex(message.document))
    const id = this.#documentIdsByPeer.get(from)?.get(documentNumber)
    if (id !== undefined) this.#deliver(from, id, message)
  }

  #isWithinRate(from: PeerId, message: DocumentMessage): boolean {
    if (message.type !== 'heartbeat' || this.#heartbeatRate.take(from, 1, performance.now())) return true
    return this.#openChannels.get(toHex(message.document))?.reservedHeartbeats.take(from, 1, performance.now()) === true
  }

  #deliver(from: PeerId, id: string, message: DocumentMessage): void {
    this.#openChannels.get(id)?.listener.onMessage(from, message) // otherwise the document is not open here
  }

  #registerNumber(from: PeerId, number: number, id: string): void {
    const documentIds = this.#documentIdsByPeer.get(from) ?? new Map<number, string>()
    this.#documentIdsByPeer.set(from, documentIds)
    setAsLatest(documentIds, number, id, numbersPerPeerMax)
  }

  #notifyListeners(notify: (listener: DocumentChannelListener) => void): void {
    for (const { listener } of [...this.#openChannels.values()]) notify(listener)
  }
}
