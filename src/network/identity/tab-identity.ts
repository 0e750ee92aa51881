// Identity of a tab: an Ed25519 key that survives reloads and browser restarts and is never used by two tabs at once.
// Keys are stored in numbered slots of a scope, such as a room; a tab locks one slot while it is open.

import type { PrivateKey } from '@libp2p/interface'
import { browserLocks, type CrossTabLocks } from './cross-tab-lock.ts'
import { generateKeyPair, keyPairFromSeed, newSeed, seedBytes } from './ed25519-key-pair.ts'

const identitySlotsMax = 64
/** How long a reloaded page waits for its predecessor to release the slot. */
const reloadTimeoutMs = 500

/** Persistent storage of key seeds. Each slot needs its own: a key is for one room and one tab. */
export interface SeedStore {
  load(slot: string): Promise<Uint8Array | undefined>
  save(slot: string, seed: Uint8Array): Promise<void>
}

/** Storage of one tab that survives a reload; a duplicated tab gets a copy. */
export type TabStorage = Pick<Storage, 'getItem' | 'setItem'>

export interface TabIdentityOptions {
  readonly scope: string
  readonly seeds: SeedStore
  readonly locks?: CrossTabLocks
  readonly tabStorage?: TabStorage
}

export interface TabIdentity {
  readonly privateKey: PrivateKey
  /** 0 for the browser's first tab in the scope. */
  readonly slot: number
  release(): void
  /** Claims the same identity again after its release. False when another tab uses it now. */
  reclaim(): Promise<boolean>
}

/** Thrown by `joinRoom` when all 64 of this browser's identities for the room are in use. */
export class TabIdentityError extends Error {
  override readonly name = 'TabIdentityError'
}

export async function claimIdentity(options: TabIdentityOptions): Promise<TabIdentity> {
  const { scope, seeds, locks = browserLocks(), tabStorage = sessionTabStorage() } = options
  const storageKey = `tabswarm identity ${scope}`
  const remembered = Number(tabStorage.getItem(storageKey) ?? -1)
  const slots = [...Array(identitySlotsMax).keys()].filter(slot => slot !== remembered)
  if (remembered >= 0 && remembered < identitySlotsMax) slots.unshift(remembered)
  for (const slot of slots) {
    const name = `${scope} ${slot}`
    const lock = (waitMs: number) => locks.acquire(`tabswarm identity ${name}`, waitMs)
    let release = await lock(slot === remembered ? reloadTimeoutMs : 0)
    if (release === null) continue // held by another tab
    tabStorage.setItem(storageKey, `${slot}`)
    const seed = await loadOrCreateSeed(seeds, name).catch(error => {
      release?.()
      throw error
    })
    return {
      privateKey: await keyPairFromSeed(seed),
      slot,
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
export const temporaryIdentity = async (): Promise<TabIdentity> => ({
  privateKey: await generateKeyPair(),
  slot: 0,
  release: () => {},
  reclaim: async () => true,
})

/**
 * Stores seeds in IndexedDB; where the browser denies it, as in some embedded frames, a key lasts as long as the page.
 */
export function browserSeedStore(): SeedStore {
  const opening = openSeedDatabase().catch(memorySeedStore)
  return {
    load: async slot => (await opening).load(slot),
    save: async (slot, seed) => (await opening).save(slot, seed),
  }
}

/** Without the library `idb`: a page needs its identity before anything else, and would load a kilobyte more for it. */
async function openSeedDatabase(): Promise<SeedStore> {
  const opening = indexedDB.open('tabswarm', 1)
  opening.onupgradeneeded = () => void opening.result.createObjectStore('seeds')
  const database = await resultOf(opening)
  const seedsFor = (mode: IDBTransactionMode) => database.transaction('seeds', mode).objectStore('seeds')
  return {
    load: slot => resultOf(seedsFor('readonly').get(slot)),
    save: async (slot, seed) => void (await resultOf(seedsFor('readwrite').put(seed, slot))),
  }
}

const resultOf = <Result>(request: IDBRequest<Result>): Promise<Result> =>
  new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result)
    request.onerror = () => reject(request.error)
  })

export function memorySeedStore(): SeedStore {
  const seeds = new Map<string, Uint8Array>()
  return {
    load: async slot => seeds.get(slot),
    save: async (slot, seed) => void seeds.set(slot, seed),
  }
}

async function loadOrCreateSeed(seeds: SeedStore, slot: string): Promise<Uint8Array> {
  const stored = await seeds.load(slot)
  if (stored instanceof Uint8Array && stored.length === seedBytes) return stored
  const seed = newSeed()
  await seeds.save(slot, seed)
  return seed
}

function sessionTabStorage(): TabStorage {
  try {
    return sessionStorage
  } catch {
    return { getItem: () => null, setItem: () => {} } // a sandboxed frame: a reload gets a new identity
  }
}
