// Sets up a room that has an owner. Other rooms never load this module.

import { fromHex, toHex } from '../../engine/core/bytes.ts'
import { decodeOrNull, encodeWithSchema } from '../encoding/schema-codec.ts'
import {
  ownerAuthor,
  type RecordSigner,
  RecordStore,
  type SignedRecord,
  type StoredRecord,
  signedRecord,
} from '../records/store.ts'
import type { RoomOptions } from '../room/room.ts'
import type { RoomNetworkAdapter } from '../room/room-network-adapter.ts'
import { AdmissionGate } from './admission-gate.ts'
import { type OwnerKey, ownerKey, ownerSigner, parseOwnerId, shortIdOf } from './owner-key.ts'
import { Roster } from './roster.ts'
import { BackupCipher } from './roster-backup.ts'
import { RosterRecord } from './roster-record.ts'
import { decodeRoster, emptyRoster, ownerTabTopic, removedIn, rosterTopic } from './roster-state.ts'

/** Keeps one of the owner's signed records across reloads. Without it, a removed peer could hand a reloaded member an older one. */
export interface RosterStorage {
  load(): string | null
  save(record: string): void
}

interface OwnershipOptions {
  readonly adapter: RoomNetworkAdapter
  readonly roomId: string
  readonly signer?: RecordSigner
}

export interface Ownership {
  /** As much of the owner's ID as this peer was given. */
  readonly id: string
  /** Part of the room's ID, which therefore commits to the owner's key. */
  readonly shortId: string
  /** Returns the options that give a `Room` this owner. */
  open(options: OwnershipOptions): Promise<Required<Pick<RoomOptions, 'adapter' | 'recordStore' | 'roster'>>>
}

export function parseOwner(owner: OwnerKey | string, storageOf?: (key: string) => RosterStorage): Ownership {
  const key = typeof owner === 'string' ? null : ownerKey(String(owner?.recoveryCode))
  const id = key?.id ?? parseOwnerId(String(owner))
  if (id === null)
    throw new TypeError("owner: expected the result of ownerKey(), its `id`, or that ID's first 8 characters")
  return {
    id,
    shortId: shortIdOf(id),
    async open({ adapter, roomId, signer }) {
      const signers = { signer, ownerSigner: ownerSigner(id, key?.recoveryCode ?? null) }
      const recordStore = new RecordStore({ self: adapter.self, roomId, ...signers })
      const list = new RosterRecord(recordStore, key !== null)
      if (storageOf !== undefined) {
        await persist(recordStore, list, storageOf(roomId))
        await persist(recordStore, ownerTabIn(recordStore), storageOf(`${roomId} owner`))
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

async function persist(store: RecordStore, record: SavedRecord, storage: RosterStorage): Promise<void> {
  let known: string | null = null
  const load = async () => {
    const saved = storage.load()
    if (saved === null || saved === known) return
    known = saved
    await Promise.all(parseSaved(saved).map(signed => record.receive(signed)))
  }
  await load()
  record.subscribe(async () => {
    await load() // Tabs share the storage, and another one may have saved a removal that this one has missed.
    const copies = await Promise.all(record.copies.map(stored => store.sign(stored)))
    known = copies.map(signed => toHex(encodeWithSchema(signedRecord, signed))).join(' ')
    storage.save(known)
  })
}

const parseSaved = (saved: string): SignedRecord[] =>
  saved
    .split(' ')
    .flatMap(hex => (/^([0-9a-f]{2})+$/.test(hex) && decodeOrNull(signedRecord, fromHex(hex), 'record')) || [])

const storageKey = 'tabswarm rosters'
/** A tenth of the usual quota, which the user's saved work needs too. */
const savedLengthMax = 500_000

/** The owner's claim is always kept: it is small, and it is all that protects the audience from a removed owner tab. */
const mayForget = (saved: string): boolean =>
  parseSaved(saved).every(
    signed => signed.topic === rosterTopic && removedIn(decodeRoster(signed) ?? emptyRoster).length === 0,
  )

/** Drops the oldest entries that may be forgotten until the rest fit. */
function trimmed(entries: readonly [string, string][], lengthMax: number): [string, string][] {
  let length = entries.reduce((sum, [, saved]) => sum + saved.length, 0)
  return entries.filter(([, saved]) => {
    if (length <= lengthMax || !mayForget(saved)) return true
    length -= saved.length
    return false
  })
}

/** Keeps records in `localStorage`, unless that is blocked or full. It never drops a removal to make space. */
export function browserRosterStorage(key: string): RosterStorage {
  const loadAll = (): Map<string, string> => {
    try {
      return new Map(JSON.parse(localStorage.getItem(storageKey) ?? '[]'))
    } catch {
      return new Map()
    }
  }
  return {
    load: () => loadAll().get(key) ?? null,
    save(record) {
      const others = [...loadAll()].filter(([other]) => other !== key)
      for (const lengthMax of [savedLengthMax, 0]) {
        try {
          return localStorage.setItem(storageKey, JSON.stringify([...trimmed(others, lengthMax), [key, record]]))
        } catch {
          // If making space does not help either, the roster still binds this page until it is closed.
        }
      }
    },
  }
}
