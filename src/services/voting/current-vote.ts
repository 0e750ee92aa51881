// A running or finished vote as one page sees it. The page learns certified states from its own replica or from records.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { pbftDecisions } from '../../protocols/pbft/server/decision-functions.ts'
import { faultyMax } from '../../protocols/shared/byzantine-replicas/decision-functions.ts'
import {
  type Ballot,
  type BallotBoxState,
  type BallotOpening,
  type Phase,
  type VoteCommand,
  VoterCommands,
} from './ballot-box.ts'
import { type Election, electionIdOf, type OwnVoter, type SignedElection, type Voter } from './election.ts'
import { OpeningDeadline } from './opening-deadline.ts'
import {
  type AcceptedState,
  ballotBoxIn,
  type CertifiedState,
  StateVerifier,
  sequenceNumberOf,
  type VoteRecord,
} from './result-certificate.ts'
import { checkCodeOf, resultOf, type VoteResult } from './vote-result.ts'

const certificationTimeoutMs = 5000

/**
 * This page's executed commands that no certified state contains yet. A faulty primary can leave the last state unsigned
 * without any replica timing out. Repeating the commands fills the replicas' logs, which forces a view change.
 */
class UncertifiedCommands {
  readonly #executedMs = new Map<VoteCommand, number>()

  add(command: VoteCommand): void {
    this.#executedMs.set(command, performance.now())
  }

  takeOverdue(): VoteCommand[] {
    const overdue = [...this.#executedMs].filter(([, atMs]) => performance.now() - atMs >= certificationTimeoutMs)
    for (const [command] of overdue) this.#executedMs.delete(command)
    return overdue.map(([command]) => command)
  }
}

export interface CurrentVoteOptions {
  readonly signed: SignedElection
  /** Null for a spectator. */
  readonly ownVoter: OwnVoter | null
  /** Resolves when the committee has executed the command. Rejects if the outcome is unknown. */
  readonly execute: (command: VoteCommand) => Promise<unknown>
  readonly sendOpening?: (to: PeerId, opening: BallotOpening) => void
  readonly changed: () => void
  /** The state saved before a reload. */
  readonly accepted?: AcceptedState | null | undefined
  readonly save?: (accepted: AcceptedState) => Promise<void>
}

export class CurrentVote {
  readonly id: string
  readonly signed: SignedElection
  readonly #options: CurrentVoteOptions
  readonly #verifier: StateVerifier
  readonly #uncertified = new UncertifiedCommands()
  readonly #deadline: OpeningDeadline
  #accepted: AcceptedState | null
  #saving: Promise<void> | undefined
  /** This page's key. It can vote once the key is on the roll or has been admitted. */
  #ownVoter: OwnVoter | null
  /** The chair may have received a failed request for admission, so the page keeps its key. */
  #hasRequestFailed = false
  #hasSentBallot = false
  #isSending = false
  #isOpening = false

  constructor(options: CurrentVoteOptions) {
    this.signed = options.signed
    this.id = electionIdOf(options.signed.election)
    this.#options = options
    this.#verifier = new StateVerifier(options.signed)
    const { execute } = options
    this.#deadline = new OpeningDeadline({ execute, isAcceptable: command => this.isAcceptable(command) })
    this.#ownVoter = options.ownVoter
    this.#accepted = options.accepted ?? null
  }

  get election(): Election {
    return this.signed.election
  }

  get committee(): readonly PeerId[] {
    return this.#verifier.committee
  }

  /** How many faulty replicas the committee tolerates. */
  get traitorsMax(): number {
    return faultyMax(this.committee.length)
  }

  /** How many replicas must be present. */
  get quorum(): number {
    return pbftDecisions.quorum(this.committee.length)
  }

  /** Final once the vote is closed. */
  get checkCode(): string {
    return checkCodeOf(this.id, this.result)
  }

  get accepted(): AcceptedState | null {
    return this.#accepted
  }

  get certified(): CertifiedState | null {
    return this.#accepted?.certified ?? null
  }

  /** The replicas that signed two conflicting states, which proves that more than f are faulty. */
  get provenTraitors(): readonly PeerId[] {
    return this.#accepted?.provenTraitors ?? []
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
    const { signed, certified } = this
    return certified === null || this.phase !== 'closed' ? null : { signed, certified }
  }

  get ownVoter(): OwnVoter | null {
    return this.#ownVoter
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

  /** True even if the ballot was never recorded, because a primary can hold it back until voting ends. */
  get hasVoted(): boolean {
    return this.#hasSentBallot || this.ownChoice !== null
  }

  /** True while this page's ballot is on its way. */
  get isSending(): boolean {
    return this.#isSending && this.#ownBallot === undefined
  }

  get hasSendingFailed(): boolean {
    return this.#hasSentBallot && !this.#isSending
  }

  /** This page has asked the chair to admit it. */
  get isLatecomer(): boolean {
    return this.#ownVoter !== null && !this.#hasRequestFailed && !this.isVoter
  }

  /** True if this page still needs its key, which it would lose by following another vote. */
  get isParticipating(): boolean {
    return (this.isVoter || this.isLatecomer) && this.phase !== 'closed'
  }

  async vote(choice: number): Promise<void> {
    this.#hasSentBallot = true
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

  /** Asks to end voting early. This takes effect if the chair asks, or more than half of the voters do. */
  async end(): Promise<void> {
    if (this.phase === 'voting') await this.#execute(commands => commands.end('voting'))
  }

  async admit(latecomer: Voter): Promise<void> {
    await this.#execute(commands => commands.admit(latecomer))
  }

  /** The page counts as participating from now on, unless the request to the chair fails. */
  async becomeLatecomer(latecomer: OwnVoter, answered: Promise<unknown>): Promise<void> {
    this.#ownVoter = latecomer
    this.#hasRequestFailed = false
    this.#options.changed()
    try {
      await answered
    } catch (error) {
      if (this.isVoter) return // the chair has admitted it, and cannot take that back
      this.#hasRequestFailed = true
      this.#options.changed()
      throw error
    }
  }

  /** Otherwise a late admission could keep this page out of another vote that it has signed in the meantime. */
  forgetFailedRequest(): void {
    if (this.#hasRequestFailed && !this.isVoter) this.#ownVoter = null
  }

  /** Whether the roll lists this page's ID with someone else's key. Nothing binds a voting key to a peer ID. */
  isImpersonated(self: PeerId): boolean {
    return !this.isVoter && this.voters.some(({ id }) => id === self)
  }

  /** Whether the committee would accept the command now. */
  isAcceptable(command: VoteCommand): boolean {
    return this.#verifier.box.apply(this.#state, command).response === 'accepted'
  }

  /** Whether this is a valid certificate of the accepted state. Replicas may collect different signatures for one state. */
  isProvenBy(certified: CertifiedState): boolean {
    if (certified.stable.checkpoint.digest !== this.certified?.stable.checkpoint.digest) return false
    return deepEqual(certified, this.certified) || this.#verifier.isCertified(certified)
  }

  /** Only this page's own replica is trusted. A state that contradicts the accepted one never replaces it. */
  handleCertifiedState(certified: CertifiedState, isTrusted: boolean): void {
    const { certified: known, provenTraitors } = this
    if (certified.stable.checkpoint.digest === known?.stable.checkpoint.digest) return
    if (!(isTrusted ? this.#verifier.isWellFormed(certified) : this.#verifier.isCertified(certified))) return
    if (this.#verifier.box.forgedPartOf(ballotBoxIn(certified)) !== null) return // a faulty quorum signed a forged ballot
    if (known !== null && this.#verifier.areContradictory(known, certified)) {
      if (provenTraitors.length > 0) return // keep the first proof, because misled honest replicas may sign later states
      const signers = new Set(known.stable.endorsements.map(({ by }) => by))
      const signersOfBoth = certified.stable.endorsements.flatMap(({ by }) => (signers.has(by) ? [by] : []))
      this.#accept({ certified: known, provenTraitors: signersOfBoth })
    } else if (known === null || sequenceNumberOf(certified) > sequenceNumberOf(known)) {
      this.#accept({ certified, provenTraitors })
    }
  }

  /** Reveals this page's secret ballot. It is called on every tick until the opening is recorded. */
  async openOwnBallot(): Promise<void> {
    const ballot = this.#ownBallot
    if (this.phase !== 'opening' || ballot?.opening !== null || this.#commands === null) return
    const command = this.#commands.open(ballot)
    await this.#saving // after revealing its choice, the page must never forget that voting has ended
    for (const id of this.committee) if (id !== ballot.voter) this.#options.sendOpening?.(id, command.opening)
    if (this.#isOpening) return
    this.#isOpening = true
    await this.#options.execute(command).catch(() => {}) // tried again later
    this.#isOpening = false
  }

  handleOpening(voter: PeerId, opening: BallotOpening): void {
    if (this.voters.some(({ id }) => id === voter)) this.#deadline.addOpening(voter, opening)
  }

  endOpeningWhenDue(): void {
    if (this.phase !== 'opening' || this.#commands === null || this.#ownBallot?.opening === null) return
    if (this.committee.some(id => id === this.#ownVoter?.voter.id)) void this.#deadline.check(this.#commands)
  }

  repeatUncertifiedCommands(): void {
    for (const command of this.#uncertified.takeOverdue()) {
      if (!this.isAcceptable(command)) continue
      const waitAgain = () => this.#uncertified.add(command)
      void this.#options.execute(command).then(waitAgain, waitAgain)
    }
  }

  #accept(accepted: AcceptedState): void {
    this.#accepted = accepted
    this.#saving = this.#options.save?.(accepted).catch(() => {}) // the browser denies access to its storage
    if (!this.#isOpening) void this.openOwnBallot()
    this.#options.changed()
  }

  get #state(): BallotBoxState {
    return ballotBoxIn(this.certified)
  }

  get #ownBallot(): Ballot | undefined {
    return this.#state.ballots.find(({ voter }) => voter === this.#ownVoter?.voter.id)
  }

  /** Null unless this page is a voter. */
  get #commands(): VoterCommands | null {
    const own = this.#ownVoter
    if (own === null || !this.voters.some(voter => deepEqual(voter, own.voter))) return null
    return new VoterCommands(this.#verifier.box, own.voter.id, own.secretKey)
  }

  async #execute(commandOf: (commands: VoterCommands) => VoteCommand): Promise<void> {
    const commands = this.#commands
    if (commands === null) return
    const command = commandOf(commands)
    await this.#options.execute(command)
    this.#uncertified.add(command)
  }
}
