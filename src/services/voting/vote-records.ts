// Spreads elections and their certified states through the room's records. Both carry their own signatures, so one copy
// serves everyone, regardless of its publisher. A page publishes only what no record holds yet. That keeps traffic low, and it
// guarantees that two conflicting states both get published, which exposes the replicas that signed them.

import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, nullable, record } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { RoomLike } from '../../network/room/room-like.ts'
import { fullMeshNeighborsMax } from '../../network/transport/network-adapter.ts'
import { reachablePeers } from '../reachability.ts'
import type { CurrentVote } from './current-vote.ts'
import { hash, isSignedElection, type SignedElection, signedElection } from './election.ts'
import { type CertifiedState, certifiedState } from './result-certificate.ts'

/** About the time that a record takes to cross a large room. */
const turnMs = 1000

export const voteNews = record({
  /** The vote that the author follows. It counts only while the author is reachable. */
  signed: nullable(signedElection),
  /** For the author's current vote, its previous one, and the one it left last. */
  states: list(record({ electionId: hash, certified: certifiedState }), 3),
})
export type VoteNews = Infer<typeof voteNews>

export class VoteRecords {
  readonly #room: RoomLike
  readonly #records: Records<VoteNews>
  /** Decoded values keep their identity until their record changes, so each is verified once. */
  readonly #isSigned = new WeakMap<SignedElection, boolean>()
  readonly #delivered = new WeakMap<CertifiedState, CurrentVote>()
  /** Since when the room has lacked the latest state of each vote, unless this page has published it since. */
  readonly #missingSinceMs = new WeakMap<CurrentVote, number>()

  constructor(room: RoomLike, topic: string) {
    this.#room = room
    this.#records = room.records(topic, voteNews)
  }

  /** Calls the listener when another member's record changes. */
  subscribe(listener: () => void): () => void {
    return this.#records.subscribe(author => author !== this.#room.self && listener())
  }

  /** The correctly signed elections that other reachable members follow, newest first. */
  elections(): SignedElection[] {
    return reachablePeers(this.#room)
      .flatMap(member => this.#records.get(member)?.signed ?? [])
      .filter(signed => {
        if (!this.#isSigned.has(signed)) this.#isSigned.set(signed, isSignedElection(signed))
        return this.#isSigned.get(signed)
      })
      .sort((left, right) => right.election.startedMs - left.election.startedMs)
  }

  /** Gives the vote every published state that it has not seen yet. */
  deliverStatesTo(vote: CurrentVote): void {
    for (const { certified } of this.#statesOf(vote)) {
      if (this.#delivered.get(certified) === vote) continue
      this.#delivered.set(certified, vote)
      vote.handleCertifiedState(certified, false)
    }
  }

  /** Publishes the current election and the votes' states, unless the room already has them. */
  publishMissing(current: CurrentVote | null, votes: readonly CurrentVote[]): void {
    const { self } = this.#room
    const own = this.#records.get(self) ?? { signed: null, states: [] }
    // We keep whatever we already hold. Otherwise two holders could each drop it in favor of the other.
    const isAnnounced = (signed: SignedElection | null) => deepEqual(signed, current?.signed)
    const signed = isAnnounced(own.signed) || !this.elections().some(isAnnounced) ? (current?.signed ?? null) : null
    const ownVotes: CurrentVote[] = []
    let isStateMissing = false
    for (const vote of votes.filter(({ certified }) => certified !== null)) {
      const holders = this.#statesOf(vote).filter(({ certified }) => vote.isProvenBy(certified))
      if (holders.length > 0) this.#missingSinceMs.delete(vote)
      else if (this.#takeTurn(vote)) isStateMissing = true
      if (holders.length === 0 || holders.some(({ author }) => author === self)) ownVotes.push(vote)
    }
    if (!isStateMissing && deepEqual(signed, own.signed)) return
    this.#records.publish({
      signed,
      states: ownVotes.map(vote => ({ electionId: vote.id, certified: vote.certified! })),
    })
  }

  /** Stops announcing an election. The states stay, because others may still need them. */
  withdraw(): void {
    const own = this.#records.get(this.#room.self)
    if (own?.signed) this.#records.publish({ ...own, signed: null })
  }

  /**
   * All replicas certify a state at about the same time, and every member would download each of their copies. In a large room,
   * a replica therefore gives those before it in the committee time to publish.
   */
  #takeTurn(vote: CurrentVote): boolean {
    const { self, peers } = this.#room
    const waitMs = peers.size <= fullMeshNeighborsMax ? 0 : turnMs * vote.committee.indexOf(self)
    const sinceMs = this.#missingSinceMs.get(vote) ?? performance.now()
    const isDue = performance.now() - sinceMs >= waitMs
    if (isDue) this.#missingSinceMs.delete(vote)
    else this.#missingSinceMs.set(vote, sinceMs)
    return isDue
  }

  #statesOf(vote: CurrentVote): { readonly author: PeerId; readonly certified: CertifiedState }[] {
    return [...this.#records.all].flatMap(([author, { states }]) =>
      states.filter(({ electionId }) => electionId === vote.id).map(({ certified }) => ({ author, certified })),
    )
  }
}
