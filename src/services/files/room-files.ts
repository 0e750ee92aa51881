// `room.files`: BitTorrent-style file sharing among a room's members. The implementation loads on first use, and until
// then the page ignores other members' files.

import type { PeerId } from '../../engine/core/ids.ts'
import { loadOnce } from '../../network/base/async/load-once.ts'
import { callIsolated } from '../../network/base/async/throw-later.ts'
import type { Room } from '../../network/room/room.ts'
import type { FileSharing } from './file-sharing.ts'
import { fileOffers, offersTopic } from './messages.ts'

/** Thrown when a file cannot be shared or downloaded. */
export class FileError extends Error {
  override readonly name = 'FileError'
}

/** A file that is shared in the room. Its name is sanitized, so you can safely use it when saving the file. */
export interface RoomFile {
  readonly id: string
  readonly name: string
  readonly size: number
  /** The MIME type. Empty if it is unknown or if files of that type can contain scripts. */
  readonly type: string
  /** `offered` means that other members have it and this page has not started downloading it. */
  readonly status: 'offered' | 'downloading' | 'complete'
  /** The number of bytes that this page has received and verified. */
  readonly bytes: number
  /** The number of reachable members with a complete copy, including this one. */
  readonly copies: number
  /** The other reachable members that claim to have a complete copy. */
  readonly seeders: readonly PeerId[]
  /** Members that sent a forged piece. They get no further requests. */
  readonly forgers: readonly PeerId[]
}

/** Options for `room.files.share`. */
export interface ShareOptions {
  /** The name that other members see. Defaults to the name of the `File`. */
  readonly name?: string
  /** Offers the file to this member only. */
  readonly to?: PeerId
  /** Cancels sharing while the file is still being hashed. */
  readonly signal?: AbortSignal
  /** Reports progress while the file is hashed, before it is offered. */
  readonly onProgress?: (progress: { readonly bytes: number; readonly size: number }) => void
  /** Called if the file is removed because it can no longer be read, usually because it changed on disk. */
  readonly onUnreadable?: (id: string) => void
}

/** Shares files among the members of a room. It is available as `room.files`. */
export class RoomFiles {
  readonly #open: () => Promise<FileSharing>
  readonly #watchers = new Set<(files: readonly RoomFile[]) => void>()
  #latest: readonly RoomFile[] = []

  /** @internal */
  constructor(room: Room) {
    const offers = room.records(offersTopic, fileOffers)
    // After a reload our old record comes back, and it would offer files that this page is not serving.
    const stopRetracting = offers.subscribe(author => {
      if (author === room.self && offers.get(author)?.length) offers.publish([])
    })
    this.#open = loadOnce(async () => {
      const { openFileSharing } = await import('./file-sharing.ts')
      stopRetracting()
      return await openFileSharing({
        room,
        offers,
        changed: files => {
          this.#latest = files
          for (const listener of this.#watchers) callIsolated(listener, files)
        },
      })
    })
  }

  /** Calls the listener with the room's files, now and after each change. Returns a function that stops watching. */
  readonly subscribe = (listener: (files: readonly RoomFile[]) => void): (() => void) => {
    const own: typeof listener = files => listener(files) // the same function can be registered twice
    this.#watchers.add(own)
    own(this.#latest)
    void this.#open()
    return () => void this.#watchers.delete(own)
  }

  /** Offers a file and resolves with its ID. Members that download the file keep sharing it after this page has left. */
  async share(file: Blob, options: ShareOptions = {}): Promise<string> {
    return await (await this.#open()).share(file, options)
  }

  /** Resolves with the complete, verified file. Aborting `signal` only stops the wait. To cancel the download, call `remove`. */
  async download(id: string, { signal }: { readonly signal?: AbortSignal } = {}): Promise<Blob> {
    return await (await this.#open()).download(id, signal)
  }

  /** Cancels a download or stops sharing a file. Other members keep their copies. */
  async remove(id: string): Promise<void> {
    ;(await this.#open()).remove(id)
  }
}
