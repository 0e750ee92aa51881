// One page's part in a class, as its instructor or as a student: the lesson, the runs, and the records that survive a reload.

import { deepEqual } from '../../engine/core/state-value.ts'
import type { Room, RoomPeer } from '../../network/room/room.ts'
import { shortIdOf } from '../../network/roster/owner-key.ts'
import { SameBrowserPeers } from '../page/same-browser-peers.ts'
import {
  type ClassRecords,
  type ClassStorage,
  loadOwnPrediction,
  storeOwnPrediction,
  storeRecords,
} from './class-records.ts'
import { ClassSession } from './class-session.ts'
import { LabSynchronizer, type LabSynchronizerOptions } from './lab-synchronizer.ts'
import { mayMine } from './lesson.ts'

export interface JoinedClassOptions extends Omit<LabSynchronizerOptions, 'session'> {
  /** Only a prefix of the hash if the student typed the class code. */
  readonly keyHash: string
  /** Null for students. */
  readonly recoveryCode: string | null
  /** Empty unless the instructor is resuming the class. */
  readonly records: ClassRecords
  readonly storage: ClassStorage
  /** The instructor's records have been written to `storage`. */
  readonly onSave: (recoveryCode: string) => void
}

export class JoinedClass {
  readonly classCode: string
  readonly keyHash: string
  readonly recoveryCode: string | null
  readonly room: Room
  readonly records: ClassRecords
  readonly session: ClassSession
  readonly synchronizer: LabSynchronizer
  readonly #options: JoinedClassOptions
  readonly #sameBrowserPeers: SameBrowserPeers
  #isOpen = false
  #isUpdateScheduled = false

  constructor(options: JoinedClassOptions) {
    const { room, storage } = options
    const onChange = () => this.#scheduleUpdate()
    this.#options = options
    this.classCode = shortIdOf(options.keyHash)
    this.keyHash = options.keyHash
    this.recoveryCode = options.recoveryCode
    this.room = room
    this.records = options.records
    this.session = new ClassSession({
      room,
      predictions: this.records.predictions,
      storedLesson: this.records.storedLesson,
      save: () => this.save(),
      storedPrediction: loadOwnPrediction(storage),
      savePrediction: own => storeOwnPrediction(storage, own),
      changed: onChange,
    })
    this.synchronizer = new LabSynchronizer({ ...options, session: this.session, onChange })
    this.#sameBrowserPeers = new SameBrowserPeers(onChange).add(room.self)
    room.onLeave(() => this.#sameBrowserPeers.close())
    this.#isOpen = true
    this.#scheduleUpdate()
    this.save()
  }

  /** The members who are present, except for this browser's other tabs. */
  get otherDevices(): readonly RoomPeer[] {
    return [...this.session.present.values()].filter(({ id }) => !this.#sameBrowserPeers.has(id))
  }

  /** Whether any node of the current run is on this page. */
  get isHosting(): boolean {
    return (this.synchronizer.run?.nodesOf(this.room.self).length ?? 0) > 0
  }

  /** Does nothing on a student's page, or after `leave`, when the page may have forgotten the class. */
  save(): void {
    if (!this.#isOpen || this.recoveryCode === null) return
    storeRecords(this.#options.storage, this.classCode, this.records, this.session.lesson)
    this.#options.onSave(this.recoveryCode)
  }

  async leave(): Promise<void> {
    this.#isOpen = false
    this.session.close()
    await this.synchronizer.close()
    await this.room.leave()
  }

  #scheduleUpdate(): void {
    if (this.#isUpdateScheduled) return
    this.#isUpdateScheduled = true
    queueMicrotask(() => {
      this.#isUpdateScheduled = false
      if (!this.#isOpen) return
      const { session, records, room } = this
      if (session.isInstructor) records.attendance.update(session.present, session.lesson, Date.now())
      this.#replaceTakenNames()
      this.synchronizer.run?.allowMining(mayMine(session.lesson, room))
      this.#options.onChange()
    })
  }

  /** Only the instructor's page sees every student's name. */
  #replaceTakenNames(): void {
    const { session, records } = this
    if (!session.isLeading || session.isProvisional) return
    const replacedNames = records.attendance.replacedNames(session.lesson, this.#options.words())
    if (!deepEqual(replacedNames, session.lesson.replacedNames)) session.change({ replacedNames })
  }
}
