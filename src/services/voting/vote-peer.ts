// One local peer's part in <swarm-vote>: its vote session, whether it plays a traitor, and the ballot it will cast.

import type { PeerId } from '../../engine/core/ids.ts'
import { bool } from '../../engine/core/schema.ts'
import { waitAtMost } from '../../network/async/sleep.ts'
import { setAsLatest } from '../../network/limits/least-recently-used.ts'
import type { Records } from '../../network/records/records.ts'
import type { Room } from '../../network/room/room.ts'
import type { CurrentVote } from './current-vote.ts'
import { voteChannelName } from './messages.ts'
import { VoteSession, type VoteSessionOptions } from './vote-session.ts'

/** A peer that is offline must not hold up the other peers' ballots for long. */
const turnMsMax = 4000

/**
 * Lets the peers of a page cast their preset ballots one at a time. Their replicas share a thread, so concurrent ballots
 * would all finish late, and on a slow device the replicas would keep suspecting honest primaries.
 */
export class BallotQueue {
  readonly #turns = new Map<string, Promise<unknown>>()

  add(vote: CurrentVote, cast: () => Promise<void>): void {
    const previous = this.#turns.get(vote.id) ?? Promise.resolve()
    setAsLatest(
      this.#turns,
      vote.id,
      previous.then(() => waitAtMost(turnMsMax, cast())),
      2,
    )
  }
}

export interface VotePeerOptions extends VoteSessionOptions {
  /** The option that this peer votes for on its own, as soon as a vote starts. Null if it waits for a click. */
  readonly presetChoice: number | null
  readonly queue: BallotQueue
}

export class VotePeer {
  readonly session: VoteSession
  presetChoice: number | null
  readonly #room: Room
  /** Each member says whether it wants to be a traitor, and the chair of the next vote puts that on the roll. */
  readonly #traitors: Records<boolean>
  readonly #unsubscribe: () => void
  readonly #queue: BallotQueue
  #queuedVote: CurrentVote | null = null
  #isClosed = false

  constructor(room: Room, { presetChoice, queue, changed, ...options }: VotePeerOptions) {
    this.#room = room
    this.#queue = queue
    this.presetChoice = presetChoice
    this.session = new VoteSession(room, {
      ...options,
      changed: () => {
        this.#queuePresetBallot()
        changed()
      },
    })
    this.#traitors = room.records(`${voteChannelName(options.question)} traitor`, bool)
    this.#unsubscribe = this.#traitors.subscribe(changed)
  }

  get id(): PeerId {
    return this.#room.self
  }

  /** Whether this member will be a traitor in the next vote. */
  isTraitor(member: PeerId = this.id): boolean {
    return this.#traitors.get(member) === true
  }

  setTraitor(isTraitor: boolean): void {
    this.#traitors.publish(isTraitor)
  }

  close(): void {
    this.#isClosed = true
    this.#unsubscribe()
    this.session.close()
  }

  #queuePresetBallot(): void {
    const { vote } = this.session
    if (this.presetChoice === null || !vote?.isVoter || vote === this.#queuedVote) return
    this.#queuedVote = vote
    const choice = this.presetChoice % vote.election.options.length
    this.#queue.add(vote, async () => {
      const isOpen = !this.#isClosed && vote === this.session.vote && vote.phase === 'voting'
      if (isOpen && !vote.hasVoted) await vote.vote(choice).catch(() => {}) // the card reports it
    })
  }
}
