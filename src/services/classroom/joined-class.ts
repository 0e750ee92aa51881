// One page's part in a class, as its instructor or as a student: the lesson, the members, and the records that survive a reload.
// It includes neither labs nor activities, so that a student can join before they have been downloaded.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { Room, RoomPeer } from '../../network/room/room.ts'
import { shortIdOf } from '../../network/room/roster/owner-key.ts'
import { SameBrowserPeers } from '../page/same-browser-peers.ts'
import {
  type ClassRecords,
  type ClassStorage,
  loadOwnPrediction,
  storeOwnPrediction,
  storeRecords,
} from './class-records.ts'
import { ClassSession } from './class-session.ts'
import { StudentActivity } from './student-activity.ts'
import { type ClassWords, rememberNames } from './student-names.ts'

export interface JoinedClassOptions {
  readonly room: Room
  /** Only a prefix of the hash if the student typed the class code. */
  readonly keyHash: string
  /** Null for students. */
  readonly recoveryCode: string | null
  /** Empty unless the instructor is resuming the class. */
  readonly records: ClassRecords
  /** The students run on the instructor's page, and no server is contacted. */
  readonly isRehearsal?: boolean
  readonly storage: ClassStorage
  readonly words: () => ClassWords
  /** The instructor's records have been written to `storage`. */
  readonly onSave: (recoveryCode: string) => void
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
  readonly words: () => ClassWords
  /** What to call a student on this page, even one who has left. */
  readonly nameOf: (student: PeerId) => string
  readonly #options: JoinedClassOptions
  readonly #sameBrowserPeers: SameBrowserPeers
  readonly #events = new EventEmitter<{ change: undefined }>()
  readonly #leaveTasks: (() => Promise<void> | void)[] = []
  #isOpen = false
  #isUpdateScheduled = false

  constructor(options: JoinedClassOptions) {
    const { room, storage } = options
    this.#options = options
    this.classCode = shortIdOf(options.keyHash)
    this.keyHash = options.keyHash
    this.recoveryCode = options.recoveryCode
    this.isRehearsal = options.isRehearsal ?? false
    this.room = room
    this.records = options.records
    this.words = options.words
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
    this.#sameBrowserPeers = new SameBrowserPeers(this.changed).add(room.self)
    room.onLeave(() => this.#sameBrowserPeers.close())
    this.#isOpen = true
    this.changed()
    this.save()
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
      const { session, records } = this
      if (session.isInstructor) records.attendance.update(session.present, session.lesson, Date.now())
      this.#replaceTakenNames()
      this.activity?.update()
      this.#events.emit('change', undefined)
    })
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

  async leave(): Promise<void> {
    this.#isOpen = false
    this.session.close()
    this.activity?.close()
    await Promise.allSettled(this.#leaveTasks.splice(0).map(task => task()))
    await this.room.leave()
  }

  /** Only the instructor's page sees every student's name. */
  #replaceTakenNames(): void {
    const { session, records } = this
    if (!session.isLeading || session.isProvisional) return
    const replacedNames = records.attendance.replacedNames(session.lesson, this.words())
    if (!deepEqual(replacedNames, session.lesson.replacedNames)) session.change({ replacedNames })
  }
}
