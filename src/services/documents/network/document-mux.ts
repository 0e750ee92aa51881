// Shares a room's channels among its open documents, and picks the route of each message.

import { toHex } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { startTimeout } from '../../../network/async/unthrottled-timers.ts'
import { randomInteger } from '../../../network/identity/random-id.ts'
import type { RequestOptions } from '../../../network/messaging/request-response.ts'
import type { Channel } from '../../../network/messaging/typed-channel.ts'
import { fullMeshNeighborsMax, viaOtherPeers } from '../../../network/network-adapters/network-adapter.ts'
import type { Room } from '../../../network/room/room.ts'
import { canReach, reachablePeers, watchReachability, whileReachable } from '../../reachability.ts'
import { drainTimeoutMs } from '../limits.ts'
import {
  type AlwaysOnRequest,
  type AlwaysOnResponse,
  aliasBits,
  alwaysOnChannelName,
  alwaysOnRequest,
  alwaysOnResponse,
  type CompactUpdate,
  compactUpdate,
  compactUpdatesChannelName,
  type DocumentMessage,
  type DocumentRequest,
  type DocumentResponse,
  documentResponse,
  documentsChannelName,
  isTransient,
  type MuxedMessage,
  type MuxedRequest,
  muxedMessage,
  muxedRequest,
  type SaveRequest,
  type SaveResult,
} from './messages.ts'

export const openDocumentsPerPeerMax = 128
/** Replies to peers that we have no link to are collected for this long, so that one broadcast answers them all. */
const replyDelayMs = 100

export interface DocumentChannelListener {
  /** The peer joined the room or answers again, so it may not have our latest heartbeat. */
  onPeerReachable(peer: PeerId): void
  onPeerUnreachable(peer: PeerId): void
  onPeerLeft(peer: PeerId): void
  onMessage(from: PeerId, message: DocumentMessage): void
  onRequest(from: PeerId, request: DocumentRequest): DocumentResponse | Promise<DocumentResponse>
  onAlwaysOnRequest(from: PeerId, request: AlwaysOnRequest['request']): Promise<AlwaysOnResponse>
  onRoomLeft(): void
}

export type DocumentSender = Pick<
  DocumentChannel,
  | 'isLinked'
  | 'isReachable'
  | 'isReliable'
  | 'multicast'
  | 'broadcast'
  | 'reply'
  | 'request'
  | 'requestSave'
  | 'requestLastSaves'
>

/** A page can load this module twice, from two packages. Storing the mux on the room lets both copies share it. */
const muxProperty = Symbol.for('tabswarm document mux')

export function documentMuxOf(room: Room): DocumentMux {
  const owner: Room & { [muxProperty]?: DocumentMux } = room
  owner[muxProperty] ??= new DocumentMux(room)
  return owner[muxProperty]
}

class DocumentMux {
  readonly room: Room
  readonly messages: Channel<MuxedRequest, DocumentResponse, MuxedMessage>
  readonly updates: Channel<never, never, CompactUpdate>
  readonly alwaysOn: Channel<AlwaysOnRequest, AlwaysOnResponse, never>
  readonly documents = new Map<string, DocumentChannel>()
  /** Documents that were opened again while they were still delivering their edits. */
  readonly replaced = new Set<DocumentChannel>()
  /** Called when a member announces a document that is not open here. Resolves once it has been opened, if it will be. */
  onUnknownDocument: ((from: PeerId, id: Uint8Array) => Promise<void>) | null = null
  /**
   * If aliases started at zero, a peer that missed our reload could take an update for one of the previous page's documents.
   * It takes a lost heartbeat and a collision of 24 random bits instead.
   */
  #nextAlias = randomInteger(aliasBits)

  constructor(room: Room) {
    this.room = room
    this.messages = room.channel(documentsChannelName, {
      message: muxedMessage,
      request: muxedRequest,
      response: documentResponse,
      isTransient,
    })
    this.updates = room.channel(compactUpdatesChannelName, { message: compactUpdate })
    this.alwaysOn = room.channel(alwaysOnChannelName, { request: alwaysOnRequest, response: alwaysOnResponse })
    const unsubscribes = [
      this.alwaysOn.onRequest(async ({ document, request }, { from }) => {
        if (request.type === 'save' && !this.documents.has(toHex(document)))
          await this.onUnknownDocument?.(from, document)
        return await this.#firstAnswer(document, listener => listener.onAlwaysOnRequest(from, request))
      }),
      this.messages.onMessage((from, muxed) => this.#receive(from, muxed)),
      this.messages.onRequest(({ document, request }, { from }) =>
        this.#firstAnswer(document, listener => listener.onRequest(from, request)),
      ),
      this.updates.onMessage((from, { alias, bytes }) => {
        const document = [...this.documents.values()].find(({ peerAliases }) => peerAliases.get(from) === alias)
        document?.listener.onMessage(from, { type: 'update', bytes })
      }),
      room.on('peer-leave', ({ id }) => {
        for (const { peerAliases } of this.documents.values()) peerAliases.delete(id)
        this.#notify(listener => listener.onPeerLeft(id))
      }),
      watchReachability(room, (id, isReachable) =>
        this.#notify(listener => (isReachable ? listener.onPeerReachable(id) : listener.onPeerUnreachable(id))),
      ),
    ]
    room.onLeave(() => {
      for (const stop of unsubscribes) stop()
      this.#notify(listener => listener.onRoomLeft())
    })
  }

  /** Throws if the document is already open in this room, or if too many others are. */
  open(id: Uint8Array, listener: DocumentChannelListener): DocumentChannel {
    const previous = this.documents.get(toHex(id))
    if (previous?.isClosing === false) throw new Error('document: it is already open in this room')
    previous?.closeNow()
    if (previous !== undefined) this.replaced.add(previous)
    if (this.documents.size === openDocumentsPerPeerMax)
      throw new RangeError(`document: ${openDocumentsPerPeerMax} are open in this room already`)
    const channel = new DocumentChannel(this, id, this.#nextAlias++ % 2 ** aliasBits, listener)
    this.documents.set(toHex(id), channel)
    return channel
  }

  /** Asks the newest instance of the document first. Until that one has loaded, only those that it replaced can answer. */
  #firstAnswer<Answer>(document: Uint8Array, ask: (listener: DocumentChannelListener) => Answer): Answer | null {
    const key = toHex(document)
    for (const channel of [...this.replaced, this.documents.get(key)].reverse()) {
      const answer = channel?.key === key ? ask(channel.listener) : null
      if (answer !== null) return answer
    }
    return null
  }

  #receive(from: PeerId, { document, alias, message }: MuxedMessage): void {
    const channel = this.documents.get(toHex(document))
    if (channel === undefined && message.type === 'heartbeat') void this.onUnknownDocument?.(from, document)
    channel?.peerAliases.set(from, alias)
    channel?.listener.onMessage(from, message)
  }

  #notify(notify: (listener: DocumentChannelListener) => void): void {
    for (const { listener } of [...this.documents.values()]) notify(listener)
  }
}

/** One document's connection to the room. */
export class DocumentChannel {
  /** The document's ID in hexadecimal. */
  readonly key: string
  readonly listener: DocumentChannelListener
  /** The alias that each peer uses for this document. */
  readonly peerAliases = new Map<PeerId, number>()
  isClosing = false
  readonly #mux: DocumentMux
  readonly #address: { readonly document: Uint8Array; readonly alias: number }
  readonly #delayedReplies = new Map<DocumentMessage['type'], DocumentMessage>()

  constructor(mux: DocumentMux, document: Uint8Array, alias: number, listener: DocumentChannelListener) {
    this.#mux = mux
    this.#address = { document, alias }
    this.key = toHex(document)
    this.listener = listener
  }

  /** Whether sending to this peer needs no new connection. */
  isLinked(peer: PeerId, peers = this.#mux.room.peers): boolean {
    return (peers.get(peer)?.route ?? viaOtherPeers) !== viaOtherPeers
  }

  isReachable(peer: PeerId): boolean {
    return canReach(this.#mux.room, peer)
  }

  /** Whether this peer's broadcasts reach us through its session, rather than by gossip. */
  isReliable(peer: PeerId): boolean {
    return this.#mux.room.peers.size <= fullMeshNeighborsMax && this.isLinked(peer)
  }

  /** Sends to these peers. If that takes a broadcast, everyone else receives the message too. */
  multicast(to: readonly PeerId[], message: DocumentMessage): void {
    const { room, messages, updates } = this.#mux
    if (to.length === 0) return
    const muxed = { ...this.#address, message }
    const { peers } = room
    // Even if we have links to many peers, sending over all of them would keep them open in a large room.
    if (to.length > fullMeshNeighborsMax || !to.every(peer => this.isLinked(peer, peers)))
      return void messages.broadcast(muxed)
    for (const peer of to) {
      if (message.type === 'update') void updates.send(peer, { alias: muxed.alias, bytes: message.bytes })
      else void messages.send(peer, muxed)
    }
  }

  /** Sends to every member of the room, whether or not it has the document open. */
  broadcast(message: DocumentMessage): void {
    this.#delayedReplies.delete(message.type) // It is out of date now.
    this.multicast([...this.#mux.room.peers.keys()], message)
  }

  /** Sends to one peer without opening a connection to it. */
  reply(to: PeerId, message: DocumentMessage): void {
    if (this.isLinked(to)) return this.multicast([to], message)
    if (this.#delayedReplies.size === 0) {
      startTimeout(replyDelayMs, () => {
        for (const latest of [...this.#delayedReplies.values()]) this.broadcast(latest)
      })
    }
    this.#delayedReplies.set(message.type, message)
  }

  /** Opens a connection if there is none. Resolves to null if the request fails. */
  async request(to: PeerId, request: DocumentRequest, options: RequestOptions): Promise<DocumentResponse> {
    const muxed = { document: this.#address.document, request }
    return await this.#mux.messages.request(to, muxed, options).catch(() => null)
  }

  /** Resolves to null if the request fails. */
  async requestSave(to: PeerId, request: SaveRequest, options: RequestOptions): Promise<SaveResult | null> {
    const muxed = { document: this.#address.document, request }
    const response = await this.#mux.alwaysOn.request(to, muxed, options).catch(() => null)
    return response?.type === 'save' ? response.result : null
  }

  /** Asks these peers, and optionally every linked one. Resolves once each has answered, timed out or become unreachable. */
  async requestLastSaves(peers: readonly PeerId[], includesLinked: boolean, request: SaveRequest): Promise<void> {
    const { room } = this.#mux
    const linked = includesLinked ? reachablePeers(room).filter(peer => this.isLinked(peer)) : []
    const ask = (peer: PeerId) =>
      whileReachable(room, peer, signal => this.requestSave(peer, request, { timeoutMs: drainTimeoutMs, signal }))
    await Promise.all([...new Set([...peers, ...linked])].map(ask))
  }

  /** Keeps answering requests until `drained` resolves, even if the document is opened again first. */
  async close(drained: Promise<void>): Promise<void> {
    this.isClosing = true
    await drained
    this.#mux.replaced.delete(this)
    this.closeNow()
  }

  closeNow(): void {
    if (this.#mux.documents.get(this.key) !== this) return
    this.#mux.documents.delete(this.key)
    this.#delayedReplies.clear()
    this.broadcast({ type: 'closed' })
  }
}
