// A small table that a page reads and changes synchronously, for work that someone types. It is saved in the background, and
// follows the changes of other tabs.

import { compareBytes, fromHex, toHex } from '../engine/core/bytes.ts'
import { type Schema, text } from '../engine/core/schema.ts'
import { digest } from '../engine/core/state-digest.ts'
import { toError } from '../engine/core/to-error.ts'
import type { SavedFormat } from './format.ts'
import { browserStorage } from './indexeddb.ts'
import {
  type KeyValueStorage,
  onlyKey,
  replacedKey,
  replacedKeys,
  type StorageChange,
  StorageError,
} from './storage.ts'

const replacedValuesMax = 10

export class SavedValues<Value> {
  /** Never rejects. Check `loadError` afterward. */
  readonly loaded: Promise<void>
  /** Some saved values could not be read. They are never overwritten. */
  loadError: StorageError | null = null
  /** Some changes exist only in this page. They are tried again with the next change. */
  saveError: StorageError | null = null
  readonly #table: string
  readonly #format: SavedFormat<Value>
  readonly #openStorage: () => Promise<KeyValueStorage>
  readonly #listeners = new Set<() => void>()
  readonly #otherTabs: BroadcastChannel | null
  /** What storage held when this page last read or wrote it. */
  #stored = new Map<string, Uint8Array>()
  /** Null is a deletion. */
  readonly #unsaved = new Map<string, Uint8Array | null>()
  /** The digests of the values that an earlier page's unsaved changes were based on. */
  readonly #journalBases = new Map<string, string>()
  #queue: Promise<void> = Promise.resolve()
  #isClosing = false

  constructor(table: string, format: SavedFormat<Value>, openStorage = browserStorage) {
    this.#table = table
    this.#format = format
    this.#openStorage = openStorage
    this.#otherTabs = typeof window === 'undefined' ? null : new BroadcastChannel(`tabswarm saved ${table}`)
    this.#otherTabs?.addEventListener('message', () => void this.refresh())
    globalThis.addEventListener?.('pageshow', ({ persisted }) => {
      this.#isClosing = false
      if (persisted) void this.refresh()
    })
    globalThis.addEventListener?.('pagehide', () => {
      this.#isClosing = true
      this.#writeJournal()
    })
    globalThis.addEventListener?.('visibilitychange', () => this.#writeJournal()) // A phone may discard a hidden page silently.
    this.#readJournal()
    void this.refresh()
    this.loaded = this.flush().then(() => {})
  }

  /** Undefined if the value is absent, or if it is unreadable and `loadError` is set. */
  get(key: string): Value | undefined {
    const bytes = this.#unsaved.has(key) ? this.#unsaved.get(key) : this.#stored.get(key)
    return bytes && this.#errorIn(bytes) === null ? this.#format.decode(bytes) : undefined
  }

  /** The current values, without the replaced ones. */
  entries(): [key: string, value: Value][] {
    return this.#all().filter(([key]) => !key.startsWith('replaced '))
  }

  /** The most recent comes first. */
  replacedValues(key: string): { readonly value: Value; readonly replacedAtMs: number }[] {
    const { from } = replacedKeys(key)
    return this.#all()
      .filter(([other]) => other.startsWith(from))
      .map(([other, value]) => ({ value, replacedAtMs: Number(other.slice(from.length)) }))
      .sort((left, right) => right.replacedAtMs - left.replacedAtMs)
  }

  set(key: string, value: Value): void {
    this.#change(key, this.#format.encode(value))
  }

  /** Also deletes the values that it has replaced. */
  delete(key: string): void {
    for (const { replacedAtMs } of this.replacedValues(key)) this.#change(replacedKey(key, replacedAtMs), null)
    this.#change(key, null)
  }

  /** Adds to the key's replaced values. Later changes are not saved without it. */
  keepReplaced(key: string, value: Value, isSame: (other: Value) => boolean): void {
    const earlier = this.replacedValues(key)
    const kept = earlier.filter(other => !isSame(other.value)).slice(0, replacedValuesMax - 1)
    for (const other of earlier) if (!kept.includes(other)) this.#change(replacedKey(key, other.replacedAtMs), null)
    this.set(replacedKey(key, Math.max(Date.now(), (earlier[0]?.replacedAtMs ?? 0) + 1)), value)
  }

  /** Calls the listener after each load and save. Without a listener, errors are logged to the console. */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Resolves to whether all changes so far are saved. */
  async flush(): Promise<boolean> {
    await this.#inTurn('saveError', () => this.#save())
    return this.saveError === null
  }

  refresh(): Promise<void> {
    return this.#inTurn('loadError', async () => {
      const stored = await this.#read(await this.#openStorage())
      // For a key with an unsaved change, `#save` must still notice that another tab has changed it too.
      for (const key of this.#unsaved.keys())
        if (this.#journalBases.get(key) !== digest(stored.get(key) ?? null))
          setOrDelete(stored, key, this.#stored.get(key))
      this.#journalBases.clear()
      this.#stored = stored
      for (const bytes of stored.values()) this.#format.decode(bytes)
    })
  }

  #change(key: string, bytes: Uint8Array | null): void {
    this.#unsaved.set(key, bytes)
    if (this.#isClosing) this.#writeJournal()
    void this.flush()
  }

  async #save(): Promise<void> {
    if (this.#unsaved.size === 0) return
    const storage = await this.#openStorage()
    const latest = await this.#read(storage)
    const batch = [...this.#unsaved].filter(([key]) => this.#errorIn(latest.get(key)) === null)
    const changes = batch.flatMap(([key, value]): StorageChange[] => {
      if (value === null) return [{ delete: onlyKey(key) }]
      const current = latest.get(key)
      // A frozen tab can miss another tab's change, and is now about to overwrite it.
      const isMissed = current !== undefined && !areEqual(current, this.#stored.get(key)) && !areEqual(current, value)
      return [...(isMissed ? [{ key: replacedKey(key, Date.now()), value: current }] : []), { key, value }]
    })
    await storage.write(this.#table, changes)
    for (const change of changes) if ('key' in change) this.#stored.set(change.key, change.value as Uint8Array)
    for (const [key, value] of batch) {
      if (value === null) this.#stored.delete(key)
      if (this.#unsaved.get(key) !== value) continue
      this.#unsaved.delete(key)
      journal(area => area.removeItem(this.#journalKey(key)))
    }
    this.#otherTabs?.postMessage(null)
    for (const key of this.#unsaved.keys()) if (latest.has(key)) this.#format.decode(latest.get(key)!)
  }

  async #read(storage: KeyValueStorage): Promise<Map<string, Uint8Array>> {
    return new Map((await storage.read(this.#table)).map(({ key, value }) => [key, value as Uint8Array]))
  }

  #all(): [string, Value][] {
    return [...new Set([...this.#stored.keys(), ...this.#unsaved.keys()])].flatMap((key): [string, Value][] => {
      const value = this.get(key)
      return value === undefined ? [] : [[key, value]]
    })
  }

  #errorIn(bytes: Uint8Array | undefined): unknown {
    try {
      if (bytes !== undefined) this.#format.decode(bytes)
      return null
    } catch (error) {
      return error
    }
  }

  #inTurn(outcome: 'loadError' | 'saveError', operation: () => Promise<void>): Promise<void> {
    this.#queue = this.#queue.then(async () => {
      this[outcome] = await operation().then(
        () => null,
        cause =>
          cause instanceof StorageError ? cause : new StorageError('failed', toError(cause).message, { cause }),
      )
      const error = this[outcome]
      if (isUnreadable(error) && this.#listeners.size === 0) console.warn(error!.message)
      for (const listener of this.#listeners) queueMicrotask(listener)
    })
    return this.#queue
  }

  #journalKey(key: string): string {
    return `tabswarm unsaved ${this.#table} ${key}`
  }

  /** A closing page cannot wait for IndexedDB, but localStorage is synchronous. The next page finishes the save. */
  #writeJournal(): void {
    for (const [key, bytes] of this.#unsaved) {
      const base = this.#journalBases.get(key) ?? digest(this.#stored.get(key) ?? null)
      journal(area => area.setItem(this.#journalKey(key), `${bytes ? toHex(bytes) : ''} ${base}`))
    }
  }

  #readJournal(): void {
    const prefix = this.#journalKey('')
    journal(area => {
      for (const key of Array.from({ length: area.length }, (_, index) => area.key(index)!)) {
        const [hex, base = ''] = (key.startsWith(prefix) ? area.getItem(key)?.split(' ') : null) ?? []
        if (hex === undefined) continue
        this.#unsaved.set(key.slice(prefix.length), hex === '' ? null : fromHex(hex))
        this.#journalBases.set(key.slice(prefix.length), base)
      }
    })
  }
}

function journal(use: (area: Storage) => void): void {
  try {
    use(localStorage)
  } catch {} // It is blocked or full, which leaves us with IndexedDB alone.
}

const areEqual = (left: Uint8Array, right: Uint8Array | undefined): boolean =>
  right !== undefined && compareBytes(left, right) === 0

function setOrDelete<Value>(map: Map<string, Value>, key: string, value: Value | undefined): void {
  if (value === undefined) map.delete(key)
  else map.set(key, value)
}

/** Saves a value as JSON, which preserves any string. The binary encoding cannot hold half of a surrogate pair. */
export const asJson = <Value>(schema: Omit<Schema<Value>, 'read' | 'write'>): Schema<Value> => ({
  ...schema,
  write: (value, to) => to.text(JSON.stringify(value)),
  read(from) {
    const json = from.text(Number.POSITIVE_INFINITY)
    try {
      return schema.check(JSON.parse(json), 'value')
    } catch (error) {
      return from.fail((error as Error).message)
    }
  },
})

/** Any string. Work that failed validation would be lost. */
export const anyText: Schema<string> = {
  ...text,
  check: (value, path) => (typeof value === 'string' ? value : text.check(value, path)),
}

/** Whether there may be saved work that is not shown. A page without storage has none. */
export const isUnreadable = (loadError: StorageError | null): boolean =>
  loadError !== null && loadError.code !== 'missing'
