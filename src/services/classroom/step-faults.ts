// Brings every group's run to the fault of the lesson's current step. It compares the two periodically instead of acting
// when the step changes, because a run may be starting, electing a leader, or reopening after the instructor's reload.

import { startInterval } from '../../network/base/async/unthrottled-timers.ts'
import type { ClassCluster } from './class-cluster.ts'
import type { ClassSession } from './class-session.ts'
import { groupsOf } from './groups.ts'
import type { LabSynchronizer } from './lab-synchronizer.ts'
import type { DevicesSubject } from './lesson-plan.ts'
import type { LessonPlayer } from './lesson-player.ts'
import type { RunControls } from './run-controls.ts'
import type { RunSummary } from './run-summary.ts'

type StepFault = DevicesSubject['fault']

const commands = {
  partition: { inject: 'partition', undo: 'heal' },
  crash: { inject: 'crashNode', undo: 'restart' },
  'crash-leader': { inject: 'crashLeader', undo: 'restart' },
} as const

const checkIntervalMs = 250
/** A summary lags behind its run, so it can name a leader that has just crashed or stepped down. */
const leaderSettleMs = 2000

interface TrackedRun {
  /** The step's fault that this run has received. The instructor may have undone it by hand since. */
  fault: StepFault
  /** Until the run is open, `fault` is only what an earlier page of the instructor may have injected. */
  isConfirmed: boolean
  leaders: { readonly ids: string; readonly sinceMs: number } | null
}

export class StepFaults {
  readonly #session: ClassSession
  readonly #labs: Pick<LabSynchronizer, 'runOf'>
  readonly #runs: Pick<RunControls, 'injectIntoGroups'>
  readonly #player: Pick<LessonPlayer, 'step'>
  readonly close = startInterval(checkIntervalMs, () => this.#check())
  #tracked = new Map<string, TrackedRun>()

  constructor(
    session: ClassSession,
    labs: Pick<LabSynchronizer, 'runOf'>,
    runs: Pick<RunControls, 'injectIntoGroups'>,
    player: Pick<LessonPlayer, 'step'>,
  ) {
    this.#session = session
    this.#labs = labs
    this.#runs = runs
    this.#player = player
    this.update()
  }

  /** Call this after every change, so that each run is first seen in the step in which this page has found it. */
  update(): void {
    const subject = this.#subject
    const groups = subject === null || !this.#session.isLeading ? [] : groupsOf(this.#session.lesson)
    const found = { fault: subject?.fault ?? null, isConfirmed: false, leaders: null }
    this.#tracked = new Map(groups.map(({ runId }) => [runId, this.#tracked.get(runId) ?? { ...found }]))
  }

  get #subject(): DevicesSubject | null {
    const subject = this.#player.step?.subject
    return subject?.type === 'devices' ? subject : null
  }

  #check(): void {
    this.update()
    if (this.#session.isProvisional) return
    for (const group of groupsOf(this.#session.lesson)) {
      const tracked = this.#tracked.get(group.runId)
      const run = this.#labs.runOf(group)
      const summary = this.#session.summaryOf(group)
      if (tracked === undefined || run === null || summary === null) continue
      if (reachesGroup(run, summary)) this.#reconcile(tracked, run, summary)
    }
  }

  #reconcile(tracked: TrackedRun, run: ClassCluster, summary: RunSummary): void {
    const wanted = this.#subject?.fault ?? null
    if (!tracked.isConfirmed && !isInEffect(tracked.fault, run, summary)) tracked.fault = null
    tracked.isConfirmed = true
    const hasLeader = observeLeaders(tracked, summary)
    if (tracked.fault === wanted) return
    if (tracked.fault !== null) {
      this.#runs.injectIntoGroups(commands[tracked.fault].undo, [run.runId])
      tracked.fault = null
      tracked.leaders = null
    } else if (wanted !== null && (hasLeader || wanted === 'crash' || !run.needsLeader)) {
      const skipped = this.#runs.injectIntoGroups(commands[wanted].inject, [run.runId])
      if (skipped.runIds.length === 0) tracked.fault = wanted
    }
  }
}

/** After a reload, the students reconnect one by one, and a fault would miss those who are not back yet. */
const reachesGroup = ({ cluster }: ClassCluster, { nodes }: RunSummary): boolean =>
  cluster.nodes.every(({ id, isReachable }) => isReachable || !nodes.some(node => node.id === id && node.isReachable))

function isInEffect(fault: StepFault, { cluster }: ClassCluster, { nodes }: RunSummary): boolean {
  if (fault === 'partition') return cluster.networkFaults.some(({ type }) => type === 'partition')
  return nodes.some(({ status, isReachable }) => isReachable && status === 'down')
}

/** Returns whether the run has a leader that has lasted. A leader whose device is asleep is about to be replaced. */
function observeLeaders(tracked: TrackedRun, { leaders, nodes }: RunSummary): boolean {
  const ids = nodes.flatMap(({ id, status }) => (status === 'up' && leaders.includes(id) ? [id] : [])).join()
  const nowMs = performance.now()
  if (tracked.leaders?.ids !== ids) tracked.leaders = { ids, sinceMs: nowMs }
  return ids !== '' && nowMs - tracked.leaders.sinceMs >= leaderSettleMs
}
