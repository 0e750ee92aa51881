// Multiplexes all documents of a room over one channel. Each peer assigns numbers to the documents that it has open, and sends
// the full document id only in heartbeats. A keystroke in its first document takes seven bytes more than the yjs update.

import { toHex } from '../../core/bytes.ts'
import type { PeerId } from '../../core/ids.ts'
import type { Schema } from '../../core/schema.ts'
import { startTimeout } from '../../swarm/async/unthrottled-timers.ts'
import { setAsLatest } from '../../swarm/limits/least-recently-used.ts'
import { RateLimiter } from '../../swarm/limits/rate-limiter.ts'
import { viaOtherPeers } from '../../swarm/network-adapters/peer-route.ts'
import { announcementRate, heartbeatRate } from '../limits.ts'
import { BroadcastChannelTransport } from './broadcast-channel-transport.ts'
import { type DocumentMessage, type MuxedMessage, muxedMessage } from './messages.ts'

/** One letter, as it is part of every message. */
export const documentsChannelName = 'd'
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
  channel(name: string, schemas: { readonly message: Schema<MuxedMessage> }): MuxChannel
  onLeave(handler: () => Promise<void> | void): void
  /** Disconnects a peer that violates the protocol. */
  ban(peer: PeerId, reason: string): void
}

export interface MuxChannel {
  send(to: PeerId, message: MuxedMessage): Promise<void>
  broadcast(message: MuxedMessage): Promise<void>
  onMessage(listener: (from: PeerId, message: MuxedMessage) => void): () => void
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
  readonly number: number
  readonly listener: DocumentChannelListener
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
  return owner[muxProperty].open(toHex(documentId), listener)
}

class DocumentMux {
  readonly #room: DocumentRoom
  readonly #channel: MuxChannel
  readonly #tabTransport: BroadcastChannelTransport | null
  readonly #openChannels = new Map<string, OpenChannel>()
  /** The documents of each peer, by the numbers that it assigned. */
  readonly #documentIdsByPeer = new Map<PeerId, Map<number, string>>()
  readonly #heartbeatRate = new RateLimiter<PeerId>(heartbeatRate)
  /** By document and peer. */
  readonly #announcementRate = new RateLimiter<string>(announcementRate)
  /** Of each document, those that will be broadcast soon, by type. */
  readonly #announcements = new Map<number, Map<string, DocumentMessage>>()
  /** No number is used twice: in a large room, an edit of a closed document can arrive after the heartbeat of the next one. */
  #nextNumber = 0

  constructor(room: DocumentRoom) {
    this.#room = room
    this.#channel = room.channel(documentsChannelName, { message: muxedMessage })
    const unsubscribes = [
      this.#channel.onMessage((from, message) => this.#receive(from, message)),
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

  open(id: string, listener: DocumentChannelListener): DocumentChannel {
    if (this.#openChannels.has(id)) throw new Error('document: it is already open in this room')
    if (this.#openChannels.size === openDocumentsPerPeerMax)
      throw new RangeError(`document: ${openDocumentsPerPeerMax} are open in this room already`)
    const number = this.#nextNumber++
    this.#openChannels.set(id, { number, listener })
    return {
      send: (to, messages) => this.#send(number, to, messages),
      announce: (to, message) => this.#announce(number, to, message),
      broadcast: message => this.#multicast(number, [...this.#room.peers.keys()], [message]),
      multicast: (ids, messages) => this.#multicast(number, ids, messages),
      close: () => {
        this.#openChannels.delete(id)
        this.#announcements.delete(number)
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
      onMessage: (from, message) => this.#receive(from, message),
    })
    for (const peer of peers.keys()) transport.addPeer(peer)
    return transport
  }

  async #multicast(documentNumber: number, ids: readonly PeerId[], messages: Iterable<DocumentMessage>): Promise<void> {
    const tabPeers = ids.filter(id => this.#tabTransport?.has(id))
    const roomPeers = ids.filter(id => !this.#tabTransport?.has(id))
    const muxed = Array.from(messages, message => ({ documentNumber, message }))
    if (tabPeers.length > 0) for (const message of muxed) this.#tabTransport?.send(tabPeers, message)
    await this.#sendThroughRoom(roomPeers, muxed)
  }

  async #send(documentNumber: number, to: PeerId, messages: Iterable<DocumentMessage>): Promise<void> {
    if (this.#tabTransport?.has(to)) return await this.#multicast(documentNumber, [to], messages)
    for (const message of messages) await this.#channel.send(to, { documentNumber, message })
  }

  /** When a class opens a document, each peer has to answer all others: one broadcast does that. */
  #announce(documentNumber: number, to: PeerId, message: DocumentMessage): void {
    if (this.#tabTransport?.has(to) || this.#isLinked(to)) return void this.#multicast(documentNumber, [to], [message])
    if (!this.#announcementRate.take(`${documentNumber} ${to}`, 1, performance.now())) return
    const waiting = this.#announcements.get(documentNumber)
    if (waiting !== undefined) return void waiting.set(message.type, message)
    const announcements = new Map([[message.type as string, message]])
    this.#announcements.set(documentNumber, announcements)
    startTimeout(announcementDelayMs, () => {
      if (this.#announcements.get(documentNumber) !== announcements) return // the document was closed
      this.#announcements.delete(documentNumber)
      for (const latest of announcements.values()) void this.#channel.broadcast({ documentNumber, message: latest })
    })
  }

  #isLinked(peer: PeerId): boolean {
    const { route = viaOtherPeers } = this.#room.peers.get(peer) ?? {}
    return route !== viaOtherPeers
  }

  /**
   * Sends over the direct links, to each peer as fast as it reads, or as a broadcast if a peer has none. Broadcasts arrive in any
   * order, so that peers without a link request what is sent in chunks.
   */
  async #sendThroughRoom(ids: readonly PeerId[], messages: readonly MuxedMessage[]): Promise<void> {
    const linked = ids.filter(id => this.#isLinked(id))
    const [first] = messages
    if (linked.length < ids.length && first!.message.type !== 'chunk') return await this.#channel.broadcast(first!)
    const sendAll = async (id: PeerId) => {
      for (const message of messages) await this.#channel.send(id, message)
    }
    await Promise.all(linked.map(sendAll))
  }

  #receive(from: PeerId, { documentNumber, message }: MuxedMessage): void {
    if (message.type === 'heartbeat') {
      if (!this.#heartbeatRate.take(from, 1, performance.now())) return
      this.#registerNumber(from, documentNumber, toHex(message.document))
    }
    const id = this.#documentIdsByPeer.get(from)?.get(documentNumber)
    if (id !== undefined) this.#openChannels.get(id)?.listener.onMessage(from, message) // otherwise the document is not open here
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
