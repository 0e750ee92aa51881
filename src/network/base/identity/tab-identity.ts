// Identity of a tab: an Ed25519 key that survives reloads and browser restarts and is never used by two tabs at once.
// Keys are stored in numbered slots of a scope, such as a room; a tab locks one slot while it is open.

import type { PrivateKey } from '@libp2p/interface'
import { bytesOf } from '../../../engine/core/schema.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { type KeyValueStorage, StorageError } from '../../../storage/storage.ts'
import { browserLocks, type CrossTabLocks } from './cross-tab-lock.ts'
import { keyPairFromSeed, newSeed, seedBytes } from './ed25519-key-pair.ts'

const identitySlotsMax = 64
/** How long a reloaded page waits for its predecessor to release the slot. */
const reloadTimeoutMs = 500

/** @public */
export const seedFormat = new SavedFormat('identity', 1, bytesOf(seedBytes))

/** Storage of one tab that survives a reload; a duplicated tab gets a copy. */
export type TabStorage = Pick<Storage, 'getItem' | 'setItem'>

export interface TabIdentityOptions {
  readonly scope: string
  readonly storage: KeyValueStorage
  readonly locks?: CrossTabLocks
  readonly tabStorage?: TabStorage
}

export interface TabIdentity {
  readonly privateKey: PrivateKey
  /** 0 for the browser's first tab in the scope. */
  readonly slot: number
  /** Aborts if another tab has taken the identity while this one was blocked. */
  readonly lost: AbortSignal
  release(): void
  /** Claims the same identity again after its release. False when another tab uses it now. */
  reclaim(): Promise<boolean>
}

/** Thrown by `joinRoom` when all 64 of this browser's identities for the room are in use. */
export class TabIdentityError extends Error {
  override readonly name = 'TabIdentityError'
}

export async function claimIdentity(options: TabIdentityOptions): Promise<TabIdentity> {
  const { scope, storage, locks = browserLocks(), tabStorage = sessionTabStorage() } = options
  const storageKey = `tabswarm identity ${scope}`
  const remembered = Number(tabStorage.getItem(storageKey) ?? -1)
  const slots = [...Array(identitySlotsMax).keys()].filter(slot => slot !== remembered)
  if (remembered >= 0 && remembered < identitySlotsMax) slots.unshift(remembered)
  for (const slot of slots) {
    const name = `${scope} ${slot}`
    const lost = new AbortController()
    const lock = (waitMs: number) => locks.acquire(`tabswarm identity ${name}`, waitMs, () => lost.abort())
    let release = await lock(slot === remembered ? reloadTimeoutMs : 0)
    if (release === null) continue // held by another tab
    try {
      tabStorage.setItem(storageKey, `${slot}`)
    } catch {} // The storage is full, so a reload takes the first free slot.
    const seed = await loadOrCreateSeed(storage, name, { isRelaxed: true }).catch(error => {
      release?.()
      throw error
    })
    return {
      privateKey: await keyPairFromSeed(seed),
      slot,
      lost: lost.signal,
      release: () => release?.(),
      async reclaim() {
        release = await lock(reloadTimeoutMs)
        return release !== null
      },
    }
  }
  throw new TabIdentityError(`all ${identitySlotsMax} identities of ${scope} are in use by other tabs`)
}

/** Identity that is not stored and ends with the page. */
export const temporaryIdentity = async (seed = newSeed()): Promise<TabIdentity> => ({
  privateKey: await keyPairFromSeed(seed),
  slot: 0,
  lost: new AbortController().signal,
  release: () => {},
  reclaim: async () => true,
})

/** With `isRelaxed`, a new seed need not reach the disk: a full one must not keep a tab out of a room, and a slow one must not delay it. */
export async function loadOrCreateSeed(
  storage: KeyValueStorage,
  slot: string,
  { isRelaxed = false } = {},
): Promise<Uint8Array> {
  const stored = await seedFormat.load(storage, 'identities', slot)
  if (stored?.length === seedBytes) return stored
  if (stored !== undefined) throw new StorageError('damaged', 'The saved identity is damaged (its key is too short).')
  const seed = newSeed()
  await storage.write('identities', [seedFormat.entry(slot, seed)], { isRelaxed }).catch(error => {
    const isFull = error instanceof StorageError && error.code === 'full'
    if (!isRelaxed || !isFull) throw error
  })
  return seed
}

function sessionTabStorage(): TabStorage {
  try {
    return sessionStorage
  } catch {
    return { getItem: () => null, setItem: () => {} } // a sandboxed frame: a reload gets a new identity
  }
}
