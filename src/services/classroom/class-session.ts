// One member's view of a class. The instructor owns the room, and publishes the lesson and the run summary as records.
// Students join as its audience, with one link each, and are peers only while they take part in a run.

import type { PeerId } from '../../engine/core/ids.ts'
import { empty, type Infer, record, textOf, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { startInterval, startTimeout } from '../../network/async/unthrottled-timers.ts'
import { encodeWithSchema } from '../../network/encoding/schema-codec.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import type { Room, RoomPeer } from '../../network/room/room.ts'
import type { OwnerRecord } from '../../network/roster/owner-record.ts'
import type { Roster } from '../../network/roster/roster.ts'
import { type Admission, ownerRole } from '../../network/roster/roster-state.ts'
import {
  contentOf,
  currentQuestionOf,
  emptyLesson,
  type Lesson,
  type LessonContent,
  lessonContent,
  mayUseLab,
  type StudentRole,
  studentRoles,
} from './lesson.ts'
import { type RunSummary, runSummary } from './run-summary.ts'

/** Classes are told apart by their owners, so they can all use the same room name. */
export const classRoomName = 'class'
/** A prediction is sent again at this interval until the instructor has saved it. */
export const resendIntervalMs = 3000
/** Every student gets a copy of each summary, so a larger class gets fewer updates. */
export const summaryBytesPerSecond = 250_000

/** How long a student that moves into or out of the audience may take to rejoin the room. */
const rejoinMs = 5000

const prediction = record({ question: textOf(16), option: uint })
type Prediction = Infer<typeof prediction>

export interface ClassSessionOptions {
  /** Must have been joined with the instructor as its `owner`. */
  readonly room: Room
  /** Where the instructor collects each question's predictions. It may hold those from before a reload. */
  readonly predictions?: Map<string, Map<PeerId, number>>
  /** The instructor's lesson from before a reload. */
  readonly storedLesson?: LessonContent & Pick<Lesson, 'revision'>
  /** Saves `predictions`. The instructor's page calls it before it acknowledges one. */
  readonly savePredictions?: () => void
  /** Called when the lesson, the summary, the predictions or the members change. */
  readonly changed: () => void
}

export class ClassSession {
  readonly roster: Roster
  readonly #room: Room
  readonly #changed: () => void
  readonly #savePredictions: (() => void) | undefined
  readonly #record: OwnerRecord<LessonContent>
  readonly #summary: OwnerRecord<RunSummary>
  readonly #predictions: Map<string, Map<PeerId, number>>
  readonly #channel: Channel<Prediction, undefined, never>
  readonly #stopFunctions: (() => void)[]
  readonly #rejoining = new Map<PeerId, RoomPeer>()
  #lesson: Lesson | null = null
  #nextSummaryMs = 0
  #own: (Prediction & { receiver: PeerId | null }) | null = null

  constructor(options: ClassSessionOptions) {
    const { room, predictions = new Map(), storedLesson = emptyLesson, savePredictions, changed } = options
    if (room.roster === null) throw new TypeError('A class needs a room with an owner.')
    this.roster = room.roster
    this.#room = room
    this.#changed = changed
    this.#predictions = predictions
    this.#savePredictions = savePredictions
    this.#record = this.roster.record('lesson', lessonContent)
    this.#summary = this.roster.record('run summary', runSummary)
    this.#channel = room.channel('predictions', { request: prediction, response: empty })
    // The stored run may have ended, so it is left out. Publishing one revision lower lets the copy of a student who is
    // still there bring it back, while anything older loses.
    if (this.isLecturer)
      this.#record.restore(
        contentOf({ ...storedLesson, shown: null, sides: [] }),
        Math.max(1, storedLesson.revision - 1),
      )
    const lessonChanged = () => {
      this.#lesson = null
      changed()
    }
    this.#stopFunctions = [
      this.#record.subscribe(lessonChanged),
      this.roster.subscribe(lessonChanged),
      this.#summary.subscribe(changed),
      room.subscribe(changed),
      this.#channel.onRequest((received, { from }) => this.#receivePrediction(from, received)),
      room.on('peer-join', ({ id }) => this.#rejoining.delete(id)),
      // The instructor may have reopened the class in a tab that has the same ID but none of the predictions.
      room.on('peer-join', ({ id }) => {
        if (this.#own?.receiver === id) this.#own.receiver = null
      }),
      startInterval(resendIntervalMs, () => void this.#sendPrediction()),
    ]
  }

  get isLecturer(): boolean {
    return this.roster.isOwner
  }

  /** Whether this is the instructor's tab that the students are connected to. The instructor may have others. */
  get isLeading(): boolean {
    return this.isLecturer && this.roster.owner === this.#room.self
  }

  get lesson(): Lesson {
    if (this.#lesson !== null) return this.#lesson
    const { roster } = this
    const { owner } = roster
    const { self } = this.#room
    const ownerTabs = roster.members.flatMap(({ id, role }) => (role === ownerRole ? [id] : []))
    // A student that has returned to the audience still holds a roster, but it is no longer updated.
    const members = roster.standing === 'member' ? roster.members : [{ id: self, role: roster.roleOf(self) }]
    this.#lesson = {
      ...(this.#record.value ?? emptyLesson),
      revision: this.#record.version,
      lecturers: [...new Set(owner === null ? ownerTabs : [...ownerTabs, owner])],
      roles: members.flatMap(({ id, role }) => (isStudentRole(role) ? [{ student: id, role }] : [])),
    }
    return this.#lesson
  }

  /** The instructor's tab; null while it is away. */
  get lecturer(): PeerId | null {
    const { owner } = this.roster
    return owner !== null && (owner === this.#room.self || this.#room.peers.has(owner)) ? owner : null
  }

  /** The predictions for the current question. Only the instructor has any. */
  get predictions(): ReadonlyMap<PeerId, number> {
    return this.predictionsFor(currentQuestionOf(this.lesson)?.id ?? '')
  }

  predictionsFor(question: string): ReadonlyMap<PeerId, number> {
    return this.#predictions.get(question) ?? new Map()
  }

  /** Changes the lesson for everyone. Only the instructor may call it. */
  change(change: Partial<LessonContent>): void {
    this.#record.publish(contentOf({ ...this.lesson, ...change }))
  }

  /** Decides what happens to new students. Those who get in join the audience. */
  setAdmission(admission: Admission): void {
    this.roster.setAdmission(admission, { newcomersAreAudience: true })
  }

  admit(student: PeerId): void {
    this.roster.admit(student, { isAudience: true })
  }

  /**
   * Makes peers of the students who take part in the current run, and returns all others to the audience. Besides the
   * hosts of nodes, those are the students who may use the lab, because they send requests and faults to the nodes.
   * It does nothing unless this tab is leading, and is cheap enough to call after every change.
   */
  assignPeers(isHost: (student: PeerId) => boolean): void {
    if (!this.isLeading) return
    const { lesson } = this
    const isLive = lesson.shown?.type === 'live'
    const before = this.#room.peers
    this.roster.setAudience(student => !(isLive && (isHost(student) || mayUseLab(lesson, student))))
    const after = this.#room.peers
    for (const [id, peer] of before) {
      if (after.has(id)) continue
      this.#rejoining.set(id, peer)
      startTimeout(rejoinMs, () => this.#rejoining.get(id) === peer && this.#rejoining.delete(id) && this.#changed())
    }
  }

  /** Like `room.peers`, which drops a student for one round trip when it moves into or out of the audience. */
  get present(): ReadonlyMap<PeerId, RoomPeer> {
    return new Map([...this.#rejoining, ...this.#room.peers])
  }

  /** The latest summary of the run that the lesson names. It outlasts the link to the instructor. */
  get summary(): RunSummary | null {
    const [{ shown }, summary] = [this.lesson, this.#summary.value]
    return shown?.type === 'live' && summary?.runId === shown.runId ? summary : null
  }

  /** Call this periodically. It skips a summary that has not changed, or that would exceed the bandwidth limit. */
  publishSummary(summarize: () => RunSummary): void {
    const nowMs = performance.now()
    if (!this.isLeading || nowMs < this.#nextSummaryMs) return
    const summary = summarize()
    if (deepEqual(summary, this.#summary.value)) return
    this.#summary.publish(summary)
    const bytes = encodeWithSchema(runSummary, summary).length * this.#room.peers.size
    this.#nextSummaryMs = nowMs + (1000 * bytes) / summaryBytesPerSecond
  }

  /** Whether this student has a prediction that no instructor has acknowledged yet. */
  get isPredictionPending(): boolean {
    return this.ownPrediction !== null && this.#own?.receiver === null
  }

  /** The option that this student has chosen for the current question. */
  get ownPrediction(): number | null {
    return this.#own?.question === currentQuestionOf(this.lesson)?.id ? (this.#own?.option ?? null) : null
  }

  predict(option: number): void {
    const question = currentQuestionOf(this.lesson)
    if (question === null) return
    this.#own = { question: question.id, option, receiver: null }
    void this.#sendPrediction()
    this.#changed()
  }

  close(): void {
    for (const stop of this.#stopFunctions.splice(0)) stop()
  }

  #receivePrediction(from: PeerId, { question, option }: Prediction): undefined {
    const current = currentQuestionOf(this.lesson)
    const isExpected = this.isLecturer && current?.id === question && current.phase === 'open'
    if (!isExpected || option >= current.options.length) throw new RequestError('refused', 'the question is not open')
    if (this.#predictions.get(question)?.get(from) === option) return
    this.#predictions.set(question, (this.#predictions.get(question) ?? new Map()).set(from, option))
    this.#savePredictions?.()
    this.#changed()
  }

  async #sendPrediction(): Promise<void> {
    const [own, lecturer, question] = [this.#own, this.lecturer, currentQuestionOf(this.lesson)]
    if (own === null || lecturer === null || own.receiver === lecturer) return
    if (question?.id !== own.question || question.phase !== 'open') return
    try {
      await this.#channel.request(lecturer, { question: own.question, option: own.option })
      own.receiver = lecturer
      this.#changed()
    } catch {
      // The next interval tries again.
    }
  }
}

const isStudentRole = (role: string | null): role is StudentRole => studentRoles.includes(role as StudentRole)
