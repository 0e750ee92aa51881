// Saves a page's current and previous vote, so that after a reload it is the same voter and replica with the same accepted
// state. Both votes share one storage entry, because a browser keeps only a few for all of its tabs.

import { encode } from '../../engine/core/codec.ts'
import { type PeerId, peerId } from '../../engine/core/ids.ts'
import type { Durable } from '../../engine/core/protocol.ts'
import { type Infer, nullable, record } from '../../engine/core/schema.ts'
import { decodeOrNull } from '../../network/encoding/schema-codec.ts'
import { type Pbft, schema } from '../../protocols/pbft/schemas.ts'
import type { ClusterStore, StoredCluster } from '../cluster/hosting/durable-store.ts'
import { electionIdOf, ownVoter, type SignedElection, signedElection } from './election.ts'
import { type AcceptedState, acceptedState } from './result-certificate.ts'

/** Yesterday's vote is not resumed. Age is measured by this page's clock, because a chair can claim any start time. */
const lifetimeMs = 12 * 3_600_000
/** Shared by all votes. Each has its own disks, so a late write for one vote cannot change another. */
const epochId = 'votes'
const partsDisk = peerId('votes')

const votePart = record({ signed: signedElection, own: nullable(ownVoter) })
const voteParts = record({ current: nullable(votePart), previous: nullable(votePart) })

/** `own` is null if the page only watches, or no longer needs its key. */
export interface StoredVote extends Infer<typeof votePart> {
  readonly accepted?: AcceptedState | null | undefined
}

export interface LoadedVote extends StoredVote {
  /** A replica whose disk is unreadable must not start again: it could contradict what it has signed. */
  readonly replica?: Durable<Pbft> | 'unreadable' | undefined
}

export class SavedVote {
  readonly #store: ClusterStore
  readonly #name: string
  /** The entry to write once the previous write has finished. */
  #queued: StoredCluster | null = null
  /** Disk writes wait for this, because it would erase them. */
  #latestWrite = Promise.resolve()

  constructor(store: ClusterStore, name: string) {
    this.#store = store
    this.#name = name
  }

  /** Replaces all that was saved. Writes are coalesced: a member can begin votes faster than the store saves them. */
  async save(current: StoredVote | null, previous: Omit<StoredVote, 'own'> | null): Promise<void> {
    const parts = {
      current: current && { signed: current.signed, own: current.own },
      previous: previous && { signed: previous.signed, own: null },
    }
    const disks = new Map([[partsDisk, encode(voteParts, parts)]])
    for (const vote of [current, previous])
      if (vote?.accepted) disks.set(diskOf(vote.signed, 'accepted'), encode(acceptedState, vote.accepted))
    if (this.#queued === null) this.#latestWrite = this.#writeQueuedAfter(this.#latestWrite)
    this.#queued = { id: epochId, createdMs: Date.now(), disks }
    await this.#latestWrite
  }

  async saveReplica(signed: SignedElection, state: Durable<Pbft>): Promise<void> {
    const disk = encode(schema.durable, state)
    await this.#latestWrite
    await this.#store.saveDisk(this.#name, epochId, diskOf(signed, 'replica'), disk)
  }

  async saveAccepted(signed: SignedElection, accepted: AcceptedState): Promise<void> {
    await this.#latestWrite
    await this.#store.saveDisk(this.#name, epochId, diskOf(signed, 'accepted'), encode(acceptedState, accepted))
  }

  async load(): Promise<{ readonly current: LoadedVote | null; readonly previous: LoadedVote | null } | null> {
    const stored = await this.#store.load(this.#name)
    if (stored?.id !== epochId || Date.now() - stored.createdMs > lifetimeMs) return null
    const parts = decodeOrNull(voteParts, stored.disks.get(partsDisk) ?? new Uint8Array(), 'votes')
    const loadVote = (vote: StoredVote | null) => vote && withDisks(vote, stored)
    return parts && { current: loadVote(parts.current), previous: loadVote(parts.previous) }
  }

  async #writeQueuedAfter(earlierWrite: Promise<void>): Promise<void> {
    await earlierWrite.catch(() => {}) // reported to its own callers
    const queued = this.#queued!
    this.#queued = null
    await this.#store.reset(this.#name, queued)
  }
}

/** Returns null if the accepted state is unreadable, because the page could otherwise accept a conflicting one. */
function withDisks(vote: StoredVote, { disks }: StoredCluster): LoadedVote | null {
  const replicaDisk = disks.get(diskOf(vote.signed, 'replica'))
  const acceptedDisk = disks.get(diskOf(vote.signed, 'accepted'))
  const replica = replicaDisk ? (decodeOrNull(schema.durable, replicaDisk, 'replica') ?? 'unreadable') : undefined
  const accepted = acceptedDisk ? decodeOrNull(acceptedState, acceptedDisk, 'accepted') : undefined
  return accepted === null ? null : { ...vote, replica, accepted }
}

const diskOf = ({ election }: SignedElection, content: 'replica' | 'accepted'): PeerId =>
  peerId(`${content} ${electionIdOf(election).slice(0, 32)}`)
