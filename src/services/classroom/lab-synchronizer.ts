// Keeps a class on the same run. The instructor's lab is published as part of the lesson, and students' labs simulate it
// too. During a live run, students see a summary of their group's cluster instead, and join it only if they take part.

import { toError } from '../../engine/core/to-error.ts'
import type { Lab } from '../../lab/define-lab.ts'
import type { LabSession } from '../../lab/interactive/session.ts'
import type { OwnCode } from '../../lab/own-code.ts'
import { startInterval, startTimeout } from '../../network/base/async/unthrottled-timers.ts'
import { Throttle } from '../../network/base/limits/throttle.ts'
import type { ClassCluster } from './class-cluster.ts'
import type { ClassSession } from './class-session.ts'
import { groupsOf, isSplit, withLatecomers } from './groups.ts'
import { isHandedBack, type LessonGroup, type LiveRuns, mayMine, mayUseLab, type ShownRun } from './lesson.ts'
import { isBeforeFirstQuestion } from './node-player.ts'
import { OpenRuns, type OpenRunsOptions } from './open-runs.ts'
import type { RunSummary } from './run-summary.ts'
import {
  type ClassLab,
  followClassRun,
  followSimulatedRun,
  goToFirstKeyMoment,
  isNews,
  shownRunOf,
} from './shown-run.ts'
import { type DrawSummary, summarizeRun } from './summarize-run.ts'

/** Throttles lesson updates while the instructor drags the player's track. */
const publishIntervalMs = 100
/** How often a live run is summarized, and a student's page redraws its own node. */
const refreshIntervalMs = 500
/** How long a page waits before looking again for a run that it could not find. */
const retryMs = 5_000
/** Error text can come from other members, so it is truncated. */
const errorLengthMax = 300

export type RunError = 'runNotFound' | 'runNotOpened' | 'onlyInstructor' | 'runProblem'

export interface LabSynchronizerOptions extends Pick<OpenRunsOptions, 'room' | 'loadLab' | 'words'> {
  readonly session: ClassSession
  readonly drawSummary: DrawSummary
  /** Whether to tell the instructor the status of this page's code, for a lab in which students bring their own. */
  readonly reportsCode: boolean
  /** The joined class must then call `update`. */
  readonly onChange: () => void
}

export class LabSynchronizer {
  readonly #options: LabSynchronizerOptions
  readonly #published: Throttle<'shown', ShownRun>
  readonly #stopRefreshing = startInterval(refreshIntervalMs, () => this.#refresh())
  /** The subscriptions to this page's code, each with the function that ends it. */
  readonly #watchedCode = new Map<OwnCode, () => void>()
  #attachedLab: ClassLab | null = null
  #unwatchLab: (() => void) | null = null
  #error: RunError | null = null
  #liveLab: Lab | undefined
  /** The part of the lab's state that is shared in the lesson. Null until the page has started to follow the lesson. */
  #shown: ShownRun | null = null
  readonly #runs: OpenRuns
  /** The open run that this page shows. */
  #run: ClassCluster | null = null
  #recording: LabSession | null = null
  #previousRecording: LabSession | null = null
  #work: Promise<unknown> | null = null
  /** The latest lab that has been made to show the lesson's run. */
  #followingLab: ClassLab | null = null
  #isClosed = false
  /** When any of this changes, the page follows the lesson from scratch. */
  #part = ''

  constructor(options: LabSynchronizerOptions) {
    this.#options = options
    this.#published = new Throttle(publishIntervalMs, shown => options.session.change({ shown }))
    this.#runs = new OpenRuns({ ...options, onError: why => this.#showRunProblem(why) })
  }

  /** The live run that this page shows: a student's own, or the one that the instructor is projecting. */
  get run(): ClassCluster | null {
    return this.#run
  }

  /** Null until that group's run is open. Only the instructor's page opens more than one. */
  runOf({ runId }: LessonGroup): ClassCluster | null {
    return this.#runs.get(runId)
  }

  /** The lab of the latest live run, which the audience needs for its translations. */
  get liveLab(): Lab | undefined {
    return this.#liveLab
  }

  /** What went wrong with the latest run. */
  get error(): RunError | null {
    return this.#error
  }

  /** Whether any node of the current run is on this page. */
  get isHosting(): boolean {
    return (this.#run?.nodesOf(this.#options.room.self).length ?? 0) > 0
  }

  /** Undefined unless the lesson's run needs each student's own code. */
  get ownCode(): OwnCode | undefined {
    const { shown } = this.#options.session.lesson
    const lab = this.#liveLab
    return shown?.type === 'live' && shown.attributes.protocol === lab?.name ? lab.onRealPeers?.ownCode : undefined
  }

  /** What the instructor's lab shows of a live run. A group's own summary would let a student write on the projector. */
  get ownSummary(): RunSummary | null {
    const run = this.#run
    const lab = this.lab
    if (run === null || !isShownIn(lab, run) || !lab?.session?.history.length) return null
    return summarizeRun(run, this.#options.drawSummary, !lab.isPlaying)
  }

  /** Whether the page shows the summary of a live run in place of the lab. */
  get showsSummary(): boolean {
    const { room, session } = this.#options
    const { isInstructor, lesson } = session
    if (isInstructor || lesson.shown?.type !== 'live') return false
    return !mayUseLab(lesson, room.self) || this.#run === null || this.#run.runId !== session.group?.runId
  }

  /** The recording of the latest live run, even if it has ended. Falls back to the lab's current session. */
  get recording(): LabSession | null {
    return this.#recording ?? this.lab?.session ?? null
  }

  /** The recording of the live run before that. Only the instructor's page keeps it. */
  get previousRecording(): LabSession | null {
    return this.#previousRecording
  }

  /** The live runs that this page shows or is opening. It can be ahead of the lesson, whose updates are throttled. */
  get liveRuns(): LiveRuns | null {
    return this.#shown?.type === 'live' ? this.#shown : null
  }

  /** Resolves when the page has finished opening a run. Null unless it is busy. */
  get work(): Promise<unknown> | null {
    return this.#work
  }

  get isBusy(): boolean {
    return this.#work !== null
  }

  /** A new lab starts with its default scenario, which could be mistaken for the class's run or give away an answer. */
  get isLabReady(): boolean {
    return this.lab !== null && this.lab === this.#followingLab && !this.isJoiningRun
  }

  /** A resumed run may have ended while the instructor was away, so the page joins it only once a student is back in it. */
  get isAwaitingRun(): boolean {
    const { session } = this.#options
    return session.isInstructor && this.#shown === null && this.#run === null && session.isRunUnattended
  }

  /** While this is true, the lab still shows a simulation that could be mistaken for the class's run. */
  get isJoiningRun(): boolean {
    return this.#options.session.lesson.shown?.type === 'live' && this.#run === null && this.isBusy
  }

  /** Shows the lesson's run again, after a student has opened another one or the instructor has moved to another step. */
  returnToLesson(): void {
    this.#followAgain()
    this.#options.onChange()
  }

  /** Shows the class's run in a view's lab, in place of any other. Live runs open and are summarized without one too. */
  attach(lab: ClassLab | null): void {
    if (lab === this.#attachedLab) return
    this.#attachedLab = lab
    this.#unwatchLab?.()
    this.#unwatchLab = lab !== null && this.#options.session.isInstructor ? this.#watch(lab) : null
    this.returnToLesson()
  }

  /** The joined class calls this after every change. */
  update(): void {
    const { room, session } = this.#options
    const { isInstructor, isLeading, lesson } = session
    if (this.#options.reportsCode) this.#reportCode()
    this.#run?.allowMining(mayMine(lesson, room))
    const runId = session.group?.runId ?? null
    const part = JSON.stringify(
      isInstructor
        ? [isLeading, session.hasAdoptedLesson]
        : [this.lab === null, mayUseLab(lesson, room.self), runId && this.#takesPart(runId)],
    )
    if (part !== this.#part || lesson.shown === null) this.#followAgain()
    this.#part = part
    if (this.isAwaitingRun) return
    // Once an instructor's lab shows the lesson's run, it leads instead of following.
    if (!isInstructor || this.#shown === null) {
      // A run that the lesson no longer names may still be opening, which would hold up the next one.
      void this.#keepRuns(lesson.shown)
      void this.#follow()
    }
    if (isInstructor) this.#applyLesson()
    this.#run?.player?.handBack(isHandedBack(lesson, this.#run.runId, room.self))
  }

  /** A student's summary takes the place of the lab, even before the view has detached it. */
  get lab(): ClassLab | null {
    return this.showsSummary ? null : this.#attachedLab
  }

  /** Makes the next update show the lesson's run from scratch, and drops any change that has not been published yet. */
  #followAgain(): void {
    this.#shown = null
    this.#published.clear()
  }

  #reportCode(): void {
    const { session, onChange } = this.#options
    const { ownCode, liveLab } = this
    if (ownCode === undefined || liveLab === undefined) return
    if (!this.#watchedCode.has(ownCode)) this.#watchedCode.set(ownCode, ownCode.subscribe(onChange))
    session.reportCode({ lab: liveLab.name, status: ownCode.status })
  }

  #applyLesson(): void {
    const { session } = this.#options
    for (const run of this.#runs.all) if (!run.applyLesson(session.lesson)) session.change({ sides: [] })
    if (session.isLeading && this.#shown?.type === 'live') {
      const groups = withLatecomers(this.#shown.groups, session.students)
      if (groups !== null) this.#announce({ ...this.#shown, groups })
    }
    // An outdated lesson would send the hosts of the current run back to the audience.
    if (session.isProvisional) return
    const run = this.#run
    const { lesson, group } = session
    // After a reload, the lesson and the run come back from the hosts, so they must stay peers until both are here.
    if (isSplit(lesson)) session.assignPeers(() => false)
    else if (run !== null && run.runId === group?.runId) session.assignPeers(student => run.isHost(student))
  }

  /** Moves the class to the planned runs, and creates those that are new. It does nothing while the page is busy. */
  async lead(plan: () => LiveRuns): Promise<void> {
    const { session } = this.#options
    if (this.isBusy) return
    await this.#attempt(async () => {
      const shown = plan()
      const existing = groupsOf(session.lesson).map(({ runId }) => runId)
      // Students get ready only once the lesson names their run, so it is announced before it is created.
      this.#announce(shown)
      session.assignPeers(student => shown.groups.some(({ hosts }) => hosts.includes(student)))
      void this.#keepRuns(shown)
      for (const [index, { runId }] of shown.groups.entries())
        if (!existing.includes(runId)) this.#runs.open(shown, index, true).catch(warnUnlessAborted)
      await this.#show(shown)
    })
  }

  #announce(shown: LiveRuns): void {
    this.#published.clear()
    this.#shown = shown
    this.#options.session.change({ shown, sides: [] })
  }

  async close(): Promise<void> {
    this.#isClosed = true
    this.#stopRefreshing()
    this.#unwatchLab?.()
    for (const unsubscribe of this.#watchedCode.values()) unsubscribe()
    this.#published.clear()
    await this.#keepRuns(null)
  }

  #watch(lab: ClassLab): () => void {
    let previous = ''
    let definition = lab.session?.lab
    return lab.watch({
      onRun: session => {
        const { protocol, scenario, backend } = session.run.header
        const opened = `${protocol} ${scenario} ${backend}`
        if (opened !== previous && !this.isBusy) goToFirstKeyMoment(session)
        previous = opened
      },
      onChange: () => {
        if (lab === this.lab) this.#publish(lab)
        // The classroom controls depend on which lab is open.
        if (lab.session?.lab !== definition) this.#options.onChange()
        definition = lab.session?.lab
      },
    })
  }

  #publish(lab: ClassLab): void {
    const { session } = lab
    const shown = this.isBusy || this.#shown === null ? null : shownRunOf(lab, this.#run, this.#shown)
    if (session === null || shown === null || !isNews(shown, this.#shown, session)) return
    this.#shown = shown
    this.#published.receive('shown', shown)
    if (shown.type === 'live') return
    if (this.#run !== null) this.#options.session.change({ sides: [] })
    void this.#keepRuns(shown)
  }

  #refresh(): void {
    const { onChange, session } = this.#options
    const run = this.#run
    // The instructor's page counts down to the first question of a played run.
    if (run !== null && (this.showsSummary || isBeforeFirstQuestion(run, session))) onChange()
    if (run?.player && run.cluster.ownNode !== null)
      session.reportProgress({ runId: run.runId, ...run.player.progress })
    this.#summarize()
    const shown = this.#shown
    // After a reload, the instructor's page joins every group's run again. It keeps looking for any that it misses.
    if (!session.isInstructor || shown?.type !== 'live' || !isSplit({ shown })) return
    for (const index of shown.groups.keys()) this.#runs.open(shown, index).catch(() => {})
  }

  /** The instructor's page summarizes a run for the whole class, and a group's first host summarizes the group's. */
  #summarize(): void {
    const { session, drawSummary } = this.#options
    const run = this.#run
    const lab = this.lab
    if (run === null || this.isBusy) return
    const isRecorder = isSplit(session.lesson)
      ? !session.isInstructor && run.isFirstHost
      : session.isLeading && (lab === null || isShownIn(lab, run))
    if (!isRecorder) {
      session.withdrawSummary()
      if (lab === null && !session.isInstructor) run.stopRecording()
      return
    }
    const recorded = run.startRecording().session
    // A page that has just taken over the recording must not publish the run's past as its current state.
    if (recorded.history.length === 0 || recorded.run.catchUpProgress != null) return
    const isPaused = lab?.session === recorded && !lab.isPlaying
    session.publishSummary(() => {
      const { atMs } = recorded
      const summary = summarizeRun(run, drawSummary, isPaused && session.isInstructor)
      // A student who has rewound their own lab stays there, while the group sees the present.
      if (isPaused && !session.isInstructor) recorded.goToTime(atMs)
      return summary
    })
  }

  /** A host stays in the run whatever its standing, which is in flux while the instructor recovers the class. */
  #takesPart(runId: string | null): boolean {
    const { room, session } = this.#options
    const isHosting = this.#run?.runId === runId && this.#run.isHost(room.self)
    return isHosting || session.roster.standing === 'member'
  }

  async #follow(): Promise<void> {
    const { shown } = this.#options.session.lesson
    if (this.#isClosed || this.isBusy || shown === null || JSON.stringify(shown) === JSON.stringify(this.#shown)) return
    this.#shown = shown
    const isDone = await this.#attempt(() => this.#show(shown))
    if (!isDone)
      startTimeout(retryMs, () => {
        if (this.#shown === shown || (this.#shown?.type === 'live' && this.#run === null)) this.#followAgain()
        this.#options.onChange()
      })
    else void this.#follow() // the lesson may have changed in the meantime
  }

  async #show(shown: ShownRun): Promise<void> {
    const { onChange, session } = this.#options
    if (shown.type === 'simulated') {
      await this.#keepRuns(shown)
      const lab = this.lab
      if (lab !== null) await followSimulatedRun(lab, shown, session.isInstructor)
      this.#followingLab = lab
      return
    }
    this.#liveLab = await this.#options.loadLab(shown.attributes.protocol)
    onChange()
    if (this.#isClosed) return
    void this.#keepRuns(shown)
    const index = session.isInstructor
      ? shown.projected
      : shown.groups.findIndex(({ runId }) => runId === this.#ownRunId)
    if (shown.groups[index] === undefined) return
    const run = await this.#runs.open(shown, index)
    if (run !== this.#run) this.#switchTo(run)
    const lab = this.lab
    if (lab === null) return
    const isShown = isShownIn(lab, run)
    if (!isShown) await showRun(lab, run)
    this.#followingLab = lab
    if (session.isInstructor || !isSplit({ shown })) followClassRun(lab, shown.atMs)
    else if (!isShown) followClassRun(lab, null)
  }

  #switchTo(run: ClassCluster): void {
    this.#run?.stopRecording()
    this.#run = run
    this.#options.onChange()
    if (!this.#options.session.isInstructor) return
    this.#previousRecording = this.#recording
    this.#recording = run.startRecording().session
  }

  /** The run that this student takes part in. */
  get #ownRunId(): string | null {
    const runId = this.#options.session.group?.runId ?? null
    return this.#takesPart(runId) ? runId : null
  }

  /** Closes the runs that this page no longer needs. */
  #keepRuns(shown: ShownRun | null): Promise<void> {
    const { isInstructor } = this.#options.session
    const runIds = groupsOf({ shown }).flatMap(({ runId }) => (isInstructor || runId === this.#ownRunId ? [runId] : []))
    if (this.#run !== null && !runIds.includes(this.#run.runId)) this.#run = null
    return this.#runs.keepOnly(runIds)
  }

  async #attempt(work: () => Promise<void>): Promise<boolean> {
    let finish = () => {}
    this.#work = new Promise<void>(resolve => (finish = resolve))
    this.#error = null
    this.#options.onChange()
    try {
      await work()
      return true
    } catch (error) {
      if (isAbort(error)) return true
      const { name, message } = error as Error
      const isRunNotFound = name === 'ClusterError' || name === 'TimeoutError'
      this.#error = isRunNotFound ? 'runNotFound' : 'runNotOpened'
      console.warn(message.slice(0, errorLengthMax))
      return false
    } finally {
      this.#work = null
      finish()
      this.#options.onChange()
    }
  }

  #showRunProblem(why: string): void {
    const error = why.startsWith('fault: ') ? 'onlyInstructor' : 'runProblem'
    if (error !== this.#error) this.#options.onChange()
    this.#error = error
    console.warn(why.slice(0, errorLengthMax))
  }
}

/** An abort only means that the lesson has moved on. */
const isAbort = (error: unknown): boolean => (error as Error).name === 'AbortError'

function warnUnlessAborted(error: unknown): void {
  if (!isAbort(error)) console.warn(toError(error).message.slice(0, errorLengthMax))
}

const isShownIn = (lab: ClassLab | null, { session }: ClassCluster): boolean =>
  session !== null && lab?.session === session

function showRun(lab: ClassLab, run: ClassCluster): Promise<void> {
  const { protocol: _, isPlayed: __, ...attributes } = run.attributes
  const { session } = run.startRecording()
  lab.beside = null // only simulated runs can be compared
  return lab.openLive({ session, attributes: { ...attributes, seed: null, hasRandomFaults: false } })
}
