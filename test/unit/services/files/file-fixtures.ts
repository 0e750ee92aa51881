// Test files, and helpers that read a room's file list.

import type { FileKey, FileOffer } from '../../../../src/services/files/messages.ts'
import type { RoomFile } from '../../../../src/services/files/room-files.ts'
import type { RoomWithServices } from '../../../../src/services/join-room.ts'

/** No two of its pieces are equal. */
export const testFile = (length: number, seed = 7): Blob =>
  new Blob([Uint8Array.from({ length }, (_, index) => (index * seed + (index >> 8) * 3 + (index >> 16) * 5) & 255)])

/** Compared as text, because vitest takes seconds to compare millions of bytes. */
export const bytesIn = async (file: Blob): Promise<string> => Buffer.from(await file.arrayBuffer()).toString('latin1')

export const seederOffer = (key: FileKey): FileOffer => ({ ...key, name: 'a', mimeType: '', isComplete: true })

/** Reads the latest list of the room. */
export function watchFiles(room: RoomWithServices): () => readonly RoomFile[] {
  let latest: readonly RoomFile[] = []
  room.files.subscribe(files => {
    latest = files
  })
  return () => latest
}

/** The first file that the room lists. */
export const offerIn = (room: RoomWithServices): Promise<RoomFile> =>
  new Promise(resolve => room.files.subscribe(([file]) => file !== undefined && resolve(file)))
