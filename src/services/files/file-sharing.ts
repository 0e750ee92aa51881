// Tracks which members have which files, and which of those this page shares or downloads. Each member lists its public
// files in one record. The transfer itself is in shared-file.ts.

import type { PeerId } from '../../engine/core/ids.ts'
import { raceWithSignal } from '../../network/base/async/deadline.ts'
import { Semaphore } from '../../network/base/async/semaphore.ts'
import { callIsolated } from '../../network/base/async/throw-later.ts'
import { startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import { Throttle } from '../../network/base/limits/throttle.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { Room } from '../../network/room/room.ts'
import { viaOtherPeers } from '../../network/transport/network-adapter.ts'
import { fileOf } from '../../protocols/files/hash-tree.ts'
import { canReach, watchReachability } from '../reachability.ts'
import { safeFileType, sanitizeFileName } from './file-name.ts'
import { type FileDescription, FileStore, type StoredFile, type StoredPiece } from './file-store.ts'
import {
  bitfieldOf,
  type FileOffer,
  type FilesChannel,
  type FilesMessage,
  filesChannelName,
  filesChannelOptions,
  idOf,
  offersMax,
  piecesIn,
  responseBytesMax,
} from './messages.ts'
import { fileBytesMax, pieceDigestsOf, pieceOf } from './pieces.ts'
import { FileError, type RoomFile, type ShareOptions } from './room-files.ts'
import { SharedFile } from './shared-file.ts'

const requestOptions = { timeoutMs: 30_000, responseBytesMax }
/** Downloading many files at once must not use up the requests that a member lets us have in flight. */
const requestsPerMemberMax = 16
/** The size of the largest room. */
const privateSendersMax = 128
const advertiseIntervalMs = 50
const reportDelayMs = 100

interface FileSharingOptions {
  readonly room: Room
  readonly offers: Records<readonly FileOffer[]>
  readonly store: FileStore
  readonly changed: (files: readonly RoomFile[]) => void
}

/** Starts sharing, and resumes the files that were stored before a reload. */
export async function openFileSharing(options: Omit<FileSharingOptions, 'store'>): Promise<FileSharing> {
  const store = new FileStore(options.room)
  return new FileSharing({ ...options, store }, await store.load())
}

export class FileSharing {
  readonly #options: FileSharingOptions
  readonly #channel: FilesChannel
  readonly #files = new Map<string, SharedFile>()
  /** Like records, these outlive their sender's presence, because it may only appear to have left. */
  readonly #privateOffers = new Map<PeerId, readonly FileOffer[]>()
  /** The connected members, each with its queue of our piece requests. */
  readonly #links = new Map<PeerId, Semaphore>()
  /** Each advertisement lists all files, so changes in quick succession go out together. */
  readonly #advertisements = new Throttle<PeerId | null, true>(advertiseIntervalMs, (_, reader) => {
    const offers = this.#offersFor(reader)
    if (reader === null) this.#options.offers.publish(offers)
    else void this.#channel.send(reader, { type: 'privateOffers', offers })
  })
  #isReportDue = false

  constructor(options: FileSharingOptions, stored: readonly StoredFile[]) {
    this.#options = options
    const { room, offers } = options
    this.#channel = room.channel(filesChannelName, filesChannelOptions)
    this.#channel.onMessage((from, message) => this.#receive(from, message))
    this.#channel.onRequest(({ number, ...key }, { from }) => {
      const file = this.#files.get(idOf(key))
      if (!file?.mayRead(from)) throw new RequestError('refused', 'this file is not here')
      return file.respond(from, number)
    })
    for (const { file, pieces } of stored) this.#replace(file).start(pieces)
    // Publishing even an empty list tells the others that this page now listens, so they repeat what it has missed.
    this.#advertise([])
    for (const peer of room.peers.keys()) this.#syncWith(peer)
    offers.subscribe(author => author !== room.self && this.#syncWith(author))
    watchReachability(room, id => this.#syncWith(id))
    room.on('peer-change', ({ id }) => this.#isConnected(id) !== this.#links.has(id) && this.#syncWith(id))
    room.onLeave(() => {
      for (const file of this.#files.values()) file.close(new FileError(`${file.file.name}: this page left the room`))
    })
  }

  async share(blob: Blob, { name, to, signal, onProgress, onUnreadable }: ShareOptions): Promise<string> {
    const safeName = sanitizeFileName(name ?? (blob as Partial<File>).name ?? '')
    if (blob.size > fileBytesMax) throw new RangeError(`${safeName}: expected at most ${fileBytesMax} bytes`)
    const digests = await pieceDigestsOf(blob, bytes => {
      signal?.throwIfAborted()
      onProgress?.({ bytes, size: blob.size })
    })
    const { metainfo, pieces } = fileOf(digests)
    const key = { root: metainfo.root, size: blob.size }
    const id = idOf(key)
    const known = this.#files.get(id)
    if ([...this.#files.values()].filter(file => file.isOwn && file !== known).length >= offersMax)
      throw new FileError(`${safeName}: a page can share at most ${offersMax} files; remove one first`)
    const readersBefore = known?.isComplete ? known.file.readers : [] // someone else's offer does not make our copy public
    const readers = to === undefined || readersBefore === null ? null : [...new Set([...readersBefore, to])]
    const file = this.#replace({ ...key, name: safeName, mimeType: safeFileType(blob.type), readers })
    const ownPieces = new Map(
      [...pieces].map(([number, piece]) => [number, { ...piece, bytes: pieceOf(blob, number) }]),
    )
    file.isOwn = true
    file.onReadError = () => {
      this.remove(id)
      if (onUnreadable !== undefined) callIsolated(onUnreadable, id)
    }
    this.#start(file, ownPieces, readers ?? known?.file.readers)
    file.save(ownPieces)
    return id
  }

  async download(id: string, signal = new AbortController().signal): Promise<Blob> {
    const file = this.#files.get(id)
    if (file === undefined) throw new FileError('no member shares this file')
    if (!file.isWanted) this.#start(file, new Map(), file.file.readers)
    const orIfSharedSince = (error: unknown) =>
      this.#files.get(id)?.isComplete ? this.#files.get(id)!.whole() : Promise.reject(error)
    return await raceWithSignal(signal, file.whole().catch(orIfSharedSince))
  }

  remove(id: string): void {
    const file = this.#files.get(id)
    if (!file?.isWanted) return
    void this.#options.store.deleteFile(file.file).catch(() => {}) // The store reports it.
    this.#replace(file.file)
    if (file.members.size === 0) this.#files.delete(id)
    this.#advertise(file.file.readers)
  }

  #start(file: SharedFile, pieces: ReadonlyMap<number, StoredPiece>, readers: Readers): void {
    file.start(pieces)
    this.#advertise(readers)
    file.updatePeers()
  }

  /** Lists a file afresh, without pieces. The members that offer it stay known. */
  #replace(description: FileDescription): SharedFile {
    const { room, store } = this.#options
    const { root, size } = description
    const before = this.#files.get(idOf(description))
    before?.close(new FileError(`${description.name}: removed`))
    const file: SharedFile = new SharedFile({
      self: room.self,
      file: description,
      members: before?.members ?? new Map(),
      store,
      isReachable: peer => canReach(room, peer),
      isConnected: peer => this.#links.has(peer),
      request: async (to, number, signal) =>
        await this.#links.get(to)!.run(() => this.#channel.request(to, { root, size, number }, requestOptions), signal),
      announce: (to, pieces) => void this.#channel.send(to, { type: 'have', root, size, bitfield: bitfieldOf(pieces) }),
      completed: () => this.#advertise(file.file.readers),
      changed: () => this.#report(),
    })
    this.#files.set(idOf(description), file)
    return file
  }

  #receive(from: PeerId, message: FilesMessage): void {
    if (message.type === 'have') return this.#files.get(idOf(message))?.receiveAnnouncement(from, piecesIn(message))
    setAsLatest(this.#privateOffers, from, message.offers, privateSendersMax)
    this.#readOffersOf(from)
  }

  /** Runs whenever a member's reachability, link or record changes. Each of those can mean that it has missed messages. */
  #syncWith(peer: PeerId): void {
    const isNewLink = this.#isConnected(peer) && !this.#links.has(peer)
    if (isNewLink) this.#links.set(peer, new Semaphore(requestsPerMemberMax))
    if (!this.#isConnected(peer)) this.#links.delete(peer)
    this.#readOffersOf(peer)
    const offers = this.#offersFor(peer)
    if (isNewLink || offers.length > 0) void this.#channel.send(peer, { type: 'privateOffers', offers })
  }

  #readOffersOf(peer: PeerId): void {
    const { room, offers } = this.#options
    const isPresent = room.peers.has(peer)
    const privateOffers = isPresent ? (this.#privateOffers.get(peer) ?? []) : []
    const publicOffers = isPresent ? (offers.get(peer) ?? []) : []
    const offered = new Map([...privateOffers, ...publicOffers].map(offer => [idOf(offer), offer]))
    for (const [id, { root, size, name, mimeType }] of offered)
      if (!this.#files.has(id))
        this.#replace({ root, size, name: sanitizeFileName(name), mimeType: safeFileType(mimeType), readers: null })
    for (const offer of privateOffers) if (this.#files.get(idOf(offer))!.makePrivate()) this.#advertise([])
    for (const [id, file] of this.#files) {
      file.setOffer(peer, offered.get(id))
      if (file.members.size === 0 && !file.isWanted) this.#files.delete(id)
    }
    this.#report()
  }

  /** Publishes this page's public files, and tells the given readers about their private ones. */
  #advertise(readers: Readers): void {
    for (const reader of [null, ...(readers ?? [])]) this.#advertisements.receive(reader, true)
    this.#report()
  }

  /** Null stands for the whole room. If there are too many, files that this page merely passes on are left out. */
  #offersFor(reader: PeerId | null): FileOffer[] {
    return [...this.#files.values()]
      .filter(({ isWanted, file }) => isWanted && (reader === null ? !file.readers : file.readers?.includes(reader)))
      .sort((left, right) => Number(right.isOwn) - Number(left.isOwn))
      .slice(0, offersMax)
      .map(({ file: { readers, ...description }, isComplete }) => ({ ...description, isComplete }))
  }

  #isConnected(peer: PeerId): boolean {
    const member = this.#options.room.peers.get(peer)
    return member?.isReachable === true && member.route !== viaOtherPeers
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

type Readers = FileDescription['readers'] | undefined

function viewOf(id: string, { file, isWanted, isComplete, byteCount, seeders, forgers }: SharedFile): RoomFile {
  return {
    id,
    name: file.name,
    size: file.size,
    type: file.mimeType,
    status: isComplete ? 'complete' : isWanted ? 'downloading' : 'offered',
    bytes: byteCount,
    copies: seeders.length + (isComplete ? 1 : 0),
    seeders,
    forgers: [...forgers],
  }
}
