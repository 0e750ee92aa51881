// The latest vote of a page, saved so that a reloaded page is the same voter and replica, and knows what it has accepted.

import { MalformedError } from '../../core/byte-reader-writer.ts'
import { decode, encode } from '../../core/codec.ts'
import { type PeerId, peerId } from '../../core/ids.ts'
import type { Durable } from '../../core/protocol.ts'
import { type Infer, nullable, record } from '../../core/schema.ts'
import { type Pbft, vocabulary } from '../../protocols/pbft/schemas.ts'
import type { ClusterStore } from '../cluster/durable-store.ts'
import { fromBase64Url, toBase64Url } from '../encoding/base64url.ts'
import { electionIdOf, ownVoter, type SignedElection, signedElection } from './election.ts'
import { type AcceptedState, acceptedState } from './result-certificate.ts'

/** A vote of yesterday is not continued. By the clock of this page, since a chair can claim any time. */
const lifetimeMs = 12 * 3_600_000
const savedBytesMax = 1_048_576
/** The disk beside that of the replica. */
const acceptedDisk = peerId('accepted state')

const votePart = record({ signed: signedElection, own: nullable(ownVoter) })
/** `own` is null if the page only watches. */
type VotePart = Infer<typeof votePart>

export interface LoadedVote extends VotePart {
  readonly replica?: Durable<Pbft> | undefined
  readonly accepted?: AcceptedState | undefined
}

export class SavedVote {
  readonly #store: ClusterStore
  readonly #name: string
  readonly #self: PeerId

  constructor(store: ClusterStore, name: string, self: PeerId) {
    this.#store = store
    this.#name = name
    this.#self = self
  }

  /** Replaces the vote before. */
  async save({ signed, own }: VotePart, accepted: AcceptedState | null = null): Promise<void> {
    await this.#store.reset(this.#name, {
      epoch: { generation: 0, startedMs: Date.now(), id: epochIdOf(signed) },
      config: toBase64Url(encode(votePart, { signed, own })),
      members: [],
      disks: new Map(accepted === null ? [] : [[acceptedDisk, encode(acceptedState, accepted)]]),
    })
  }

  async clear(): Promise<void> {
    const epoch = { generation: 0, startedMs: 0, id: '' } // long expired
    await this.#store.reset(this.#name, { epoch, config: '', members: [], disks: new Map() })
  }

  async saveReplica(signed: SignedElection, state: Durable<Pbft>): Promise<void> {
    await this.#store.saveDisk(this.#name, epochIdOf(signed), this.#self, encode(vocabulary.durable, state))
  }

  async saveAccepted(signed: SignedElection, accepted: AcceptedState): Promise<void> {
    await this.#store.saveDisk(this.#name, epochIdOf(signed), acceptedDisk, encode(acceptedState, accepted))
  }

  async load(): Promise<LoadedVote | null> {
    const stored = await this.#store.load(this.#name)
    if (stored === null || Date.now() - stored.epoch.startedMs > lifetimeMs) return null
    try {
      const disk = stored.disks.get(this.#self)
      const replica = disk ? decode(vocabulary.durable, disk, 'replica', savedBytesMax) : undefined
      const bytes = stored.disks.get(acceptedDisk)
      const accepted = bytes ? decode(acceptedState, bytes, 'accepted', savedBytesMax) : undefined
      return { ...decode(votePart, fromBase64Url(stored.config), 'vote', savedBytesMax), replica, accepted }
    } catch (error) {
      if (error instanceof MalformedError) return null // an incompatible version has written it
      throw error
    }
  }
}

/** As long as the storage allows. */
const epochIdOf = ({ election }: SignedElection): string => electionIdOf(election).slice(0, 32)
