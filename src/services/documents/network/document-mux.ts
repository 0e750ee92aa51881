// Shares a room's channels among its open documents, and tells them which members have a link to us.

import { toHex } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { randomInteger } from '../../../network/base/identity/random-id.ts'
import type { RequestOptions } from '../../../network/messaging/request-response.ts'
import type { Channel } from '../../../network/messaging/typed-channel.ts'
import type { RoomPeer } from '../../../network/room/room.ts'
import type { RoomLike } from '../../../network/room/room-like.ts'
import { fullMeshNeighborsMax, viaOtherPeers } from '../../../network/transport/network-adapter.ts'
import { canReach, whileReachable } from '../../reachability.ts'
import { drainTimeoutMs, openDocumentsPerPeerMax } from '../limits.ts'
import { Listings } from './listings.ts'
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
  isBackground,
  isTransient,
  type ListedDocument,
  type MuxedMessage,
  type MuxedRequest,
  muxedMessage,
  muxedRequest,
  type SaveRequest,
  type SaveResult,
} from './messages.ts'

export interface DocumentChannelListener {
  /** How to list this document for members that have no link to us. Null until it has loaded. */
  listing(): Omit<ListedDocument, 'document'> | null
  /** The member's listing includes this document. */
  onListed(member: PeerId, listed: ListedDocument): void
  /** The peer joined the room or answers again, or a link to it has opened or closed. */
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
  | 'isLargeRoom'
  | 'send'
  | 'sendCompactUpdate'
  | 'sendToLinked'
  | 'broadcast'
  | 'updateListing'
  | 'readListings'
  | 'request'
  | 'requestSave'
  | 'requestLastSaves'
>

/** A page can load this module twice, from two packages. Storing the mux on the room lets both copies share it. */
const muxProperty = Symbol.for('tabswarm document mux')

export function documentMuxOf(room: RoomLike): DocumentMux {
  const owner: RoomLike & { [muxProperty]?: DocumentMux } = room
  owner[muxProperty] ??= new DocumentMux(room)
  return owner[muxProperty]
}

class DocumentMux {
  readonly room: RoomLike
  readonly messages: Channel<MuxedRequest, DocumentResponse, MuxedMessage>
  readonly updates: Channel<never, never, CompactUpdate>
  readonly alwaysOn: Channel<AlwaysOnRequest, AlwaysOnResponse, never>
  readonly listings: Listings
  /** The members as the documents last heard of them, so that a link is greeted before anything else is sent over it. */
  readonly members: Map<PeerId, RoomPeer>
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

  constructor(room: RoomLike) {
    this.room = room
    this.members = new Map(room.peers)
    this.listings = new Listings({
      room,
      isLinkedToAll: () => [...this.members.values()].every(hasLink),
      ownDocuments: () => [...this.documents.values()].flatMap(channel => channel.listed ?? []),
      onListing: (member, documents) => this.#handleListing(member, documents),
    })
    this.messages = room.channel(documentsChannelName, {
      message: muxedMessage,
      request: muxedRequest,
      response: documentResponse,
      isBackground,
      isTransient,
      reportsUndelivered: false,
    })
    this.updates = room.channel(compactUpdatesChannelName, { message: compactUpdate, reportsUndelivered: false })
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
      room.on('peer-join', peer => this.#followMember(peer)),
      room.on('peer-change', peer => this.#followMember(peer)),
      room.on('peer-leave', ({ id }) => {
        this.members.delete(id)
        for (const { peerAliases } of this.documents.values()) peerAliases.delete(id)
        this.#notify(listener => listener.onPeerLeft(id))
      }),
      () => this.listings.close(),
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

  #followMember(member: RoomPeer): void {
    const { id, isReachable } = member
    const before = this.members.get(id)
    this.members.set(id, member)
    if (before?.isReachable === isReachable && hasLink(before) === hasLink(member)) return
    this.#notify(listener => (isReachable ? listener.onPeerReachable(id) : listener.onPeerUnreachable(id)))
    if (before?.isReachable !== true) this.listings.read(id)
    this.listings.update()
  }

  #handleListing(member: PeerId, documents: readonly ListedDocument[]): void {
    const byKey = new Map(documents.map(listed => [toHex(listed.document), listed]))
    for (const [key, { document }] of byKey)
      if (!this.documents.has(key)) void this.onUnknownDocument?.(member, document)
    for (const { key, listener } of [...this.documents.values()]) {
      const listed = byKey.get(key)
      if (listed === undefined) listener.onMessage(member, { type: 'closed' })
      else listener.onListed(member, listed)
    }
  }

  #notify(notify: (listener: DocumentChannelListener) => void): void {
    for (const { listener } of [...this.documents.values()]) notify(listener)
  }
}

const hasLink = (member: RoomPeer | undefined): boolean => (member?.route ?? viaOtherPeers) !== viaOtherPeers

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

  constructor(mux: DocumentMux, document: Uint8Array, alias: number, listener: DocumentChannelListener) {
    this.#mux = mux
    this.#address = { document, alias }
    this.key = toHex(document)
    this.listener = listener
  }

  get listed(): ListedDocument | null {
    const listing = this.listener.listing()
    return listing && { document: this.#address.document, ...listing }
  }

  /** Whether sending to this peer needs no new connection. */
  isLinked(peer: PeerId): boolean {
    return hasLink(this.#mux.members.get(peer))
  }

  isReachable(peer: PeerId): boolean {
    return canReach(this.#mux.room, peer)
  }

  /** Whether other members may lack a link to each other, even if we have one to all of them. */
  get isLargeRoom(): boolean {
    return this.#mux.members.size > fullMeshNeighborsMax
  }

  /** Only a `link` message opens a link or keeps it open. The others are dropped if there is none. */
  send(to: PeerId, message: DocumentMessage): void {
    void this.#mux.messages.send(to, { ...this.#address, message })
  }

  /** Keeps the link open. */
  sendCompactUpdate(to: PeerId, bytes: Uint8Array): void {
    void this.#mux.updates.send(to, { alias: this.#address.alias, bytes })
  }

  /** Sends to every member that has a link to us, whether or not it has the document open. */
  sendToLinked(message: DocumentMessage): void {
    for (const member of this.#linkedMembers()) this.send(member, message)
  }

  /** In a large room, every member verifies and forwards a broadcast, so this is the last resort. */
  broadcast(message: DocumentMessage): void {
    void this.#mux.messages.broadcast({ ...this.#address, message })
  }

  updateListing(): void {
    this.#mux.listings.update()
  }

  readListings(): void {
    this.#mux.listings.readAll()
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
    const linked = includesLinked ? this.#linkedMembers().filter(peer => this.isReachable(peer)) : []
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
    this.sendToLinked({ type: 'closed' })
    this.updateListing()
  }

  #linkedMembers(): PeerId[] {
    return [...this.#mux.members.values()].filter(hasLink).map(({ id }) => id)
  }
}
