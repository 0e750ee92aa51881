// The files of an always-on peer. Tables are filed by room ID, which depends on the password, so starting a peer with the wrong
// link can never leak them into another room.

import { existsSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { directoryStorage } from '../../storage/files/directory.ts'
import { makeDirectory } from '../../storage/files/durable-files.ts'
import { afterMigration } from '../../storage/migration/pending.ts'
import type { KeyValueStorage, StorageError } from '../../storage/storage.ts'
import { lockDirectory } from './directory-lock.ts'

/** What earlier releases kept in the directory. */
const oldNames = ['identity.key', 'rosters', 'documents', 'replicas']

export class DataDirectoryError extends Error {
  override readonly name = 'DataDirectoryError'
}

export interface DataDirectory {
  readonly storage: KeyValueStorage
  close(): Promise<void>
}

/** Calls `onError` for each old file that cannot be migrated. Its table stays unavailable until a later start succeeds. */
export async function openDataDirectory(path: string, onError: (error: StorageError) => void): Promise<DataDirectory> {
  await makeDirectory(path)
  const unlock = await lockDirectory(path)
  if (unlock === null) throw new DataDirectoryError(`The data directory ${path} is in use by another peer.`)
  const storage = directoryStorage(resolve(path, 'tables'))
  const close = () => storage.close().then(unlock)
  if (!oldNames.some(name => existsSync(join(path, name)))) return { storage, close }
  try {
    const failures = await (await import('../../storage/migration/directory.ts')).migrateDirectory(path, storage)
    for (const { error } of failures) onError(error)
    return { storage: afterMigration(storage, async () => failures), close }
  } catch (error) {
    await close()
    throw error
  }
}
