// Stores a member's pieces, so that it can resume seeding and downloading after a reload. Each file has its own table.

import { bytesOf, type Infer, list, nullable, peer, record, textOf, uint } from '../../engine/core/schema.ts'
import { Semaphore } from '../../network/base/async/semaphore.ts'
import type { Room } from '../../network/room/room.ts'
import type { Piece } from '../../protocols/files/schemas.ts'
import { SavedFormat } from '../../storage/format.ts'
import { allKeys, type KeyValueStorage, keysWithPrefix, numberKey } from '../../storage/storage.ts'
import type { FileKey } from './messages.ts'
import { pieceBytesOf } from './pieces.ts'

/** The total for all of this site's rooms. Above it, the oldest files are deleted. */
const storedBytesMax = 8_589_934_592
/** Usage is measured when a page saves its first piece, and again each time it has saved this fraction of the limit. */
const uncountedShareMax = 1 / 64

const description = record({
  root: textOf(64),
  size: uint,
  name: textOf(2 ** 16),
  mimeType: textOf(2 ** 16),
  /** Null for a file that is shared with the whole room. */
  readers: nullable(list(peer)),
})
export type FileDescription = Infer<typeof description>

/** @public */
export const fileFormat = new SavedFormat('shared file', 1, record({ file: description, savedMs: uint }))
/** The piece's bytes are in a separate entry, so that they can stay a Blob. @public */
export const pieceFormat = new SavedFormat('file piece', 1, record({ content: textOf(512), proof: list(bytesOf(32)) }))

export interface StoredPiece extends Piece {
  readonly bytes: Blob
}

export interface StoredFile {
  readonly file: FileDescription
  readonly pieces: ReadonlyMap<number, StoredPiece>
}

type FileRoom = Pick<Room, 'id' | 'self' | 'storage' | 'reportStorageError'>

/** Failures are reported to the room. Sharing goes on without storage, and pieces are downloaded again after a reload. */
export class FileStore {
  readonly #room: FileRoom
  readonly #storage: KeyValueStorage
  /** Includes the member, because several tabs can be in the same room. */
  readonly #prefix: string
  readonly #bytesMax: number
  readonly #turns = new Semaphore(1)
  #uncountedBytes = Number.POSITIVE_INFINITY
  #isWritable: boolean

  constructor(room: FileRoom, bytesMax = storedBytesMax) {
    this.#room = room
    this.#storage = room.storage
    this.#prefix = `files/${room.id}/${room.self}/`
    this.#bytesMax = bytesMax
    this.#isWritable = room.storage.isPersistent
  }

  async load(): Promise<StoredFile[]> {
    try {
      const tables = await this.#storage.tables(this.#prefix)
      return (await Promise.all(tables.map(table => this.#loadFile(table)))).flat()
    } catch (error) {
      this.#isWritable = false // Overwriting a stored description could make a private file public.
      this.#room.reportStorageError(error)
      return []
    }
  }

  saveFile(file: FileDescription): Promise<void> {
    return this.#change(file, table =>
      this.#storage.write(table, [fileFormat.entry('file', { file, savedMs: Date.now() })]),
    )
  }

  /** Does nothing if the file has been deleted. */
  savePieces(file: FileKey, pieces: ReadonlyMap<number, StoredPiece>): Promise<void> {
    return this.#change(file, async table => {
      if ((await fileFormat.load(this.#storage, table, 'file')) === undefined) return
      const entries = [...pieces].flatMap(([number, piece]) => [
        pieceFormat.entry(`piece ${numberKey(number)}`, piece),
        { key: `bytes ${numberKey(number)}`, value: piece.bytes },
      ])
      await this.#storage.write(table, entries, { isRelaxed: true })
      for (const { bytes } of pieces.values()) this.#uncountedBytes += bytes.size
      if (this.#uncountedBytes < uncountedShareMax * this.#bytesMax) return
      this.#uncountedBytes = 0
      await this.#deleteOldest()
    })
  }

  deleteFile(file: FileKey): Promise<void> {
    return this.#change(file, table => this.#storage.write(table, [{ delete: allKeys }]))
  }

  /** Changes take turns, so that a deletion cannot come between reading a description and saving its pieces. */
  #change({ root, size }: FileKey, change: (table: string) => Promise<void>): Promise<void> {
    if (!this.#isWritable) return Promise.resolve()
    const changed = this.#turns.run(() => change(`${this.#prefix}${size}-${root}`))
    changed.catch(error => this.#room.reportStorageError(error))
    return changed
  }

  async #loadFile(table: string): Promise<StoredFile | []> {
    const entries = new Map((await this.#storage.read(table)).map(({ key, value }) => [key, value]))
    if (!entries.has('file')) return [] // Another tab has evicted it.
    const pieces = new Map<number, StoredPiece>()
    for (const [key, value] of entries) {
      const [part, number] = key.split(' ')
      if (part !== 'piece') continue
      const bytes = new Blob([entries.get(`bytes ${number}`) as BlobPart])
      pieces.set(Number(number), { ...pieceFormat.decode(value), bytes })
    }
    return { file: fileFormat.decode(entries.get('file')!).file, pieces }
  }

  /** Counts stored pieces rather than file sizes, because a member can claim any size for a file it never sends. */
  async #deleteOldest(): Promise<void> {
    const measure = async (table: string) => {
      const { file, savedMs = 0 } = (await fileFormat.load(this.#storage, table, 'file')) ?? {}
      if (file === undefined) return { table, savedMs, bytes: Number.POSITIVE_INFINITY } // Only pieces are left of it.
      const { length } = await this.#storage.read(table, keysWithPrefix('piece '))
      return { table, savedMs, bytes: Math.min(file.size, length * pieceBytesOf(file.size)) }
    }
    const measured = await Promise.allSettled((await this.#storage.tables('files/')).map(measure))
    const readable = measured.flatMap(result => (result.status === 'fulfilled' ? result.value : []))
    let totalBytes = 0
    for (const { table, bytes } of readable.sort((left, right) => right.savedMs - left.savedMs)) {
      totalBytes += bytes
      if (totalBytes > this.#bytesMax) await this.#storage.write(table, [{ delete: allKeys }])
    }
  }
}
