// The five kinds of IndexedDB database that earlier releases used. We remove their records but never delete a database: the
// request would wait for an old tab to close, and then destroy whatever that tab had saved in the meantime.

import { utf8Encode } from '../../engine/core/bytes.ts'
import { groupBy } from '../../engine/core/group-by.ts'
import { numberKey } from '../storage.ts'
import {
  digestOf,
  firstVersion,
  identitiesCopy,
  replicaCopy,
  unchanged,
  updatesCopy,
  versionCopy,
} from './first-formats.ts'
import type { Copy, Original } from './move.ts'
import { type Failure, withOldDatabase } from './pending.ts'

interface OldRecord {
  readonly store: string
  readonly key: any
  readonly value: any
}

/** The records that belong to one table move together. */
interface Layout {
  tableOf(record: OldRecord, area: string): string
  copies(records: readonly OldRecord[], table: string): Copy[]
}

/** Turns a scope such as `ROOM PEER` into a path. */
const pathOf = (scope: string): string => scope.replaceAll(' ', '/')

const layouts: { readonly [area: string]: Layout } = {
  identities: {
    tableOf: () => 'identities',
    copies: records => [identitiesCopy(records.map(({ key, value }) => [key, value]))],
  },
  documents: {
    tableOf: (_, area) => area,
    copies(records, table) {
      const inStore = (name: string) => records.filter(({ store }) => store === name)
      const contents = new Map(inStore('versionUpdates').map(({ key, value }) => [key, value]))
      const updates = inStore('updates').map(({ value }) => value)
      return [
        updatesCopy(table, updates),
        ...inStore('versions').map(({ key, value }) => versionCopy(table, { ...value, id: key }, contents.get(key))),
      ]
    },
  },
  clusters: {
    tableOf: ({ key: [scope, name] }) => `clusters/${pathOf(scope)}/${name}`,
    copies: (records, table) => [{ table, entries: records.map(clusterEntry) }],
  },
  files: {
    tableOf: ({ key: [owner, root, size] }) => `files/${pathOf(owner)}/${size}-${root}`,
    copies: (records, table) => [{ table, entries: records.flatMap(fileEntries) }],
  },
  replicas: {
    tableOf: ({ key }) => `replicas/${pathOf(key)}`,
    copies: (records, table) => records.map(({ value }) => replicaCopy(table, value.bytes)),
  },
}

function clusterEntry({ store, key: [, , id, disk], value }: OldRecord): Copy['entries'][number] {
  if (store === 'disks') return { key: `${JSON.stringify(id)} ${disk}`, value: value && unchanged(value) }
  const header = firstVersion(to => {
    to.text(value.id)
    to.varUint(['cluster', 'lab', 'class', 'vote'].indexOf(value.kind ?? 'cluster'))
    to.varUint(value.createdMs)
  })
  return { key: 'header', value: header }
}

function fileEntries({ store, key: [, , , number], value }: OldRecord): Copy['entries'] {
  if (store === 'pieces') {
    const piece = firstVersion(to => {
      to.text(value.content)
      to.varUint(value.proof.length)
      for (const hash of value.proof) to.bytes(hash)
    })
    return [
      { key: `piece ${numberKey(number)}`, value: piece },
      { key: `bytes ${numberKey(number)}`, value: value.bytes },
    ]
  }
  const { root, size, name, mimeType, readers } = value.file
  const description = firstVersion(to => {
    to.text(root)
    to.varUint(size)
    to.text(name)
    to.text(mimeType)
    to.byte(readers === null ? 0 : 1)
    if (readers !== null) to.varUint(readers.length)
    for (const reader of readers ?? []) to.text(reader)
    to.varUint(value.savedMs)
  })
  return [{ key: 'file', value: description }]
}

/** The Blob of a piece never changes, so its contents are left out. */
export const fingerprintOf = (data: unknown): string =>
  digestOf(utf8Encode(JSON.stringify([data], (_, value) => (value instanceof Uint8Array ? digestOf(value) : value))))

export async function moveDatabase(
  name: string,
  area: string,
  move: (originals: readonly Original[]) => Promise<Failure[]>,
): Promise<Failure[]> {
  const records = await readRecords(name)
  if (area !== 'replicas') return await move(originalsOf(name, area, records))
  // A copy of a disk that an old tab is still using would be a second voter under the same name.
  const moveDisk = async ({ key }: OldRecord) =>
    await onceUnlocked(`tabswarm replica ${key}`, async () =>
      move(originalsOf(name, area, await readRecords(name, key))),
    )
  return (await Promise.all(records.map(moveDisk))).flat()
}

function originalsOf(name: string, area: string, records: readonly OldRecord[]): Original[] {
  const { tableOf, copies } = layouts[area.split('/')[0]!]!
  return [...groupBy(records, record => tableOf(record, area))].map(([table, group]) => ({
    name: `The database "${name}"`,
    prefix: table,
    copies: () => copies(group, table),
    remove: () => removeUnchanged(name, group),
  }))
}

async function readRecords(name: string, onlyKey?: string): Promise<OldRecord[]> {
  const records = await withOldDatabase(name, async database => {
    const stores = [...database.objectStoreNames]
    const transaction = database.transaction(stores)
    const readStore = async (store: string) => {
      const opened = transaction.objectStore(store)
      const [keys, values] = await Promise.all([opened.getAllKeys(onlyKey), opened.getAll(onlyKey)])
      return keys.map((key, index) => ({ store, key, value: values[index] }))
    }
    return (await Promise.all([Promise.all(stores.map(readStore)), transaction.done]))[0].flat()
  })
  return records ?? []
}

async function removeUnchanged(name: string, records: readonly OldRecord[]): Promise<void> {
  await withOldDatabase(name, async database => {
    const transaction = database.transaction([...database.objectStoreNames], 'readwrite', { durability: 'strict' })
    const remove = async ({ store, key, value }: OldRecord) => {
      const opened = transaction.objectStore(store)
      if (fingerprintOf(await opened.get(key)) === fingerprintOf(value)) await opened.delete(key)
    }
    await Promise.all([...records.map(remove), transaction.done])
  })
}

/** How long a tab that is reloading may take to release its lock, or a busy one to say that it holds it. */
const lockWaitMs = 1000

/**
 * Respects the cross-tab locks of earlier releases: Web Locks or, without them, claims on a BroadcastChannel. If a tab holds the
 * lock, this resolves without waiting for it, and the move happens in the background once that tab has closed.
 */
async function onceUnlocked(name: string, move: () => Promise<Failure[]>): Promise<Failure[]> {
  const moveLater = (moving: Promise<Failure[]>): Failure[] => {
    moving.then(failures => failures.map(({ error }) => console.warn(error.message)), console.warn)
    return []
  }
  const locks = globalThis.navigator?.locks
  if (locks === undefined) {
    const untilFree = async () => {
      while (await isClaimed(name)) await new Promise(resolve => setTimeout(resolve, lockWaitMs))
    }
    return (await isClaimed(name)) ? moveLater(untilFree().then(move)) : await move()
  }
  const signal = AbortSignal.timeout(lockWaitMs)
  return await locks
    .request(name, { signal }, move)
    .catch(error => (error === signal.reason ? moveLater(locks.request(name, move)) : Promise.reject(error)))
}

async function isClaimed(name: string): Promise<boolean> {
  const channel = new BroadcastChannel('tabswarm claims')
  const isHeld = await new Promise<boolean>(resolve => {
    channel.onmessage = ({ data }) => data?.type === 'held' && data.name === name && resolve(true)
    channel.postMessage({ type: 'want', name, token: '~' })
    setTimeout(resolve, lockWaitMs, false)
  })
  channel.close()
  return isHeld
}
