// The instructor's side of an activity: starts it, disturbs it, keeps its students connected, and collects their reports.

import type { PeerId } from '../../engine/core/ids.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import { randomElement, randomId } from '../../network/base/identity/random-id.ts'
import type { Room } from '../../network/room/room.ts'
import { ReportExchange } from '../activities/report-exchange.ts'
import { classSessions } from './activities/class-host.ts'
import {
  type ActivitySettings,
  type ClassActionName,
  type ClassActivity,
  classActionsOf,
  formGroups,
  instanceOf,
  placeLatecomers,
  reportingOf,
} from './class-activity.ts'
import type { ClassSession } from './class-session.ts'
import type { LessonContent } from './lesson.ts'
import { Promotion } from './promotion.ts'

const tickMs = 500

export interface ActivityDirectorOptions {
  readonly room: Room
  readonly session: ClassSession
  /** Whether the lesson is heading for an activity of the whole class, whose students should connect in advance. */
  readonly isOverlayNeeded: () => boolean
  readonly onChange: () => void
}

export class ActivityDirector {
  readonly #options: ActivityDirectorOptions
  readonly #promotion: Promotion
  readonly #stopTicking = startInterval(tickMs, () => this.#tick())
  #watched = { instance: '', closed: new AbortController(), reports: new Map<PeerId, unknown>() }
  /** Students stay peers between activities and across a reload, so that they connect only once. A live run's peers do not. */
  #hasRunPeers = false

  constructor(options: ActivityDirectorOptions) {
    this.#options = options
    this.#promotion = new Promotion(options.session)
  }

  /** The latest report of each student in the projected group, including those who have left. */
  get reports(): ReadonlyMap<PeerId, unknown> {
    return this.#watched.instance === this.#projectedInstance ? this.#watched.reports : new Map()
  }

  /** A fresh activity with the students who are here. Publish it as the lesson's `activity`. */
  create(settings: ActivitySettings): ClassActivity {
    const { students } = this.#options.session
    return {
      runId: randomId(),
      settings,
      groups: formGroups(settings, students),
      crashed: [],
      starter: (settings.kind === 'gossip' && randomElement(students)) || null,
      projected: 0,
    }
  }

  /** Clears everything that students have typed, from every screen. */
  restart(): void {
    const { session } = this.#options
    if (session.lesson.activity) session.change({ activity: this.create(session.lesson.activity.settings), sides: [] })
  }

  change(change: Partial<ClassActivity>): void {
    const { session } = this.#options
    if (session.lesson.activity) session.change({ activity: { ...session.lesson.activity, ...change } })
  }

  /** Does nothing if the action is already in effect. */
  perform(action: ClassActionName): void {
    const { activity } = this.#options.session.lesson
    const change = activity && this.effectOf(action, activity)
    if (change !== null) this.change(change)
  }

  /** What one of the activity's class actions would change. Null if it would change nothing. */
  effectOf(action: ClassActionName, activity: ClassActivity): Partial<ClassActivity> | null {
    const [, declared] = classActionsOf(activity.settings.kind).find(([name]) => name === action) ?? []
    const change = declared?.effect(activity, other =>
      randomElement(this.#running.filter(student => student !== other)),
    )
    return change === undefined || deepEqual({ ...activity, ...change }, activity) ? null : change
  }

  /** The sides and the crashed students that a step's fault calls for. Every group is affected alike. */
  withFault(activity: ClassActivity, fault: 'partition' | 'crash' | null): Pick<LessonContent, 'activity' | 'sides'> {
    const { students } = this.#options.session
    const groups = (activity.groups.length > 0 ? activity.groups : [students]).map(members =>
      members.filter(member => students.includes(member)),
    )
    const half = (members: readonly PeerId[]) => Math.ceil(members.length / 2)
    const sides = [groups.flatMap(all => all.slice(0, half(all))), groups.flatMap(all => all.slice(half(all)))]
    const crashed = groups.flatMap(members => members.filter((_, index) => index % 3 === 1))
    return {
      activity: { ...activity, crashed: fault === 'crash' ? crashed : [] },
      sides: fault === 'partition' ? sides : [],
    }
  }

  /** Call this after every change of the class. */
  update(): void {
    this.#hasRunPeers ||= this.#options.session.lesson.shown?.type === 'live'
    const instance = this.#projectedInstance
    if (instance === this.#watched.instance) return
    this.#watched.closed.abort()
    this.#watched = { instance, closed: new AbortController(), reports: new Map() }
    if (instance !== '') this.#watch().catch(reportError)
    this.#tick()
  }

  close(): void {
    this.#stopTicking()
    this.#watched.closed.abort()
  }

  get #projectedInstance(): string {
    const { activity } = this.#options.session.lesson
    return activity === null ? '' : instanceOf(activity, activity.projected)
  }

  /** The students whose node is up. */
  get #running(): readonly PeerId[] {
    const { students, lesson } = this.#options.session
    return students.filter(student => !lesson.activity?.crashed.includes(student))
  }

  async #watch(): Promise<void> {
    const { room, session, onChange } = this.#options
    const { instance, closed, reports } = this.#watched
    const reportSchema = await (await classSessions[session.lesson.activity!.settings.kind]()).loadReportSchema()
    if (closed.signal.aborted) return
    const options = { ...reportingOf(instance), signal: closed.signal }
    const onReport = (student: PeerId, report: unknown) => {
      reports.set(student, report)
      onChange()
    }
    new ReportExchange(room, { reportSchema }, { ...options, isLocal: () => false, onReport }).setWatching(true)
  }

  #tick(): void {
    const { session, isOverlayNeeded } = this.#options
    const { activity, challenge, shown } = session.lesson
    // An outdated lesson would send the students of the current activity back to the audience.
    if (!session.isLeading || session.isProvisional || shown?.type === 'live') return
    if (activity !== null) this.#maintain(activity)
    const running = session.lesson.activity ?? challenge
    if (running !== null || isOverlayNeeded()) this.#promotion.advance(running?.groups ?? [])
    else if (this.#hasRunPeers) session.assignPeers(() => false)
    this.#hasRunPeers = false
  }

  #maintain(activity: ClassActivity): void {
    const groups = placeLatecomers(activity, this.#options.session.students)
    if (groups !== null) this.change({ groups })
    if (activity.settings.kind === 'gossip' && !this.#running.includes(activity.starter!)) this.perform('pick-starter')
  }
}
