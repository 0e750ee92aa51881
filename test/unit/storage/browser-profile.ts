// Copies a site's IndexedDB and localStorage to and from JSON. Playwright runs both functions in a page, so they must not refer to
// anything outside their own bodies.

/** In keys and values, a `Uint8Array` is written as `{ $bytes: HEX }`, and a `Blob` as `{ $blob: TEXT }`. */
export interface BrowserProfile {
  readonly localStorage: Readonly<Record<string, string>>
  readonly databases: readonly {
    readonly name: string
    readonly version: number
    readonly stores: readonly {
      readonly name: string
      readonly keyPath: string | string[] | null
      readonly autoIncrement: boolean
      /** Pairs of a key and a value. */
      readonly records: readonly (readonly unknown[])[]
    }[]
  }[]
}

export async function exportProfile(): Promise<BrowserProfile> {
  const resultOf = <Result>(request: IDBRequest<Result>) =>
    new Promise<Result>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result)
      request.onerror = () => reject(request.error)
    })
  function encode(_: string, value: unknown): unknown {
    if (value instanceof Blob) throw new Error('Exporting a Blob is not supported.')
    if (!(value instanceof Uint8Array)) return value
    return { $bytes: Array.from(value, byte => byte.toString(16).padStart(2, '0')).join('') }
  }
  async function exportStore(store: IDBObjectStore) {
    const [keys, values] = await Promise.all([resultOf(store.getAllKeys()), resultOf(store.getAll())])
    const { name, keyPath, autoIncrement } = store
    return { name, keyPath, autoIncrement, records: keys.map((key, index) => [key, values[index]]) }
  }
  const databases = []
  for (const { name = '', version } of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name))
    const stores = [...database.objectStoreNames].map(store => database.transaction(store).objectStore(store))
    databases.push({ name, version, stores: await Promise.all(stores.map(exportStore)) })
    database.close()
  }
  return JSON.parse(JSON.stringify({ localStorage: { ...localStorage }, databases }, encode))
}

/** The site must have no data yet. */
export async function restoreProfile(profile: BrowserProfile): Promise<void> {
  function decode(_: string, value: any): unknown {
    if (value?.$blob !== undefined) return new Blob([value.$blob])
    if (value?.$bytes === undefined) return value
    return Uint8Array.from(value.$bytes.match(/../g) ?? [], (byte: string) => Number.parseInt(byte, 16))
  }
  for (const [key, value] of Object.entries(profile.localStorage)) localStorage.setItem(key, value)
  for (const { name, version, stores } of profile.databases) {
    const opening = indexedDB.open(name, version)
    opening.onupgradeneeded = () => {
      for (const { name, keyPath, autoIncrement, records } of stores) {
        const store = opening.result.createObjectStore(name, { keyPath, autoIncrement })
        for (const [key, value] of JSON.parse(JSON.stringify(records), decode))
          store.put(value, keyPath === null ? key : undefined)
      }
    }
    await new Promise((resolve, reject) => {
      opening.onsuccess = resolve
      opening.onerror = () => reject(opening.error)
    })
    opening.result.close()
  }
}
