// Sets up a room that has an owner. Other rooms never load this module.

import { list as listOf } from '../../../engine/core/schema.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { type KeyValueStorage, keysWithPrefix, onlyKey, type StorageError } from '../../../storage/storage.ts'
import { SaveRetrier } from '../../base/async/save-retrier.ts'
import { randomId } from '../../base/identity/random-id.ts'
import type { RoomNetworkAdapter } from '../../connections/sessions/room-network-adapter.ts'
import {
  ownerAuthor,
  type RecordSigner,
  RecordStore,
  type SignedRecord,
  type StoredRecord,
  signedRecord,
} from '../../room/records/store.ts'
import type { RoomOptions } from '../../room/room.ts'
import { AdmissionGate } from '../../room/roster/admission-gate.ts'
import { type OwnerKey, ownerKey, ownerSigner, parseOwnerId, shortIdOf } from '../../room/roster/owner-key.ts'
import { Roster } from '../../room/roster/roster.ts'
import { BackupCipher } from '../../room/roster/roster-backup.ts'
import { RosterRecord } from '../../room/roster/roster-record.ts'
import { ownerTabTopic } from '../../room/roster/roster-state.ts'

/** @public */
export const rosterFormat = new SavedFormat('roster', 1, listOf(signedRecord))

interface OwnershipOptions {
  readonly adapter: RoomNetworkAdapter
  readonly roomId: string
  readonly signer?: RecordSigner
  /** Keeps the owner's signed records across reloads. Without it, a removed peer could hand a reloaded member an older one. */
  readonly storage?: KeyValueStorage
  readonly onStorageError?: (error: unknown) => void
  /** Called when a save starts to wait for space, and with null once it has succeeded. */
  readonly onFullStorage?: (error: StorageError | null) => void
  /** Ends that wait. */
  readonly signal?: AbortSignal
}

export interface Ownership {
  /** As much of the owner's ID as this peer was given. */
  readonly id: string
  /** Part of the room's ID, which therefore commits to the owner's key. */
  readonly shortId: string
  /** Returns the options that give a `Room` this owner. */
  open(options: OwnershipOptions): Promise<Required<Pick<RoomOptions, 'adapter' | 'recordStore' | 'roster'>>>
}

export function parseOwner(owner: OwnerKey | string): Ownership {
  const key = typeof owner === 'string' ? null : ownerKey(String(owner?.recoveryCode))
  const id = key?.id ?? parseOwnerId(String(owner))
  if (id === null)
    throw new TypeError("owner: expected the result of ownerKey(), its `id`, or that ID's first 8 characters")
  return {
    id,
    shortId: shortIdOf(id),
    async open({ adapter, roomId, signer, storage, onStorageError = () => {}, onFullStorage = () => {}, signal }) {
      const signers = { signer, ownerSigner: ownerSigner(id, key?.recoveryCode ?? null) }
      const recordStore = new RecordStore({ self: adapter.self, roomId, ...signers })
      const list = new RosterRecord(recordStore, key !== null)
      if (storage?.isPersistent) {
        const retrier = new SaveRetrier(signal ?? new AbortController().signal, onFullStorage)
        const place = { storage, table: `rosters/${roomId}`, retrier, onError: onStorageError }
        await persist(recordStore, list, 'roster', place)
        await persist(recordStore, ownerTabIn(recordStore), 'owner', place)
      }
      const gate = new AdmissionGate(adapter, recordStore, list, key && new BackupCipher(key.recoveryCode))
      return { adapter: gate.adapter, recordStore, roster: new Roster(gate, recordStore) }
    },
  }
}

interface SavedRecord {
  readonly copies: readonly StoredRecord[]
  receive(signed: SignedRecord): Promise<void>
  subscribe(listener: () => void): void
}

const ownerTabIn = (store: RecordStore): SavedRecord => ({
  get copies() {
    return [store.get({ author: ownerAuthor, topic: ownerTabTopic })!]
  },
  receive: signed => store.receive(signed),
  subscribe: listener =>
    store.subscribe(({ author, topic }) => {
      if (author === ownerAuthor && topic === ownerTabTopic) listener()
    }),
})

interface Place {
  readonly storage: KeyValueStorage
  readonly table: string
  readonly retrier: SaveRetrier
  onError(error: unknown): void
}

/**
 * Each save adds an entry, and deletes only those that it has merged. Tabs share the storage, and another one may have saved a
 * removal that this one has missed.
 */
async function persist(
  store: RecordStore,
  record: SavedRecord,
  name: string,
  { storage, table, retrier, onError }: Place,
): Promise<void> {
  const entries = await storage.read(table, keysWithPrefix(`${name} `))
  await Promise.all(entries.flatMap(({ value }) => rosterFormat.decode(value)).map(signed => record.receive(signed)))
  const mergedKeys = entries.map(({ key }) => key)
  const save = async () => {
    const [replaced, key] = [mergedKeys.splice(0), `${name} ${randomId()}`]
    try {
      const copies = await Promise.all(record.copies.map(stored => store.sign(stored)))
      await storage.write(table, [...replaced.map(key => ({ delete: onlyKey(key) })), rosterFormat.entry(key, copies)])
      mergedKeys.push(key)
    } catch (error) {
      mergedKeys.push(...replaced)
      throw error
    }
  }
  // An unsaved roster still binds this page until it is closed.
  record.subscribe(() =>
    save()
      .catch((error: unknown) => retrier.retry(error, save))
      .catch(onError),
  )
}
