// Multiplexes the documents of a room on one channel, and chooses the route of each message.

import { toHex } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { Semaphore } from '../../../network/async/semaphore.ts'
import { waitAtMost } from '../../../network/async/sleep.ts'
import { startTimeout } from '../../../network/async/unthrottled-timers.ts'
import { RateLimiter, TokenBucket } from '../../../network/limits/rate-limiter.ts'
import type { ChannelOptions } from '../../../network/messaging/typed-channel.ts'
import { fullMeshNeighboursMax, viaOtherPeers } from '../../../network/network-adapters/network-adapter.ts'
import {
  announcementRate,
  heartbeatRate,
  reservedHeartbeatRate,
  syncTransferTimeoutMs,
  totalAnnouncementRate,
} from '../limits.ts'
import { BroadcastChannelTransport } from './broadcast-channel-transport.ts'
import { type DocumentMessage, type MuxedMessage, muxedMessage } from './messages.ts'

/** One letter, as it is part of every message. */
export const documentsChannelName = 'd'
/** In one room: one for each of its members. */
export const openDocumentsPerPeerMax = 128
/** Announcements to peers without a direct link wait for others within this time. */
export const announcementDelayMs = 100
/** To one peer, for all documents together. Each leaves up to 255 kB unsent, and a room disconnects the peer at 8 MB. */
const concurrentResponsesMax = 8

export type DocumentRoomPeers = ReadonlyMap<PeerId, { readonly route: string; readonly roundTripMs: number | null }>

/** The part of `Room` that documents use. */
export interface DocumentRoom {
  readonly self: PeerId
  /** Equal for all members of the room, and different for other rooms. */
  readonly id: string
  readonly peers: DocumentRoomPeers
  on(name: 'peer-join' | 'peer-leave', listener: (peer: { readonly id: PeerId }) => void): () => void
  channel<Message>(name: string, options: ChannelOptions<never, never, Message>): MuxChannel<Message>
  onLeave(handler: () => Promise<void> | void): void
  /** Disconnects a peer that violates the protocol. */
  ban(peer: PeerId, reason: string): void
}

interface MuxChannel<Message> {
  send(to: PeerId, message: Message): Promise<void>
  broadcast(message: Message): Promise<void>
  onMessage(listener: (from: PeerId, message: Message) => void): () => void
}

/** Sends the messages of one open document. */
export interface DocumentChannel {
  /** Sends to this peer only, over a direct link, which is opened if there is none. */
  send(to: PeerId, messages: Iterable<DocumentMessage>): Promise<void>
  /** Waits while too many responses of any document are being sent to the peer. Resolves with the release function. */
  acquireResponsePermit(to: PeerId): Promise<() => void>
  /** Tells this peer the state of this one. If it has no direct link, others are told as well. */
  announce(to: PeerId, message: DocumentMessage): void
  /** Sends to all peers of the room, whether they have the document open or not. */
  broadcast(message: DocumentMessage): Promise<void>
  /**
   * Sends to these peers, and to others only if these are many, or one has no direct link. All messages of one call take the same route
   * and arrive in order; each is sent when the previous one has been accepted.
   */
  multicast(ids: readonly PeerId[], messages: Iterable<DocumentMessage>): Promise<void>
  /** False while the room is large, or has peers without a direct link: a broadcast can then overtake any message. */
  readonly isOrdered: () => boolean
  /** Receives no more. Peers ignore what follows the message `closed`, so they get it after the last edits have left. */
  close(editsSent: Promise<void>): Promise<void>
}

export interface DocumentChannelListener {
  onPeerJoined(peer: PeerId): void
  /** The peer has a new route. The first message on it must be a heartbeat: it may overtake an earlier one. */
  onRouteChanged(peer: PeerId): void
  onPeerLeft(peer: PeerId): void
  onMessage(from: PeerId, message: DocumentMessage): void
  /** This peer left the room, and receives no more messages. */
  onRoomLeft(): void
}

interface OpenChannel {
  readonly id: Uint8Array
  readonly listener: DocumentChannelListener
  readonly reservedHeartbeats: RateLimiter<PeerId>
  /** Those that will be broadcast soon, by type. */
  readonly announcements: Map<string, DocumentMessage>
  /** By peer: the latest edit that is sent in chunks, or waits for one that is. */
  readonly queuedEdits: Map<PeerId, Promise<void>>
}

/**
 * The mux belongs to the room, not to this module: a page can load the module twice, from two packages or versions, and both
 * copies must know which documents are open.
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
  readonly #roomChannel: MuxChannel<MuxedMessage>
  readonly #tabTransport: BroadcastChannelTransport | null
  readonly #openChannels = new Map<string, OpenChannel>()
  /** Closed here, which the peers have not been told yet. */
  readonly #closingChannels = new Map<string, OpenChannel>()
  readonly #responseSemaphores = new Map<PeerId, Semaphore>()
  readonly #heartbeatRate = new RateLimiter<PeerId>(heartbeatRate)
  /** By document and peer. */
  readonly #announcementRate = new RateLimiter<string>(announcementRate)
  readonly #totalAnnouncementRate = new TokenBucket({ ...totalAnnouncementRate, nowMs: performance.now() })

  constructor(room: DocumentRoom) {
    this.#room = room
    this.#roomChannel = room.channel(documentsChannelName, { message: muxedMessage, mayBeBroadcast })
    const unsubscribes = [
      this.#roomChannel.onMessage((from, muxed) => this.#receive(from, muxed)),
      room.on('peer-join', ({ id }) => {
        this.#tabTransport?.addPeer(id)
        this.#notifyListeners(listener => listener.onPeerJoined(id))
      }),
      room.on('peer-leave', ({ id }) => {
        this.#tabTransport?.removePeer(id)
        this.#responseSemaphores.delete(id)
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
    this.#finishClosing(toHex(id)) // peers request the rest of its edits again
    const channel: OpenChannel = {
      id,
      listener,
      reservedHeartbeats: new RateLimiter(reservedHeartbeatRate),
      announcements: new Map(),
      queuedEdits: new Map(),
    }
    this.#openChannels.set(toHex(id), channel)
    return {
      send: (to, messages) => this.#send(channel, to, messages),
      acquireResponsePermit: to => this.#acquireResponsePermit(to),
      announce: (to, message) => this.#announce(channel, to, message),
      broadcast: message => {
        if (message.type === 'closed') channel.announcements.clear() // they may have a proof that is withdrawn
        return this.#multicast(channel, [...this.#room.peers.keys()], [message])
      },
      multicast: (ids, messages) => this.#multicast(channel, ids, messages),
      isOrdered: () => !this.#needsBroadcast([...this.#room.peers.keys()]),
      close: editsSent => this.#close(channel, editsSent),
    }
  }

  async #close(channel: OpenChannel, editsSent: Promise<void>): Promise<void> {
    const key = toHex(channel.id)
    this.#openChannels.delete(key)
    this.#closingChannels.set(key, channel)
    channel.announcements.clear()
    await editsSent
    if (this.#closingChannels.get(key) === channel) this.#finishClosing(key)
  }

  #finishClosing(key: string): void {
    const channel = this.#closingChannels.get(key)
    this.#closingChannels.delete(key)
    if (channel !== undefined) void this.#multicast(channel, [...this.#room.peers.keys()], [{ type: 'closed' }])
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

  /**
   * Sends over the direct links, to each peer as fast as it reads, or as a broadcast. Broadcasts arrive in any
   * order, so that peers without a link request what is sent in chunks.
   */
  async #multicast(channel: OpenChannel, ids: readonly PeerId[], toSend: Iterable<DocumentMessage>): Promise<void> {
    const messages = [...toSend]
    const tabPeers = ids.filter(id => this.#tabTransport?.has(id))
    const roomPeers = ids.filter(id => !this.#tabTransport?.has(id))
    if (tabPeers.length > 0)
      for (const message of messages) this.#tabTransport?.send(tabPeers, { document: channel.id, message })
    const linked = roomPeers.filter(id => this.#isLinked(id))
    const first = messages[0]!
    const isBroadcast = this.#needsBroadcast(roomPeers) && first.type !== 'chunk'
    // Who is still sent chunks gets a broadcast edit too early, and again after them.
    const receivers = isBroadcast ? linked.filter(id => first.type === 'sync' && channel.queuedEdits.has(id)) : linked
    const sent = receivers.map(id => this.#sendAfterChunks(channel, id, messages))
    await Promise.all(isBroadcast ? [...sent, this.#broadcast(channel, first)] : sent)
  }

  /** An edit must not overtake the chunks of an earlier one: its receiver would drop it after some seconds. */
  #sendAfterChunks(channel: OpenChannel, to: PeerId, messages: readonly DocumentMessage[]): Promise<void> {
    const [{ queuedEdits }, { type }] = [channel, messages[0]!]
    const send = () => this.#send(channel, to, messages)
    const earlier = queuedEdits.get(to)
    if (type !== 'chunk' && (type !== 'sync' || earlier === undefined)) return send()
    const sent = earlier === undefined ? send() : waitAtMost(syncTransferTimeoutMs, earlier).then(send)
    queuedEdits.set(to, sent)
    return sent.finally(() => queuedEdits.get(to) === sent && queuedEdits.delete(to))
  }

  async #send(channel: OpenChannel, to: PeerId, messages: Iterable<DocumentMessage>): Promise<void> {
    if (this.#tabTransport?.has(to)) return await this.#multicast(channel, [to], messages)
    for (const message of messages) await this.#roomChannel.send(to, { document: channel.id, message })
  }

  #acquireResponsePermit(to: PeerId): Promise<() => void> {
    const semaphore = this.#responseSemaphores.get(to) ?? new Semaphore(concurrentResponsesMax)
    this.#responseSemaphores.set(to, semaphore)
    return semaphore.acquire()
  }

  #broadcast(channel: OpenChannel, message: DocumentMessage): Promise<void> {
    return this.#roomChannel.broadcast({ document: channel.id, message })
  }

  /** When a class opens a document, each peer has to answer all others: one broadcast does that. */
  #announce(channel: OpenChannel, to: PeerId, message: DocumentMessage): void {
    const { id, announcements } = channel
    if (this.#tabTransport?.has(to)) return this.#tabTransport.send([to], { document: id, message })
    if (this.#isLinked(to)) return void this.#roomChannel.send(to, { document: id, message })
    if (!this.#announcementRate.take(`${toHex(id)} ${to}`, 1, performance.now())) return
    const isScheduled = announcements.size > 0
    announcements.set(message.type, message)
    if (isScheduled) return
    startTimeout(announcementDelayMs + this.#totalAnnouncementRate.overdraw(1, performance.now()), () => {
      for (const latest of announcements.values()) void this.#broadcast(channel, latest)
      announcements.clear()
    })
  }

  /** Also for many peers that have a link: a message to each would keep all these open in a large room. */
  #needsBroadcast(peers: readonly PeerId[]): boolean {
    return peers.length > fullMeshNeighboursMax || !peers.every(peer => this.#isLinked(peer))
  }

  #isLinked(peer: PeerId): boolean {
    const { route = viaOtherPeers } = this.#room.peers.get(peer) ?? {}
    return route !== viaOtherPeers
  }

  #receive(from: PeerId, { document, message }: MuxedMessage): void {
    const channel = this.#openChannels.get(toHex(document))
    if (channel === undefined) return // the document is not open here
    if (message.type !== 'heartbeat' || this.#takeHeartbeat(channel, from)) channel.listener.onMessage(from, message)
  }

  #takeHeartbeat({ reservedHeartbeats }: OpenChannel, from: PeerId): boolean {
    return this.#heartbeatRate.take(from, 1, performance.now()) || reservedHeartbeats.take(from, 1, performance.now())
  }

  #notifyListeners(notify: (listener: DocumentChannelListener) => void): void {
    for (const { listener } of [...this.#openChannels.values()]) notify(listener)
  }
}

/** Not a request for edits, in one piece or in chunks: all pages would connect with its sender, and send it the document. */
const mayBeBroadcast = ({ message }: MuxedMessage): boolean => !('step' in message) || message.step === 'update'
