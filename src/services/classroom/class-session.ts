// One member's view of a class. The instructor owns the room, and publishes the lesson and the run summary as records.
// Students join as its audience, with one link each, and become peers only for a live run or an activity.

import type { PeerId } from '../../engine/core/ids.ts'
import { empty, enumOf, type Infer, nullable, record, textOf, uint } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { type CodeStatus, canRun, codeStatuses } from '../../lab/own-code.ts'
import { sleep } from '../../network/base/async/sleep.ts'
import { startInterval, startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { encodeWithSchema } from '../../network/base/encoding/schema-codec.ts'
import { Throttle } from '../../network/base/limits/throttle.ts'
import { nameBytesMax, truncateText } from '../../network/messaging/messages.ts'
import { RequestError } from '../../network/messaging/request-response.ts'
import type { Channel } from '../../network/messaging/typed-channel.ts'
import type { Records } from '../../network/room/records/records.ts'
import type { Room, RoomPeer } from '../../network/room/room.ts'
import type { OwnerRecord } from '../../network/room/roster/owner-record.ts'
import type { Roster } from '../../network/room/roster/roster.ts'
import { type Admission, listedMax, ownerRole } from '../../network/room/roster/roster-state.ts'
import { canReach } from '../reachability.ts'
import { groupOf, groupsOf, isSplit, membersOf } from './groups.ts'
import {
  contentOf,
  currentQuestionOf,
  emptyLesson,
  type Lesson,
  type LessonContent,
  type LessonGroup,
  lessonContent,
  mayUseLab,
  roleOf,
  type StudentRole,
  studentRoles,
} from './lesson.ts'
import { type PlayProgress, playProgress } from './play-progress.ts'
import { type RunSummary, runSummary } from './run-summary.ts'

/** Classes are told apart by their owners, so they can all use the same room name. */
export const classRoomName = 'class'
/** A prediction is sent again at this interval until the instructor has saved it. */
export const resendIntervalMs = 3000
/** Every student gets a copy of each summary, so a larger class gets fewer updates. */
export const summaryBytesPerSecond = 250_000

/** How many members, including the instructor, become peers of a run when the whole class may use the lab. */
export const runPeersMax = 128

/** How long a student that moves into or out of the audience may take to rejoin the room. */
const rejoinMs = 5000
/** By this time after the first student has connected, the instructor has received the lesson that the class holds. */
const resumeMs = 3000
/** The changes and predictions within this time are saved together, because each save writes the whole class. */
const saveDelayMs = 50
/** A page redraws every seat when one changes, so a larger class reports changes of its members less often. */
const changeIntervalMsPerMember = 1

export const prediction = record({ question: textOf(16), option: uint })
export type Prediction = Infer<typeof prediction>

/** Only the status leaves a student's device, never the code. */
const codeReport = record({ lab: textOf(64), status: enumOf(...codeStatuses) })
type CodeReport = Infer<typeof codeReport>

export interface ClassSessionOptions {
  /** Must have been joined with the instructor as its `owner`. */
  readonly room: Room
  /** Where the instructor collects each question's predictions. It may hold those from before a reload. */
  readonly predictions?: Map<string, Map<PeerId, number>>
  /** The instructor's lesson from before a reload. */
  readonly storedLesson?: LessonContent & Pick<Lesson, 'revision'>
  /** Saves the lesson and `predictions`. It is called after either changes, and before a prediction is acknowledged. */
  readonly save?: () => void
  /** A student's prediction from before a reload. */
  readonly storedPrediction?: Prediction | null
  readonly savePrediction?: (prediction: Prediction) => void
  /** Called when the lesson, the summary, the predictions or the members change. */
  readonly changed: () => void
}

export class ClassSession {
  readonly roster: Roster
  readonly #room: Room
  readonly #changed: () => void
  readonly #save: (() => void) | undefined
  readonly #savePrediction: ClassSessionOptions['savePrediction']
  readonly #record: OwnerRecord<LessonContent>
  /** The audience receives only the owner's records, so the whole class's summary has to be one. */
  readonly #summary: OwnerRecord<RunSummary>
  readonly #groupSummaries: Records<RunSummary | null>
  readonly #progress: Records<PlayProgress>
  readonly #codeReports = new Map<PeerId, CodeReport>()
  /** The lobby's students are in the audience, whose records do not spread. */
  readonly #codeChannel: Channel<CodeReport, undefined, never>
  readonly #predictions: Map<string, Map<PeerId, number>>
  readonly #channel: Channel<Prediction, undefined, never>
  readonly #stopFunctions: (() => void)[]
  readonly #rejoining = new Map<PeerId, RoomPeer>()
  #saving: Promise<void> | null = null
  #lesson: Lesson | null = null
  #isProvisional = true
  #hasMetClass = false
  #isChanging = false
  #admitsIncompatibleCode = true
  #hasAdoptedLesson = false
  #nextSummaryMs = 0
  #own: (Prediction & { receiver: PeerId | null }) | null = null
  #ownCode: { readonly report: CodeReport; receiver: PeerId | null } | null = null

  constructor(options: ClassSessionOptions) {
    const { room, predictions = new Map(), storedLesson = emptyLesson, save, changed } = options
    if (room.roster === null) throw new TypeError('A class needs a room with an owner.')
    this.roster = room.roster
    this.#room = room
    this.#changed = changed
    this.#predictions = predictions
    this.#save = save
    this.#savePrediction = options.savePrediction
    if (options.storedPrediction) this.#own = { ...options.storedPrediction, receiver: null }
    this.#record = this.roster.record('lesson', lessonContent)
    this.#summary = this.roster.record('run summary', runSummary)
    this.#groupSummaries = room.records('group summary', nullable(runSummary))
    this.#progress = room.records('play progress', playProgress)
    this.#codeChannel = room.channel('code status', { request: codeReport, response: empty })
    this.#channel = room.channel('predictions', { request: prediction, response: empty })
    if (this.isInstructor) this.#record.restore(contentOf(storedLesson), Math.max(1, storedLesson.revision))
    const memberChanges = new Throttle<'members', true>(() => changeIntervalMsPerMember * room.peers.size, changed)
    const membersChanged = () => memberChanges.receive('members', true)
    this.#stopFunctions = [
      this.#record.subscribe(() => {
        this.#lesson = null
        if (this.isInstructor) this.#lessonChanged()
        changed()
      }),
      this.roster.subscribe(() => {
        this.#lesson = null
        if (this.isInstructor) this.#withdrawRemovedPredictions()
        membersChanged()
      }),
      this.#summary.subscribe(changed),
      this.#groupSummaries.subscribe(changed),
      this.#progress.subscribe(membersChanged),
      this.#codeChannel.onRequest((report, { from }) => {
        this.#codeReports.set(from, report)
        membersChanged()
      }),
      room.subscribe(membersChanged),
      room.on('peer-join', () => this.#meetClass()),
      () => memberChanges.clear(),
      this.#channel.onRequest((received, { from }) => this.#receivePrediction(from, received)),
      room.on('peer-join', ({ id }) => this.#rejoining.delete(id)),
      // The instructor may have reopened the class in a tab that has the same ID but none of the predictions or reports.
      room.on('peer-join', ({ id }) => {
        for (const own of [this.#own, this.#ownCode]) if (own?.receiver === id) own.receiver = null
      }),
      startInterval(resendIntervalMs, () => {
        void this.#sendPrediction(this.instructor)
        void this.#sendCodeReport()
      }),
    ]
    if (room.peers.size > 0) this.#meetClass()
  }

  get isInstructor(): boolean {
    return this.roster.isOwner
  }

  /** Whether this is the instructor's tab that the students are connected to. The instructor may have others. */
  get isLeading(): boolean {
    return this.isInstructor && this.roster.owner === this.#room.self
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
      instructors: [...new Set(owner === null ? ownerTabs : [...ownerTabs, owner])],
      roles: members.flatMap(({ id, role }) => (isStudentRole(role) ? [{ student: id, role }] : [])),
    }
    return this.#lesson
  }

  /** The instructor's tab; null while it is away or unreachable. */
  get instructor(): PeerId | null {
    const { owner } = this.roster
    return owner !== null && canReach(this.#room, owner) ? owner : null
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
    const content = contentOf({ ...this.lesson, ...change })
    this.#isChanging = true
    try {
      if (this.#isProvisional) this.#record.restore(content, this.#record.version + 1)
      else this.#record.publish(content)
    } finally {
      this.#isChanging = false
    }
  }

  /**
   * Until the instructor's tab has heard from the class, students may hold a newer lesson from another device. Its own
   * changes then raise the revision by just one, so that they cannot outrank that lesson.
   */
  get isProvisional(): boolean {
    return this.#isProvisional
  }

  /** Whether the class turned out to hold a newer lesson than the one that this instructor's tab started with. */
  get hasAdoptedLesson(): boolean {
    return this.#hasAdoptedLesson
  }

  /** Whether the lesson names a live run on students' devices, but none of the students who take part in it is here. */
  get isRunUnattended(): boolean {
    const { lesson, present } = this
    if (groupsOf(lesson).every(({ hosts }) => hosts.length === 0)) return false
    return !this.roster.members.some(({ id, role, isAudience }) => role !== ownerRole && !isAudience && present.has(id))
  }

  /** Decides what happens to new students. Those who get in join the audience. */
  setAdmission(admission: Admission): void {
    this.roster.setAdmission(admission, { newcomersAreAudience: true })
  }

  admit(student: PeerId): void {
    this.roster.admit(student, { isAudience: true })
  }

  /** Overrides the name that a student chose. An empty name lets the student choose again. */
  rename(student: PeerId, typedName: string): void {
    const name = truncateText(typedName.trim(), nameBytesMax)
    const others = this.lesson.assignedNames.filter(entry => entry.student !== student)
    this.change({ assignedNames: name === '' ? others : [...others, { student, name }].slice(-listedMax) })
  }

  /** Lets the protocol decide for a student's node, or returns the node to them. It lasts until their next run. */
  handBack(student: PeerId, isHandedBack: boolean): void {
    const runId = groupOf(this.lesson, student)?.runId
    if (runId === undefined) return
    const others = this.lesson.handedBack.filter(entry => entry.student !== student)
    this.change({ handedBack: isHandedBack ? [...others, { runId, student }].slice(-listedMax) : others })
  }

  /**
   * Makes peers of the students who take part in the current run, and returns all others to the audience. Besides the
   * hosts of nodes, those are the students who may use the lab, because they send requests and faults to the nodes.
   * In a split class, every student is a peer of their own group.
   * It does nothing unless this tab is leading, and is cheap enough to call after every change.
   */
  assignPeers(isHost: (student: PeerId) => boolean): void {
    if (!this.isLeading) return
    const { lesson } = this
    const isLive = lesson.shown?.type === 'live'
    const groups = isSplit(lesson) ? groupsOf(lesson).map(membersOf) : []
    const grouped = new Set(groups.flat())
    // Peers of one run all gossip with each other, which a lecture hall cannot do. Later arrivals watch the summary.
    const earliest = new Set(this.roster.members.slice(0, runPeersMax).map(({ id }) => id))
    const hasPlace = (student: PeerId) =>
      earliest.size < runPeersMax || earliest.has(student) || roleOf(lesson, student) !== null
    const isPeer = (student: PeerId) =>
      groups.length > 0
        ? grouped.has(student)
        : isLive && (isHost(student) || (mayUseLab(lesson, student) && hasPlace(student)))
    this.setPeers(isPeer, groups)
  }

  /** Makes these students peers, and all others the audience. A peer connects only to the instructor and its own group. */
  setPeers(isPeer: (student: PeerId) => boolean, groups: readonly (readonly PeerId[])[]): void {
    const before = this.#room.peers
    // In this order, no version of the roster lets a student dial the whole class in between.
    if (groups.length > 0) this.roster.setGroups(groups)
    this.roster.setAudience(student => !isPeer(student))
    this.roster.setGroups(groups)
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

  /** The students who are reachable. Only the instructor's page knows them all. */
  get students(): readonly PeerId[] {
    const { present, lesson, roster } = this
    return [...present.keys()].filter(
      id => present.get(id)!.isReachable && !lesson.instructors.includes(id) && !roster.removed.includes(id),
    )
  }

  /** The group whose run this page shows: a student's own, or the one that the instructor is projecting. */
  get group(): LessonGroup | null {
    const { lesson } = this
    if (!this.isInstructor) return groupOf(lesson, this.#room.self)
    return lesson.shown?.type === 'live' ? (lesson.shown.groups[lesson.shown.projected] ?? null) : null
  }

  /** The latest summary of that group's run. It outlasts the link to the page that published it. */
  get summary(): RunSummary | null {
    const { group } = this
    return group && this.summaryOf(group)
  }

  /** Only a group's own students can summarize its run. A student who has left may have been replaced in that job. */
  summaryOf(group: LessonGroup): RunSummary | null {
    const { self, peers } = this.#room
    const members = membersOf(group).filter(id => !this.roster.removed.includes(id))
    const authors = [...members.filter(id => id === self || peers.get(id)?.isReachable), ...members]
    const summaries = isSplit(this.lesson) ? authors.map(id => this.#groupSummaries.get(id)) : [this.#summary.value]
    return summaries.find(summary => summary?.runId === group.runId) ?? null
  }

  /** Call this periodically. It skips a summary that has not changed, or that would exceed the bandwidth limit. */
  publishSummary(summarize: () => RunSummary): void {
    const [nowMs, { self, peers }] = [performance.now(), this.#room]
    if ((this.isInstructor && !this.isLeading) || nowMs < this.#nextSummaryMs) return
    const summary = summarize()
    if (deepEqual(summary, this.isInstructor ? this.#summary.value : this.#groupSummaries.get(self))) return
    if (this.isInstructor) this.#summary.publish(summary)
    else this.#groupSummaries.publish(summary)
    // The limit applies both to the copies that this page sends and to those that the instructor gets from all groups.
    const bytes = encodeWithSchema(runSummary, summary).length * Math.max(peers.size, groupsOf(this.lesson).length)
    this.#nextSummaryMs = nowMs + (1000 * bytes) / summaryBytesPerSecond
  }

  /** Takes back this student's summary, so that it cannot hide the one from the group's next recorder. */
  withdrawSummary(): void {
    if (this.#groupSummaries.get(this.#room.self)) this.#groupSummaries.publish(null)
  }

  /** Call this periodically while the student plays a node. It skips a report that has not changed. */
  reportProgress(progress: PlayProgress): void {
    if (!deepEqual(progress, this.#progress.get(this.#room.self))) this.#progress.publish(progress)
  }

  /** Null unless the student plays a node in the current run. */
  progressOf(student: PeerId): PlayProgress | null {
    const progress = this.#progress.get(student)
    return progress !== undefined && progress.runId === groupOf(this.lesson, student)?.runId ? progress : null
  }

  /** It skips a report that has not changed. */
  reportCode(report: CodeReport): void {
    if (deepEqual(report, this.#ownCode?.report)) return
    this.#ownCode = { report, receiver: null }
    void this.#sendCodeReport()
  }

  /** The status of a student's code for the lesson's live run. Instructor only. */
  codeStatusOf(student: PeerId): CodeStatus {
    const [{ shown }, report] = [this.lesson, this.#codeReports.get(student)]
    return shown?.type === 'live' && report?.lab === shown.attributes.protocol ? report.status : 'missing'
  }

  /** The students who are reachable, and whose code may run. */
  get studentsWithCode(): readonly PeerId[] {
    return this.students.filter(student => {
      const status = this.codeStatusOf(student)
      return this.#admitsIncompatibleCode ? canRun(status) : status === 'ready'
    })
  }

  /** Whether a solution that has failed the compatibility check gets a node in the next run. Instructor only. */
  get admitsIncompatibleCode(): boolean {
    return this.#admitsIncompatibleCode
  }

  set admitsIncompatibleCode(isAdmitted: boolean) {
    this.#admitsIncompatibleCode = isAdmitted
    this.#changed()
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
    this.#savePrediction?.({ question: question.id, option })
    // This goes even to an unreachable instructor, because the peer session may be holding an earlier choice.
    void this.#sendPrediction(this.roster.owner)
    this.#changed()
  }

  close(): void {
    for (const stop of this.#stopFunctions.splice(0)) stop()
  }

  #lessonChanged(): void {
    if (!this.#isChanging) {
      this.#isProvisional = false
      this.#hasAdoptedLesson = true
    }
    this.#saving ??= this.#saveSoon()
  }

  #meetClass(): void {
    if (!this.isInstructor || this.#hasMetClass) return
    this.#hasMetClass = true
    const cancel = startTimeout(resumeMs, () => {
      this.#isProvisional = false
      this.#changed()
    })
    this.#stopFunctions.push(cancel)
  }

  /** Resolves, and so acknowledges the prediction, only once it has been saved. */
  async #receivePrediction(from: PeerId, { question, option }: Prediction): Promise<undefined> {
    const current = currentQuestionOf(this.lesson)
    const isExpected = this.isInstructor && current?.id === question && current.phase === 'open'
    if (!isExpected || option >= current.options.length) throw new RequestError('refused', 'the question is not open')
    if (this.#predictions.get(question)?.get(from) !== option) {
      this.#predictions.set(question, (this.#predictions.get(question) ?? new Map()).set(from, option))
      this.#saving ??= this.#saveSoon()
    }
    await this.#saving
  }

  /** A removed student does not count toward the open question. Revealed results stay as the class saw them. */
  #withdrawRemovedPredictions(): void {
    const question = currentQuestionOf(this.lesson)
    if (question?.phase !== 'open') return
    const predictions = this.#predictions.get(question.id)
    const withdrawn = this.roster.removed.filter(student => predictions?.delete(student))
    if (withdrawn.length > 0) this.#save?.()
  }

  async #saveSoon(): Promise<void> {
    await sleep(saveDelayMs)
    this.#saving = null
    this.#save?.()
    this.#changed()
  }

  async #sendCodeReport(): Promise<void> {
    const [own, { instructor }] = [this.#ownCode, this]
    if (own === null || instructor === null || own.receiver === instructor) return
    try {
      await this.#codeChannel.request(instructor, own.report)
      own.receiver = instructor
    } catch {
      // The next interval tries again.
    }
  }

  async #sendPrediction(instructor: PeerId | null): Promise<void> {
    const [own, question] = [this.#own, currentQuestionOf(this.lesson)]
    if (own === null || instructor === null || own.receiver === instructor) return
    if (question?.id !== own.question || question.phase !== 'open') return
    try {
      await this.#channel.request(instructor, { question: own.question, option: own.option })
      own.receiver = instructor
      this.#changed()
    } catch {
      // The next interval tries again.
    }
  }
}

const isStudentRole = (role: string | null): role is StudentRole => studentRoles.includes(role as StudentRole)
