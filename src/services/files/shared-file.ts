// Transfers one file, using a node of the BitTorrent lab's protocol. Nobody is choked in a room, so there are no rounds:
// a node may ask any member for pieces at any time, and the responses set the pace.

import { MemberList } from '../../engine/core/cluster-members.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Effect, Input, Message } from '../../engine/core/protocol.ts'
import { SeededRandom } from '../../engine/core/seeded-random.ts'
import { StepContext, step } from '../../engine/core/step.ts'
import { sleep } from '../../network/async/sleep.ts'
import { startInterval, startTimeout } from '../../network/async/unthrottled-timers.ts'
import { randomElement, randomInteger } from '../../network/identity/random-id.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { filesDecisions } from '../../protocols/files/decision-functions.ts'
import { type FilesNode, files, missingPieces } from '../../protocols/files/protocol.ts'
import type { Files } from '../../protocols/files/schemas.ts'
import type { FileDescription, FileStore, StoredPiece } from './file-store.ts'
import type { FileOffer, PieceResponse } from './messages.ts'
import { digestOf, pieceBytesOf, pieceCountOf, pieceLengthOf } from './pieces.ts'

/**
 * Bytes in flight from all members together: the bandwidth-delay product of 30 ms at 30 MB/s. A larger window builds queues
 * at slow uplinks, where pieces wait that other members could already supply.
 */
const requestedBytesMax = 1_048_576
/** Keeps each IndexedDB transaction short. */
const savedPiecesMax = 32
const announceDelayMs = 50
/** Members that start together need this long to hear of each other. Until then they would all request the same pieces. */
const startDelayMs = 80
/** After this time, idle members are asked for the piece too. A slow uplink can take seconds. */
const lateRequestMs = 5000
/** The pause before asking a member again after a failed request. */
const retryDelayMs = 500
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
  readonly #protocol = files(
    {},
    {
      ...filesDecisions,
      mayRequest: () => true,
      piecesToRequest: (offered, missing, requested) =>
        filesDecisions
          .piecesToRequest(offered, missing, requested)
          .filter(number => !requested.has(number) || this.#latePieces.has(number)),
      rarestOf: (numbers, peerPieces) => [this.#firstOfOwnPart(filesDecisions.rarestOf(numbers, peerPieces))],
    },
  )
  readonly #context: StepContext<Files>
  readonly #bytes = new Map<number, Blob>()
  readonly #requestCounts = new Map<PeerId, number>()
  readonly #latePieces = new Set<number>()
  readonly #awaitingAnnouncement = new Set<PeerId>()
  readonly #closed = new AbortController()
  readonly #whenComplete: Promise<void>
  #complete!: () => void
  /** Null until this page wants the file. */
  #node: FilesNode | null = null
  #isRequesting = false
  readonly #unsaved = new Map<number, StoredPiece>()
  #saving: Promise<void> = Promise.resolve()

  constructor(options: SharedFileOptions) {
    this.file = options.file
    this.members = options.members
    this.#options = options
    this.#context = new StepContext(options.self, new MemberList([]))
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
    for (const [number, { bytes }] of pieces) this.#bytes.set(number, bytes)
    const random = new SeededRandom(randomInteger(32)).state
    const durable = { metainfo: { root, pieceCount: pieceCountOf(size) }, pieces }
    this.#node = step(this.#protocol, undefined, { type: 'start', durable, random }, this.#context)
    if (this.isComplete) this.#complete()
    else this.#startDownload()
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
    const peers = [...this.members.keys()].filter(this.#options.isConnected)
    this.#step({ type: 'peers', peers })
    for (const peer of changed.filter(peer => peers.includes(peer))) {
      if (!this.members.get(peer)!.isComplete) this.#announceTo(peer)
      // A seeder's offer already says that it has every piece.
      else if (!this.isComplete) this.#receive(peer, { type: 'have', root, pieces: allPiecesOf(size) })
    }
    this.#requestPieces()
  }

  receiveAnnouncement(from: PeerId, pieces: ReadonlySet<number>): void {
    this.#receive(from, { type: 'have', root: this.file.root, pieces })
    this.#requestPieces()
  }

  async respond(from: PeerId, number: number): Promise<PieceResponse> {
    const response = sentIn(this.#receive(from, { type: 'request', root: this.file.root, number }), 'piece')
    if (response === undefined) throw new RequestError('refused', 'this piece is not here')
    const piece = this.#bytes.get(number)!
    const buffer = await piece.arrayBuffer().catch(() => {
      if (!this.#closed.signal.aborted) this.onReadError()
      throw new RequestError('refused', 'this piece cannot be read')
    })
    return { proof: response.proof, bytes: new Uint8Array(buffer) }
  }

  #receive(from: PeerId, message: Message<Files>): readonly Effect<Files>[] {
    return this.#node === null ? [] : this.#step({ type: 'message', from, message })
  }

  #step(input: Input<Files>): readonly Effect<Files>[] {
    step(this.#protocol, this.#node!, input, this.#context)
    const { effects } = this.#context
    for (const effect of effects)
      if (effect.type === 'send' && effect.message.type === 'have') this.#announceTo(effect.to)
    return effects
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

  #startDownload(): void {
    startTimeout(startDelayMs, () => {
      this.#isRequesting = true
      this.#requestPieces()
    })
    this.#connectWhileStalled()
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

  /** Fills each member's request window, by telling the node that the member has unchoked it. */
  #requestPieces(): void {
    if (!this.#isRequesting) return
    const { root, size } = this.file
    for (const peer of this.#context.peers) {
      if (this.forgers.has(peer)) continue // the node forgets its bans when a peer leaves
      while (!this.#closed.signal.aborted && this.#requestCount(peer) < this.#requestsMax(size)) {
        const request = sentIn(this.#receive(peer, { type: 'unchoke', root }), 'request')
        if (request === undefined) break
        void this.#fetch(peer, request.number)
      }
    }
  }

  /**
   * Each downloader starts on its own share of the pieces, then helps with those the others would request last. The seeder
   * therefore uploads nearly every piece only once.
   */
  #firstOfOwnPart(numbers: readonly number[]): number {
    const receivers = [...this.members].flatMap(([peer, { isComplete }]) => (isComplete ? [] : [peer]))
    const place = receivers.filter(peer => peer < this.#context.self).length
    return numbers.find(number => number % (receivers.length + 1) === place) ?? numbers.at(-1)!
  }

  /** In the endgame, only idle members get duplicate requests. */
  #requestsMax(size: number): number {
    const isEndgame = missingPieces(this.#node!).every(number => this.#node!.requested.has(number))
    return isEndgame ? 1 : Math.max(1, Math.floor(requestedBytesMax / this.#context.peers.length / pieceBytesOf(size)))
  }

  #requestCount(peer: PeerId): number {
    return this.#requestCounts.get(peer) ?? 0
  }

  async #fetch(from: PeerId, number: number): Promise<void> {
    this.#requestCounts.set(from, this.#requestCount(from) + 1)
    const stopWaiting = startTimeout(lateRequestMs, () => {
      this.#latePieces.add(number)
      this.#requestPieces()
    })
    const response = await this.#options.request(from, number, this.#closed.signal).catch(() => null)
    if (response !== null) await this.#receivePiece(from, number, response)
    stopWaiting()
    this.#node!.requested.delete(number) // it has either arrived or must be requested again
    this.#latePieces.add(number) // otherwise a member that keeps failing could be the only one asked for it
    if (response === null) {
      this.#requestPieces()
      await sleep(retryDelayMs)
    }
    this.#requestCounts.set(from, this.#requestCount(from) - 1)
    this.#requestPieces()
  }

  async #receivePiece(from: PeerId, number: number, { proof, bytes }: PieceResponse): Promise<void> {
    // The hash tree does not fix the length, because its author could have hashed anything.
    if (bytes.length !== pieceLengthOf(this.file.size, number)) {
      this.forgers.add(from)
      return this.#options.changed()
    }
    const piece = { content: await digestOf(bytes), proof }
    if (this.#closed.signal.aborted) return
    const effects = this.#receive(from, { type: 'piece', root: this.file.root, number, ...piece })
    const events = effects.flatMap(effect => (effect.type === 'emit' ? [effect.event.type] : []))
    // The node ignores duplicates and pieces from members that have withdrawn their offer, so check those here.
    const isGenuine = events.includes('received') || filesDecisions.isPieceOf(this.#node!.metainfo!, number, piece)
    if (!isGenuine) this.forgers.add(from)
    if (events.includes('received')) {
      if (this.file.readers?.length === 0) {
        // Only a member that has proved it has the private file may read it back.
        this.file = { ...this.file, readers: [from] }
        this.#saveDescription()
      }
      const blob = new Blob([bytes as Uint8Array<ArrayBuffer>])
      this.#bytes.set(number, blob)
      this.save(new Map([[number, { ...piece, bytes: blob }]]))
    }
    if (events.includes('completed')) {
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

function sentIn<Type extends Message<Files>['type']>(
  effects: readonly Effect<Files>[],
  type: Type,
): Extract<Message<Files>, { type: Type }> | undefined {
  for (const effect of effects)
    if (effect.type === 'send' && effect.message.type === type)
      return effect.message as Extract<Message<Files>, { type: Type }>
  return undefined
}
