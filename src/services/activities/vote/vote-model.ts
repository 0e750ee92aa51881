// One peer's part in the Byzantine vote: its vote session, whether it plays a traitor, and the ballot that it will cast.

import { utf8Length } from '../../../engine/core/bytes.ts'
import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, type Infer, nullable, record, text, uint } from '../../../engine/core/schema.ts'
import { waitAtMost } from '../../../network/base/async/sleep.ts'
import { setAsLatest } from '../../../network/base/limits/least-recently-used.ts'
import type { Records } from '../../../network/room/records/records.ts'
import type { RoomLike } from '../../../network/room/room-like.ts'
import { SavedFormat } from '../../../storage/format.ts'
import { canReach, reachablePeers, watchReachability } from '../../reachability.ts'
import type { CurrentVote } from '../../voting/current-vote.ts'
import { optionBytesMax, optionsMax } from '../../voting/limits.ts'
import { voteChannelName } from '../../voting/messages.ts'
import type { VoteDraft } from '../../voting/roll-call.ts'
import { areTraitorsSilent } from '../../voting/two-faced-replica.ts'
import { VoteSession } from '../../voting/vote-session.ts'
import type { ActivityModel, ModelOptions } from '../activity-model.ts'
import { type ModelDisk, noDisk, openModelDisk } from '../model-disk.ts'
import { broadcasts, type VoteReport, VoteReporter, voteReport } from './report.ts'

/** A peer that is offline must not hold up the other peers' ballots for long. */
const turnMsMax = 4000
/** A vote has many messages, which only the overview needs. */
const saveDelayMs = 200

/** What the peer will do in the next vote. Its session saves the vote itself. */
const intent = record({
  isTraitor: bool,
  /** The latest vote that has set the role. */
  voteId: text,
  /** Null until a person has changed it. */
  presetChoice: nullable(uint),
})
type Intent = Infer<typeof intent>

/** PBFT does not keep its messages, so the peer saves those of the vote `voteId` to draw the same picture after a restart. */
const savedVoter = record({ intent, broadcasts })
type VoterDisk = ModelDisk<Infer<typeof savedVoter>>

/** @public */
export const voterFormat = new SavedFormat('voter', 1, savedVoter)

/**
 * Lets the peers of a page cast their preset ballots one at a time. Their replicas share a thread, so concurrent ballots
 * would all finish late, and on a slow device the replicas would keep suspecting honest primaries.
 */
export class BallotQueue {
  readonly #turns = new Map<string, Promise<unknown>>()
  #pause: Promise<unknown> | null = null

  /** No ballot is cast until the work has ended. */
  pauseDuring<Result>(work: () => Promise<Result>): Promise<Result> {
    const working = work()
    const pause = Promise.allSettled([working]).then(() => {
      if (this.#pause === pause) this.#pause = null
    })
    this.#pause = pause
    return working
  }

  /** Casts the ballot without waiting for its turn. */
  addFirst(cast: () => Promise<void>): void {
    void (this.#pause?.then(cast) ?? cast())
  }

  add(vote: CurrentVote, cast: () => Promise<void>): void {
    const previous = this.#turns.get(vote.id) ?? Promise.resolve(this.#pause).then(() => {}) // after `addFirst`
    setAsLatest(
      this.#turns,
      vote.id,
      previous.then(() => waitAtMost(turnMsMax, cast())),
      2,
    )
  }
}

export type Question = Omit<VoteDraft, 'traitors'>

export type StartProblem =
  | { readonly type: 'tooManyOptions' }
  | { readonly type: 'longOption'; readonly option: string }
  /** Without any members, it is this peer that is busy. */
  | { readonly type: 'busy'; readonly members: readonly PeerId[] }

export interface VoteModelOptions extends ModelOptions {
  /** Only peers with the same question vote together. Empty if they ask their own. */
  readonly question: string
  /** The option that this peer votes for on its own, as soon as a vote starts. Null if it waits for a person. */
  readonly presetChoice: number | null
  readonly queue: BallotQueue
}

export class VoteModel implements ActivityModel<VoteReport> {
  readonly reportSchema = voteReport
  readonly instance: string
  readonly session: VoteSession
  readonly #room: RoomLike
  readonly #options: VoteModelOptions
  /** Whether each member wants to be a traitor in the next vote. Null once it has closed the activity. */
  readonly #roles: Records<boolean | null>
  /** Remembered when a member leaves and returns. */
  readonly #excluded = new Set<PeerId>()
  readonly #disk: VoterDisk
  #intent: Intent
  #broadcasts: Infer<typeof broadcasts>
  #saveTimer: ReturnType<typeof setTimeout> | undefined
  #reporter: VoteReporter | null = null
  #report: VoteReport | null = null
  #queuedVote: CurrentVote | null = null
  #nextBallot: { readonly chair: PeerId; readonly choice: number } | null = null
  #isStarting = false
  #problem: StartProblem | null = null

  static async open(options: VoteModelOptions): Promise<VoteModel> {
    return new VoteModel(options, await openModelDisk(options, voterFormat, voteChannelName(options.question)))
  }

  /** Throws if this peer already takes part in the vote. */
  constructor(options: VoteModelOptions, disk: VoterDisk = noDisk) {
    const { room, question, signal } = options
    this.#room = room
    this.#options = options
    this.#disk = disk
    this.#intent = disk.saved?.intent ?? { isTraitor: false, voteId: '', presetChoice: null }
    this.#broadcasts = disk.saved?.broadcasts ?? []
    this.session = new VoteSession(room, {
      question,
      changed: () => this.#followVote(),
      sent: (vote, to, message) => {
        if (vote === this.#reporter?.vote && this.#reporter.addSent(canReach(room, to) ? to : null, message))
          this.#keepBroadcastsOf(this.#reporter)
      },
      received: (vote, from, message) => {
        if (vote === this.#reporter?.vote && this.#reporter.addReceived(from, message))
          this.#keepBroadcastsOf(this.#reporter)
      },
    })
    this.instance = this.session.name
    this.#roles = room.records(`${this.session.name} role`, nullable(bool))
    this.#roles.publish(this.#intent.isTraitor)
    const stops = [this.#roles.subscribe(this.#changed), watchReachability(room, this.#changed)]
    signal.addEventListener('abort', () => {
      for (const stop of stops) stop()
      if (this.#saveTimer !== undefined) this.#save()
      this.session.close()
      if (!room.signal.aborted) this.#roles.publish(null)
    })
  }

  get id(): PeerId {
    return this.#room.self
  }

  get report(): VoteReport {
    this.#report ??= {
      isTraitor: this.isTraitor(),
      presetChoice: this.presetChoice,
      vote: this.#reporter?.report(this.#isCasting) ?? null,
    }
    return this.#report
  }

  get presetChoice(): number | null {
    const { presetChoice } = this.#options
    return presetChoice === null ? null : (this.#intent.presetChoice ?? presetChoice)
  }

  get isStarting(): boolean {
    return this.#isStarting
  }

  /** Why the last `start` failed. The next vote clears it. */
  get problem(): StartProblem | null {
    return this.#problem
  }

  /** The other members that take part and can be reached. */
  get others(): readonly PeerId[] {
    return reachablePeers(this.#room).filter(id => this.#roles.get(id) != null)
  }

  /** The members that this peer would invite to its next vote. */
  get invitees(): readonly PeerId[] {
    return this.others.filter(id => !this.#excluded.has(id))
  }

  /** Whether the current vote is waiting for this peer's ballot. */
  get canCast(): boolean {
    const { vote } = this.session
    if (!vote?.isVoter || vote.phase !== 'voting' || vote.provenTraitors.length > 0) return false
    return !vote.hasVoted || (vote.hasSendingFailed && vote.ownChoice === null)
  }

  /** Whether the current vote is waiting for a person to cast this peer's ballot. */
  get awaitsPerson(): boolean {
    return this.canCast && !this.#isCasting
  }

  /** Whether there is no vote that could still end well. A latecomer must not replace one that could. */
  get isFree(): boolean {
    const { vote } = this.session
    if (vote === null || vote.phase === 'closed' || vote.provenTraitors.length > 0) return true
    return areTraitorsSilent(vote.committee, vote.election.traitors)
  }

  /** The next vote repeats the latest one's question. */
  nextQuestion(firstQuestion: Question): Question {
    const { question, options, isSecret } = this.session.vote?.election ?? firstQuestion
    return { question, options, isSecret }
  }

  canReach(member: PeerId): boolean {
    return canReach(this.#room, member)
  }

  /** Whether the member will be a traitor in the next vote. */
  isTraitor(member: PeerId = this.id): boolean {
    return this.#roles.get(member) === true
  }

  setTraitor(isTraitor: boolean): void {
    this.#intend({ isTraitor })
  }

  setPresetChoice(choice: number): void {
    this.#intend({ presetChoice: choice })
  }

  setInvited(member: PeerId, isInvited: boolean): void {
    this.#excluded[isInvited ? 'delete' : 'add'](member)
    this.#changed()
  }

  /** Starts a vote that this peer chairs, by default with the members that want to be traitors. Resolves to whether it began. */
  async start(
    question: Question,
    traitors: readonly PeerId[] = [this.id, ...this.invitees].filter(id => this.isTraitor(id)),
  ): Promise<boolean> {
    this.#problem = problemWith(question)
    this.#isStarting = this.#problem === null
    this.#changed()
    const hasBegun = this.#isStarting && (await this.session.start({ ...question, traitors }, this.invitees))
    this.#isStarting = false
    // A ballot that was meant for this vote must not preempt the person's choice in a later one.
    this.#nextBallot = null
    if (!hasBegun) this.#problem ??= { type: 'busy', members: this.session.busyMembers }
    this.#changed()
    return hasBegun
  }

  /** Casts this peer's ballot, unless it already has. A failure shows in the vote's `hasSendingFailed`. */
  async cast(choice: number): Promise<void> {
    if (this.canCast) await this.session.vote!.vote(choice).catch(() => {})
  }

  /** Casts this ballot as soon as the next vote starts, provided that this chair starts it. */
  castInNextVote(chair: PeerId, choice: number): void {
    this.#nextBallot = { chair, choice }
  }

  get #isCasting(): boolean {
    const { vote } = this.session
    return vote !== null && (vote.isSending || (vote === this.#queuedVote && !vote.hasVoted))
  }

  readonly #changed = (): void => {
    this.#report = null
    this.#options.onChange()
  }

  #save(): void {
    clearTimeout(this.#saveTimer)
    this.#saveTimer = undefined
    void this.#disk.save(() => ({ intent: this.#intent, broadcasts: this.#broadcasts }))
  }

  #keepBroadcastsOf({ broadcasts }: VoteReporter): void {
    this.#broadcasts = broadcasts
    this.#saveTimer ??= setTimeout(() => this.#save(), saveDelayMs)
    this.#changed()
  }

  #intend(changes: Partial<Intent>): void {
    this.#intent = { ...this.#intent, ...changes }
    this.#save()
    const { isTraitor } = this.#intent
    if (isTraitor !== this.isTraitor()) this.#roles.publish(isTraitor)
    this.#changed()
  }

  #followVote(): void {
    if (this.#options.signal.aborted || this.#room.signal.aborted) return
    const { vote } = this.session
    if (vote !== (this.#reporter?.vote ?? null)) {
      if (vote?.id !== this.#intent.voteId) this.#broadcasts = []
      this.#reporter = vote && new VoteReporter(vote, this.id, this.#broadcasts)
      this.#problem = null
      // A peer keeps the role that the chair gave it until somebody changes it.
      if (vote?.isVoter && vote.id !== this.#intent.voteId)
        this.#intend({ voteId: vote.id, isTraitor: vote.election.traitors.includes(this.id) })
      const ballot = this.#nextBallot
      this.#nextBallot = null
      if (vote?.isVoter && vote.election.chair === ballot?.chair) this.#queueBallot(vote, ballot.choice)
    }
    if (this.presetChoice !== null && vote?.isVoter && vote !== this.#queuedVote)
      this.#queueBallot(vote, this.presetChoice)
    this.#changed()
  }

  #queueBallot(vote: CurrentVote, choice: number): void {
    this.#queuedVote = vote
    const cast = async () => {
      const isOpen = !this.#options.signal.aborted && vote === this.session.vote && vote.phase === 'voting'
      const option = (this.presetChoice ?? choice) % vote.election.options.length
      if (isOpen && !vote.hasVoted) await vote.vote(option).catch(() => {}) // the card reports it
    }
    // A traitor goes first. One of its faces soon falls behind, and could then no longer propose the second version.
    if (vote.election.traitors.includes(this.id)) this.#options.queue.addFirst(cast)
    else this.#options.queue.add(vote, cast)
  }
}

function problemWith({ options }: Question): StartProblem | null {
  if (options.length > optionsMax) return { type: 'tooManyOptions' }
  const option = options.find(option => utf8Length(option) > optionBytesMax)
  return option === undefined ? null : { type: 'longOption', option }
}
