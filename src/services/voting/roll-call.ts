// The roll call that starts a vote. The chair asks each member for a new key, then asks those who responded to sign the
// roll. If some do not sign, the rest sign a shorter roll. If a member is busy with another vote, the call fails.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { setAsLatest } from '../../network/base/limits/least-recently-used.ts'
import { RateLimiter } from '../../network/base/limits/rate-limiter.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import {
  type Acceptance,
  acceptElection,
  cleanText,
  createVoter,
  distinctOptions,
  type Election,
  electionIdOf,
  isAcceptedBy,
  isPossibleElection,
  type OwnVoter,
  type SignedElection,
  type Voter,
  votersMax,
} from './election.ts'
import { committeeMax, optionBytesMax, optionsMax, questionBytesMax } from './limits.ts'
import { responseBytesMax, type VoteChannel, type VoteRequest, type VoteResponseMessage } from './messages.ts'

/** A member that does not respond within this time is left out. */
const responseTimeoutMs = 5_000
const attemptsMax = 4
/** A page stops waiting for a chair after this time. One attempt takes two rounds of requests. */
const callLifetimeMs = 3 * responseTimeoutMs

/** Per chair. Each invitation redraws the committee, so without a limit a chair could retry until its allies are drawn. */
export const invitationRate = { perSecond: 1 / 60, capacity: 2 * attemptsMax }
/** At that rate, one chair needs four hours to push out a roll. */
const signedRollsMax = 256

/**
 * The reasons why an honest page refuses. Another member can cause any of them, and must not be able to pick the voters
 * that way, so the chair reports these members as busy instead of leaving them out. The texts are part of the protocol.
 */
const busyReasons = {
  otherVote: 'another vote has begun',
  invitationLimit: 'too many invitations',
  otherCall: 'this is another vote',
}

export type VoteDraft = Pick<Election, 'question' | 'options' | 'isSecret' | 'traitors'>

export interface RollCallOptions {
  readonly self: PeerId
  readonly channel: VoteChannel
  readonly name: () => string
  readonly nowMs: () => number
  /** Whether this page is free for a vote that this member starts. */
  readonly isFree: (chair: PeerId) => boolean
  readonly isAcceptable: (election: Election) => boolean
  /** This page has accepted an invitation, or invites others. */
  readonly callFollowed: () => void
}

/** The call that this page follows. Until it has signed a roll, a chair with a lower ID takes precedence. */
interface Call {
  readonly chair: PeerId
  readonly own: OwnVoter
  readonly sinceMs: number
  signedId: string | null
}

export class RollCall {
  readonly #options: RollCallOptions
  readonly #invitations = new RateLimiter<PeerId>(invitationRate)
  /** Our key for each signed election, kept until we enter it. A chair that invites again can still begin an earlier roll. */
  readonly #signedRolls = new Map<string, OwnVoter>()
  #call: Call | null = null
  #busyMembers: PeerId[] = []

  constructor(options: RollCallOptions) {
    this.#options = options
  }

  /** The members whose refusal made the last `start` fail. */
  get busyMembers(): readonly PeerId[] {
    return this.#busyMembers
  }

  /** Null if another member starts a vote at the same time, if a member is busy, or if too many do not answer. */
  async start({ question, options, ...others }: VoteDraft, members: readonly PeerId[]): Promise<SignedElection | null> {
    const choices = options.map(option => cleanText(option, optionBytesMax)).filter(option => option !== '')
    const draft = {
      ...others,
      question: cleanText(question, questionBytesMax),
      options: distinctOptions(choices).slice(0, optionsMax),
    }
    const { self } = this.#options
    this.#busyMembers = []
    let candidates = members
    for (let attempt = 1; attempt <= attemptsMax; attempt++) {
      if (!this.mayFollow(self)) return null
      const call = this.#follow(self)
      const election = await this.#invite(
        { ...draft, chair: self, startedMs: Date.now(), voters: [call.own.voter] },
        candidates,
      )
      if (this.#call !== call) return null // another chair came first
      if (this.#busyMembers.length > 0) return null
      const acceptances = await this.#collectSignatures(election, call)
      if (acceptances.size === election.voters.length)
        return { election, acceptances: election.voters.map(({ id }) => acceptances.get(id)!) }
      if (this.#busyMembers.length > 0) return null
      candidates = [...acceptances.keys()].filter(id => id !== self)
    }
    return null
  }

  /** Adds the members that answer. */
  async #invite(draft: Election, members: readonly PeerId[]): Promise<Election> {
    const { traitors } = draft
    let election: Election = { ...draft, traitors: [] }
    for (const [member, response] of await this.#askAll(members, { type: 'invite' })) {
      if (response.type !== 'invited' || response.voter.id !== member || election.voters.length >= votersMax) continue
      const extended = { ...election, voters: [...election.voters, response.voter] }
      if (isPossibleElection(extended)) election = extended // otherwise it sent another voter's key
    }
    const isVoter = (id: PeerId) => election.voters.some(voter => voter.id === id)
    return { ...election, traitors: traitors.filter(isVoter) }
  }

  async #collectSignatures(election: Election, call: Call): Promise<ReadonlyMap<PeerId, Acceptance>> {
    const acceptances = new Map([[call.chair, this.#accept(election, call)]])
    const others = election.voters.filter(({ id }) => id !== call.chair)
    const question = { type: 'sign', election } as const
    const responses = await this.#askAll(
      others.map(({ id }) => id),
      question,
    )
    for (const voter of others) {
      const response = responses.get(voter.id)
      if (response?.type === 'signed' && isAcceptedBy(election, voter, response.acceptance))
        acceptances.set(voter.id, response.acceptance)
    }
    return acceptances
  }

  handleInvitation(chair: PeerId): Voter {
    if (!this.mayFollow(chair)) throw new RequestError('refused', busyReasons.otherVote)
    if (!this.#invitations.take(chair, 1, this.#options.nowMs()))
      throw new RequestError('refused', busyReasons.invitationLimit)
    return this.#follow(chair).own.voter
  }

  sign(chair: PeerId, election: Election): Acceptance {
    const call = this.#call
    const id = electionIdOf(election)
    const isExpected =
      call?.chair === chair &&
      election.chair === chair &&
      [null, id].includes(call.signedId) && // signing reveals our draw, and the chair could adapt a second roll to it
      election.voters.some(voter => deepEqual(voter, call.own.voter)) &&
      isPossibleElection(election) &&
      this.#options.isAcceptable(election)
    if (!isExpected) throw new RequestError('refused', busyReasons.otherCall)
    return this.#accept(election, call)
  }

  #accept(election: Election, call: Call): Acceptance {
    call.signedId = electionIdOf(election)
    setAsLatest(this.#signedRolls, call.signedId, call.own, signedRollsMax)
    return acceptElection(election, call.own)
  }

  /** This page's key, if it has signed this election and not yet entered it. */
  ownVoterIn(electionId: string): OwnVoter | null {
    return this.#signedRolls.get(electionId) ?? null
  }

  /** Forgets the key once the vote has begun, because a second replica with that key could contradict the first. */
  finish(election: Election): void {
    this.#signedRolls.delete(electionIdOf(election))
    this.#call = null
    // In a small vote every voter is a replica, so the chair gains nothing by repeating it.
    if (election.voters.length <= committeeMax) this.#invitations.refund(election.chair, 1)
  }

  /** Whether neither a vote nor the call of another chair keeps this page busy. */
  mayFollow(chair: PeerId): boolean {
    const { isFree, nowMs } = this.#options
    const call = this.#call
    if (!isFree(chair)) return false
    if (call === null || chair === call.chair || nowMs() - call.sinceMs > callLifetimeMs) return true
    return chair < call.chair && call.signedId === null
  }

  #follow(chair: PeerId): Call {
    const { self, name, nowMs, callFollowed } = this.#options
    callFollowed()
    this.#call = { chair, own: createVoter(self, name()), sinceMs: nowMs(), signedId: null }
    return this.#call
  }

  async #askAll(members: readonly PeerId[], question: VoteRequest): Promise<ReadonlyMap<PeerId, VoteResponseMessage>> {
    const responses = new Map<PeerId, VoteResponseMessage>()
    const options = { timeoutMs: responseTimeoutMs, responseBytesMax }
    const request = async (member: PeerId) => {
      try {
        responses.set(member, await this.#options.channel.request(member, question, options))
      } catch (error) {
        // Any other error means that the member has left or has no vote open on its page.
        if (Object.values(busyReasons).includes((error as Error).message)) this.#busyMembers.push(member)
      }
    }
    await Promise.all(members.map(request))
    return responses
  }
}
