// Keeps a student's device in the lesson's activity: it runs the model for the student's group, and reports to the instructor.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Room } from '../../network/room/room.ts'
import type { ActivityModel } from '../activities/activity-model.ts'
import { ReportExchange } from '../activities/report-exchange.ts'
import { classModels } from './activity-models.ts'
import { ActivityRoom } from './activity-room.ts'
import { type ClassActivity, groupIndexOf, instanceOf, reportIntervalMs } from './class-activity.ts'
import type { ClassSession } from './class-session.ts'
import { type Lesson, sideIndexOf } from './lesson.ts'

interface Running {
  readonly instance: string
  readonly closed: AbortController
  /** The latest activity that belongs to this instance. */
  activity: ClassActivity
  model?: ActivityModel<unknown>
  hasFailed?: true
}

export class StudentActivity {
  readonly #room: Room
  readonly #activityRoom: ActivityRoom
  readonly #session: Pick<ClassSession, 'lesson' | 'roster'>
  readonly #onChange: () => void
  #running: Running | null = null
  #appliedLesson: Lesson | null = null

  constructor(room: Room, session: Pick<ClassSession, 'lesson' | 'roster'>, onChange: () => void) {
    this.#room = room
    this.#activityRoom = new ActivityRoom(room)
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
    const [hidden, group] = [new Set([...lesson.instructors, ...activity.crashed]), activity.groups[index]]
    const side = sideIndexOf(lesson, self)
    this.#activityRoom.show({
      isVisible: (peer: PeerId) =>
        !hidden.has(peer) && (group?.includes(peer) ?? true) && sideIndexOf(lesson, peer) === side,
      isConnected: side === 0,
    })
    if (this.#running !== null) this.#configure(Object.assign(this.#running, { activity }))
    // The standing is in flux while the instructor recovers the class, so it only decides when to start.
    else if (roster.standing === 'member') void this.#open({ instance, activity, closed: new AbortController() }, index)
  }

  close(): void {
    this.#running?.closed.abort()
    this.#running = null
  }

  #configure({ model, activity: { settings } }: Running): void {
    if (model !== undefined) classModels[settings.kind].configure?.(model, settings)
  }

  async #open(running: Running, groupIndex: number): Promise<void> {
    this.#running = running
    const [{ instance }, { signal }] = [running, running.closed]
    let exchange: ReportExchange<unknown> | undefined
    try {
      const model = await classModels[running.activity.settings.kind].open({
        room: this.#activityRoom.view,
        group: instance,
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
