// Keeps a student's device in the lesson's activity: it runs a session in the student's group, which reports to the instructor.

import type { PeerId } from '../../engine/core/ids.ts'
import { english } from '../../locales/translator.ts'
import { ActiveFaults } from '../../network/app/subroom/active-faults.ts'
import { Subroom, type SubroomRules } from '../../network/app/subroom/subroom.ts'
import { EventEmitter } from '../../network/base/async/event-emitter.ts'
import type { Room } from '../../network/room/room.ts'
import type { HostedPeer } from '../activities/host.ts'
import type { AnySession } from '../activities/session.ts'
import { type ClassHost, openClassSession } from './activities/class-host.ts'
import { type ClassActivity, groupIndexOf, instanceOf, reportingOf } from './class-activity.ts'
import type { ClassSession } from './class-session.ts'
import type { Lesson } from './lesson.ts'

/** One run of an activity on a student's device. Leaving its subroom closes the session. */
class StudentHost implements ClassHost {
  readonly isStarting = false
  readonly includesEveryone = true
  readonly instance: string
  readonly reporting
  readonly peers: readonly [HostedPeer]
  lesson: Lesson
  activity: ClassActivity
  session: AnySession | null = null
  hasFailedToLoad = false
  readonly #groupIndex: number
  readonly #events = new EventEmitter<{ change: undefined }>()

  constructor(room: Room, lesson: Lesson, activity: ClassActivity, groupIndex: number) {
    this.lesson = lesson
    this.activity = activity
    this.#groupIndex = groupIndex
    this.instance = instanceOf(activity, groupIndex)
    this.reporting = reportingOf(this.instance)
    // A protocol must store no name, or renaming a student could not clean every screen.
    const subroom = new Subroom(room, this.instance, { ...rulesOf(lesson, activity, groupIndex), isAnonymous: true })
    this.peers = [{ id: room.self, room, subroom, name: '', number: 0, isVisitor: true, isOnline: true }]
  }

  get subroom(): Subroom {
    return this.peers[0].subroom
  }

  get members(): readonly PeerId[] {
    return this.activity.groups[this.#groupIndex] ?? []
  }

  directory(): null {
    return null
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }

  follow(lesson: Lesson, activity: ClassActivity): void {
    this.lesson = lesson
    this.activity = activity
    this.subroom.update(rulesOf(lesson, activity, this.#groupIndex))
    this.#events.emit('change', undefined)
  }
}

export class StudentActivity {
  readonly #room: Room
  readonly #class: Pick<ClassSession, 'lesson' | 'roster'>
  readonly #onChange: () => void
  #running: StudentHost | null = null
  #appliedLesson: Lesson | null = null

  constructor(room: Room, session: Pick<ClassSession, 'lesson' | 'roster'>, onChange: () => void) {
    this.#room = room
    this.#class = session
    this.#onChange = onChange
  }

  /** Null until the node has started, and while the instructor has crashed it. */
  get session(): AnySession | null {
    const session = this.#running?.session
    return session?.models.size ? session : null
  }

  get hasFailed(): boolean {
    const host = this.#running
    return host !== null && (host.hasFailedToLoad || host.session?.errorOf(host.peers[0]) !== undefined)
  }

  /** Call this after every change of the lesson or the roster. */
  update(): void {
    const { lesson, roster } = this.#class
    if (lesson === this.#appliedLesson) return
    this.#appliedLesson = lesson
    const { activity } = lesson
    const { self } = this.#room
    const index = activity === null || activity.crashed.includes(self) ? -1 : groupIndexOf(activity, self)
    const instance = index < 0 || roster.standing === 'removed' ? null : instanceOf(activity!, index)
    if (instance !== this.#running?.instance) this.close()
    if (activity === null || instance === null) return
    if (this.#running !== null) this.#running.follow(lesson, activity)
    // The standing is in flux while the instructor recovers the class, so it only decides when to start.
    else if (roster.standing === 'member') void this.#open(new StudentHost(this.#room, lesson, activity, index))
  }

  close(): void {
    void this.#running?.subroom.leave()
    this.#running = null
  }

  async #open(host: StudentHost): Promise<void> {
    this.#running = host
    const { signal } = host.subroom
    try {
      // The session of a student writes no captions, so its language does not matter.
      host.session = await openClassSession(host, english, signal)
      host.session.subscribe(this.#onChange)
    } catch (error) {
      if (signal.aborted) return
      console.error(error)
      host.hasFailedToLoad = true
      this.#onChange()
    }
  }
}

/** The group and its faults come from the lesson, which only an instructor can sign. */
function rulesOf({ instructors, sides }: Lesson, { groups, crashed }: ClassActivity, groupIndex: number): SubroomRules {
  const group = groups[groupIndex]
  const crashes = crashed.map(node => ({ type: 'crash', node, disk: 'synced' }) as const)
  return {
    isMember: peer => !instructors.includes(peer) && (group?.includes(peer) ?? true),
    faults: new ActiveFaults([{ type: 'partition', groups: sides }, ...crashes]),
  }
}
