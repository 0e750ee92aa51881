// The files of an always-on peer. Documents are filed by room ID, which depends on the password, so starting a peer with the wrong
// link can never leak them into another room.

import { existsSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { seedBytes } from '../../network/identity/ed25519-key-pair.ts'
import type { SeedStore } from '../../network/identity/tab-identity.ts'
import type { RosterStorage } from '../../network/roster/ownership.ts'
import type { DocumentStore } from '../../services/documents/storage/document-store.ts'
import { type DirectoryStorage, directoryStorage } from '../../storage/files/directory.ts'
import { makeDirectory, readFileIfAny, writeFileAtomically } from '../../storage/files/durable-files.ts'
import { AppendLog } from './append-log.ts'
import { lockDirectory } from './directory-lock.ts'
import { fileDocumentStore } from './file-document-store.ts'

export class DataDirectoryError extends Error {
  override readonly name = 'DataDirectoryError'
}

export class DataDirectory {
  readonly storage: DirectoryStorage
  readonly #path: string
  readonly #unlock: () => Promise<void>
  /** One per file, so that a document that is reopened waits for its earlier writes. */
  readonly #logs = new Map<string, AppendLog>()
  #rosterWrites: Promise<void> = Promise.resolve()
  #isClosed = false

  static async open(path: string): Promise<DataDirectory> {
    await makeDirectory(path)
    const unlock = await lockDirectory(path)
    if (unlock === null) throw new DataDirectoryError(`The data directory ${path} is in use by another peer.`)
    return new DataDirectory(resolve(path), unlock)
  }

  private constructor(path: string, unlock: () => Promise<void>) {
    this.storage = directoryStorage(join(path, 'tables'))
    this.#path = path
    this.#unlock = unlock
  }

  /** A directory has one peer at a time, so it needs no slots. */
  get seeds(): SeedStore {
    const path = join(this.#path, 'identity.key')
    return {
      async load() {
        const seed = await readFileIfAny(path)
        if (seed === undefined || seed.length === seedBytes) return seed
        throw new DataDirectoryError(`${path} is damaged. Restore it, or delete it to give the peer a new ID.`)
      },
      save: (_slot, seed) => writeFileAtomically(path, seed),
    }
  }

  roster(key: string, onError: (error: Error) => void): RosterStorage {
    const path = join(this.#path, 'rosters', key.replaceAll(' ', '.'))
    return {
      load: () => (existsSync(path) ? readFileSync(path, 'utf8') : null),
      save: record => {
        this.#rosterWrites = this.#rosterWrites.then(() => writeFileAtomically(path, record)).catch(onError)
      },
    }
  }

  documentStore(roomId: string, documentId: string): DocumentStore {
    const path = join('documents', roomId, documentId)
    return fileDocumentStore(this.#log(`${path}.log`), this.#log(`${path}.versions`))
  }

  async close(): Promise<void> {
    this.#isClosed = true
    await Promise.all([this.storage.close(), this.#rosterWrites, ...[...this.#logs.values()].map(log => log.close())])
    await this.#unlock()
  }

  #log(name: string): AppendLog {
    if (this.#isClosed) throw new DataDirectoryError('The always-on peer has stopped.')
    const log = this.#logs.get(name) ?? new AppendLog(join(this.#path, name))
    this.#logs.set(name, log)
    return log
  }
}
