// One page's part in a class, as its instructor or as a student: the lesson, the members, and the records that survive a reload.
// It advances every part of the class after each change, whether or not a view shows it. Labs and activities load on
// demand, so that a student can join before they have been downloaded.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import type { Lab } from '../../lab/define-lab.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { Room, RoomPeer } from '../../network/room/room.ts'
import { shortIdOf } from '../../network/room/roster/owner-key.ts'
import type { Challenge } from '../challenges/challenge.ts'
import { SameBrowserPeers } from '../page/same-browser-peers.ts'
import { StudentChallenge } from './challenges/student-challenge.ts'
import {
  type ClassRecords,
  type ClassStorage,
  loadOwnPrediction,
  storeOwnPrediction,
  storeRecords,
} from './class-records.ts'
import { ClassSession } from './class-session.ts'
import type { InstructorControls } from './instructor-controls.ts'
import type { LabSynchronizer } from './lab-synchronizer.ts'
import type { ShownRun } from './lesson.ts'
import type { LabSubject, LessonPlan } from './lesson-plan.ts'
import { StudentActivity } from './student-activity.ts'
import { type ClassWords, rememberNames } from './student-names.ts'
import type { DrawSummary } from './summarize-run.ts'

/** What a class needs from its page, because services import neither translations nor the labs' loaders. */
export interface ClassPorts {
  readonly words: () => ClassWords
  /** A challenge's texts, in the instructor's language. */
  readonly textsOf: (challenge: Challenge, given: readonly string[]) => readonly string[]
  readonly loadLabTools: () => Promise<LabTools>
  /** Looks among the page's lessons for the one with this title. */
  readonly findPlan?: (title: string) => Promise<LessonPlan | null>
}

export interface LabTools {
  readonly loadLab: (name: string) => Promise<Lab>
  /** Simulates the lab up to the step's moment. Rejects if the step is invalid. */
  readonly simulate: (subject: LabSubject) => Promise<ShownRun>
  readonly drawSummary: DrawSummary
}

export interface JoinedClassOptions extends ClassPorts {
  readonly room: Room
  /** Only a prefix of the hash if the student typed the class code. */
  readonly keyHash: string
  /** Null for students. */
  readonly recoveryCode: string | null
  /** Empty unless the instructor is resuming the class. */
  readonly records: ClassRecords
  /** Opens a new class. A resumed class has none, because it keeps its admission mode and its step. */
  readonly start?: { readonly plan: LessonPlan | null } | undefined
  /** The students run on the instructor's page, and no server is contacted. */
  readonly isRehearsal?: boolean
  /** A simulated student shares a page with a person, and must not claim that person's code. */
  readonly isSimulated?: boolean
  readonly storage: ClassStorage
  /** The instructor's records have been written to `storage`. */
  readonly onSave: (recoveryCode: string) => void
  /** The instructor has ended the class, which this page then leaves by itself. */
  readonly onEnd?: () => void
}

export class JoinedClass {
  readonly classCode: string
  readonly keyHash: string
  readonly recoveryCode: string | null
  readonly isRehearsal: boolean
  readonly room: Room
  readonly records: ClassRecords
  readonly session: ClassSession
  /** Null for the instructor. */
  readonly activity: StudentActivity | null
  /** Null for the instructor. */
  readonly challenge: StudentChallenge | null
  readonly words: () => ClassWords
  /** What to call a student on this page, even one who has left. */
  readonly nameOf: (student: PeerId) => string
  readonly #options: JoinedClassOptions
  readonly #sameBrowserPeers: SameBrowserPeers
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #leaveTasks: (() => Promise<void> | void)[] = []
  #loadingLabs: Promise<LabSynchronizer> | null = null
  #leaving: Promise<void> | null = null
  #labs: LabSynchronizer | null = null
  #controls: InstructorControls | null = null
  #wasAdmitted: boolean
  #isOpen = false
  #isUpdateScheduled = false

  constructor(options: JoinedClassOptions) {
    const { room, storage, start } = options
    this.#options = options
    this.classCode = shortIdOf(options.keyHash)
    this.keyHash = options.keyHash
    this.recoveryCode = options.recoveryCode
    this.isRehearsal = options.isRehearsal ?? false
    this.room = room
    this.records = options.records
    this.words = options.words
    this.#wasAdmitted = storage.get('admitted class') === this.classCode
    this.session = new ClassSession({
      room,
      predictions: this.records.predictions,
      storedLesson: this.records.storedLesson,
      save: () => this.save(),
      storedPrediction: loadOwnPrediction(storage),
      savePrediction: own => storeOwnPrediction(storage, own),
      changed: this.changed,
    })
    this.nameOf = rememberNames(this)
    this.activity = this.session.isInstructor ? null : new StudentActivity(room, this.session, this.changed)
    this.challenge = this.activity && new StudentChallenge({ room, session: this.session, onChange: this.changed })
    this.#sameBrowserPeers = new SameBrowserPeers(this.changed).add(room.self)
    room.onLeave(() => this.#sameBrowserPeers.close())
    if (start !== undefined) this.#start(start.plan)
    this.#isOpen = true
    this.changed()
    this.save()
  }

  /** Null until `loadLabs` has resolved. A view attaches its lab to this. */
  get labs(): LabSynchronizer | null {
    return this.#labs
  }

  /** Null for students, and until `loadLabs` has resolved. */
  get controls(): InstructorControls | null {
    return this.#controls
  }

  /** Whether this student has ever been let in. The roster lists a student who was declined as removed too. */
  get wasAdmitted(): boolean {
    return this.#wasAdmitted
  }

  /** The members who are present, except for this browser's other tabs. */
  get otherDevices(): readonly RoomPeer[] {
    return [...this.session.present.values()].filter(({ id }) => !this.#sameBrowserPeers.has(id))
  }

  /** Calls the listener whenever anything about the class may have changed. Returns a function that unsubscribes. */
  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  /** Notifies the listeners, once for all the changes in the current task. */
  readonly changed = (): void => {
    if (this.#isUpdateScheduled) return
    this.#isUpdateScheduled = true
    queueMicrotask(() => {
      this.#isUpdateScheduled = false
      if (!this.#isOpen) return
      this.#update()
      this.#events.emit('change', undefined)
      if (!this.session.lesson.hasEnded) return
      this.#options.onEnd?.()
      this.leave().catch(console.warn)
    })
  }

  /**
   * Loads `labs`, and the instructor's `controls`. The class does this itself once it needs them, so call it only to load
   * them early or to learn of a failure. A failed download is retried by the next call.
   */
  loadLabs(): Promise<LabSynchronizer> {
    this.#loadingLabs ??= this.#openLabs().catch(error => {
      this.#loadingLabs = null
      throw error
    })
    return this.#loadingLabs
  }

  /** Does nothing on a student's page, or after `leave`, when the page may have forgotten the class. */
  save(): void {
    if (!this.#isOpen || this.recoveryCode === null) return
    storeRecords(this.#options.storage, this.classCode, this.records, this.session.lesson)
    this.#options.onSave(this.recoveryCode)
  }

  /** Adds a task that runs while the other members are still connected. */
  beforeLeave(task: () => Promise<void> | void): void {
    if (this.#isOpen) this.#leaveTasks.push(task)
    else void task()
  }

  /** A later call waits for the first, so that it cannot disconnect while the tasks are running. */
  leave(): Promise<void> {
    this.#leaving ??= this.#leave()
    return this.#leaving
  }

  #start(plan: LessonPlan | null): void {
    const { session, records } = this
    records.planSource = plan?.source ?? ''
    session.setAdmission('open')
    session.change({ step: { ...session.lesson.step, lesson: plan?.title ?? '' } })
  }

  async #leave(): Promise<void> {
    this.#isOpen = false
    this.session.close()
    this.activity?.close()
    this.challenge?.close()
    await Promise.allSettled(this.#leaveTasks.splice(0).map(task => task()))
    await this.room.leave()
  }

  #update(): void {
    const { session, records } = this
    const { isInstructor, lesson } = session
    if (isInstructor) records.attendance.update(session.present, lesson, Date.now())
    // Only admitted students receive the lesson.
    else if (lesson.revision > 0 && !this.#wasAdmitted) {
      this.#wasAdmitted = true
      this.#options.storage.set('admitted class', this.classCode)
    }
    this.#replaceTakenNames()
    this.activity?.update()
    this.challenge?.update()
    this.#controls?.update()
    this.#labs?.update()
    if (this.#loadingLabs === null && (isInstructor || lesson.shown !== null)) this.loadLabs().catch(console.warn)
  }

  async #openLabs(): Promise<LabSynchronizer> {
    const { room, session, words, changed } = this
    const [tools, { LabSynchronizer }, instructor] = await Promise.all([
      this.#options.loadLabTools(),
      import('./lab-synchronizer.ts'),
      session.isInstructor ? import('./instructor-controls.ts') : null,
    ])
    const reportsCode = !session.isInstructor && !this.#options.isSimulated
    const labs = new LabSynchronizer({ ...tools, room, session, words, reportsCode, onChange: changed })
    this.beforeLeave(() => labs.close())
    this.#labs = labs
    this.#controls = instructor && new instructor.InstructorControls(this, labs, { ...this.#options, ...tools })
    changed()
    return labs
  }

  /** Only the instructor's page sees every student's name. */
  #replaceTakenNames(): void {
    const { session, records } = this
    if (!session.isLeading || session.isProvisional) return
    const replacedNames = records.attendance.replacedNames(session.lesson, this.words())
    if (!deepEqual(replacedNames, session.lesson.replacedNames)) session.change({ replacedNames })
  }
}
