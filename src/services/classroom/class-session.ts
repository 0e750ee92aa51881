// One member's view of a class. The instructor owns the room and publishes the lesson as a record. Students send their
// predictions to the instructor alone.

import type { PeerId } from '../../engine/core/ids.ts'
import { empty, type Infer, record, textOf, uint } from '../../engine/core/schema.ts'
import { startInterval } from '../../network/async/unthrottled-timers.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import type { Room } from '../../network/room/room.ts'
import type { OwnerRecord } from '../../network/roster/owner-record.ts'
import type { Roster } from '../../network/roster/roster.ts'
import { ownerRole } from '../../network/roster/roster-state.ts'
import {
  contentOf,
  currentQuestionOf,
  emptyLesson,
  type Lesson,
  type LessonContent,
  lessonContent,
  type StudentRole,
  studentRoles,
} from './lesson.ts'

/** Classes are told apart by their owners, so they can all use the same room name. */
export const classRoomName = 'class'
/** A prediction is sent again at this interval until the instructor has it. */
export const resendIntervalMs = 3000

const prediction = record({ question: textOf(16), option: uint })
type Prediction = Infer<typeof prediction>

export interface ClassSessionOptions {
  /** Must have been joined with the instructor as its `owner`. */
  readonly room: Room
  /** Where the instructor collects each question's predictions. It may hold those from before a reload. */
  readonly predictions?: Map<string, Map<PeerId, number>>
  /** The instructor's lesson from before a reload. */
  readonly storedLesson?: LessonContent & Pick<Lesson, 'revision'>
  /** Called when the lesson, the predictions or the members change. */
  readonly changed: () => void
}

export class ClassSession {
  readonly roster: Roster
  readonly #room: Room
  readonly #changed: () => void
  readonly #record: OwnerRecord<LessonContent>
  readonly #predictions: Map<string, Map<PeerId, number>>
  readonly #channel: Channel<Prediction, undefined, never>
  readonly #stopFunctions: (() => void)[]
  #lesson: Lesson | null = null
  #own: (Prediction & { receiver: PeerId | null }) | null = null

  constructor({ room, predictions = new Map(), storedLesson = emptyLesson, changed }: ClassSessionOptions) {
    if (room.roster === null) throw new TypeError('A class needs a room with an owner.')
    this.roster = room.roster
    this.#room = room
    this.#changed = changed
    this.#predictions = predictions
    this.#record = this.roster.record('lesson', lessonContent)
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
      room.subscribe(changed),
      this.#channel.onRequest((received, { from }) => this.#receivePrediction(from, received)),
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

  get lesson(): Lesson {
    const { members, owner } = this.roster
    const ownerTabs = members.flatMap(({ id, role }) => (role === ownerRole ? [id] : []))
    this.#lesson ??= {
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
    this.#predictions.set(question, (this.#predictions.get(question) ?? new Map()).set(from, option))
    this.#changed()
  }

  async #sendPrediction(): Promise<void> {
    const [own, lecturer, question] = [this.#own, this.lecturer, currentQuestionOf(this.lesson)]
    if (own === null || lecturer === null || own.receiver === lecturer) return
    if (question?.id !== own.question || question.phase !== 'open') return
    try {
      await this.#channel.request(lecturer, { question: own.question, option: own.option })
      own.receiver = lecturer
    } catch {
      // The next interval tries again.
    }
  }
}

const isStudentRole = (role: string | null): role is StudentRole => studentRoles.includes(role as StudentRole)
