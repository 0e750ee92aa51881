// A class that plays a lesson on a virtual clock. Every device runs the real services, without any element.

import { afterEach, beforeEach, expect, vi } from 'vitest'
import { classPortsIn } from '../../../../src/elements/classroom/class-ports.ts'
import { requireLab } from '../../../../src/elements/lab/session/open-from-attributes.ts'
import { type PeerId, peerId } from '../../../../src/engine/core/ids.ts'
import { english } from '../../../../src/locales/translator.ts'
import * as ownerKeys from '../../../../src/network/room/roster/owner-key.ts'
import type { ActivityDirector } from '../../../../src/services/classroom/activity-director.ts'
import { type ClassStorage, loadRecords } from '../../../../src/services/classroom/class-records.ts'
import type { InstructorControls } from '../../../../src/services/classroom/instructor-controls.ts'
import { JoinedClass, type JoinedClassOptions } from '../../../../src/services/classroom/joined-class.ts'
import type { Lesson } from '../../../../src/services/classroom/lesson.ts'
import { type LessonPlan, parseLessonPlan } from '../../../../src/services/classroom/lesson-plan.ts'
import type { LessonPlayer } from '../../../../src/services/classroom/lesson-player.ts'
import { memoryStorage } from '../../../../src/storage/memory.ts'
import type { KeyValueStorage } from '../../../../src/storage/storage.ts'
import { leaveRooms } from '../../network/room/in-memory-rooms.ts'
import { key, OwnedRoom } from '../../network/room/roster/owned-rooms.ts'
import { SimulatedClock } from '../../network/simulated-clock.ts'
import { stubWebStorage } from '../../storage/test-storage.ts'
import { OverlayNetwork, openMemberList } from './overlay-network.ts'

// Loaded up front, because virtual time would run on during an import.
await Promise.all([
  import('../../../../src/services/activities/chains/miner-model.ts'),
  import('../../../../src/services/activities/chains/validator-model.ts'),
  import('../../../../src/services/activities/dht/dht-model.ts'),
  import('../../../../src/services/activities/document/document-model.ts'),
  import('../../../../src/services/activities/gossip/gossip-model.ts'),
  import('../../../../src/services/classroom/challenges/student-game.ts'),
  import('../../../../src/services/classroom/lab-synchronizer.ts'),
  import('../../../../src/elements/classroom/lab-tools.ts'),
  ...['gossip', 'raft'].map(requireLab),
])

let clock: SimulatedClock
let errors: unknown[]
const classes: PlayingClass[] = []

export const wait = (ms: number) => clock.advance(ms)
export const settled = <Result>(promise: Promise<Result>) => clock.advanceUntilSettled(promise)

/** Resolves with the virtual time that it took, and fails after `msMax`. */
export async function until(condition: () => boolean, msMax = 30_000): Promise<number> {
  const startMs = performance.now()
  while (!condition()) {
    if (performance.now() - startMs >= msMax) throw new Error(`Still false after ${msMax} ms: ${condition}`)
    await wait(50)
    await vi.dynamicImportSettled()
  }
  return performance.now() - startMs
}

/** Every test file must call this, because files share a worker and load this module once. */
export function usePlayingClasses(): void {
  beforeEach(() => {
    clock = new SimulatedClock()
    errors = []
    stubWebStorage('sessionStorage')
    // Every page stands for a device of its own.
    vi.stubGlobal('BroadcastChannel', undefined)
    vi.stubGlobal('reportError', (error: unknown) => errors.push(error))
    vi.spyOn(console, 'error').mockImplementation(error => errors.push(error))
    // Nobody forges the instructor's records, and signatures would take most of the time.
    vi.spyOn(ownerKeys, 'ownerSigner').mockReturnValue({ sign: () => new Uint8Array(), verify: () => true })
  })
  afterEach(async () => {
    const pages = classes.splice(0).flatMap(({ instructor, students }) => [instructor, ...students])
    await settled(Promise.all(pages.map(page => page.leave())))
    await leaveRooms()
    vi.unstubAllGlobals()
    vi.restoreAllMocks()
    expect(errors).toEqual([])
  }, 120_000)
}

/** A lesson with one step for each of these settings, which are separated by semicolons. Its first step is number 2. */
export const lessonOf = (...steps: readonly string[]): string =>
  ['# Lesson', ...steps.map(step => `## ${step}\n\`\`\`step\n${step.replaceAll('; ', '\n')}\n\`\`\``)].join('\n')

export const modelOf = <Model>({ activity }: JoinedClass) => (activity!.session?.actor ?? null) as Model

export class PlayingClass {
  readonly network = new OverlayNetwork()
  readonly students: JoinedClass[] = []
  /** The lessons that the page lists. */
  readonly plans: LessonPlan[] = []
  instructor!: JoinedClass
  controls!: InstructorControls
  readonly #place = new OwnedRoom()
  readonly #storages = new Map<string, ClassStorage>()
  /** What each device's nodes have saved, which survives a reload. */
  readonly #disks = new Map<string, KeyValueStorage>()

  /** Resolves once the students are in the audience, and the lesson is at its first step. */
  static async open(
    studentCount: number,
    source: string,
    idOf = (number: number) => `s${number}`,
  ): Promise<PlayingClass> {
    const opened = new PlayingClass()
    classes.push(opened)
    await opened.#openConsole({ plan: parseLessonPlan(source) })
    for (let number = 1; number <= studentCount; number++) await opened.join(idOf(number))
    await until(() => opened.instructor.session.students.length === studentCount)
    await until(() => !opened.instructor.session.isProvisional)
    return opened
  }

  get player(): LessonPlayer {
    return this.controls.player
  }

  get director(): ActivityDirector {
    return this.controls.director
  }

  get lesson(): Lesson {
    return this.instructor.session.lesson
  }

  student(id: PeerId): JoinedClass {
    return this.students.find(({ room }) => room.self === id)!
  }

  async join(name: string): Promise<JoinedClass> {
    const student = await this.#openPage(name)
    this.students.push(student)
    return student
  }

  async leave(student: JoinedClass): Promise<void> {
    this.students.splice(this.students.indexOf(student), 1)
    await student.leave()
  }

  async reload(student: JoinedClass): Promise<JoinedClass> {
    await settled(this.leave(student))
    return await this.join(student.room.self)
  }

  /** Without its records, the page knows as little as another device would. */
  async reloadInstructor({ keepsRecords = true } = {}): Promise<void> {
    await settled(this.instructor.leave())
    if (!keepsRecords) this.#storages.delete('instructor')
    await wait(1000)
    await this.#openConsole()
  }

  /** Resolves once the lesson has reached every student. */
  async delivered(move?: Promise<void> | void): Promise<void> {
    await move
    await until(() => this.students.every(({ session }) => session.lesson.revision === this.lesson.revision))
  }

  next(): Promise<void> {
    return this.delivered(this.controls.command('next'))
  }

  /** Resolves once every student runs a node and knows the rest of their group. */
  async running(msMax?: number): Promise<void> {
    const isReady = ({ room, activity }: JoinedClass) => {
      const all = this.students.map(student => student.room.self)
      const group = this.lesson.activity!.groups.find(members => members.includes(room.self)) ?? all
      return activity!.session !== null && group.every(id => id === room.self || room.peers.get(id)?.isReachable)
    }
    await this.delivered()
    await until(() => this.students.every(isReady), msMax)
  }

  async #openPage(name: string, start?: JoinedClassOptions['start']): Promise<JoinedClass> {
    const isInstructor = name === 'instructor'
    const stored = new Map<string, string>()
    const storage = this.#storages.get(name) ?? { get: key => stored.get(key) ?? null, set: stored.set.bind(stored) }
    this.#storages.set(name, storage)
    const disk = this.#disks.get(name) ?? memoryStorage()
    this.#disks.set(name, disk)
    const options = { adapter: this.network.adapter(peerId(name)), openGossip: openMemberList, storage: disk }
    return new JoinedClass({
      ...classPortsIn(() => english),
      findPlan: async title => this.plans.find(plan => plan.title === title) ?? null,
      room: await this.#place.join(name, isInstructor ? key : key.id, options),
      keyHash: key.id,
      recoveryCode: isInstructor ? key.recoveryCode : null,
      records: loadRecords(storage, ownerKeys.shortIdOf(key.id)),
      start,
      storage,
      onSave() {},
    })
  }

  async #openConsole(start?: JoinedClassOptions['start']): Promise<void> {
    this.instructor = await this.#openPage('instructor', start)
    await this.instructor.loadLabs()
    const controls = this.instructor.controls!
    let reported: Error | null = null
    this.instructor.subscribe(() => {
      if (controls.stepError !== null && controls.stepError !== reported) errors.push(controls.stepError)
      reported = controls.stepError
    })
    this.controls = controls
  }
}

/** The errors that the pages have reported. A test fails unless it takes them. */
export const takeErrors = (): string[] => errors.splice(0).map(String)
