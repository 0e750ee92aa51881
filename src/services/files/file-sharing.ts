// The files of a room: who has which, and which of them this page downloads or shares. Each file has a node of the protocol
// `files`, see shared-file.ts.

import type { PeerId } from '../../engine/core/ids.ts'
import { raceWithSignal } from '../../network/async/deadline.ts'
import { callIsolated } from '../../network/async/throw-later.ts'
import { startTimeout } from '../../network/async/unthrottled-timers.ts'
import { Throttle } from '../../network/limits/throttle.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import { viaOtherPeers } from '../../network/network-adapters/network-adapter.ts'
import { fileOf } from '../../protocols/files/hash-tree.ts'
import { DistantOffers } from './distant-offers.ts'
import { contactSeeders } from './distant-seeders.ts'
import { safeFileType, sanitizeFileName } from './file-name.ts'
import type { FileDescription, FileStore, StoredPiece } from './file-store.ts'
import { offerOf, viewOf } from './file-views.ts'
import { MemberSemaphores } from './member-semaphores.ts'
import { MessageLimit } from './message-limit.ts'
import {
  bitfieldOf,
  type FileKey,
  type FileOffer,
  type FilesChannel,
  type FilesMessage,
  filesChannelName,
  filesChannelOptions,
  idOf,
  piecesIn,
  responseBytesMax,
} from './messages.ts'
import { hasManyFreePlaces, placeForOffer, reassignOneOffer } from './offer-limits.ts'
import { fileBytesMax, pieceDigestsOf, pieceOf } from './pieces.ts'
import { FileError, type FilesRoom, type RoomFile, type ShareOptions } from './room-files.ts'
import { SharedFile } from './shared-file.ts'

// Which members may get the pieces of a file from this page.

const mayRead = (peer: PeerId, { file: { readers } }: SharedFile): boolean => readers?.includes(peer) ?? true

/**
 * Members that offer a private file and may not read it here. They announce their pieces only in return for a first
 * announcement, so they have to learn when a download begins and when it is removed.
 */
const nonReadersOf = (file: SharedFile): PeerId[] => [...file.members.keys()].filter(peer => !mayRead(peer, file))

/** Of one member about one file: for a file with thousands of pieces, each takes some milliseconds. */
const announcementIntervalMs = 100
/** After this time without progress, the piece is requested from others. */
const requestOptions = { timeoutMs: 30_000, responseBytesMax }
/** Changes of this time are reported together. */
const reportDelayMs = 100

interface PiecesAnnouncement {
  readonly from: PeerId
  readonly message: Extract<FilesMessage, { type: 'have' }>
}

export interface FileSharingOptions {
  readonly room: FilesRoom
  readonly store: FileStore
  readonly changed: (files: readonly RoomFile[]) => void
}

export class FileSharing {
  readonly #options: FileSharingOptions
  readonly #channel: FilesChannel
  readonly #distantOffers: DistantOffers
  readonly #files = new Map<string, SharedFile>()
  readonly #messageLimit = new MessageLimit(to => void this.#channel.send(to, { type: 'hello' }))
  readonly #semaphores = new MemberSemaphores()
  readonly #announcements = new Throttle<string, PiecesAnnouncement>(announcementIntervalMs, ({ from, message }) =>
    this.#files.get(idOf(message))?.receiveAnnouncement(from, piecesIn(message)),
  )
  /** Members that have offered more files than are listed. */
  readonly #partlyListed = new Set<PeerId>()
  #connectedPeers: ReadonlySet<PeerId> = new Set()
  #isReportDue = false

  constructor(options: FileSharingOptions) {
    this.#options = options
    const { room } = options
    this.#channel = room.channel(filesChannelName, filesChannelOptions)
    this.#channel.onMessage((from, message) => this.#receive(from, message))
    this.#channel.onRequest(({ number, ...key }, context) =>
      this.#semaphores.of(context.from).reads.run(context.signal, () => {
        const file = this.#fileFor(context.from, key) // not earlier: it can become private while the request waits
        if (file === undefined) throw new RequestError('refused', 'this file is not here')
        return file.respond(context.from, number)
      }),
    )
    this.#distantOffers = new DistantOffers(room, this.#channel, () => this.#files.values())
    room.on('peer-join', () => this.greetPeers())
    room.on('peer-change', () => this.greetPeers())
    room.on('peer-leave', ({ id }) => {
      this.#partlyListed.delete(id)
      for (const file of this.#files.values()) this.#memberLeft(file, id)
      this.greetPeers()
      this.#semaphores.forget(id)
    })
    room.onLeave(() => {
      for (const file of this.#files.values()) file.close(new FileError(`${file.file.name}: this page left the room`))
    })
  }

  async share(blob: Blob, { name, to, signal, progress, unreadable }: ShareOptions): Promise<string> {
    const safeName = sanitizeFileName(name ?? (blob as Partial<File>).name ?? '')
    if (blob.size > fileBytesMax) throw new RangeError(`${safeName}: expected at most ${fileBytesMax} bytes`)
    const digests = await pieceDigestsOf(blob, bytes => {
      signal?.throwIfAborted()
      progress?.({ bytes, size: blob.size })
    })
    const { metainfo, pieces } = fileOf(digests)
    const key = { root: metainfo.root, size: blob.size }
    const known = this.#files.get(idOf(key))
    const readersBefore = known?.isComplete ? known.file.readers : [] // an offer alone does not prove that it is public
    const readers = to === undefined || readersBefore === null ? null : [...new Set([...readersBefore, to])]
    const file = this.#replace(known, { ...key, name: safeName, mimeType: safeFileType(blob.type), readers }, null)
    const ownPieces = new Map(
      [...pieces].map(([number, piece]) => [number, { ...piece, bytes: pieceOf(blob, number) }]),
    )
    file.onReadError = () => {
      this.remove(idOf(key))
      if (unreadable !== undefined) callIsolated(unreadable, idOf(key))
    }
    this.#start(file, ownPieces)
    file.save(ownPieces)
    return idOf(key)
  }

  async download(id: string, signal = new AbortController().signal): Promise<Blob> {
    const file = this.#files.get(id)
    if (file === undefined) throw new FileError('no member shares this file')
    if (!file.isWanted) this.#start(file, new Map())
    const orIfSharedSince = (error: Error) =>
      this.#files.get(id)?.isComplete ? this.#files.get(id)!.whole() : Promise.reject(error)
    return await raceWithSignal(signal, file.whole().catch(orIfSharedSince))
  }

  /** While it is incomplete, it has one of the places for offers: it may be one that never arrives. */
  resume(description: FileDescription, pieces: ReadonlyMap<number, StoredPiece>): void {
    this.#start(this.#replace(undefined, description, this.#options.room.self), pieces)
  }

  remove(id: string): void {
    const file = this.#files.get(id)
    if (file === undefined) return
    const { root, size } = file.file
    if (file.isWanted) {
      this.#tellReaders(file, { type: 'withdraw', root, size })
      for (const peer of nonReadersOf(file)) void this.#channel.send(peer, { type: 'withdraw', root, size })
      void this.#options.store.deleteFile(file.file).catch(() => {}) // it was not stored either
    }
    this.#replace(file, file.file)
    if (file.members.size === 0) this.#files.delete(id)
    this.#report()
  }

  /** Members that are connected tell each other about their files. */
  greetPeers(): void {
    const { peers } = this.#options.room
    const connected = [...peers.values()].filter(({ route }) => route !== viaOtherPeers).map(({ id }) => id)
    const before = this.#connectedPeers
    if (connected.length === before.size && connected.every(peer => before.has(peer))) return
    this.#connectedPeers = new Set(connected)
    for (const file of this.#files.values()) this.#updatePeers(file)
    for (const peer of connected) {
      if (before.has(peer)) continue
      this.#sendOffers(peer)
      void this.#channel.send(peer, { type: 'hello' })
    }
  }

  #start(file: SharedFile, pieces: ReadonlyMap<number, StoredPiece>): void {
    file.start(pieces)
    this.#updatePeers(file)
    this.#tellReaders(file, offerOf(file))
    if (!file.isComplete) contactSeeders(file, () => this.#connectedPeers)
    if (!file.isComplete) for (const peer of nonReadersOf(file)) file.announceTo(peer)
    this.#report()
  }

  /** The members that have the file remain known. */
  #replace(
    before: SharedFile | undefined,
    description: FileDescription,
    offeredBy: PeerId | null = before?.offeredBy ?? null,
  ): SharedFile {
    before?.close(new FileError(`${description.name}: removed`))
    const { room, store } = this.#options
    const { root, size } = description
    const file: SharedFile = new SharedFile({
      self: room.self,
      file: description,
      offeredBy,
      members: before?.members ?? new Map(),
      store,
      request: (to, number, signal) =>
        this.#semaphores
          .of(to)
          .requests.run(signal, () => this.#channel.request(to, { root, size, number }, requestOptions)),
      announce: (to, pieces) =>
        void this.#channel.send(to, {
          type: 'have',
          root,
          size,
          bitfield: bitfieldOf(mayRead(to, file) ? pieces : new Set()),
        }),
      completed: () => this.#completed(file),
      changed: () => this.#report(),
    })
    this.#files.set(idOf(description), file)
    return file
  }

  #completed(file: SharedFile): void {
    this.#tellReaders(file, offerOf(file))
    this.#requestUnlistedOffers(file)
  }

  /** To be called when the file no longer takes one of the places for offers. */
  #requestUnlistedOffers({ offeredBy }: SharedFile): void {
    if (offeredBy === null || !hasManyFreePlaces([...this.#files.values()], offeredBy)) return
    if (this.#partlyListed.delete(offeredBy)) this.#messageLimit.requestOffers(offeredBy)
  }

  #receive(from: PeerId, message: FilesMessage): void {
    if (!this.#messageLimit.take(from, message)) return
    if (message.type === 'hello') return this.#sendOffers(from)
    if (message.type === 'requestOffers') return this.#distantOffers.respond(from)
    if (message.type === 'offer') this.#listOffered(from, message)
    const file = this.#files.get(idOf(message))
    if (file === undefined) return
    // An offer makes its sender a source, but not a reader, of a file that another member has offered privately.
    if (message.type !== 'offer' && !file.members.has(from) && !mayRead(from, file)) return
    if (message.type === 'withdraw') return this.#memberLeft(file, from)
    // The offer of a whole file is broadcast, and can overtake the earlier one of its download.
    const before = file.members.get(from)
    if (before === undefined || (message.type === 'offer' && (message.isComplete || !before.isComplete))) {
      file.members.set(from, message.type === 'offer' ? message : { isComplete: false, isOwn: false })
      this.#updatePeers(file)
      this.#report()
    }
    if (message.type === 'have') this.#announcements.receive(`${from} ${idOf(message)}`, { from, message })
    else if (this.#connectedPeers.has(from)) file.announceTo(from)
  }

  #listOffered(from: PeerId, offer: FileOffer): void {
    if (this.#files.has(idOf(offer)) || !this.#makePlaceFor(from, offer)) return
    const { root, size, name, mimeType, isPrivate } = offer
    const readers = isPrivate ? [from] : null
    const file = { root, size, name: sanitizeFileName(name), mimeType: safeFileType(mimeType), readers }
    this.#replace(undefined, file, from)
  }

  #makePlaceFor(offerer: PeerId, offer: FileOffer): boolean {
    const files = [...this.#files.values()]
    reassignOneOffer(files, offerer, offer)
    const replaced = placeForOffer(files, offerer, offer)
    if (replaced === 'free') return true
    if (replaced === 'none' || replaced.offeredBy === offerer) this.#partlyListed.add(offerer)
    if (replaced === 'none') return false
    this.remove(idOf(replaced.file))
    this.#files.delete(idOf(replaced.file))
    return true
  }

  #memberLeft(file: SharedFile, peer: PeerId): void {
    if (!file.members.delete(peer)) return
    if (file.members.size === 0 && !file.isWanted && this.#files.delete(idOf(file.file)))
      this.#requestUnlistedOffers(file)
    this.#updatePeers(file)
    this.#report()
  }

  /** Undefined for a member that may not know of it. */
  #fileFor(peer: PeerId, key: FileKey): SharedFile | undefined {
    const file = this.#files.get(idOf(key))
    return file !== undefined && mayRead(peer, file) ? file : undefined
  }

  #updatePeers(file: SharedFile): void {
    file.setPeers([...file.members.keys()].filter(peer => this.#connectedPeers.has(peer)))
  }

  /** The own files first: the receiver lists only some, and others choose what this page passes on. */
  #sendOffers(to: PeerId): void {
    const isPassedOn = ({ offeredBy }: SharedFile) => Number(offeredBy !== null)
    for (const file of [...this.#files.values()].sort((left, right) => isPassedOn(left) - isPassedOn(right))) {
      if (!file.isWanted || !mayRead(to, file)) continue
      void this.#channel.send(to, offerOf(file))
      if (file.members.get(to)?.isComplete === false) file.announceTo(to) // it may have dropped the last announcement
    }
  }

  /** Everybody learns who has all of a file. Who downloads it matters only to those that are connected. */
  #tellReaders({ file, isComplete }: SharedFile, message: FilesMessage): void {
    if (file.readers === null && isComplete) void this.#channel.broadcast(message)
    else for (const reader of file.readers ?? this.#connectedPeers) void this.#channel.send(reader, message)
  }

  #report(): void {
    if (this.#isReportDue) return
    this.#isReportDue = true
    startTimeout(reportDelayMs, () => {
      this.#isReportDue = false
      this.#options.changed([...this.#files].map(([id, file]) => viewOf(id, file)))
    })
  }
}
