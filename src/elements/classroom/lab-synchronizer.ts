// Keeps the labs of a class together: that of the lecturer is published as a part of the lesson, and those of the students follow it,
// in the simulator or on the devices of the class.

import type { LitElement } from 'lit'
import type { PeerId } from '../../engine/core/ids.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import { startTimeout } from '../../network/async/unthrottled-timers.ts'
import { randomId } from '../../network/identity/random-id.ts'
import { Throttle } from '../../network/limits/throttle.ts'
import type { Room } from '../../network/room/room.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { mayUseLab, type ShownRun } from '../../services/classroom/lesson.ts'
import { defaultRun } from '../lab/scenario-choice.ts'
import { openFromAttributes } from '../lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { ClassCluster, type ClassClusterOptions } from './class-cluster.ts'
import { followClassRun, followSimulatedRun, goToFirstKeyMoment, isNews, shownRunOf } from './shown-run.ts'

/** Between two changes of the lesson, while the lecturer drags the track of the player. */
const publishIntervalMs = 100
/** After this time, a page looks again for a run that it has not found. */
const retryMs = 5_000
/** Limits the error texts of other members. */
const errorLengthMax = 300

export interface LabSynchronizerOptions {
  readonly host: LitElement
  readonly room: Room
  readonly session: ClassSession
  readonly showError: (key: 'runNotFound' | 'runNotOpened' | 'onlyLecturer' | 'runProblem' | null) => void
}

export class LabSynchronizer {
  readonly #options: LabSynchronizerOptions
  readonly #published: Throttle<'shown', ShownRun>
  #lab: SwarmLab | null = null
  /** What the lab shows, as far as it concerns the lesson. */
  #shown: ShownRun | null = null
  #run: ClassCluster | null = null
  #recording: LabSession | null = null
  #previousRecording: LabSession | null = null
  #isBusy = false
  #isClosed = false
  /** Of the latest attempt to follow the lesson. */
  #following = new AbortController()
  #mayUseLab = false

  constructor(options: LabSynchronizerOptions) {
    this.#options = options
    this.#published = new Throttle(publishIntervalMs, shown => options.session.change({ shown }))
  }

  /** The run on the devices of the class, if there is one. */
  get run(): ClassCluster | null {
    return this.#run
  }

  /** That of the latest run on the devices, also after its end; without one, what the lab shows. */
  get recording(): LabSession | null {
    return this.#recording ?? this.#lab?.session ?? null
  }

  /** That of the run on the devices before it. Only the lecturer's page keeps it. */
  get previousRecording(): LabSession | null {
    return this.#previousRecording
  }

  get isBusy(): boolean {
    return this.#isBusy
  }

  /** Meanwhile the lab still shows a simulation, which would be taken for the run of the class. */
  get isJoiningRun(): boolean {
    const { isLecturer, lesson } = this.#options.session
    return lesson.shown?.type === 'live' && this.#run === null && (this.#isBusy || !isLecturer)
  }

  /** By a student who has opened another run. */
  returnToLesson(): void {
    this.#shown = null
    this.#options.host.requestUpdate()
  }

  /** Called after each update of the page. */
  update(lab: SwarmLab | null): void {
    if (lab === null) return
    const { isLecturer, lesson } = this.#options.session
    if (lab !== this.#lab && isLecturer) this.#watch(lab)
    this.#lab = lab
    // A student who has explored the lab returns to what the lecturer shows.
    const mayUse = mayUseLab(lesson, this.#options.room.self)
    if (!isLecturer && this.#mayUseLab && !mayUse) this.#shown = null
    this.#mayUseLab = mayUse
    if (runIdOf(lesson.shown) !== runIdOf(this.#shown)) this.#following.abort()
    // The lecturer follows only once: the lesson of the page before this one.
    if (!isLecturer || this.#shown === null) void this.#follow(lab)
    if (isLecturer && this.#run?.applyLesson(lesson) === false) this.#options.session.change({ sides: [] })
  }

  /** By the lecturer: runs what the lab shows on these students' devices. */
  async startRun(students: readonly PeerId[], nodes: number | null): Promise<void> {
    const lab = this.#lab
    const header = lab?.session?.run.header
    if (lab == null || header === undefined) return
    const { protocol, mutant, options } = lab
    const attributes = { protocol, scenario: header.scenario, mutant, nodes: nodes?.toString() ?? null, options }
    const shown = { type: 'live', runId: randomId(), attributes, atMs: null } as const
    // Students get ready only once the lesson names the run, so it is announced before it is created.
    const prepare = () => {
      this.#published.clear()
      this.#shown = shown
      this.#options.session.change({ shown, sides: [] })
      return this.#closeRun()
    }
    this.#following = new AbortController()
    const { signal } = this.#following
    await this.#attempt(() => this.#openRun(lab, { ...shown, signal, students, prepare }))
    lab.playback.play()
  }

  /** By the lecturer: returns to the simulation of the same scenario. */
  async endRun(): Promise<void> {
    if (this.#run === null) return
    const { protocol, scenario, mutant, options } = this.#run.attributes
    const attributes = { ...defaultRun, scenario, mutant, options }
    await this.#lab?.openSession(openFromAttributes(protocol, attributes).then(session => ({ session, attributes })))
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#published.clear()
    this.#following.abort()
    await this.#run?.close()
  }

  #watch(lab: SwarmLab): void {
    let previous = ''
    lab.addEventListener('swarm-run', ({ detail: { session } }) => {
      const { protocol, scenario, backend } = session.run.header
      const opened = `${protocol} ${scenario} ${backend}`
      if (opened !== previous && !this.#isBusy) goToFirstKeyMoment(session)
      previous = opened
    })
    let definition = lab.session?.lab
    const hostUpdated = () => {
      this.#publish(lab)
      // The classroom controls depend on which lab is open.
      if (lab.session?.lab !== definition) this.#options.host.requestUpdate()
      definition = lab.session?.lab
    }
    lab.addController({ hostUpdated })
  }

  #publish(lab: SwarmLab): void {
    const { session } = lab
    const shown = this.#isBusy ? null : shownRunOf(lab, this.#run)
    if (session === null || shown === null || !isNews(shown, this.#shown, session)) return
    this.#shown = shown
    this.#published.receive('shown', shown)
    if (shown.type === 'live' || this.#run === null) return
    void this.#closeRun()
    this.#options.session.change({ sides: [] })
  }

  async #follow(lab: SwarmLab): Promise<void> {
    const { shown } = this.#options.session.lesson
    if (this.#isClosed || this.#isBusy || shown === null || JSON.stringify(shown) === JSON.stringify(this.#shown))
      return
    this.#shown = shown
    this.#following = new AbortController()
    const { signal } = this.#following
    const isDone = await this.#attempt(() =>
      this.#show(lab, shown, signal).catch(error => {
        if (error !== signal.reason) throw error // otherwise the lesson no longer names that run
      }),
    )
    if (!isDone)
      startTimeout(retryMs, () => {
        if (this.#shown === shown) this.#shown = null
        this.#options.host.requestUpdate()
      })
    else void this.#follow(lab) // it may have changed meanwhile
  }

  async #show(lab: SwarmLab, shown: ShownRun, signal: AbortSignal): Promise<void> {
    if (shown.type === 'simulated') {
      await this.#closeRun()
      return await followSimulatedRun(lab, shown, this.#options.session.isLecturer)
    }
    if (this.#run?.runId !== shown.runId)
      await this.#openRun(lab, { ...shown, signal, prepare: () => this.#closeRun() })
    else if (lab.session !== this.#run.session) await showRun(lab, this.#run)
    followClassRun(lab, shown.atMs)
  }

  async #openRun(
    lab: SwarmLab,
    about: Pick<ClassClusterOptions, 'runId' | 'attributes' | 'students' | 'prepare' | 'signal'>,
  ): Promise<void> {
    const { host, room, session } = this.#options
    const run = await ClassCluster.open({
      ...about,
      room,
      isLecturer: session.isLecturer,
      onError: why => this.#showRunProblem(why),
      lesson: () => session.lesson,
      onChange: () => host.requestUpdate(),
    })
    this.#run = run
    if (session.isLecturer) this.#previousRecording = this.#recording
    this.#recording = run.session
    host.requestUpdate()
    await showRun(lab, run)
  }

  /** All runs of a class share one cluster name, so a run must be closed before the next one opens. */
  async #closeRun(): Promise<void> {
    const run = this.#run
    this.#run = null
    await run?.close()
  }

  async #attempt(work: () => Promise<void>): Promise<boolean> {
    this.#isBusy = true
    this.#options.showError(null)
    this.#options.host.requestUpdate()
    try {
      await work()
      return true
    } catch (error) {
      const { name, message } = error as Error
      const isRunNotFound = name === 'ClusterError' || name === 'TimeoutError'
      this.#options.showError(isRunNotFound ? 'runNotFound' : 'runNotOpened')
      console.warn(message.slice(0, errorLengthMax))
      return false
    } finally {
      this.#isBusy = false
      this.#options.host.requestUpdate()
    }
  }

  #showRunProblem(why: string): void {
    this.#options.showError(why.startsWith('fault: ') ? 'onlyLecturer' : 'runProblem')
    console.warn(why.slice(0, errorLengthMax))
  }
}

const runIdOf = (shown: ShownRun | null): string | null => (shown?.type === 'live' ? shown.runId : null)

function showRun(lab: SwarmLab, { session, attributes: { protocol: _, ...attributes } }: ClassCluster): Promise<void> {
  lab.beside = null // only simulated runs can be compared
  return lab.openSession(
    Promise.resolve({ session, attributes: { ...attributes, seed: null, hasRandomFaults: false } }),
  )
}
