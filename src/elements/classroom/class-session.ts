// A member of a class: replicates the lesson among the members, and carries the predictions of the students to the lecturer. It does
// not depend on the page.

import { signatureBytes } from '../../algorithms/crypto/ed25519.ts'
import { unreachable } from '../../engine/core/assert.ts'
import { compareBytes } from '../../engine/core/bytes.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import { bytesOf, type Infer, nullable, textOf, uint, variantOf } from '../../engine/core/schema.ts'
import { startInterval } from '../../network/async/unthrottled-timers.ts'
import { RateLimiter, TokenBucket } from '../../network/limits/rate-limiter.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import { viaOtherPeers } from '../../network/network-adapters/network-adapter.ts'
import { memberToPoll } from '../../network/room/member-to-poll.ts'
import type { Room } from '../../network/room/room.ts'
import {
  currentQuestionOf,
  emptyLesson,
  type Lesson,
  LessonVerifier,
  lecturerPagesMax,
  lessonBytesMax,
  type SignedLesson,
  signedLesson,
  signLesson,
} from './signed-lesson.ts'

const request = variantOf({
  /** For a lesson of this revision or a later one, other than that with this signature. */
  lesson: { revision: uint, signature: bytesOf(signatureBytes) },
  predict: { question: textOf(16), option: uint },
})
const response = variantOf({ lesson: { signed: nullable(signedLesson) }, predicted: {} })

/** A member that missed a broadcast has the lesson after this time, and the lecturer a prediction. */
export const repeatIntervalMs = 3_000
/** Shorter than a large room keeps an unused connection. */
const keepAliveIntervalMs = 10_000
/** Of one member. A lesson takes some milliseconds to verify. */
const messageRate = { perSecond: 10, capacity: 50 } as const
/** A lesson, with its key and signature. */
const responseBytesMax = lessonBytesMax + 1024
/** For one question. Ids cost nothing: one person could answer as many members. */
const predictionsMax = 512

type ClassRoom = Pick<Room, 'self' | 'peers' | 'on' | 'channel'>

export interface ClassSessionOptions {
  readonly room: ClassRoom
  /** Of the lecturer's key: the class code as it is typed, or the whole hash from a link. */
  readonly keyHashPrefix: string
  /** Null for students. */
  readonly secretKey: Uint8Array | null
  /** Where the lecturer collects predictions; it may have those from before a reload. */
  readonly predictions?: Map<string, Map<PeerId, number>>
  /** That of the lecturer before a reload. */
  readonly storedLesson?: Lesson
  /** The lesson, the predictions or the members have changed. */
  readonly changed: () => void
}

export class ClassSession {
  readonly isLecturer: boolean
  /** Received by the lecturer, by question: the option of each student. */
  readonly #predictions: Map<string, Map<PeerId, number>>
  readonly #options: ClassSessionOptions
  readonly #channel: Channel<Infer<typeof request>, Infer<typeof response>, SignedLesson>
  readonly #verifier: LessonVerifier
  readonly #messageRate = new RateLimiter<PeerId>(messageRate)
  /** Of all students together, as ids cost nothing. A lesson that is dropped arrives later, as the answer to a question. */
  readonly #passedOnRate = new TokenBucket({ ...messageRate, nowMs: performance.now() })
  readonly #stopFunctions: (() => void)[]
  #lesson = emptyLesson
  #signed: SignedLesson | null = null
  #own: { readonly question: string; readonly option: number; receiver: PeerId | null } | null = null

  constructor(options: ClassSessionOptions) {
    const { room, keyHashPrefix, secretKey, changed } = options
    this.#options = options
    this.#predictions = options.predictions ?? new Map()
    this.isLecturer = secretKey !== null
    this.#verifier = new LessonVerifier(keyHashPrefix)
    this.#channel = room.channel('class', { request, response, message: signedLesson })
    this.#stopFunctions = [
      this.#channel.onMessage((from, signed) => {
        if (this.#isCurrent(signed) || !this.#messageRate.take(from, 1, performance.now())) return
        if (this.#lesson.lecturers.includes(from) || this.#passedOnRate.take(1, performance.now()))
          this.#receive(signed)
      }),
      this.#channel.onRequest((question, { from }) => this.#respond(from, question)),
      // Others are asked over the members in between.
      room.on('peer-join', ({ id, route }) => void (route !== viaOtherPeers && this.#fetchLesson(id))),
      // A new tab of the lecturer can have the same id, but no predictions.
      room.on('peer-join', ({ id }) => {
        if (this.#own?.receiver === id) this.#own.receiver = null
      }),
      ...(['peer-join', 'peer-leave', 'peer-change'] as const).map(event => room.on(event, changed)),
      startInterval(repeatIntervalMs, () => this.#repeat()),
      startInterval(keepAliveIntervalMs, () => this.#keepLecturerConnected()),
    ]
    if (this.isLecturer) this.#restore(options.storedLesson ?? emptyLesson)
  }

  get lesson(): Lesson {
    return this.#lesson
  }

  /** The page of the lecturer that is present; null while there is none. */
  get lecturer(): PeerId | null {
    const { self, peers } = this.#options.room
    return this.#lesson.lecturers.findLast(page => page === self || peers.has(page)) ?? null
  }

  /** For the current question, if this is the page of the lecturer. */
  get predictions(): ReadonlyMap<PeerId, number> {
    return this.predictionsFor(currentQuestionOf(this.#lesson)?.id ?? '')
  }

  predictionsFor(question: string): ReadonlyMap<PeerId, number> {
    return this.#predictions.get(question) ?? new Map()
  }

  /** By the lecturer: changes the lesson for everybody. */
  change(change: Partial<Omit<Lesson, 'revision' | 'lecturers'>>): void {
    // Later than all lessons of earlier days, which a student could send again.
    this.#publish({ ...this.#lesson, ...change, revision: Math.max(this.#lesson.revision, Date.now()) })
  }

  /** The option that this student has chosen for the current question. */
  get ownPrediction(): number | null {
    return this.#own?.question === currentQuestionOf(this.#lesson)?.id ? (this.#own?.option ?? null) : null
  }

  /** By a student. Repeated until the lecturer has received it. */
  predict(option: number): void {
    const question = currentQuestionOf(this.#lesson)
    if (question === null) return
    this.#own = { question: question.id, option, receiver: null }
    void this.#sendPrediction()
    this.#options.changed()
  }

  close(): void {
    for (const stop of this.#stopFunctions.splice(0)) stop()
  }

  /**
   * Publishes the lesson without its run, which may have ended, and one revision below the stored one. So the copy of a student
   * who is still there replaces it and brings the run back, as does a lesson from another laptop, but no earlier one.
   */
  #restore(stored: Lesson): void {
    this.#publish({ ...stored, shown: null, sides: [], revision: Math.max(0, stored.revision - 2) }) // publishing adds one
  }

  #publish(lesson: Lesson): void {
    const { self } = this.#options.room
    const others = lesson.lecturers.filter(page => page !== self)
    const lecturers = [...others, self].slice(-lecturerPagesMax)
    const signed = signLesson(this.#options.secretKey!, { ...lesson, lecturers, revision: lesson.revision + 1 })
    this.#receive(signed)
    void this.#channel.broadcast(signed)
  }

  #isCurrent({ signature }: Pick<SignedLesson, 'signature'>): boolean {
    return this.#signed !== null && compareBytes(signature, this.#signed.signature) === 0
  }

  /** From the lecturer, or from any member that passes it on. */
  #receive(signed: SignedLesson): void {
    if (this.#isCurrent(signed)) return
    const lesson = this.#verifier.read(signed)
    if (lesson === null || !this.#isNewer(lesson)) return
    // When a class joins at once, the neighbours have asked before there was an answer.
    if (this.#signed === null)
      for (const { id, route } of this.#options.room.peers.values())
        if (route !== viaOtherPeers) void this.#channel.send(id, signed)
    this.#lesson = lesson
    this.#signed = signed
    // The lecturer continues on this page.
    if (this.isLecturer && !lesson.lecturers.includes(this.#options.room.self)) this.#publish(lesson)
    this.#options.changed()
  }

  /** Two pages of the lecturer can continue from the same revision, one after the other: the one that is present counts. */
  #isNewer({ revision, lecturers }: Lesson): boolean {
    if (revision !== this.#lesson.revision) return revision > this.#lesson.revision
    return this.lecturer === null && lecturers.some(page => this.#options.room.peers.has(page))
  }

  #respond(from: PeerId, question: Infer<typeof request>): Infer<typeof response> {
    if (!this.#messageRate.take(from, 1, performance.now())) throw new RequestError('refused', 'too many questions')
    switch (question.type) {
      case 'lesson': {
        const isUpToDate = question.revision > this.#lesson.revision || this.#isCurrent(question)
        return { type: 'lesson', signed: isUpToDate ? null : this.#signed }
      }
      case 'predict':
        this.#receivePrediction(from, question)
        return { type: 'predicted' }
      default:
        return unreachable(question)
    }
  }

  #receivePrediction(from: PeerId, { question, option }: { readonly question: string; readonly option: number }): void {
    const current = currentQuestionOf(this.#lesson)
    const isExpected = this.isLecturer && current?.id === question && current.phase === 'open'
    if (!isExpected || option >= current.options.length) throw new RequestError('refused', 'this is not asked now')
    const predictions = this.#predictions.get(question) ?? new Map<PeerId, number>()
    if (predictions.size >= predictionsMax && !predictions.has(from)) return
    this.#predictions.set(question, predictions.set(from, option))
    this.#options.changed()
  }

  async #fetchLesson(from: PeerId): Promise<void> {
    const known = { revision: this.#lesson.revision, signature: this.#signed?.signature ?? new Uint8Array() }
    const asked = this.#channel.request(from, { type: 'lesson', ...known }, { responseBytesMax })
    const reply = await asked.catch(() => null) // it has left, or asked too often
    if (reply?.type === 'lesson' && reply.signed !== null) this.#receive(reply.signed)
  }

  async #sendPrediction(): Promise<void> {
    const own = this.#own
    const [{ lecturer }, question] = [this, currentQuestionOf(this.#lesson)]
    if (own === null || lecturer === null || own.receiver === lecturer) return
    if (question?.id !== own.question || question.phase !== 'open') return // it would be refused
    const asked = this.#channel.request(lecturer, { type: 'predict', question: own.question, option: own.option })
    if ((await asked.catch(() => null)) !== null) own.receiver = lecturer
  }

  /** Otherwise the whole class would dial the lecturer at once, when a run begins or a question is asked. */
  #keepLecturerConnected(): void {
    const { lecturer } = this
    if (lecturer !== null && !this.isLecturer) void this.#fetchLesson(lecturer)
  }

  #repeat(): void {
    const member = memberToPoll(this.#options.room)
    if (member !== undefined) void this.#fetchLesson(member)
    void this.#sendPrediction()
  }
}
