// What one peer saves of an activity, so that it can restart in any tab. Chains and votes have `SavedDisks` for their nodes.

import { uint } from '../../engine/core/schema.ts'
import type { RoomLike } from '../../network/room/room-like.ts'
import { SavedFormat } from '../../storage/format.ts'
import { type KeyValueStorage, keysWithPrefix, onlyKey, StorageError } from '../../storage/storage.ts'
import type { ModelOptions } from './activity-model.ts'

const table = 'activities'
/** A disk that no page has had open for this long is deleted, so tomorrow's visit starts afresh. The same goes for a vote. */
export const diskLifetimeMs = 12 * 3_600_000
const renewalMs = 3_600_000
const usedPrefix = 'used '
const statePrefix = 'state '

/** @public */
export const lastUseFormat = new SavedFormat('time of last use', 1, uint)

export interface ModelDisk<State> {
  /** What the peer had saved when the disk was opened. */
  readonly saved: State | undefined
  /**
   * The calls in one task share a write, for which the last `stateOf` is called. Returns null if there is nothing to wait for.
   * The promise never settles if another tab has taken the peer over, so a node that waits for it sends nothing more.
   */
  save(stateOf: () => State): Promise<void> | null
}

export const noDisk: ModelDisk<any> = { saved: undefined, save: () => null }

/** Rejects only if the signal aborts. These activities are safe without a disk, so they report a failure and carry on. */
export async function openModelDisk<State>(
  { room, signal }: Pick<ModelOptions, 'room' | 'signal'>,
  format: SavedFormat<State>,
  instance = format.name,
): Promise<ModelDisk<State>> {
  const { storage } = room
  const name = `${room.id}/${room.self}/${instance}`
  const loading = Promise.all([expiredIn(storage), storage.read(table, onlyKey(statePrefix + name))])
  let saved: State | undefined
  try {
    const [expired, [entry]] = await loading
    saved = entry === undefined || expired.includes(name) ? undefined : format.decode(entry.value)
    const keys = expired.flatMap(name => [usedPrefix + name, statePrefix + name])
    const deletions = keys.map(key => ({ delete: onlyKey(key) }))
    if (deletions.length > 0) void write(room, deletions)
  } catch (error) {
    room.reportStorageError(error)
    signal.throwIfAborted()
    return noDisk // Unreadable data must not be overwritten.
  }
  signal.throwIfAborted()

  const lastUse = () => lastUseFormat.entry(usedPrefix + name, Date.now())
  const renewal = setInterval(() => void write(room, [lastUse()]), renewalMs)
  signal.addEventListener('abort', () => clearInterval(renewal))
  if (saved !== undefined) void write(room, [lastUse()])
  let pending: Promise<void> | null = null
  let latest: () => State
  return {
    saved,
    save(stateOf) {
      latest = stateOf
      pending ??= Promise.resolve().then(() => {
        pending = null
        return write(room, [lastUse(), format.entry(statePrefix + name, latest())])
      })
      return storage.isPersistent ? pending : null
    },
  }
}

async function expiredIn(storage: KeyValueStorage): Promise<string[]> {
  const uses = await storage.read(table, keysWithPrefix(usedPrefix))
  return uses
    .filter(({ value }) => Date.now() - lastUseFormat.decode(value) > diskLifetimeMs)
    .map(({ key }) => key.slice(usedPrefix.length))
}

/** A relaxed write survives its tab, which is all that a move needs. Waiting for the hardware would slow down every hop. */
async function write(room: RoomLike, changes: Parameters<KeyValueStorage['write']>[1]): Promise<void> {
  try {
    await room.storage.write(table, changes, { isRelaxed: true })
  } catch (error) {
    if (error instanceof StorageError && error.code === 'blocked') await new Promise(() => {})
    room.reportStorageError(error)
  }
}
