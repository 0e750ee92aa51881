// Transfers one file with a BitTorrent node, which decides what to request from which member. The node sees only digests:
// this class keeps the bytes, and translates between the node's messages and the room's offers, requests and responses.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Message } from '../../engine/core/protocol.ts'
import { startInterval, startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { randomElement } from '../../network/base/identity/random-id.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { isPieceOf } from '../../protocols/files/hash-tree.ts'
import { type FilesNode, files } from '../../protocols/files/protocol.ts'
import type { Files, Piece } from '../../protocols/files/schemas.ts'
import { fileSharingOptions } from '../node/protocol-options.ts'
import { type RunningNode, runNode } from '../node/run-node.ts'
import type { FileDescription, FileStore, StoredPiece } from './file-store.ts'
import type { FileOffer, PieceResponse } from './messages.ts'
import { digestOf, pieceBytesOf, pieceCountOf, pieceLengthOf } from './pieces.ts'

/** Keeps each IndexedDB transaction short. */
const savedPiecesMax = 32
const announceDelayMs = 50
const stallTimeoutMs = 2000

export interface SharedFileOptions {
  readonly self: PeerId
  readonly file: FileDescription
  readonly members: Map<PeerId, FileOffer>
  readonly store: FileStore
  readonly isReachable: (peer: PeerId) => boolean
  readonly isConnected: (peer: PeerId) => boolean
  readonly request: (to: PeerId, number: number, signal: AbortSignal) => Promise<PieceResponse>
  readonly announce: (to: PeerId, pieces: ReadonlySet<number>) => void
  readonly completed: () => void
  readonly changed: () => void
}

export class SharedFile {
  file: FileDescription
  /** True if this page shared the file, rather than downloading or resuming it. */
  isOwn = false
  /** The other members that have the file or are downloading it. */
  readonly members: Map<PeerId, FileOffer>
  /** Members that have sent a forged piece. */
  readonly forgers = new Set<PeerId>()
  /** A `File` becomes unreadable when it changes on disk. */
  onReadError = (): void => {}
  readonly #options: SharedFileOptions
  readonly #bytes = new Map<number, Blob>()
  /** The piece requests that the room has not settled yet, which can outlast the node's timeout. */
  readonly #openRequests = new Set<string>()
  readonly #awaitingAnnouncement = new Set<PeerId>()
  readonly #closed = new AbortController()
  readonly #whenComplete: Promise<void>
  #complete!: () => void
  /** Null until this page wants the file. */
  #node: RunningNode<Files, FilesNode> | null = null
  #updateMembers = (): void => {}
  /** Takes the node's answer to the request that it is handling. */
  #grant = (_piece: Piece): void => {}
  readonly #unsaved = new Map<number, StoredPiece>()
  #saving: Promise<void> = Promise.resolve()

  constructor(options: SharedFileOptions) {
    this.file = options.file
    this.members = options.members
    this.#options = options
    this.#whenComplete = new Promise((resolve, reject) => {
      this.#complete = resolve
      this.#closed.signal.addEventListener('abort', () => reject(this.#closed.signal.reason))
    })
    this.#whenComplete.catch(() => {}) // there may be no caller waiting
  }

  get isWanted(): boolean {
    return this.#node !== null
  }

  get isComplete(): boolean {
    return this.#bytes.size === pieceCountOf(this.file.size)
  }

  get seeders(): PeerId[] {
    return [...this.members].flatMap(([peer, { isComplete }]) =>
      isComplete && this.#options.isReachable(peer) ? [peer] : [],
    )
  }

  get byteCount(): number {
    return this.isComplete ? this.file.size : this.#bytes.size * pieceBytesOf(this.file.size)
  }

  /** Starts seeding or downloading, with the pieces that this page already has. */
  start(pieces: ReadonlyMap<number, StoredPiece>): void {
    const { root, size } = this.file
    const { self } = this.#options
    for (const [number, { bytes }] of pieces) this.#bytes.set(number, bytes)
    this.#node = runNode({
      protocol: files(fileSharingOptions(pieceBytesOf(size))),
      members: {
        self,
        all: () => [self, ...this.#sources],
        watch: listener => {
          this.#updateMembers = listener
          return () => {}
        },
      },
      send: (to, message) => this.#send(to, message),
      // Pieces are saved with their bytes, in the background. Those that a crash loses are downloaded again.
      storage: { durable: { metainfo: { root, pieceCount: pieceCountOf(size) }, pieces }, save: () => null },
    })
    if (this.isComplete) this.#complete()
    else this.#connectWhileStalled()
    this.#saveDescription()
  }

  mayRead(peer: PeerId): boolean {
    return this.file.readers?.includes(peer) ?? true
  }

  /**
   * A private offer overrides public ones, or anyone who knows the file's ID could get it from its recipient. Returns
   * whether this page has to withdraw a public offer of its own.
   */
  makePrivate(): boolean {
    if (this.file.readers !== null || this.isComplete) return false
    this.file = { ...this.file, readers: [] }
    if (this.isWanted) this.#saveDescription()
    return this.isWanted
  }

  /** Batches the pieces that arrive while a write is in progress. */
  save(pieces: ReadonlyMap<number, StoredPiece>): void {
    for (const [number, piece] of pieces) this.#unsaved.set(number, piece)
    this.#saving = this.#saving.then(async () => {
      while (this.#unsaved.size > 0 && !this.#closed.signal.aborted) {
        const batch = new Map([...this.#unsaved].slice(0, savedPiecesMax))
        for (const number of batch.keys()) this.#unsaved.delete(number)
        // Pieces that could not be saved are downloaded again after a reload.
        await this.#options.store.savePieces(this.file, batch).catch(() => {})
      }
    })
    this.#saving.catch(() => {}) // The description could not be saved, so the pieces would be useless.
  }

  async whole(): Promise<Blob> {
    await this.#whenComplete
    const { size, mimeType } = this.file
    const parts = Array.from({ length: pieceCountOf(size) }, (_, index) => this.#bytes.get(index + 1)!)
    return new Blob(parts, { type: mimeType || 'application/octet-stream' }) // Firefox would sniff for HTML
  }

  close(reason: Error): void {
    this.#closed.abort(reason)
    this.#node?.close()
  }

  /** Records what a member currently offers of this file, if anything. */
  setOffer(peer: PeerId, offer: FileOffer | undefined): void {
    if (offer !== undefined) this.members.set(peer, offer)
    else if (!this.members.delete(peer)) return
    this.updatePeers([peer])
  }

  /** Gives the node the connected members, and exchanges piece lists with those that have changed. */
  updatePeers(changed: readonly PeerId[] = [...this.members.keys()]): void {
    if (this.#node === null) return
    const { root, size } = this.file
    const sources = this.#sources
    this.#updateMembers()
    for (const peer of changed.filter(peer => sources.includes(peer))) {
      if (!this.members.get(peer)!.isComplete) this.#announceTo(peer)
      // A seeder's offer is its announcement, like Have All in BEP 6.
      else if (!this.isComplete) this.#node.receive(peer, { type: 'have', root, pieces: allPiecesOf(size) })
    }
  }

  receiveAnnouncement(from: PeerId, pieces: ReadonlySet<number>): void {
    this.#node?.receive(from, { type: 'have', root: this.file.root, pieces })
  }

  async respond(from: PeerId, number: number): Promise<PieceResponse> {
    let response = undefined as Piece | undefined
    this.#grant = piece => {
      response = piece
    }
    this.#node?.receive(from, { type: 'request', root: this.file.root, number }) // The node answers synchronously.
    if (response === undefined) throw new RequestError('refused', 'this piece is not here')
    const piece = this.#bytes.get(number)!
    const buffer = await piece.arrayBuffer().catch(() => {
      if (!this.#closed.signal.aborted) this.onReadError()
      throw new RequestError('refused', 'this piece cannot be read')
    })
    return { proof: response.proof, bytes: new Uint8Array(buffer) }
  }

  /** The node forgets its bans when a peer leaves, so forgers are no longer its peers. */
  get #sources(): PeerId[] {
    return [...this.members.keys()].filter(peer => this.#options.isConnected(peer) && !this.forgers.has(peer))
  }

  #send(to: PeerId, message: Message<Files>): void {
    if (message.type === 'have') this.#announceTo(to)
    else if (message.type === 'request') void this.#fetch(to, message.number)
    else if (message.type === 'piece') this.#grant(message)
  }

  #announceTo(peer: PeerId): void {
    if (!this.mayRead(peer) || this.members.get(peer)?.isComplete) return
    if (this.#awaitingAnnouncement.size === 0) startTimeout(announceDelayMs, () => this.#announce())
    this.#awaitingAnnouncement.add(peer)
  }

  #announce(): void {
    if (this.#closed.signal.aborted) return
    const pieces = new Set(this.#bytes.keys())
    for (const peer of this.#awaitingAnnouncement) this.#options.announce(peer, pieces)
    this.#awaitingAnnouncement.clear()
  }

  /** In a large room, no connected member may have the missing pieces. Any message to a seeder opens a connection. */
  #connectWhileStalled(): void {
    let { byteCount } = this
    const stop = startInterval(stallTimeoutMs, () => {
      const seeder = randomElement(this.seeders.filter(peer => !this.#options.isConnected(peer)))
      if (seeder !== undefined && byteCount === this.byteCount) this.#options.announce(seeder, new Set())
      byteCount = this.byteCount
    })
    this.#whenComplete.then(stop, stop)
  }

  /** A request that fails for any reason counts as rejected. */
  async #fetch(from: PeerId, number: number): Promise<void> {
    const key = `${from} ${number}`
    if (this.#openRequests.has(key)) return
    this.#openRequests.add(key)
    const response = await this.#options.request(from, number, this.#closed.signal).catch(() => null)
    const piece = response && { content: await digestOf(response.bytes), proof: response.proof }
    this.#openRequests.delete(key)
    if (piece === null) this.#node!.receive(from, { type: 'reject', root: this.file.root, number })
    else this.#receivePiece(from, number, piece, response!.bytes)
  }

  #receivePiece(from: PeerId, number: number, piece: Piece, bytes: Uint8Array): void {
    const { state } = this.#node!
    if (state === undefined) return
    // The node ignores duplicates and pieces from members that have withdrawn their offer, but their senders must be named
    // too. The hash tree does not fix the length, because its author could have hashed anything.
    if (bytes.length !== pieceLengthOf(this.file.size, number) || !isPieceOf(state.metainfo!, number, piece)) {
      this.forgers.add(from)
      this.#updateMembers()
      return this.#options.changed()
    }
    this.#node!.receive(from, { type: 'piece', root: this.file.root, number, ...piece })
    if (this.#bytes.has(number) || !state.pieces.has(number)) return
    if (this.file.readers?.length === 0) {
      // Only a member that has proved it has the private file may read it back.
      this.file = { ...this.file, readers: [from] }
      this.#saveDescription()
    }
    const blob = new Blob([bytes as Uint8Array<ArrayBuffer>])
    this.#bytes.set(number, blob)
    this.save(new Map([[number, { ...piece, bytes: blob }]]))
    if (this.isComplete) {
      this.#complete()
      this.#options.completed()
    }
    this.#options.changed()
  }

  #saveDescription(): void {
    const save = async () => {
      if (!this.#closed.signal.aborted) await this.#options.store.saveFile(this.file)
    }
    this.#saving = this.#saving.then(save, save)
    this.#saving.catch(() => {}) // the disk is full, or the browser denies access to it
  }
}

const allPiecesOf = (size: number): ReadonlySet<number> =>
  new Set(Array.from({ length: pieceCountOf(size) }, (_, index) => index + 1))
