// `room.files`: files that the members of a room share. Whoever has a part of a file passes it on to the others. The
// implementation is loaded when the page first uses it; until then, the page ignores the files of others.

import type { PeerId } from '../../engine/core/ids.ts'
import { loadOnce } from '../../network/async/load-once.ts'
import { callIsolated } from '../../network/async/throw-later.ts'
import type { RoomPeer } from '../../network/messaging/room-peer.ts'
import type { ChannelOptions } from '../../network/messaging/typed-channel.ts'
import type { FileSharing } from './file-sharing.ts'
import type { FileStore } from './file-store.ts'
import type { FilesChannel, FilesMessage, PieceRequest, PieceResponse } from './messages.ts'

export class FileError extends Error {
  override readonly name = 'FileError'
}

/** A file as pages see it. Its name is safe to save under, but other members choose it. */
export interface RoomFile {
  readonly id: string
  readonly name: string
  readonly size: number
  /** MIME type; empty if it is unknown, or if such files can contain scripts. */
  readonly type: string
  /** `offered` by others, until this page downloads it. */
  readonly status: 'offered' | 'downloading' | 'complete'
  /** That are here and verified. */
  readonly bytes: number
  /** How many members have all of it, this one included. */
  readonly copies: number
  /** The other members that say they have all of it. */
  readonly seeders: readonly PeerId[]
  /** Members that sent forged pieces, and are asked for no more. */
  readonly forgers: readonly PeerId[]
}

export interface ShareOptions {
  /** Default: the name of the `File`. */
  readonly name?: string
  /** Shares it with this member only. */
  readonly to?: PeerId
  readonly signal?: AbortSignal
  /** Called while the file is read, before the others learn of it. */
  readonly progress?: (progress: { readonly bytes: number; readonly size: number }) => void
  /** Called when the file was removed because it can no longer be read, as after a change on the disk. */
  readonly unreadable?: (id: string) => void
}

/** The part of a room that file sharing needs. */
export interface FilesRoom {
  readonly self: PeerId
  readonly peers: ReadonlyMap<PeerId, RoomPeer>
  on(name: 'peer-join' | 'peer-change' | 'peer-leave', listener: (peer: RoomPeer) => void): () => void
  onLeave(handler: () => void): void
  channel(name: string, options: ChannelOptions<PieceRequest, PieceResponse, FilesMessage>): FilesChannel
}

export type OpenFileStore = () => Promise<FileStore>

export class RoomFiles {
  readonly #open: () => Promise<FileSharing>
  readonly #watchers = new Set<(files: readonly RoomFile[]) => void>()
  #latest: readonly RoomFile[] = []

  constructor(room: FilesRoom, openStore: OpenFileStore | null) {
    this.#open = loadOnce(async () => {
      const { openFileSharing } = await import('./open-file-sharing.ts')
      return await openFileSharing({
        room,
        openStore,
        changed: files => {
          this.#latest = files
          for (const watcher of this.#watchers) callIsolated(watcher, files)
        },
      })
    })
  }

  /** Calls back with all files of the room, now and after each change, until the returned function is called. */
  watch(watcher: (files: readonly RoomFile[]) => void): () => void {
    const own: typeof watcher = files => watcher(files) // the same function can be registered twice
    this.#watchers.add(own)
    own(this.#latest)
    void this.#open()
    return () => void this.#watchers.delete(own)
  }

  /** Resolves with the id of the file when the others know of it. They get it from each other, also after this one left. */
  async share(file: Blob, options: ShareOptions = {}): Promise<string> {
    return await (await this.#open()).share(file, options)
  }

  /** Resolves when all of it is here and verified. A download goes on after a reload of the page. */
  async download(id: string, { signal }: { readonly signal?: AbortSignal } = {}): Promise<Blob> {
    return await (await this.#open()).download(id, signal)
  }

  /** Ends a download, or no longer shares the file. Others keep what they have. */
  async remove(id: string): Promise<void> {
    ;(await this.#open()).remove(id)
  }
}
