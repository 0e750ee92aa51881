// The questions that a page repeats: for what it has missed of a vote, and whether others have been shown another result.

import type { PeerId } from '../../core/ids.ts'
import { randomInteger } from '../identity/random-id.ts'
import type { Room } from '../room/room.ts'
import type { CurrentVote } from './current-vote.ts'
import type { SignedElection } from './election.ts'
import { answerBytesMax, type VoteChannel } from './messages.ts'

export interface VoteFollowerOptions {
  readonly room: Room
  readonly channel: VoteChannel
  readonly isClosed: () => boolean
  /** A member follows another vote. */
  readonly begin: (signed: SignedElection) => void
}

export class VoteFollower {
  readonly #options: VoteFollowerOptions
  /** Whom the current round of comparisons has not asked yet. Who joins waits for the next round, and so cannot prolong it. */
  readonly #rounds = new WeakMap<CurrentVote, PeerId[]>()
  #previousVote: CurrentVote | null = null

  constructor(options: VoteFollowerOptions) {
    this.#options = options
  }

  follow(vote: CurrentVote | null, previousVote: CurrentVote | null): void {
    void this.#catchUp(vote)
    if (vote !== null && vote.phase !== 'voting') {
      if (!this.#rounds.get(vote)?.length) this.#beginRound(vote)
      this.#compare(vote)
    }
    if (previousVote === null) return
    // One last round, or the chair could prevent the comparison by beginning the next vote at once.
    if (previousVote !== this.#previousVote) this.#beginRound(previousVote)
    this.#previousVote = previousVote
    this.#compare(previousVote)
  }

  /** The first voters have the latest state. */
  async #catchUp(vote: CurrentVote | null): Promise<void> {
    const { peers } = this.#options.room
    const voters = vote?.election.voters.map(({ id }) => id).filter(id => peers.has(id)) ?? []
    const signed = await this.#askOneOf(voters.length > 0 ? voters : [...peers.keys()], vote)
    if (signed !== null) this.#options.begin(signed)
  }

  /** All members, since a lying committee can show each latecomer a roll without the others. */
  #beginRound(vote: CurrentVote): void {
    this.#rounds.set(vote, [...this.#options.room.peers.keys()])
  }

  #compare(vote: CurrentVote): void {
    void this.#askOneOf(this.#rounds.get(vote) ?? [], vote)
  }

  /** Removes a random member from the list, and hands its state to the vote. Returns its election, if that is another one. */
  async #askOneOf(members: PeerId[], vote: CurrentVote | null): Promise<SignedElection | null> {
    if (members.length === 0) return null
    const [member] = members.splice(randomInteger(16) % members.length, 1)
    const digest = vote?.certified?.stable.checkpoint.digest ?? null
    const question = { type: 'follow', electionId: vote?.id ?? null, digest } as const
    const asked = this.#options.channel.ask(member!, question, { answerBytesMax })
    const news = await asked.catch(() => null) // it does not show the vote
    if (news?.type !== 'news' || this.#options.isClosed()) return null
    if (news.certified !== null) vote?.handleCertifiedState(news.certified, false)
    void vote?.openOwnBallot()
    return news.signed
  }
}
