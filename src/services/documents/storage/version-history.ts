// Versions of a document, stored as complete copies. yjs snapshots would be smaller, but need garbage collection to be off, which
// would send deleted text to every newcomer. A version is restored by an edit that reverts later changes, so concurrent edits stay.

import {
  applyUpdate,
  createSnapshot,
  Doc,
  decodeStateVector,
  decodeUpdate,
  encodeSnapshot,
  encodeStateAsUpdate,
  encodeStateVector,
  UndoManager,
} from 'yjs'
import { digest } from '../../../engine/core/state-digest.ts'
import { authorsMapName, type StoredAuthors } from '../authors.ts'
import type { DocumentVersion, VersionHistory } from '../public-types.ts'
import { encodeWholeDocument } from '../sync/document-encoding.ts'
import { withoutFormatCleanup } from '../sync/format-cleanup.ts'
import type { DocumentUpdates } from '../sync/update-origins.ts'
import { AutomaticVersions, type NewVersion } from './automatic-versions.ts'
import type { DocumentStore, StoredVersion } from './document-store.ts'

/** There can be this many named versions, and as many unnamed ones. */
export const versionsMax = 100
export const versionNameLengthMax = 200
/** Unnamed versions are thinned until the gaps between them are about this share of their age. */
const gapPerAge = 1 / 8
/** How long the versions around a merge, a deletion or a restore are exempt from that. */
const protectedMs = 30 * 24 * 3_600_000

/** Thrown when a version does not exist, its name is too long or the document has too many versions. */
export class VersionError extends Error {
  override readonly name = 'VersionError'
}

export interface StoredVersionHistoryOptions {
  readonly updates: DocumentUpdates
  readonly authors: StoredAuthors
  readonly loaded: Promise<void>
  readonly store: Promise<DocumentStore>
  readonly isAutomatic: boolean
  readonly onChange: () => void
}

export class StoredVersionHistory implements VersionHistory {
  readonly #options: StoredVersionHistoryOptions
  readonly #automatic: AutomaticVersions | null
  #lastChange: Promise<unknown> = Promise.resolve()

  constructor(options: StoredVersionHistoryOptions) {
    this.#options = options
    // If storage fails, the document reports that when it saves the same edits.
    const save = (version: NewVersion) => void this.#add(version).catch(() => {})
    this.#automatic = options.isAutomatic ? new AutomaticVersions(options.updates, save) : null
  }

  async list(): Promise<readonly DocumentVersion[]> {
    await this.#lastChange
    const versions = await (await this.#options.store).listVersions()
    return versions.map((version, index) => describe(version, versions[index - 1]))
  }

  async save(name = ''): Promise<DocumentVersion> {
    await this.#options.loaded
    this.#automatic?.flush()
    return await this.#add(this.#currentState('edit'), name)
  }

  rename(id: number, name: string): Promise<void> {
    return this.#change(async (store, versions) => {
      const version = versions[indexOf(id, versions)]!
      checkName(
        name,
        versions.filter(other => other !== version),
      )
      await store.replaceVersion({ ...version, name })
    })
  }

  async read(id: number): Promise<Doc> {
    return docOf(await this.#load(id))
  }

  async restore(id: number): Promise<DocumentVersion> {
    const version = await this.read(id)
    return await this.#undo(version, null, false)
  }

  async revert(id: number, { keepsInsertions = false } = {}): Promise<DocumentVersion> {
    const versions = await this.list()
    const previous = versions[indexOf(id, versions) - 1]
    return await this.#undo(
      previous === undefined ? docOf() : await this.read(previous.id),
      await this.#load(id),
      keepsInsertions,
    )
  }

  remove(id: number): Promise<void> {
    return this.#change(store => store.removeVersions([id]))
  }

  async close(): Promise<void> {
    this.#automatic?.close()
    await this.#lastChange
  }

  async #load(id: number): Promise<Uint8Array> {
    const update = await (await this.#options.store).loadVersion(id)
    if (update === undefined) throw unknownVersion(id)
    return update
  }

  /** Undoes what `later` adds to `base`. By default, that is everything up to now. */
  async #undo(base: Doc, later: Uint8Array | null, keepsInsertions: boolean): Promise<DocumentVersion> {
    const { updates, authors, loaded } = this.#options
    const { doc } = updates
    await loaded
    this.#automatic?.flush()
    const replaced = this.#currentState('edit')
    await this.#add(replaced) // Edits that arrive meanwhile are not part of it, so they are not undone.
    // Applying the changes to the base and undoing them there yields the update that reverts them.
    const undoManager = new UndoManager(base, {
      trackedOrigins: new Set(['later']),
      deleteFilter: ({ parent }) => !keepsInsertions && parent !== base.share.get(authorsMapName),
    })
    applyUpdate(base, later ?? replaced.encode(), 'later')
    applyUpdate(base, replaced.encode())
    const names = new Map(base.getMap(authorsMapName))
    undoManager.undo()
    // People keep their current names.
    for (const [key, value] of names)
      if (base.getMap(authorsMapName).get(key) !== value) base.getMap(authorsMapName).set(key, value)
    const edit = () => {
      applyUpdate(doc, encodeStateAsUpdate(base, encodeStateVector(doc)), this) // Another tab's version can add edits too.
      if (base.store.clients.has(base.clientID)) authors.credit(base.clientID)
    }
    if (this.#automatic === null) edit()
    else this.#automatic.ignore(edit)
    return await this.#add(this.#currentState('restore'))
  }

  #currentState(kind: NewVersion['kind']): NewVersion {
    const update = encodeWholeDocument(this.#options.updates.doc)
    return { kind, editedMs: Date.now(), encode: () => update }
  }

  #add({ kind, editedMs, encode }: NewVersion, name = ''): Promise<DocumentVersion> {
    return this.#change(async (store, versions) => {
      checkName(name, versions)
      const update = encode()
      const summary = summaryOf(update, versions.at(-1))
      const index = versions.findLastIndex(version => version.digest === summary.digest)
      const same = versions[index]
      if (same !== undefined && (name === '' || same.name === '')) {
        if (name !== '') await store.replaceVersion({ ...same, name })
        return describe({ ...same, name: name || same.name }, versions[index - 1])
      }
      const savedMs = Math.max(editedMs ?? store.loadedEditMs ?? Date.now(), versions.at(-1)?.savedMs ?? 0)
      const added = await store.addVersion({ name, kind, savedMs, ...summary }, update)
      const dropped = versionsToDrop([...versions, added], Date.now())
      if (dropped.length > 0) await store.removeVersions(dropped.map(({ id }) => id))
      return describe(added, versions.at(-1))
    })
  }

  /** Runs one change at a time, in the order of the calls. */
  #change<Result>(change: (store: DocumentStore, versions: StoredVersion[]) => Promise<Result>): Promise<Result> {
    const result = this.#lastChange.then(async () => {
      const store = await this.#options.store
      return await change(store, await store.listVersions())
    })
    this.#lastChange = result.then(this.#options.onChange, () => {})
    return result
  }
}

/** Never drops a named version or the latest state. */
export function versionsToDrop(versions: readonly StoredVersion[], nowMs: number): StoredVersion[] {
  // Two tabs can save the same state at the same time.
  const isFirst = ({ digest }: StoredVersion, index: number) =>
    digest === '' || versions.findIndex(other => other.digest === digest) === index
  const kept = versions.filter((version, index) => version.name !== '' || isFirst(version, index))
  for (;;) {
    const worths = kept.map((_, index) => worthOf(kept, index, nowMs))
    const least = Math.min(...worths)
    const isWithinLimit = kept.filter(({ name }) => name === '').length <= versionsMax
    if (least >= 1 && isWithinLimit) return versions.filter(version => !kept.includes(version))
    kept.splice(worths.indexOf(least), 1)
  }
}

/** The gap that removing a version would leave, relative to the gap that is acceptable at its age. */
function worthOf(versions: readonly StoredVersion[], index: number, nowMs: number): number {
  const [previous, version, next] = [versions[index - 1], versions[index]!, versions[index + 1]]
  if (version.name !== '' || previous === undefined || next === undefined) return Number.POSITIVE_INFINITY
  const ageMs = Math.max(1, nowMs - version.savedMs)
  const isProtected = ageMs < protectedMs && (version.kind !== 'edit' || next.kind !== 'edit')
  return (next.savedMs - previous.savedMs) / (gapPerAge * ageMs) + Number(isProtected)
}

function checkName(name: string, others: readonly StoredVersion[]): void {
  if (name.length > versionNameLengthMax)
    throw new VersionError(`name: expected at most ${versionNameLengthMax} characters, got ${name.length}`)
  if (name !== '' && others.filter(other => other.name !== '').length >= versionsMax)
    throw new VersionError(`versions: expected at most ${versionsMax} with a name`)
}

function indexOf(id: number, versions: readonly { readonly id: number }[]): number {
  const index = versions.findIndex(version => version.id === id)
  if (index < 0) throw unknownVersion(id)
  return index
}

const unknownVersion = (id: number) => new VersionError(`id: expected the id of a stored version, got ${id}`)

/** Identifies an encoded state without building a document from it, which would take ten times as long. */
export function summaryOf(update: Uint8Array, previous?: StoredVersion) {
  const { structs, ds } = decodeUpdate(update)
  const clocks = new Map(structs.map(({ id, length }) => [id.client, id.clock + length]))
  const deletedBelow = (limits: ReadonlyMap<number, number>) =>
    [...ds.clients]
      .flatMap(([client, ranges]) => ranges.map(({ clock, len }) => Math.min(len, (limits.get(client) ?? 0) - clock)))
      .reduce((sum, length) => sum + Math.max(0, length), 0)
  return {
    digest: digest(encodeSnapshot(createSnapshot(ds, clocks))),
    stateVector: encodeStateVector(clocks),
    deletedTotal: deletedBelow(clocks),
    deletedLength: Math.max(0, deletedBelow(clocksOf(previous)) - (previous?.deletedTotal ?? 0)),
  }
}

const clocksOf = (version?: StoredVersion): ReadonlyMap<number, number> =>
  version?.stateVector.length ? decodeStateVector(version.stateVector) : new Map()

function describe(version: StoredVersion, previous?: StoredVersion): DocumentVersion {
  const { id, name, kind, savedMs, deletedLength } = version
  const before = clocksOf(previous)
  const clients = [...clocksOf(version)].filter(([client, clock]) => clock > (before.get(client) ?? 0))
  return { id, name, kind, savedMs, deletedLength, clients: clients.map(([client]) => client) }
}

function docOf(update?: Uint8Array): Doc {
  const doc = withoutFormatCleanup(new Doc())
  if (update !== undefined) applyUpdate(doc, update)
  return doc
}
