// One page's part in a class, as its instructor or as a student: the lesson, the runs, and the records that survive a reload.

import { deepEqual } from '../../engine/core/state-value.ts'
import type { Room, RoomPeer } from '../../network/room/room.ts'
import { shortIdOf } from '../../network/roster/owner-key.ts'
import { SameBrowserPeers } from '../live-lab/same-browser-peers.ts'
import {
  type ClassRecords,
  type ClassStorage,
  loadOwnPrediction,
  loadRecords,
  storeOwnPrediction,
  storeRecords,
} from './class-records.ts'
import { ClassSession } from './class-session.ts'
import { LabSynchronizer, type LabSynchronizerOptions } from './lab-synchronizer.ts'
import { mayMine } from './lesson.ts'
import type { ClassLab } from './shown-run.ts'

export interface JoinedClassOptions extends Omit<LabSynchronizerOptions, 'session'> {
  /** Only a prefix of the hash if the student typed the class code. */
  readonly keyHash: string
  /** Null for students. */
  readonly recoveryCode: string | null
  readonly storage: ClassStorage
  /** The instructor's records have been written to `storage`. */
  readonly onSave: (recoveryCode: string) => void
}

/** The page calls `beforeRender` and `afterRender` around each redraw that `onChange` asks for. */
export class JoinedClass {
  readonly classCode: string
  readonly keyHash: string
  readonly recoveryCode: string | null
  readonly room: Room
  readonly records: ClassRecords
  readonly session: ClassSession
  readonly lab: LabSynchronizer
  readonly #options: JoinedClassOptions
  readonly #sameBrowserPeers: SameBrowserPeers
  #isOpen = false

  constructor(options: JoinedClassOptions) {
    const { room, storage, onChange } = options
    this.#options = options
    this.classCode = shortIdOf(options.keyHash)
    this.keyHash = options.keyHash
    this.recoveryCode = options.recoveryCode
    this.room = room
    this.records = loadRecords(storage, this.classCode)
    this.session = new ClassSession({
      room,
      predictions: this.records.predictions,
      storedLesson: this.records.storedLesson,
      save: () => this.save(),
      storedPrediction: loadOwnPrediction(storage),
      savePrediction: own => storeOwnPrediction(storage, own),
      changed: onChange,
    })
    this.lab = new LabSynchronizer({ ...options, session: this.session })
    this.#sameBrowserPeers = new SameBrowserPeers(room.self, onChange)
    room.onLeave(() => this.#sameBrowserPeers.close())
    this.#isOpen = true
    this.save()
  }

  /** The members who are present, except for this browser's other tabs. */
  get otherDevices(): readonly RoomPeer[] {
    return [...this.session.present.values()].filter(({ id }) => !this.#sameBrowserPeers.has(id))
  }

  /** Whether any node of the current run is on this page. */
  get isHosting(): boolean {
    return (this.lab.run?.nodesOf(this.room.self).length ?? 0) > 0
  }

  /** Does nothing on a student's page, or after `leave`, when the page may have forgotten the class. */
  save(): void {
    if (!this.#isOpen || this.recoveryCode === null) return
    storeRecords(this.#options.storage, this.classCode, this.records, this.session.lesson)
    this.#options.onSave(this.recoveryCode)
  }

  beforeRender(): void {
    const { session } = this
    if (session.isInstructor) this.records.attendance.update(session.present, session.lesson, Date.now())
    this.lab.run?.allowMining(mayMine(session.lesson, this.room))
  }

  /** `lab` is null while the page shows none. */
  afterRender(lab: ClassLab | null): void {
    this.lab.update(lab)
    this.#replaceTakenNames()
  }

  async leave(): Promise<void> {
    this.#isOpen = false
    this.session.close()
    await this.lab.close()
    await this.room.leave()
  }

  /** Only the instructor's page sees every student's name. */
  #replaceTakenNames(): void {
    const { session, records } = this
    if (!session.isLeading || session.isProvisional) return
    const replacedNames = records.attendance.replacedNames(session.lesson, this.#options.words())
    if (!deepEqual(replacedNames, session.lesson.replacedNames)) session.change({ replacedNames })
  }
}
