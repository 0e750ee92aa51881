// One student's part in a group's Byzantine vote. Everyone chooses first, and the vote then starts by itself, so that no
// student has to chair it and a traitor has time to plan its lies.

import { bool, type Infer, intBetween, list, nullable, peer, record } from '../../engine/core/schema.ts'
import { startInterval } from '../../network/async/unthrottled-timers.ts'
import type { ActivityModel } from '../activities/activity-model.ts'
import { type VoteReport, voteReport } from '../activities/vote/report.ts'
import { BallotQueue, VoteModel } from '../activities/vote/vote-model.ts'
import { load, save } from '../page/web-storage.ts'
import { canReach } from '../reachability.ts'
import type { CurrentVote } from '../voting/current-vote.ts'
import { votersMax } from '../voting/election.ts'
import type { ClassModelOptions } from './activity-models.ts'

/** After this time, the vote starts without those who have not chosen, and a traitor splits the others evenly. */
export const choosingMs = 20_000
/** A traitor can propose both of its ballots only while no other ballot has been committed. */
const headStartMs = 1500
/** A group stops waiting for a voter who has chosen, but whose ballot has not arrived in this time. */
const patienceMs = 10_000
const tickMs = 250

/** The index of the option that a voter gets from the traitor, or null for silence. */
const face = nullable(intBetween(0, 1))
const decision = record({ choice: intBetween(0, 1), faces: list(record({ voter: peer, face }), votersMax) })
export type Decision = Infer<typeof decision>

export class GroupVote implements ActivityModel<VoteReport> {
  readonly reportSchema = voteReport
  readonly model: VoteModel
  readonly #options: ClassModelOptions
  /** Whether each student has chosen. */
  readonly #ready
  readonly #storageKey: string
  #decision: Decision | null
  #deadlineMs = performance.now() + choosingMs
  /** When the vote began, last committed a ballot, or stopped waiting for a student to choose. */
  #progress = { key: '', atMs: 0 }
  readonly #pending = new Set<string>()

  constructor(options: ClassModelOptions) {
    const { room, group, signal, onChange } = options
    this.#options = options
    this.#storageKey = `tabswarm class vote ${group} ${room.self}`
    this.#decision = load('sessionStorage', this.#storageKey, decision)
    this.model = new VoteModel({
      ...options,
      question: '',
      presetChoice: null,
      queue: new BallotQueue(),
      faceFor: honest => this.#decision?.faces.find(({ voter }) => voter === honest)?.face as 0 | 1 | null | undefined,
    })
    this.#ready = room.records(`class vote ready ${group}`, bool)
    this.#ready.publish(this.#decision !== null)
    for (const stop of [this.#ready.subscribe(onChange), startInterval(tickMs, () => this.#tick())])
      signal.addEventListener('abort', stop)
  }

  get report(): VoteReport {
    return this.model.report
  }

  /** Null while the group is choosing. */
  get vote(): CurrentVote | null {
    return this.model.session.vote
  }

  get isTraitor(): boolean {
    return this.#options.activity().traitors.includes(this.model.id)
  }

  get decision(): Decision | null {
    return this.#decision
  }

  get secondsLeft(): number {
    return Math.max(0, Math.ceil((this.#deadlineMs - performance.now()) / 1000))
  }

  /** Only the first decision counts. */
  decide(decided: Decision): void {
    if (this.#decision !== null) return
    this.#decision = decided
    save('sessionStorage', this.#storageKey, decided)
    this.#ready.publish(true)
  }

  #tick(): void {
    const { vote } = this
    if (this.isTraitor && (this.secondsLeft === 0 || vote !== null)) this.decide({ choice: 0, faces: [] })
    if (vote === null) this.#startWhenReady()
    else if (vote.phase === 'voting') this.#takePart(vote)
  }

  #startWhenReady(): void {
    const { room, members, activity, onChange } = this.#options
    const { settings, traitors, crashed } = activity()
    const expected = members().filter(id => !crashed.includes(id))
    if (this.secondsLeft > 0) onChange() // The card counts down.
    const isDue = this.secondsLeft === 0 || expected.every(id => canReach(room, id) && this.#ready.get(id))
    // Each side of a partition would otherwise hold a vote of its own.
    const hasMajority = 2 * (1 + this.model.others.length) > expected.length
    const chair = members().find(id => id === room.self || this.model.others.includes(id))
    const question = { question: settings.text, options: settings.choices, isSecret: false }
    if (isDue && hasMajority && chair === room.self) this.#once('start', () => this.model.start(question, traitors))
  }

  #takePart(vote: CurrentVote): void {
    const { session } = this.model
    const { room, activity } = this.#options
    const missing = vote.result.choices.flatMap(({ voter, choice }) => (choice === 'none' ? voter.id : []))
    const isHeldUp = !missing.includes(room.self) && missing.every(id => this.#ready.get(id) || !canReach(room, id))
    const [key, nowMs] = [`${vote.id} ${missing.length} ${isHeldUp}`, performance.now()]
    if (key !== this.#progress.key) this.#progress = { key, atMs: nowMs }
    const waitedMs = nowMs - this.#progress.atMs
    if (!vote.isVoter) {
      if (!vote.isLatecomer && canReach(room, vote.election.chair)) this.#once('join', () => session.join())
      return
    }
    for (const latecomer of session.latecomers) this.#once(latecomer.id, () => vote.admit(latecomer))
    const mayCast = this.isTraitor || waitedMs >= headStartMs || missing.length < vote.voters.length
    const choice = this.#decision?.choice
    if (choice !== undefined && mayCast && this.model.canCast) this.#once('cast', () => this.model.cast(choice))
    if ((isHeldUp && waitedMs >= patienceMs) || activity().isRevealed) this.#once('end', () => vote.end())
  }

  /** Runs one attempt at a time. If its cause persists, a tick repeats it after a pause. */
  #once(name: string, attempt: () => Promise<unknown>): void {
    if (this.#pending.has(name)) return
    this.#pending.add(name)
    const allowNext = () => setTimeout(() => this.#pending.delete(name), headStartMs)
    attempt().then(allowNext, allowNext)
  }
}
