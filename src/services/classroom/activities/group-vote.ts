// One student's part in a group's Byzantine vote. Everyone chooses first, and the vote then starts by itself, so that no
// student has to chair it and a traitor has time to plan its lies.

import type { PeerId } from '../../../engine/core/ids.ts'
import { bool, type Infer, intBetween, list, nullable, peer, record } from '../../../engine/core/schema.ts'
import { startInterval } from '../../../network/base/async/unthrottled-timers.ts'
import type { ModelOptions } from '../../activities/activity-model.ts'
import {
  BallotQueue,
  openVoterDisk,
  type Question,
  VoteModel,
  type VoterDisk,
} from '../../activities/vote/vote-model.ts'
import { load, save } from '../../page/web-storage.ts'
import { canReach } from '../../reachability.ts'
import type { CurrentVote } from '../../voting/current-vote.ts'
import { votersMax } from '../../voting/election.ts'
import { toleranceOf } from '../../voting/tolerance.ts'
import type { ClassHost } from './class-host.ts'

/** After this time, the vote starts without those who have not chosen, and a traitor splits the others evenly. */
export const choosingMs = 20_000
/** A traitor can propose both of its ballots only while no other ballot has been committed. */
const headStartMs = 1500
/** Once most of a group has voted, the others have this long to choose. */
const lastCallMs = 30_000
/** A group stops waiting for a voter who is away, or who has chosen but whose ballot has not arrived in this time. */
const patienceMs = 10_000
const tickMs = 250

/** The index of the option that a voter gets from the traitor, or null for silence. */
const face = nullable(intBetween(0, 1))
const decision = record({ choice: intBetween(0, 1), faces: list(record({ voter: peer, face }), votersMax) })
export type Decision = Infer<typeof decision>

export class GroupVote {
  readonly question: Question
  readonly model: VoteModel
  readonly #options: ModelOptions
  readonly #host: ClassHost
  /** Whether each student has chosen. */
  readonly #ready
  readonly #storageKey: string
  #decision: Decision | null
  readonly #startsAtMs = performance.now() + choosingMs
  /** Zero unless the group is counting down for students who have not chosen. */
  #endsAtMs = 0
  /** When the vote began, last committed a ballot, or changed what it waits for. */
  #progress = { key: '', atMs: 0 }
  #mustBeHonest = false
  readonly #pending = new Set<string>()

  static async open(options: ModelOptions, host: ClassHost, question: Question): Promise<GroupVote> {
    return new GroupVote(options, host, question, await openVoterDisk(options, ''))
  }

  private constructor(options: ModelOptions, host: ClassHost, question: Question, disk: VoterDisk) {
    const { room, signal, onChange } = options
    this.#options = options
    this.#host = host
    this.question = question
    this.#storageKey = `tabswarm class vote ${room.id} ${room.self}`
    this.#decision = load('sessionStorage', this.#storageKey, decision)
    this.model = new VoteModel(
      {
        ...options,
        question: '',
        presetChoice: null,
        queue: new BallotQueue(),
        faceFor: honest =>
          this.mustBeHonest
            ? 0
            : (this.#decision?.faces.find(({ voter }) => voter === honest)?.face as 0 | 1 | null | undefined),
      },
      disk,
    )
    this.#ready = room.records('class vote ready', bool)
    this.#ready.publish(this.#decision !== null)
    for (const stop of [this.#ready.subscribe(onChange), startInterval(tickMs, () => this.#tick())])
      signal.addEventListener('abort', stop)
  }

  /** Null while the group is choosing. */
  get vote(): CurrentVote | null {
    return this.model.session.vote
  }

  get isTraitor(): boolean {
    return this.#host.activity.traitors.includes(this.model.id)
  }

  get decision(): Decision | null {
    return this.#decision
  }

  /** Until the vote starts, and later until it ends. Zero while there is no countdown. */
  get secondsLeft(): number {
    if (this.#host.activity.hasVotingEnded || this.vote?.phase === 'closed') return 0
    const deadlineMs = this.vote === null ? this.#startsAtMs : this.#endsAtMs
    return Math.max(0, Math.ceil((deadlineMs - performance.now()) / 1000))
  }

  /** Whether enough of the group can be reached to start the vote, or to commit its ballots. */
  get hasQuorum(): boolean {
    const { vote } = this
    if (vote !== null) return vote.committee.filter(id => this.model.canReach(id)).length >= vote.quorum
    // Each side of a partition would otherwise hold a vote of its own.
    return 2 * (1 + this.model.others.length) > this.#expected.length
  }

  /** Whether a traitor's device follows the protocol. This no longer changes once the vote has closed. */
  get mustBeHonest(): boolean {
    return this.#mustBeHonest
  }

  /**
   * An absent student is a faulty replica too, so a traitor could then stall or split a vote that should have tolerated
   * it. Only the instructor may exceed f, with more traitors or with crashes.
   */
  get #hasTooManyFaults(): boolean {
    const { traitors, crashed } = this.#host.activity
    const group = this.#host.members
    const replicas = this.vote?.committee ?? group
    const isTolerated = group.filter(id => traitors.includes(id)).length <= toleranceOf(group.length).f
    const faulty = replicas.filter(id => traitors.includes(id) || !this.model.canReach(id))
    return isTolerated && crashed.length === 0 && faulty.length > toleranceOf(replicas.length).f
  }

  /** Only the first decision counts. */
  decide(decided: Decision): void {
    if (this.#decision !== null) return
    this.#decision = decided
    save('sessionStorage', this.#storageKey, decided)
    this.#ready.publish(true)
  }

  get #expected(): readonly PeerId[] {
    const { members, activity } = this.#host
    return members.filter(id => !activity.crashed.includes(id))
  }

  #tick(): void {
    const { vote } = this
    if (this.isTraitor && (this.secondsLeft === 0 || vote !== null)) this.decide({ choice: 0, faces: [] })
    if (vote?.phase !== 'closed' && this.#mustBeHonest !== this.#hasTooManyFaults) {
      this.#mustBeHonest = !this.#mustBeHonest
      this.#options.onChange()
    }
    if (vote === null) this.#startWhenReady()
    else if (vote.phase === 'voting') this.#takePart(vote)
  }

  #startWhenReady(): void {
    const { room, onChange } = this.#options
    const { members, activity } = this.#host
    if (this.secondsLeft > 0) onChange() // The card counts down.
    const isDue = this.secondsLeft === 0 || this.#expected.every(id => canReach(room, id) && this.#ready.get(id))
    const chair = members.find(id => id === room.self || this.model.others.includes(id))
    if (isDue && this.hasQuorum && chair === room.self)
      this.#once('start', () => this.model.start(this.question, activity.traitors))
  }

  #takePart(vote: CurrentVote): void {
    const { session } = this.model
    const { room, onChange } = this.#options
    const missing = vote.result.choices.flatMap(({ voter, choice }) => (choice === 'none' ? voter.id : []))
    const delayMs = this.#endingDelayMs(vote, missing)
    const key = `${vote.id} ${missing.length} ${delayMs}`
    const nowMs = performance.now()
    if (key !== this.#progress.key) this.#progress = { key, atMs: nowMs }
    const waitedMs = nowMs - this.#progress.atMs
    this.#endsAtMs = delayMs === lastCallMs ? this.#progress.atMs + delayMs : 0
    if (this.#endsAtMs > 0) onChange() // The card counts down.
    if (!vote.isVoter) {
      if (!vote.isLatecomer && canReach(room, vote.election.chair)) this.#once('join', () => session.join())
      return
    }
    for (const latecomer of session.latecomers) this.#once(latecomer.id, () => vote.admit(latecomer))
    const mayCast = this.isTraitor || waitedMs >= headStartMs || missing.length < vote.voters.length
    const choice = this.#decision?.choice
    if (choice !== undefined && mayCast && this.model.canCast) this.#once('cast', () => this.model.cast(choice))
    if (waitedMs >= delayMs) this.#once('end', () => vote.end())
  }

  /** How long to wait for the missing ballots. PBFT may order the end of voting first, so it must not race with a ballot. */
  #endingDelayMs(vote: CurrentVote, missing: readonly PeerId[]): number {
    const { room } = this.#options
    const { traitors, hasVotingEnded } = this.#host.activity
    const inFlight = missing.filter(id => this.#ready.get(id))
    // Until a ballot has been committed, the replicas may still be replacing a traitor as their primary.
    const isStarting =
      missing.length === vote.voters.length && inFlight.some(id => !traitors.includes(id) && canReach(room, id))
    if (isStarting || inFlight.includes(room.self) || !this.hasQuorum) return Infinity
    if (hasVotingEnded) return inFlight.length > 0 ? patienceMs : 0
    if (missing.every(id => inFlight.includes(id) || !canReach(room, id))) return patienceMs
    return 2 * missing.length < vote.voters.length ? lastCallMs : Infinity
  }

  /** Runs one attempt at a time. If its cause persists, a tick repeats it after a pause. */
  #once(name: string, attempt: () => Promise<unknown>): void {
    if (this.#pending.has(name)) return
    this.#pending.add(name)
    const allowNext = () => setTimeout(() => this.#pending.delete(name), headStartMs)
    attempt().then(allowNext, allowNext)
  }
}
