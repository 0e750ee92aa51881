// Lab session: the current position in a run and the tree of its branches, with step, play, rewind and manual actions.

import type { PropertyReport } from '../../engine/checkers/properties/property-monitor.ts'
import type { PeerId } from '../../engine/core/ids.ts'
import type { PendingEvent } from '../../engine/simulator/pending-events.ts'
import type { TraceEvent } from '../../engine/trace/event.ts'
import type { ManualAction } from '../../engine/trace/manual-actions.ts'
import type { Lab } from '../define-lab.ts'
import { keyMomentsOf } from '../key-moments.ts'
import { propertiesOverMemoryLimit } from '../live-property-verdicts.ts'
import { readerActionsOf, violationsOf } from '../player-moments.ts'
import type { ReplayedNode } from '../recording/replayed-node.ts'
import type { RunHistory } from '../recording/run-history.ts'
import type { Run } from '../run-interface.ts'
import { SimulatedRun } from '../simulated-run.ts'

/** One course of the run. The first has no parent; each other one diverged from its parent by a manual action. */
export interface RunBranch {
  readonly id: number
  readonly parent: number | null
  /** Number of events shared with the parent. */
  readonly branchedAt: number
  readonly firstAction: ManualAction<any> | null
  readonly run: Run
}

/** The participant whose tab runs a node of a live run. */
export interface NodeHost {
  readonly name: string
  readonly isYou: boolean
  /** The node only fills up the cluster, and does not stand for its host. */
  readonly isBot: boolean
  /** A device that has gone silent is `unreachable`, since it may only be partitioned. */
  readonly presence: 'present' | 'closed' | 'unreachable'
}

/** Beyond this, the oldest branch that is not in use is dropped. */
export const branchesMax = 24

export class LabSession {
  readonly #listeners = new Set<() => void>()
  readonly #branches: RunBranch[]
  #branch: RunBranch
  #position = 0
  /** During playback the time advances between events. */
  #atMs = 0
  #nextBranchId = 1
  /** Cache of the run re-simulated to a position in the past, for its pending events. */
  #resimulated: { readonly run: SimulatedRun; readonly branch: RunBranch; readonly position: number } | null = null

  /** The node of the reader's own computer in a live cluster, or null. */
  readonly ownNode: () => PeerId | null
  /** Returns null in a simulation, and wherever the participants are anonymous. */
  readonly hostOf: (node: PeerId) => NodeHost | null

  constructor(run: Run, ownNode: LabSession['ownNode'] = () => null, hostOf: LabSession['hostOf'] = () => null) {
    this.ownNode = ownNode
    this.hostOf = hostOf
    this.#branch = { id: 0, parent: null, branchedAt: 0, firstAction: null, run }
    this.#branches = [this.#branch]
    if (!run.isEnded) this.#startAllNodes(run)
  }

  get run(): Run {
    return this.#branch.run
  }

  get lab(): Lab {
    return this.run.lab
  }

  /** Runs on real peers: it cannot be stepped, and its messages in flight cannot be changed. */
  get isLive(): boolean {
    return this.run.backend !== 'simulated' && !this.run.isEnded
  }

  get history(): RunHistory {
    return this.run.history
  }

  /** Number of events before the current position. */
  get position(): number {
    return this.#position
  }

  get atMs(): number {
    return this.#atMs
  }

  get isAtEnd(): boolean {
    return this.#position === this.history.length
  }

  /** The last event before the current position. */
  get currentEvent(): TraceEvent | null {
    return this.history.events[this.#position - 1] ?? null
  }

  get members(): readonly PeerId[] {
    return this.history.membersAt(this.#position)
  }

  get propertyReports(): readonly PropertyReport[] {
    return this.run.propertyVerdicts.reportsAt(this.#position)
  }

  /** Null if the lab has no properties. */
  get brokenPropertyCount(): number | null {
    const { propertyReports } = this
    return propertyReports.length === 0
      ? null
      : propertyReports.filter(({ verdict }) => verdict.type === 'broken').length
  }

  /** Whether it is known already what must be true in the end. */
  get arePropertiesDecided(): boolean {
    const reports = this.propertyReports
    const isLivenessDecided = reports.every(({ type, verdict }) => type !== 'liveness' || verdict.type !== 'unknown')
    return isLivenessDecided && propertiesOverMemoryLimit(reports).length === 0
  }

  /** The node at the current position. Read-only, and valid until the next call. */
  replayedNode(peer: PeerId): ReplayedNode<any, any> {
    return this.history.nodeAt(peer, this.#position)
  }

  get branches(): readonly RunBranch[] {
    return this.#branches
  }

  get branch(): RunBranch {
    return this.#branch
  }

  /** Moves one event forward. False at the end of the run. */
  step(): boolean {
    if (this.isAtEnd && !this.run.advance()) return false
    return this.goTo(this.#position + 1)
  }

  stepBack(): boolean {
    return this.#position > 0 && this.goTo(this.#position - 1)
  }

  /** Moves just past the next key event, looking no further than the end of the scenario. */
  stepToKeyEvent(): boolean {
    const { run } = this
    for (;;) {
      const next = run.history.keyEventIndices.find(index => index >= this.#position)
      if (next !== undefined) return this.goTo(next + 1)
      if (run.nowMs >= (run.endMs ?? run.nowMs) || !run.advance()) return false
    }
  }

  stepBackToKeyEvent(): boolean {
    const last = this.history.keyEventIndices.findLast(index => index < this.#position - 1)
    return this.#position > 0 && this.goTo(last === undefined ? 0 : last + 1)
  }

  goTo(position: number): boolean {
    const index = Math.max(0, Math.min(position, this.history.length))
    this.#position = index
    this.#atMs = this.history.timeAt(index)
    this.notifyListeners()
    return index === position
  }

  /** A live run's window has slid by `count` events. Stays at the same event, if the window still has it. */
  slide(count: number): void {
    this.goTo(this.#position - count)
  }

  /** False if the moment does not happen in this run. */
  goToKeyMoment(name: string): boolean {
    const found = keyMomentsOf(this.run)
      .findAll()
      .find(({ moment }) => moment.name === name)
    return found !== undefined && this.goTo(found.position)
  }

  goToTime(atMs: number): void {
    this.#position = this.history.positionAt(atMs)
    this.#atMs = Math.max(0, Math.min(atMs, this.run.nowMs))
    this.notifyListeners()
  }

  /** Advances the time of the run; a live run is followed to its end. False once the run is over. */
  play(elapsedMs: number): boolean {
    const { run } = this
    if (this.isLive) return this.isAtEnd || this.goTo(run.history.length)
    const target = Math.round((this.#atMs + elapsedMs) * 1000) / 1000 // runs count microseconds
    if (target > run.nowMs) run.advanceTo(target)
    this.#position = run.history.positionAt(target)
    this.#atMs = Math.min(target, run.nowMs)
    this.notifyListeners()
    return run.nowMs >= target
  }

  /** Runs to the end of the scenario, or until `isTimeUp`. Returns whether the end was reached or the run is full. */
  playToEnd(isTimeUp: () => boolean): boolean {
    const { run } = this
    const endMs = () => run.endMs ?? run.nowMs // a run may turn out to need more time
    let isStuck = false
    while (run.nowMs < endMs() && !isStuck && !isTimeUp()) {
      const { nowMs } = run
      run.advanceTo(Math.min(endMs(), nowMs + playSliceMs))
      isStuck = run.nowMs === nowMs
    }
    this.goToTime(run.nowMs)
    return run.nowMs >= endMs() || isStuck
  }

  /** Moves to the first violation of a property, without extending the run. */
  goToViolation(): boolean {
    const violation = violationsOf(this.run)[0]
    return violation !== undefined && this.goTo(violation.position)
  }

  /** Whether there is a run without the last action of the reader: on real peers nothing can be undone. */
  get isUndoable(): boolean {
    return this.run instanceof SimulatedRun && this.run.actions.length > 0
  }

  /** Returns to the run without the last action of the reader. */
  undo(): void {
    const { run, branch, atMs } = this
    if (!(run instanceof SimulatedRun)) return
    const { start } = readerActionsOf(run).at(-1)!
    const parent = this.#branches.find(({ id }) => id === branch.parent)
    if (parent !== undefined && branch.branchedAt === start) this.#branch = parent
    else this.#replaceRun(branch, run.resimulateTo(start))
    keyMomentsOf(this.run).findAll()
    if (start === 0)
      this.goToTime(atMs) // an action before the first event changed the whole run, not this moment
    else this.goTo(start)
  }

  switchToBranch(id: number): boolean {
    const branch = this.#branches.find(branch => branch.id === id)
    if (branch === undefined) return false
    this.#branch = branch
    return this.goTo(Math.min(this.#position, branch.run.history.length))
  }

  /** The events due after the current position, as far as they are known. */
  pendingEvents(): readonly PendingEvent[] {
    return this.#runAtPosition()?.pendingEvents() ?? []
  }

  /** Performs an action at the end of the run, or in its past on a new branch. */
  perform(action: ManualAction<any>): boolean {
    const { isAtEnd } = this
    const run = isAtEnd || this.run.backend !== 'simulated' ? this.run : this.#runAtPosition()
    if (run === null || !run.perform(action)) return false
    const isBranch = run !== this.run
    if (isBranch) this.#addBranch(run, action)
    if (isAtEnd || isBranch) this.#position = run.history.length
    this.#atMs = Math.max(this.#atMs, run.nowMs)
    this.notifyListeners()
    return true
  }

  /** Calls back whenever the view must be updated. Returns a function that unsubscribes. */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Public for live runs, which grow by themselves. */
  notifyListeners(): void {
    for (const listener of this.#listeners) listener()
  }

  /** The run as of the current position; null for a past that cannot be re-simulated. */
  #runAtPosition(): Run | null {
    const { run } = this
    if (this.isAtEnd) return run
    if (!(run instanceof SimulatedRun)) return null
    const resimulated = this.#resimulated
    if (resimulated?.branch === this.#branch && resimulated.position === this.#position) return resimulated.run
    this.#resimulated = { run: run.resimulateTo(this.#position), branch: this.#branch, position: this.#position }
    return this.#resimulated.run
  }

  #replaceRun(branch: RunBranch, run: Run): void {
    this.#resimulated = null
    const replaced = { ...branch, run }
    this.#branches[this.#branches.indexOf(branch)] = replaced
    if (branch === this.#branch) this.#branch = replaced
  }

  #addBranch(run: Run, action: ManualAction<any>): void {
    this.#resimulated = null
    const parent = this.#branch
    this.#branch = { id: this.#nextBranchId++, parent: parent.id, branchedAt: this.#position, firstAction: action, run }
    this.#branches.push(this.#branch)
    if (this.#branches.length <= branchesMax) return
    const index = this.#branches.findIndex(({ id, parent: from }) => id !== 0 && from !== null && id !== parent.id)
    this.#branches.splice(index, 1)
  }

  /** Runs the start events, so that a new session shows running nodes. */
  #startAllNodes(run: Run): void {
    run.advanceTo(0)
    this.#position = run.history.length
  }
}

/** Simulated time between two checks of `isTimeUp`. */
const playSliceMs = 100
