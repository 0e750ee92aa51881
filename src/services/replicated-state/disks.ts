// The disks of one state in one storage. The tabs of a browser share them as a pool, and each locks the best one that is free.
// If disks belonged to tab identities, somebody who closed three tabs and reopened one would rarely get the last voter back.

import type { PeerId } from '../../engine/core/ids.ts'
import { Semaphore } from '../../network/base/async/semaphore.ts'
import { browserLocks, type CrossTabLocks, hasWebLocks } from '../../network/base/identity/cross-tab-lock.ts'
import { randomId } from '../../network/base/identity/random-id.ts'
import { fencedStorage } from '../../storage/fenced-storage.ts'
import { type KeyValueStorage, onlyKey, type StorageEntry, StorageError } from '../../storage/storage.ts'
import { type Branch, hasKnownInLog } from './branch.ts'
import { epochRules, greatest } from './history/epoch-rules.ts'
import type { Reducers } from './machine.ts'
import {
  type BranchSummary,
  changesBetween,
  decodeBranches,
  decodeSummaries,
  recomputeKnown,
  summaryKeys,
  summaryOf,
} from './saved-branches.ts'
import { decodeFirstFormat, firstFormatKey } from './whole-replica.ts'

/** How long a reloaded page waits for its predecessor to release the disk. */
const reloadTimeoutMs = 1000

export interface ReplicaDisk {
  /** What it held when it was opened. */
  readonly loaded: readonly Branch[]
  readonly isPersistent: boolean
  /** Aborts if another tab has taken the disk while this one was blocked. Saves fail from the moment of the takeover. */
  readonly lost: AbortSignal
  /** Saves take effect in the order of the calls. */
  save(branches: readonly Branch[]): Promise<void>
  /** Waits for the saves, and unlocks the disk. */
  close(): Promise<void>
}

interface Disk {
  readonly table: string
  readonly summaries: readonly BranchSummary[]
}

/** Its methods reject if any disk is unreadable, because that disk may hold the only copy of some commands. */
export class DiskPool {
  readonly #storage: KeyValueStorage
  readonly #prefix: string
  readonly #self: PeerId
  readonly #reducers: Reducers
  /** The disks that `openOnce` has returned, with their nodes at that time. */
  readonly #visited = new Set<string>()

  constructor(storage: KeyValueStorage, name: string, self: PeerId, reducers: Reducers) {
    this.#storage = storage
    this.#prefix = `replicas/${name}/`
    this.#self = self
    this.#reducers = reducers
  }

  /** A peer that may not vote leaves other peers' disks alone, or it could lock out a voter. */
  async open(mayVote: boolean): Promise<ReplicaDisk> {
    const isOwn = ({ summaries }: Disk) => summaries.some(({ user }) => user === this.#self)
    const disks = (await this.#list()).filter(disk => mayVote || isOwn(disk))
    disks.sort((left, right) => compareDisks(right, left) || Number(isOwn(right)) - Number(isOwn(left)))
    for (const disk of disks) {
      const opened = await this.#tryOpen(disk.table, isOwn(disk) ? reloadTimeoutMs : 0)
      if (opened !== null) return opened
    }
    // Nobody else knows this name. Waiting for the lock would only risk a timeout on a busy page.
    return (await this.#tryOpen(this.#prefix + randomId(), 0))!
  }

  /** Returns a free disk that holds one of these nodes, if there is one. */
  async openHolding(nodes: readonly PeerId[]): Promise<ReplicaDisk | null> {
    for (const { table, summaries } of await this.#list()) {
      const opened =
        summaries.some(({ node, isFenced }) => !isFenced && nodes.includes(node)) && (await this.#tryOpen(table, 0))
      if (opened) return opened
    }
    return null
  }

  /** Returns a free disk whose branches pass the test, but does not keep returning the same one. */
  async openOnce(isWanted: (summaries: readonly BranchSummary[]) => boolean): Promise<ReplicaDisk | null> {
    for (const { table, summaries } of await this.#list()) {
      const visit = `${table} ${summaries.map(({ node }) => node)}`
      if (this.#visited.has(visit) || !isWanted(summaries)) continue
      const opened = await this.#tryOpen(table, 0)
      if (opened === null) continue
      this.#visited.add(visit)
      return opened
    }
    return null
  }

  async #list(): Promise<Disk[]> {
    const summariesIn = (entries: readonly StorageEntry[]) => {
      const whole = entries.find(({ key }) => key === firstFormatKey)
      return whole ? decodeFirstFormat(whole).map(branch => summaryOf(branch, this.#self)) : decodeSummaries(entries)
    }
    const tables = await this.#storage.tables(this.#prefix)
    return await Promise.all(
      tables.map(async table => ({ table, summaries: summariesIn(await this.#storage.read(table, summaryKeys)) })),
    )
  }

  async #tryOpen(table: string, waitMs: number): Promise<ReplicaDisk | null> {
    const lost = new AbortController()
    const release = await locksOf(this.#storage).acquire(`tabswarm ${table}`, waitMs, () => lost.abort())
    if (release === null) return null
    try {
      const needsFence = isShared(this.#storage) && !hasWebLocks()
      const storage = needsFence ? await fencedStorage(this.#storage, table, () => lost.abort()) : this.#storage
      const entries = await this.#storage.read(table) // Its last user may have saved since we listed it.
      const whole = entries.find(({ key }) => key === firstFormatKey)
      const loaded = whole ? decodeFirstFormat(whole).map(this.#checked) : decodeBranches(entries, this.#reducers)
      // Loading only one of them would let the next save delete the other.
      if (loaded.filter(({ last }) => last === null).length > 1 || (whole && entries.length > 1))
        throw new StorageError('damaged', `${table} holds two replicas.`)
      const saves = new Semaphore(1)
      let saved = whole ? null : loaded
      const write = async (branches: readonly Branch[]) => {
        const changes = changesBetween(saved ?? [], branches, this.#self)
        if (saved === null) changes.push({ delete: onlyKey(firstFormatKey) })
        if (changes.length > 0) await storage.write(table, changes)
        saved = [...branches]
      }
      return {
        loaded,
        isPersistent: this.#storage.isPersistent,
        lost: lost.signal,
        save: branches => saves.run(() => write(branches)),
        close: () => saves.run(async () => release()),
      }
    } catch (error) {
      release()
      throw error
    }
  }

  readonly #checked = (branch: Branch): Branch => {
    if (!hasKnownInLog(branch)) return branch
    const { raft, known } = branch
    return { ...branch, known: recomputeKnown(raft, { ...known, digest: known.machine.digest }, this.#reducers) }
  }
}

function compareDisks(left: Disk, right: Disk): number {
  const compare = (one: BranchSummary, other: BranchSummary) =>
    epochRules.compare(one.history!, other.history!) ||
    epochRules.compareRecency(one.history!, other.history!) ||
    Number(one.isVoter) - Number(other.isVoter)
  const [one, other] = [left, right].map(({ summaries }) =>
    greatest(
      summaries.filter(({ history, isFenced }) => history !== null && !isFenced),
      compare,
    ),
  )
  return one && other ? compare(one, other) : Number(one !== undefined) - Number(other !== undefined)
}

/** Outside a browser, only this process can have the storage open. */
const isShared = (storage: KeyValueStorage): boolean => storage.isPersistent && typeof location !== 'undefined'

const heldLocks = new WeakMap<KeyValueStorage, Set<string>>()

function locksOf(storage: KeyValueStorage): CrossTabLocks {
  if (isShared(storage)) return browserLocks()
  const held = heldLocks.get(storage) ?? new Set()
  heldLocks.set(storage, held)
  return { acquire: async name => (held.has(name) ? null : held.add(name) && (() => void held.delete(name))) }
}
