// Saves a page's current and previous vote, so that after a reload it is the same voter and replica with the same accepted
// state. Both votes share one storage entry, because a browser keeps only a few for all of its tabs.

import type { Durable } from '../../engine/core/protocol.ts'
import { type Infer, nullable, record } from '../../engine/core/schema.ts'
import { type Pbft, schema } from '../../protocols/pbft/schemas.ts'
import { SavedFormat } from '../../storage/format.ts'
import { type StorageEntry, StorageError } from '../../storage/storage.ts'
import { diskFormatOf, type LoadedDisks, type SavedDisks } from '../cluster/saved-disks.ts'
import { electionIdOf, ownVoter, type SignedElection, signedElection } from './election.ts'
import { type AcceptedState, acceptedState } from './result-certificate.ts'

/** Yesterday's vote is not resumed. Age is measured by this page's clock, because a chair can claim any start time. */
const lifetimeMs = 12 * 3_600_000
/** Shared by all votes. Each has its own disks, so a late write for one vote cannot change another. */
const epochId = 'votes'

const votePart = record({ signed: signedElection, own: nullable(ownVoter) })
/** @public */
export const votesFormat = new SavedFormat(
  'vote',
  1,
  record({ current: nullable(votePart), previous: nullable(votePart) }),
)
/** @public */
export const acceptedFormat = new SavedFormat('vote result', 1, acceptedState)
const replicaFormat = diskFormatOf(schema)

/** `own` is null if the page only watches, or no longer needs its key. */
export interface StoredVote extends Infer<typeof votePart> {
  readonly accepted?: AcceptedState | null | undefined
}

export interface LoadedVote extends StoredVote {
  /** A replica whose disk is unreadable must not start again: it could contradict what it has signed. */
  readonly replica?: Durable<Pbft> | 'unreadable' | undefined
}

export class SavedVote {
  readonly #disks: SavedDisks
  readonly #onError: (error: unknown) => void
  /** Something could not be read, so it has to be archived before the next vote replaces it. */
  #needsArchive = false
  /** The entries to write once the previous write has finished. */
  #queued: StorageEntry[] | null = null
  /** Disk writes wait for this, because it would erase them. */
  #latestWrite = Promise.resolve()

  constructor(disks: SavedDisks, onError: (error: unknown) => void) {
    this.#disks = disks
    this.#onError = onError
  }

  /** Replaces all that was saved. Writes are coalesced: a member can begin votes faster than the store saves them. */
  async save(current: StoredVote | null, previous: Omit<StoredVote, 'own'> | null): Promise<void> {
    const parts = {
      current: current && { signed: current.signed, own: current.own },
      previous: previous && { signed: previous.signed, own: null },
    }
    const entries = [votesFormat.entry('votes', parts)]
    for (const vote of [current, previous])
      if (vote?.accepted) entries.push(acceptedFormat.entry(diskOf(vote.signed, 'accepted'), vote.accepted))
    if (this.#queued === null) this.#latestWrite = this.#writeQueuedAfter(this.#latestWrite)
    this.#queued = entries
    await this.#latestWrite
  }

  async saveReplica(signed: SignedElection, state: Durable<Pbft>): Promise<void> {
    const disk = replicaFormat.encode(state)
    await this.#latestWrite
    await this.#disks.save(epochId, diskOf(signed, 'replica'), disk)
  }

  async saveAccepted(signed: SignedElection, accepted: AcceptedState): Promise<void> {
    await this.#latestWrite
    await this.#disks.save(epochId, diskOf(signed, 'accepted'), acceptedFormat.encode(accepted))
  }

  /** Reports what it cannot read, and never rejects. */
  async load(): Promise<{ readonly current: LoadedVote | null; readonly previous: LoadedVote | null } | null> {
    const stored = await this.#disks.load().catch(error => void this.#reportUnreadable(error))
    if (stored?.runId !== epochId || Date.now() - stored.createdMs > lifetimeMs) return null
    const parts = this.#read(stored, votesFormat, 'votes')
    if (typeof parts !== 'object') return null
    const loadVote = (vote: StoredVote | null) => vote && this.#withDisks(vote, stored)
    return { current: loadVote(parts.current), previous: loadVote(parts.previous) }
  }

  /** Returns null if the accepted state is unreadable, because the page could otherwise accept a conflicting one. */
  #withDisks(vote: StoredVote, stored: LoadedDisks): LoadedVote | null {
    const replica = this.#read(stored, replicaFormat, diskOf(vote.signed, 'replica'))
    const accepted = this.#read(stored, acceptedFormat, diskOf(vote.signed, 'accepted'))
    return accepted === 'unreadable' ? null : { ...vote, replica, accepted }
  }

  #read<Value>({ values }: LoadedDisks, format: SavedFormat<Value>, key: string): Value | 'unreadable' | undefined {
    try {
      return values.has(key) ? format.decode(values.get(key)!) : undefined
    } catch (error) {
      if (!(error instanceof StorageError)) throw error
      this.#reportUnreadable(error)
      return 'unreadable'
    }
  }

  #reportUnreadable(error: unknown): void {
    this.#needsArchive = true
    this.#onError(error)
  }

  async #writeQueuedAfter(earlierWrite: Promise<void>): Promise<void> {
    await earlierWrite.catch(() => {}) // reported to its own callers
    const queued = this.#queued!
    this.#queued = null
    if (this.#needsArchive) await this.#disks.archive()
    this.#needsArchive = false
    await this.#disks.reset(epochId, queued)
  }
}

const diskOf = ({ election }: SignedElection, content: 'replica' | 'accepted'): string =>
  `${content} ${electionIdOf(election).slice(0, 32)}`
