// Hosts the session behind the projector's overview. It runs no node, and gets its reports from the instructor's console.

import type { PeerId } from '../../../engine/core/ids.ts'
import type { Translator } from '../../../locales/translator.ts'
import { EventEmitter } from '../../../network/base/async/event-emitter.ts'
import { type ClassActivity, groupIndexOf } from '../class-activity.ts'
import type { Lesson } from '../lesson.ts'
import type { StageState } from '../projector-link.ts'
import { ClassDirectory, membersOf } from './class-directory.ts'
import type { ClassHost } from './class-host.ts'

type Stage = Pick<StageState, 'lesson' | 'students' | 'reports'>

export class Projection implements ClassHost {
  readonly peers = []
  readonly isStarting = false
  activity: ClassActivity
  readonly #events = new EventEmitter<{ change: undefined }>()
  #stage: Stage

  constructor(activity: ClassActivity, stage: Stage) {
    this.activity = activity
    this.#stage = stage
  }

  get lesson(): Lesson {
    return this.#stage.lesson
  }

  get reports(): ReadonlyMap<PeerId, unknown> {
    return this.#stage.reports
  }

  get members(): readonly PeerId[] {
    return this.activity.groups[this.activity.projected] ?? []
  }

  /** Ignores a stage that shows another run or another group, which takes a new projection. */
  show(stage: Stage): void {
    const { activity } = stage.lesson
    if (activity?.runId !== this.activity.runId || activity.projected !== this.activity.projected) return
    this.activity = activity
    this.#stage = stage
    this.#events.emit('change', undefined)
  }

  /** Null until a student of the projected group is present. */
  directory(t: Translator): ClassDirectory | null {
    const { activity, lesson } = this
    const { students } = this.#stage
    const shown = students.filter(({ id, isPresent }) => isPresent && groupIndexOf(activity, id) === activity.projected)
    const names = new Map(students.map(({ id, name }) => [id, name]))
    return shown.length === 0
      ? null
      : new ClassDirectory(membersOf(shown, lesson, null), lesson, t, id => names.get(id))
  }

  subscribe(listener: () => void): () => void {
    return this.#events.on('change', listener)
  }
}
