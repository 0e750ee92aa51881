// Keeps a student's device in the lesson's activity: it runs the model for the student's group, and reports to the instructor.

import { ActiveFaults } from '../../network/app/subroom/active-faults.ts'
import { Subroom, type SubroomRules } from '../../network/app/subroom/subroom.ts'
import type { Room } from '../../network/room/room.ts'
import type { ActivityModel } from '../activities/activity-model.ts'
import { ReportExchange } from '../activities/report-exchange.ts'
import { classModels } from './activity-models.ts'
import { type ClassActivity, groupIndexOf, instanceOf, reportIntervalMs } from './class-activity.ts'
import type { ClassSession } from './class-session.ts'
import type { Lesson } from './lesson.ts'

interface Running {
  readonly instance: string
  /** The student's group. Leaving it closes the model. */
  readonly subroom: Subroom
  /** The latest activity that belongs to this instance. */
  activity: ClassActivity
  model?: ActivityModel<unknown>
  hasFailed?: true
}

export class StudentActivity {
  readonly #room: Room
  readonly #session: Pick<ClassSession, 'lesson' | 'roster'>
  readonly #onChange: () => void
  #running: Running | null = null
  #appliedLesson: Lesson | null = null

  constructor(room: Room, session: Pick<ClassSession, 'lesson' | 'roster'>, onChange: () => void) {
    this.#room = room
    this.#session = session
    this.#onChange = onChange
  }

  /** Null until the node has started, and while the instructor has crashed it. */
  get model(): ActivityModel<unknown> | null {
    return this.#running?.model ?? null
  }

  get hasFailed(): boolean {
    return this.#running?.hasFailed === true
  }

  /** Call this after every change of the lesson or the roster. */
  update(): void {
    const { lesson, roster } = this.#session
    if (lesson === this.#appliedLesson) return
    this.#appliedLesson = lesson
    const [{ activity }, { self }] = [lesson, this.#room]
    const index = activity === null || activity.crashed.includes(self) ? -1 : groupIndexOf(activity, self)
    const instance = index < 0 || roster.standing === 'removed' ? null : instanceOf(activity!, index)
    if (instance !== this.#running?.instance) this.close()
    if (activity === null || instance === null) return
    const rules = rulesOf(lesson, activity, index)
    if (this.#running !== null) {
      this.#running.activity = activity
      this.#running.subroom.update(rules)
      this.#configure(this.#running)
    } else if (roster.standing === 'member') {
      // The standing is in flux while the instructor recovers the class, so it only decides when to start.
      // A protocol must store no name, or renaming a student could not clean every screen.
      const subroom = new Subroom(this.#room, instance, { ...rules, isAnonymous: true })
      void this.#open({ instance, activity, subroom }, index)
    }
  }

  close(): void {
    void this.#running?.subroom.leave()
    this.#running = null
  }

  #configure({ model, activity: { settings } }: Running): void {
    if (model !== undefined) classModels[settings.kind].configure?.(model, settings)
  }

  async #open(running: Running, groupIndex: number): Promise<void> {
    this.#running = running
    const { instance, subroom } = running
    const { signal } = subroom
    let exchange: ReportExchange<unknown> | undefined
    try {
      const model = await classModels[running.activity.settings.kind].open({
        room: subroom,
        includesEveryone: true,
        signal,
        activity: () => running.activity,
        members: () => running.activity.groups[groupIndex] ?? [],
        onChange: () => {
          exchange?.reportChanged()
          this.#onChange()
        },
      })
      signal.throwIfAborted()
      exchange = new ReportExchange(this.#room, model, {
        name: `class ${instance}`,
        signal,
        intervalMs: reportIntervalMs,
        isLocal: () => false,
        onReport: () => {},
      })
      this.#configure(Object.assign(running, { model }))
    } catch (error) {
      if (signal.aborted) return
      console.error(error)
      running.hasFailed = true
    }
    this.#onChange()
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
