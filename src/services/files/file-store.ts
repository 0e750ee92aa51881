// Stores a member's pieces, so that it can resume seeding and downloading after a reload.

import { type DBSchema, type IDBPDatabase, openDB } from 'idb'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Piece } from '../../protocols/files/schemas.ts'
import type { FileKey } from './messages.ts'
import { pieceBytesOf } from './pieces.ts'

/** The total for all of this site's rooms. Above it, the oldest files are deleted. */
const storedBytesMax = 8_589_934_592
/** Usage is measured when a page saves its first piece, and again each time it has saved this fraction of the limit. */
const uncountedShareMax = 1 / 64

export interface FileDescription extends FileKey {
  readonly name: string
  readonly mimeType: string
  /** Null for a file that is shared with the whole room. */
  readonly readers: readonly PeerId[] | null
}

export interface StoredPiece extends Piece {
  readonly bytes: Blob
}

interface StoredFile {
  readonly file: FileDescription
  readonly pieces: ReadonlyMap<number, StoredPiece>
}

export interface FileStore {
  load(): Promise<readonly StoredFile[]>
  saveFile(file: FileDescription): Promise<void>
  /** Does nothing if the file has been deleted. */
  savePieces(file: FileKey, pieces: ReadonlyMap<number, StoredPiece>): Promise<void>
  deleteFile(file: FileKey): Promise<void>
}

/** For pages without persistent storage. */
export const noFileStore: FileStore = {
  load: async () => [],
  saveFile: async () => {},
  savePieces: async () => {},
  deleteFile: async () => {},
}

/** Uses IndexedDB. `owner` identifies the room and the member, because several tabs can be in the same room. */
export function browserFileStore(owner: string, bytesMax = storedBytesMax): FileStore {
  let uncountedBytes = Number.POSITIVE_INFINITY
  let opening: Promise<Database> | null = null
  const opened = () => {
    opening ??= openDatabase()
    return opening
  }
  const keyOf = ({ root, size }: FileKey): StoredFileKey => [owner, root, size]
  return {
    async load() {
      const database = await opened()
      const records = await database.getAll('files', rangeBelow([owner]))
      return await Promise.all(
        records.map(async ({ file }) => ({ file, pieces: await loadPieces(database, keyOf(file)) })),
      )
    },
    async saveFile(file) {
      const database = await opened()
      await database.put('files', { file, savedMs: Date.now() }, keyOf(file))
    },
    async savePieces(file, pieces) {
      const key = keyOf(file)
      const transaction = (await opened()).transaction(['files', 'pieces'], 'readwrite', { durability: 'relaxed' })
      const isListed = (await transaction.objectStore('files').getKey(key)) !== undefined
      const store = transaction.objectStore('pieces')
      await Promise.all([
        ...[...(isListed ? pieces : [])].map(([number, piece]) => store.put(piece, [...key, number])),
        transaction.done,
      ])
      for (const { bytes } of pieces.values()) uncountedBytes += bytes.size
      if (uncountedBytes < uncountedShareMax * bytesMax) return
      uncountedBytes = 0
      await deleteOldest(await opened(), bytesMax)
    },
    deleteFile: async file => deleteStoredFile(await opened(), keyOf(file)),
  }
}

type StoredFileKey = [owner: string, root: string, size: number]

interface Stores extends DBSchema {
  files: { key: StoredFileKey; value: { file: FileDescription; savedMs: number } }
  pieces: { key: [...StoredFileKey, number: number]; value: StoredPiece }
}
type Database = IDBPDatabase<Stores>

const openDatabase = (): Promise<Database> =>
  openDB<Stores>('tabswarm files', 2, {
    upgrade(database) {
      for (const name of database.objectStoreNames) database.deleteObjectStore(name) // version 1 kept parts of downloads
      database.createObjectStore('files')
      database.createObjectStore('pieces')
    },
  })

async function loadPieces(database: Database, file: StoredFileKey): Promise<Map<number, StoredPiece>> {
  const [keys, pieces] = await Promise.all([
    database.getAllKeys('pieces', rangeBelow(file)),
    database.getAll('pieces', rangeBelow(file)),
  ])
  return new Map(keys.map(([, , , number], index) => [number, pieces[index]!]))
}

/** Counts stored pieces rather than file sizes, because a member can claim any size for a file it never sends. */
async function deleteOldest(database: Database, bytesMax: number): Promise<void> {
  const [keys, records] = await Promise.all([database.getAllKeys('files'), database.getAll('files')])
  const newestFirst = records
    .map(({ file, savedMs }, index) => ({ key: keys[index]!, size: file.size, savedMs }))
    .sort((left, right) => right.savedMs - left.savedMs)
  let bytes = 0
  for (const { key, size } of newestFirst) {
    bytes += Math.min(size, (await database.count('pieces', rangeBelow(key))) * pieceBytesOf(size))
    if (bytes > bytesMax) await deleteStoredFile(database, key)
  }
}

async function deleteStoredFile(database: Database, file: StoredFileKey): Promise<void> {
  const transaction = database.transaction(['files', 'pieces'], 'readwrite')
  await Promise.all([
    transaction.objectStore('files').delete(file),
    transaction.objectStore('pieces').delete(rangeBelow(file)),
    transaction.done,
  ])
}

/** Matches all keys with this prefix. IndexedDB sorts arrays after strings and numbers. */
const rangeBelow = (prefix: readonly (string | number)[]): IDBKeyRange => IDBKeyRange.bound(prefix, [...prefix, []])
