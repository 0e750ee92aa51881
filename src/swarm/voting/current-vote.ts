// A vote that has begun, as one page follows it: by its own node, if it is one of the first voters, or by what others can prove.

import type { PeerId } from '../../core/ids.ts'
import { deepEqual } from '../../core/state-value.ts'
import { faultyMax } from '../../protocol-families/byzantine-replicas/decision-functions.ts'
import { pbftDecisions } from '../../protocols/pbft/server/decision-functions.ts'
import { type Ballot, type BallotBoxState, type Phase, type VoteCommand, VoterCommands } from './ballot-box.ts'
import { type Election, electionIdOf, type OwnVoter, type SignedElection, type Voter } from './election.ts'
import { ballotBoxIn, type CertifiedState, StateVerifier, type VoteRecord } from './result-certificate.ts'
import { checkCodeOf, resultOf, type VoteResult } from './vote-result.ts'

export interface CurrentVoteOptions {
  readonly signed: SignedElection
  /** Null for a page that did not take part in the beginning. */
  readonly ownVoter: OwnVoter | null
  /** Resolves when the committee has executed the command, or rejects if that is not known. */
  readonly execute: (command: VoteCommand) => Promise<unknown>
  readonly changed: () => void
}

export class CurrentVote {
  readonly id: string
  readonly signed: SignedElection
  /** They have signed two different results: more traitors than the committee can bear. */
  provenTraitors: readonly PeerId[] = []
  readonly #options: CurrentVoteOptions
  readonly #verifier: StateVerifier
  #certified: CertifiedState | null = null
  #state: BallotBoxState = ballotBoxIn(null)
  /** It can vote if it is in the roll, or once the chair has admitted it. */
  #ownVoter: OwnVoter | null
  #isSending = false
  #isOpening = false

  constructor(options: CurrentVoteOptions) {
    this.signed = options.signed
    this.id = electionIdOf(options.signed.election)
    this.#options = options
    this.#verifier = new StateVerifier(options.signed)
    this.#ownVoter = options.ownVoter
  }

  get election(): Election {
    return this.signed.election
  }

  get committee(): readonly PeerId[] {
    return this.#verifier.committee
  }

  /** So many of the committee may lie. */
  get traitorsMax(): number {
    return faultyMax(this.committee.length)
  }

  /** So many of the committee must be present. */
  get quorum(): number {
    return pbftDecisions.quorum(this.committee.length)
  }

  /** Final once the vote is closed. */
  get checkCode(): string {
    return checkCodeOf(this.id, this.result)
  }

  get certified(): CertifiedState | null {
    return this.#certified
  }

  get phase(): Phase {
    return this.#verifier.box.phaseOf(this.#state)
  }

  get voters(): readonly Voter[] {
    return this.#verifier.box.votersIn(this.#state)
  }

  get result(): VoteResult {
    return resultOf(this.#verifier.box, this.#state)
  }

  /** Null until the voting is over. */
  get record(): VoteRecord | null {
    if (this.#certified === null || this.phase !== 'closed') return null
    return { signed: this.signed, certified: this.#certified }
  }

  get isChair(): boolean {
    return this.#commands !== null && this.election.chair === this.#ownVoter?.voter.id
  }

  get isVoter(): boolean {
    return this.#commands !== null
  }

  /** The choice on this page's ballot, once the committee has it. */
  get ownChoice(): number | null {
    const ballot = this.#ownBallot
    return ballot === undefined ? null : (this.#commands?.choiceIn(ballot) ?? null)
  }

  /** The ballot of this page is on its way. */
  get isSending(): boolean {
    return this.#isSending && this.#ownBallot === undefined
  }

  /** This page has asked the chair to admit it. */
  get isLatecomer(): boolean {
    return this.#ownVoter !== null && this.#commands === null
  }

  /** This page has a key that it may still need, and would lose by following another vote. */
  get isParticipating(): boolean {
    return this.#ownVoter !== null && this.phase !== 'closed'
  }

  async vote(choice: number): Promise<void> {
    this.#isSending = true
    this.#options.changed()
    try {
      await this.#execute(commands => commands.vote(choice))
    } catch (error) {
      this.#isSending = false
      this.#options.changed()
      throw error
    }
  }

  /** As the chair, or together with more than half of the voters: goes on without those who are missing. */
  async end(): Promise<void> {
    const { phase } = this
    if (phase !== 'closed') await this.#execute(commands => commands.end(phase))
  }

  async admit(latecomer: Voter): Promise<void> {
    await this.#execute(commands => commands.admit(latecomer))
  }

  /** The page participates while it waits for the answer of the chair, and afterwards unless that fails. */
  async becomeLatecomer(latecomer: OwnVoter, answered: Promise<unknown>): Promise<void> {
    this.#ownVoter = latecomer
    this.#options.changed()
    try {
      await answered
    } catch (error) {
      this.#ownVoter = null
      this.#options.changed()
      throw error
    }
  }

  /** Whether the roll has the id of this page with a key that the page does not have: nothing binds a key to an id. */
  isImpersonated(self: PeerId): boolean {
    return !this.isVoter && this.voters.some(({ id }) => id === self)
  }

  /** Whether the committee would accept the command now. */
  isAcceptable(command: VoteCommand): boolean {
    return this.#verifier.box.apply(this.#state, command).answer === 'accepted'
  }

  /** From the own replica, or from a member that may lie. */
  handleCertifiedState(certified: CertifiedState, isTrusted: boolean): void {
    const known = this.#certified
    const { sequenceNumber, digest } = certified.stable.checkpoint
    if (digest === known?.stable.checkpoint.digest) return
    if (!isTrusted && !this.#verifier.isCertified(certified)) return
    if (this.#verifier.box.forgedPartOf(ballotBoxIn(certified)) !== null) return // too many traitors have signed it
    if (known !== null && this.#contradicts(known, certified)) {
      const signers = new Set(known.stable.endorsements.map(({ by }) => by))
      this.provenTraitors = certified.stable.endorsements.flatMap(({ by }) => (signers.has(by) ? [by] : []))
    } else if (sequenceNumber > (known?.stable.checkpoint.sequenceNumber ?? 0)) {
      this.#certified = certified
      this.#state = ballotBoxIn(certified)
      void this.openOwnBallot()
    }
    this.#options.changed()
  }

  /** Called again while others may have missed it. */
  async openOwnBallot(): Promise<void> {
    const ballot = this.#ownBallot
    if (this.phase !== 'opening' || ballot?.opening !== null || this.#isOpening) return
    this.#isOpening = true
    await this.#execute(commands => commands.open(ballot)).catch(() => {}) // tried again later
    this.#isOpening = false
  }

  get #ownBallot(): Ballot | undefined {
    return this.#state.ballots.find(({ voter }) => voter === this.#ownVoter?.voter.id)
  }

  /** Null if this page has no vote. */
  get #commands(): VoterCommands | null {
    const own = this.#ownVoter
    if (own === null || !this.voters.some(voter => deepEqual(voter, own.voter))) return null
    return new VoterCommands(this.#verifier.box, own.voter.id, own.secretKey)
  }

  async #execute(commandOf: (commands: VoterCommands) => VoteCommand): Promise<void> {
    const commands = this.#commands
    if (commands !== null) await this.#options.execute(commandOf(commands))
  }

  /** An honest replica has one state after so many requests, and one final result. */
  #contradicts(left: CertifiedState, right: CertifiedState): boolean {
    const isSameAge = left.stable.checkpoint.sequenceNumber === right.stable.checkpoint.sequenceNumber
    const areFinal = [left, right].every(state => this.#verifier.box.phaseOf(ballotBoxIn(state)) === 'closed')
    return isSameAge || (areFinal && !deepEqual(ballotBoxIn(left), ballotBoxIn(right)))
  }
}
