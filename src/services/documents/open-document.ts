// Opens a document that is shared with a room and stored in this browser.

import type { Awareness } from 'y-protocols/awareness'
import { Doc } from 'yjs'
import { fromHex, toHex } from '../../engine/core/bytes.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { Room } from '../../network/room/room.ts'
import type { RoomLike } from '../../network/room/room-like.ts'
import { openStorage, type StorageOption } from '../../storage/open-storage.ts'
import { StoredAuthors } from './authors.ts'
import { documentNameLengthMax } from './limits.ts'
import {
  type DocumentChannel,
  type DocumentChannelListener,
  type DocumentSender,
  documentMuxOf,
} from './network/document-mux.ts'
import type { AlwaysOnRequest, AlwaysOnResponse, WriterProof } from './network/messages.ts'
import type { DocumentEvents, DocumentStatus, DocumentWarning, SharedDocument } from './public-types.ts'
import { tableOfStorageKey } from './storage/document-store.ts'
import { DocumentPersistence } from './storage/persistence.ts'
import { StoredVersionHistory } from './storage/version-history.ts'
import { AwarenessSync } from './sync/awareness.ts'
import { encodeWholeDocument } from './sync/document-encoding.ts'
import { withoutFormatCleanup } from './sync/format-cleanup.ts'
import { importUpdate } from './sync/import-update.ts'
import { DocumentSynchronizer } from './sync/synchronizer.ts'
import { DocumentUpdates } from './sync/update-origins.ts'
import {
  createWriterProof,
  type DocumentIdentity,
  documentIdOf,
  mayWrite,
  type WritePermit,
} from './write-permission.ts'

/** Options for `openDocument`. */
export interface OpenDocumentOptions {
  /** Where to save the document. Defaults to the room's storage, or to `browser` without a room. Pass `memory` to save nothing. */
  readonly storage?: StorageOption
  /**
   * Saves the document under a key of your choice, rather than under its room, name and owner. It then keeps its content and its
   * versions when you open it in another room, and shares that content with the new room.
   */
  readonly storageKey?: string
  /** Saves versions automatically: about once a minute while people edit, and around each merge or large deletion. */
  readonly history?: boolean
  /** The owner's public key. Without one, everyone in the room may write. */
  readonly owner?: string
  /** Proves that this tab may edit a document that has an owner. */
  readonly permit?: WritePermit
}

/** Documents that are still saving their last edits, by table. Reopening one has to wait for that. */
const closingTables = new Map<string, Promise<unknown>>()

/**
 * Opens a Yjs document that is synchronized with the room and saved in this browser. Await its `loaded` promise before
 * you read it. If `room` is null, the document is saved but not shared.
 */
export function openDocument(room: Room | null, name: string, options: OpenDocumentOptions = {}): SharedDocument {
  return new OpenDocument(room, name, options, false)
}

/** Like `openDocument`, whose published type names only rooms. */
export const openDocumentIn = (room: RoomLike, name: string, options: OpenDocumentOptions): SharedDocument =>
  new OpenDocument(room, name, options, false)

/** Also tells the other peers that it saves their edits on request. */
export const openAlwaysOnDocument = (room: Room, name: string, options: OpenDocumentOptions): SharedDocument =>
  new OpenDocument(room, name, options, true)

class OpenDocument implements SharedDocument {
  readonly name: string
  readonly doc = withoutFormatCleanup(new Doc())
  readonly loaded: Promise<void>
  readonly versions: StoredVersionHistory
  readonly authors: StoredAuthors
  readonly #events = new EventEmitter<DocumentEvents>()
  readonly #updates = new DocumentUpdates(this.doc)
  readonly #identity: DocumentIdentity
  readonly #isAlwaysOn: boolean
  readonly #table: string
  readonly #self: PeerId
  readonly #channel: DocumentChannel | null
  readonly #synchronizer: DocumentSynchronizer
  readonly #awarenessSync: AwarenessSync
  readonly #persistence: DocumentPersistence
  #writerProof: WriterProof | null
  #status: DocumentStatus
  #closing: Promise<void> | null = null

  constructor(
    room: RoomLike | null,
    name: string,
    { owner, permit, storageKey, history = false, storage = room?.storage ?? 'browser' }: OpenDocumentOptions,
    isAlwaysOn: boolean,
  ) {
    if (name.length === 0 || name.length > documentNameLengthMax)
      throw new RangeError(`document: expected a name of 1 to ${documentNameLengthMax} characters, got ${name.length}`)
    this.name = name
    this.#isAlwaysOn = isAlwaysOn
    const updates = this.#updates
    const { doc } = this
    const identity: DocumentIdentity = { name, owner }
    const documentId = documentIdOf(identity)
    this.#identity = identity
    this.#self = room?.self ?? peerId('alone')
    this.#writerProof = this.#proofOf(permit ?? null)
    const onStatusChange = () => this.#emitStatusIfChanged()
    const onWarning = (warning: DocumentWarning) => void this.#events.emit('warning', warning)
    const onMisbehavingPeer = (peer: PeerId, message: string) => {
      onWarning({ type: 'security', peer, message })
      room?.ban(peer, `document ${name}: ${message}`)
    }
    this.#channel = room && documentMuxOf(room).open(documentId, this.#channelListener())
    const channel = this.#channel ?? offlineChannel
    this.#awarenessSync = new AwarenessSync({
      doc,
      send: (to, bytes) => channel.send(to, { type: 'awareness', bytes }),
      share: bytes => this.#synchronizer.shareAwareness(bytes),
      mayWrite: peer => this.#mayPeerWrite(peer),
      onMisbehavingPeer,
    })
    this.#synchronizer = new DocumentSynchronizer({
      self: this.#self,
      updates,
      channel,
      isAlwaysOn,
      canWrite: () => this.#canWrite,
      writerProof: () => this.#writerProof,
      verifyWriter: (peer, proof) => mayWrite(identity, peer, proof),
      charge: (peer, work) => room!.charge(peer, work),
      onStatusChange,
      onPeerFound: peer => this.#awarenessSync.sendOwnStateTo(peer),
      onTransfer: transfer => void this.#events.emit('transfer', transfer),
      onWarning,
      onMisbehavingPeer,
    })
    this.#table = storageKey ? tableOfStorageKey(storageKey) : `documents/${room?.id ?? ''}/${toHex(documentId)}`
    const opening = Promise.resolve(closingTables.get(this.#table)).then(() => openStorage(storage))
    this.#persistence = new DocumentPersistence({
      updates,
      storage: opening,
      table: this.#table,
      onStatusChange,
      onWarning,
    })
    // This comes last, so that an edit changes `storage` and `alwaysOn` in one event.
    updates.listen({ onLocalUpdate: onStatusChange, onIncomingUpdate() {}, onUnreportedChange: onStatusChange })
    this.#status = this.#currentStatus()
    this.loaded = this.#persistence.loaded.then(() => this.#synchronizer.start())
    this.authors = new StoredAuthors({
      doc,
      canWrite: () => this.#canWrite,
      onChange: () => void this.#events.emit('authors-change', undefined),
    })
    this.versions = new StoredVersionHistory({
      updates,
      authors: this.authors,
      loaded: this.loaded,
      store: this.#persistence.store,
      isAutomatic: history,
      onChange: () => void this.#events.emit('versions-change', undefined),
    })
    globalThis.addEventListener?.('pagehide', this.#flushOnPageHide)
  }

  get awareness(): Awareness {
    return this.#awarenessSync.awareness
  }

  get status(): DocumentStatus {
    return this.#status
  }

  on<Name extends keyof DocumentEvents>(name: Name, listener: (event: DocumentEvents[Name]) => void): () => void {
    return this.#events.on(name, listener)
  }

  setPermit(permit: WritePermit | null): void {
    const couldWrite = this.#canWrite
    this.#writerProof = this.#proofOf(permit)
    if (this.#canWrite === couldWrite || this.#closing !== null) return
    if (couldWrite) void this.#synchronizer.drain()
    this.#synchronizer.handlePermitChange()
    this.#emitStatusIfChanged()
  }

  #proofOf(permit: WritePermit | null): WriterProof | null {
    if (this.#identity.owner === undefined || permit === null) return null
    return createWriterProof(this.#identity, this.#self, permit)
  }

  get #canWrite(): boolean {
    return this.#identity.owner === undefined || this.#writerProof !== null
  }

  mayWrite(client: number): boolean {
    if (client === this.awareness.clientID) return this.#canWrite
    const peer = this.#awarenessSync.peerOf(client)
    return peer !== null && this.#mayPeerWrite(peer)
  }

  isReachable(client: number): boolean {
    const peer = this.#awarenessSync.peerOf(client)
    return peer === null || this.#synchronizer.peers.get(peer)?.isReachable !== false
  }

  hasConfirmed(client: number): boolean {
    const peer = this.#awarenessSync.peerOf(client)
    return peer !== null && this.#synchronizer.peers.get(peer)?.hasOurEdits === true
  }

  #mayPeerWrite(peer: PeerId): boolean {
    return this.#synchronizer.peers.get(peer)?.isWriter === true
  }

  flush(): Promise<boolean> {
    return this.#persistence.flush()
  }

  export(): Uint8Array {
    return encodeWholeDocument(this.doc)
  }

  import(bytes: Uint8Array): void {
    importUpdate(this.doc, bytes, this)
  }

  close(): Promise<void> {
    this.#closing ??= this.#close()
    return this.#closing
  }

  async #close(): Promise<void> {
    globalThis.removeEventListener?.('pagehide', this.#flushOnPageHide)
    this.#awarenessSync.close()
    const drained = this.#synchronizer.deliverEdits()
    this.#synchronizer.close()
    this.authors.close()
    const saved = Promise.all([this.#persistence.close(), this.versions.close()])
    closingTables.set(this.#table, saved)
    await Promise.all([this.#channel?.close(drained), saved]).finally(() => {
      if (closingTables.get(this.#table) === saved) closingTables.delete(this.#table)
    })
    this.#updates.close()
    this.#events.clear()
  }

  readonly #flushOnPageHide = (): void => void this.flush()

  #channelListener(): DocumentChannelListener {
    return {
      listing: () =>
        this.#synchronizer.isActive ? { ...this.#synchronizer.role, awareness: this.#awarenessSync.ownUpdate } : null,
      onListed: (member, { awareness, ...role }) => {
        if (!this.#synchronizer.isActive) return
        this.#synchronizer.handleListed(member, role)
        if (awareness.length > 0) this.#awarenessSync.handleUpdate(member, awareness)
      },
      onPeerReachable: peer => this.#synchronizer.handlePeerReachable(peer),
      onPeerUnreachable: peer => this.#synchronizer.handlePeerUnreachable(peer),
      onPeerLeft: peer => {
        this.#awarenessSync.handlePeerLeft(peer)
        this.#synchronizer.handlePeerLeft(peer)
      },
      onMessage: (from, message) => {
        if (!this.#synchronizer.isActive) return
        if (message.type === 'awareness') return this.#awarenessSync.handleUpdate(from, message.bytes)
        if (message.type === 'closed') this.#awarenessSync.handlePeerLeft(from)
        this.#synchronizer.handleMessage(from, message)
      },
      onRequest: (from, request) => this.#synchronizer.handleRequest(from, request),
      onAlwaysOnRequest: (from, request) => this.#handleAlwaysOnRequest(from, request),
      onRoomLeft: () => this.#synchronizer.close(),
    }
  }

  async #handleAlwaysOnRequest(from: PeerId, request: AlwaysOnRequest['request']): Promise<AlwaysOnResponse> {
    const { name, owner } = this.#identity
    if (request.type === 'identify')
      return { type: 'identity', name, owner: owner === undefined ? null : fromHex(owner) }
    if (!this.#synchronizer.isActive) await this.loaded
    if (!(await this.#synchronizer.catchUpWith(from, request)) || !this.#isAlwaysOn) return null
    if (await this.flush()) return { type: 'save', result: 'saved' }
    return { type: 'save', result: this.#persistence.errorReason === 'full' ? 'full' : 'failed' }
  }

  #currentStatus(): DocumentStatus {
    const { sync, progress, alwaysOn, reachablePeers } = this.#synchronizer
    const writerCount = reachablePeers.filter(({ isWriter }) => isWriter).length
    return {
      sync,
      progress,
      storage: this.#persistence.storage,
      alwaysOn,
      peerCount: reachablePeers.length,
      writerCount,
      confirmedCount: reachablePeers.filter(({ hasOurEdits }) => hasOurEdits).length,
      canWrite: this.#canWrite,
    }
  }

  #emitStatusIfChanged(): void {
    const [before, now] = [this.#status, this.#currentStatus()]
    const isSame = (Object.keys(now) as (keyof DocumentStatus)[]).every(field => before[field] === now[field])
    if (isSame) return
    this.#status = now
    this.#events.emit('status-change', now)
  }
}

const offlineChannel: DocumentSender = {
  isLinked: () => false,
  isReachable: () => false,
  isLargeRoom: false,
  send() {},
  sendCompactUpdate() {},
  sendToLinked() {},
  broadcast() {},
  updateListing() {},
  readListings() {},
  request: async () => null,
  requestSave: async () => null,
  requestLastSaves: async () => {},
}
