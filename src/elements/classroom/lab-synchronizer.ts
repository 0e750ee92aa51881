// Keeps a class on the same run. The instructor's lab is published as part of the lesson, and students' labs simulate it
// too. During a live run, students see the instructor's summary instead, and join the cluster only if they take part.

import type { LitElement } from 'lit'
import type { PeerId } from '../../engine/core/ids.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { LabTexts } from '../../lab/texts.ts'
import type { Translator } from '../../locales/translator.ts'
import { startInterval, startTimeout } from '../../network/async/unthrottled-timers.ts'
import { randomId } from '../../network/identity/random-id.ts'
import { Throttle } from '../../network/limits/throttle.ts'
import type { Room } from '../../network/room/room.ts'
import type { ClassSession } from '../../services/classroom/class-session.ts'
import { mayUseLab, type ShownRun } from '../../services/classroom/lesson.ts'
import { defaultRun } from '../lab/scenario-choice.ts'
import { openFromAttributes, requireLab } from '../lab/session/open-from-attributes.ts'
import type { SwarmLab } from '../lab/swarm-lab.ts'
import { ClassCluster, type ClassClusterOptions, chooseHosts } from './class-cluster.ts'
import { followClassRun, followSimulatedRun, goToFirstKeyMoment, isNews, shownRunOf } from './shown-run.ts'
import { summarizeRun } from './summarize-run.ts'

/** Between two changes of the lesson, while the lecturer drags the track of the player. */
const publishIntervalMs = 100
/** How often the instructor's page summarizes a live run, and a student's page redraws its own node. */
const refreshIntervalMs = 500
/** After this time, a page looks again for a run that it has not found. */
const retryMs = 5_000
/** Limits the error texts of other members. */
const errorLengthMax = 300

export interface LabSynchronizerOptions {
  readonly host: LitElement
  readonly room: Room
  readonly session: ClassSession
  /** For the labels of the summary's diagram. `labTexts` are those of `liveLab`. */
  readonly texts: () => { readonly labTexts: LabTexts | null; readonly t: Translator }
  readonly showError: (key: 'runNotFound' | 'runNotOpened' | 'onlyLecturer' | 'runProblem' | null) => void
}

export class LabSynchronizer {
  readonly #options: LabSynchronizerOptions
  readonly #published: Throttle<'shown', ShownRun>
  readonly #stopRefreshing = startInterval(refreshIntervalMs, () => this.#refresh())
  #lab: SwarmLab | null = null
  #liveLab: Lab | undefined
  /** What the lab shows, as far as it concerns the lesson. */
  #shown: ShownRun | null = null
  #run: ClassCluster | null = null
  #recording: LabSession | null = null
  #previousRecording: LabSession | null = null
  #isBusy = false
  #isClosed = false
  /** Of the latest attempt to follow the lesson. */
  #following = new AbortController()
  /** When any of this changes, the page follows the lesson from scratch. */
  #part = ''

  constructor(options: LabSynchronizerOptions) {
    this.#options = options
    this.#published = new Throttle(publishIntervalMs, shown => options.session.change({ shown }))
  }

  /** The run on the devices of the class, if there is one. */
  get run(): ClassCluster | null {
    return this.#run
  }

  /** The lab of the latest live run, which the audience needs for its translations. */
  get liveLab(): Lab | undefined {
    return this.#liveLab
  }

  /** Whether the page shows the summary of a live run in place of the lab. */
  get showsSummary(): boolean {
    const { room, session } = this.#options
    const { isLecturer, lesson } = session
    if (isLecturer || lesson.shown?.type !== 'live') return false
    return !mayUseLab(lesson, room.self) || this.#run?.runId !== lesson.shown.runId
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
    return this.#options.session.lesson.shown?.type === 'live' && this.#run === null && this.#isBusy
  }

  /** By a student who has opened another run. */
  returnToLesson(): void {
    this.#shown = null
    this.#options.host.requestUpdate()
  }

  /** Called after each update of the page. A student's page has no lab while it shows the summary. */
  update(lab: SwarmLab | null): void {
    const { room, session } = this.#options
    const { isLecturer, isLeading, lesson } = session
    if (isLecturer && lab === null) return
    if (isLecturer && lab !== this.#lab) this.#watch(lab!)
    this.#lab = lab
    const runId = runIdOf(lesson.shown)
    const part = JSON.stringify(
      isLecturer ? isLeading : [lab === null, mayUseLab(lesson, room.self), runId && this.#takesPart(runId)],
    )
    if (part !== this.#part) this.#shown = null
    this.#part = part
    if (runId !== runIdOf(this.#shown)) this.#following.abort()
    // An instructor's tab follows only once, to pick up the lesson from the tab that led before it.
    if (!isLecturer || this.#shown === null) void this.#follow()
    if (isLecturer) this.#applyLesson()
  }

  #applyLesson(): void {
    const { session } = this.#options
    const [run, { shown }] = [this.#run, session.lesson]
    if (run?.applyLesson(session.lesson) === false) session.change({ sides: [] })
    // After a reload, the lesson and the run come back from the hosts, so they must stay peers until both are here.
    if (shown?.type === 'simulated') session.assignPeers(() => false)
    else if (run?.runId === runIdOf(shown)) session.assignPeers(student => run.isHost(student))
  }

  /** By the instructor: runs what the lab shows on the devices of the first of these students. */
  async startRun(students: readonly PeerId[], nodes: number | null): Promise<void> {
    const { session } = this.#options
    const [lab, simulated] = [this.#lab, this.#lab?.session]
    if (lab === null || simulated == null) return
    const { protocol, mutant, options } = lab
    const { scenario } = simulated.run.header
    const attributes = { protocol, scenario, mutant, nodes: nodes?.toString() ?? null, options }
    this.#following = new AbortController()
    const { signal } = this.#following
    await this.#attempt(async () => {
      const hosts = chooseHosts(simulated.lab, attributes, students)
      const shown = { type: 'live', runId: randomId(), attributes, hosts, atMs: null } as const
      // Students get ready only once the lesson names the run, so it is announced before it is created.
      const prepare = () => {
        this.#published.clear()
        this.#shown = shown
        session.change({ shown, sides: [] })
        session.assignPeers(student => hosts.includes(student))
        return this.#closeRun()
      }
      await this.#openRun({ ...shown, signal, isNew: true, prepare })
      await showRun(lab, this.#run!)
    })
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
    this.#stopRefreshing()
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

  #refresh(): void {
    const { host, session, texts } = this.#options
    const [run, lab, { labTexts, t }] = [this.#run, this.#lab, texts()]
    if (run === null) return
    if (this.showsSummary) return host.requestUpdate()
    if (!session.isLeading || this.#isBusy || labTexts === null || lab?.session !== run.session) return
    if (run.session.history.length > 0)
      session.publishSummary(() => summarizeRun(run, { labTexts, t, isPaused: !lab.playback.isPlaying }))
  }

  /** A host stays in the run whatever its standing, which is in flux while the instructor recovers the class. */
  #takesPart(runId: string | null): boolean {
    const { room, session } = this.#options
    const isHosting = this.#run?.runId === runId && this.#run.isHost(room.self)
    return isHosting || session.roster.standing === 'member'
  }

  async #follow(): Promise<void> {
    const { shown } = this.#options.session.lesson
    if (this.#isClosed || this.#isBusy || shown === null || JSON.stringify(shown) === JSON.stringify(this.#shown))
      return
    this.#shown = shown
    this.#following = new AbortController()
    const { signal } = this.#following
    const isDone = await this.#attempt(() =>
      this.#show(shown, signal).catch(error => {
        if (error !== signal.reason) throw error // otherwise the lesson no longer names that run
      }),
    )
    if (!isDone)
      startTimeout(retryMs, () => {
        if (this.#shown === shown) this.#shown = null
        this.#options.host.requestUpdate()
      })
    else void this.#follow() // it may have changed meanwhile
  }

  async #show(shown: ShownRun, signal: AbortSignal): Promise<void> {
    const { host, session } = this.#options
    if (shown.type === 'simulated') {
      await this.#closeRun()
      if (this.#lab !== null) await followSimulatedRun(this.#lab, shown, session.isLecturer)
      return
    }
    this.#liveLab = await requireLab(shown.attributes.protocol)
    host.requestUpdate()
    if (!this.#takesPart(shown.runId)) return await this.#closeRun()
    if (this.#run?.runId !== shown.runId) await this.#openRun({ ...shown, signal, prepare: () => this.#closeRun() })
    const [run, lab] = [this.#run!, this.#lab]
    if (lab === null) return run.stopRecording()
    if (lab.session !== run.session) await showRun(lab, run)
    followClassRun(lab, shown.atMs)
  }

  async #openRun(about: Omit<ClassClusterOptions, 'room' | 'session' | 'onError' | 'onChange'>): Promise<void> {
    const { host, room, session } = this.#options
    const run = await ClassCluster.open({
      ...about,
      room,
      session,
      onError: why => this.#showRunProblem(why),
      onChange: () => host.requestUpdate(),
    })
    this.#run = run
    this.#liveLab = run.lab
    host.requestUpdate()
    if (!session.isLecturer) return
    this.#previousRecording = this.#recording
    this.#recording = run.session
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
