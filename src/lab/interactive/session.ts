// A lab session tracks the reader's position in a run and the tree of branches that their actions create. It provides
// stepping, playback, rewinding and manual actions.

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
import { inheritWalkthrough } from '../walkthrough.ts'

/** One timeline of a run. Every branch except the root diverges from its parent at a manual action. */
export interface RunBranch {
  readonly id: number
  readonly parent: number | null
  /** The number of events shared with the parent. */
  readonly branchedAt: number
  readonly firstAction: ManualAction<any> | null
  readonly run: Run
}

/** The participant whose tab runs a node of a live run. */
export interface NodeOwner {
  /** Empty for the instructor of a class. */
  readonly name: string
  readonly isYou: boolean
  /** True if the node only fills out the cluster, and does not represent its host. */
  readonly isBot: boolean
  /** The node runs code that its host wrote, so even a bot is named after its host. */
  readonly runsOwnCode?: boolean
  /** A device that has gone silent is `reconnecting` until the room gives up on it. It is then `unreachable`, since it may only be partitioned. */
  readonly presence: 'present' | 'closed' | 'reconnecting' | 'unreachable'
}

/** Beyond this, the oldest branch that is not in use is dropped. */
export const branchesMax = 24

export class LabSession {
  readonly #listeners = new Set<() => void>()
  readonly #branches: RunBranch[]
  #branch: RunBranch
  #position = 0
  /** Tracked separately from the position, because time also advances between events during playback. */
  #atMs = 0
  #nextBranchId = 1
  /** Caches the run re-simulated up to a past position, which is needed to list the events pending there. */
  #resimulated: { readonly run: SimulatedRun; readonly branch: RunBranch; readonly position: number } | null = null

  /** Returns the reader's own node in a live cluster, or null. @internal */
  readonly ownNode: () => PeerId | null
  /** Returns null in a simulation, and wherever the participants are anonymous. @internal */
  readonly hostOf: (node: PeerId) => NodeOwner | null
  /** In the live run of a class, views call each node by its student's name, and requests carry no names. @internal */
  readonly isClass: boolean

  /** @internal */
  constructor(
    run: Run,
    ownNode: LabSession['ownNode'] = () => null,
    hostOf: LabSession['hostOf'] = () => null,
    isClass = false,
  ) {
    this.isClass = isClass
    this.ownNode = ownNode
    this.hostOf = hostOf
    this.#branch = { id: 0, parent: null, branchedAt: 0, firstAction: null, run }
    this.#branches = [this.#branch]
    if (!run.isEnded) this.#startAllNodes(run)
  }

  /** @internal */
  get run(): Run {
    return this.#branch.run
  }

  get lab(): Lab {
    return this.run.lab
  }

  /** Whether the run is in progress on real peers. A live run cannot be stepped, nor its messages altered. */
  get isLive(): boolean {
    return this.run.backend !== 'simulated' && !this.run.isEnded
  }

  /** @internal */
  get history(): RunHistory {
    return this.run.history
  }

  /** The number of events before the current position. */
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

  /** Null if the lab has no properties. @internal */
  get violatedPropertyCount(): number | null {
    const { propertyReports } = this
    return propertyReports.length === 0
      ? null
      : propertyReports.filter(({ verdict }) => verdict.type === 'violated').length
  }

  /** Whether every liveness property has a verdict and no property has exceeded its memory limit. @internal */
  get arePropertiesDecided(): boolean {
    const reports = this.propertyReports
    const isLivenessDecided = reports.every(({ type, verdict }) => type !== 'liveness' || verdict.type !== 'unknown')
    return isLivenessDecided && propertiesOverMemoryLimit(reports).length === 0
  }

  /** Returns a node at the current position. The result is read-only and valid until the next call. @internal */
  replayedNode(peer: PeerId): ReplayedNode<any, any> {
    return this.history.nodeAt(peer, this.#position)
  }

  /** @internal */
  get branches(): readonly RunBranch[] {
    return this.#branches
  }

  /** @internal */
  get branch(): RunBranch {
    return this.#branch
  }

  /** Moves forward one event. Returns false at the end of the run. */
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

  goTo(position: number): boolean {
    const index = Math.max(0, Math.min(position, this.history.length))
    this.#position = index
    this.#atMs = this.history.timeAt(index)
    this.notifyListeners()
    return index === position
  }

  /** Call when a live run's window slides by `count` events. Stays on the same event if it is still in the window. @internal */
  slide(count: number): void {
    this.goTo(this.#position - count)
  }

  /** Returns false if the moment does not occur in this run. */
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

  /** Advances playback, or jumps to the latest event of a live run. Returns false once the run is over. @internal */
  play(elapsedMs: number): boolean {
    const { run } = this
    if (this.isLive) return this.isAtEnd || this.goTo(run.history.length)
    const target = Math.round((this.#atMs + elapsedMs) * 1000) / 1000 // Round to microseconds.
    if (target > run.nowMs) run.advanceTo(target)
    this.#position = run.history.positionAt(target)
    this.#atMs = Math.min(target, run.nowMs)
    this.notifyListeners()
    return run.nowMs >= target
  }

  /** Runs to the end of the scenario, or until `isTimeUp`. Returns true if the run can go no further. @internal */
  playToEnd(isTimeUp: () => boolean): boolean {
    const { run } = this
    const endMs = () => run.endMs ?? run.nowMs // The end can move while the run advances.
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

  /** Whether the reader's last action can be undone. Live runs do not support undo. @internal */
  get isUndoable(): boolean {
    return this.run instanceof SimulatedRun && this.run.actions.length > 0
  }

  /** Undoes the reader's last action. @internal */
  undo(): void {
    const { run, branch, atMs } = this
    if (!(run instanceof SimulatedRun)) return
    const { start } = readerActionsOf(run).at(-1)!
    const parent = this.#branches.find(({ id }) => id === branch.parent)
    if (parent !== undefined && branch.branchedAt === start) this.#branch = parent
    else {
      this.#replaceRun(branch, run.resimulateTo(start))
      inheritWalkthrough(run, this.run, start)
    }
    keyMomentsOf(this.run).findAll()
    if (start === 0)
      this.goToTime(atMs) // An action before the first event affects the whole run, so keep the time.
    else this.goTo(start)
  }

  /** @internal */
  switchToBranch(id: number): boolean {
    const branch = this.#branches.find(branch => branch.id === id)
    if (branch === undefined) return false
    this.#branch = branch
    return this.goTo(Math.min(this.#position, branch.run.history.length))
  }

  /** Returns the events that are scheduled at the current position, if known. @internal */
  pendingEvents(): readonly PendingEvent[] {
    return this.#runAtPosition()?.pendingEvents() ?? []
  }

  /** Performs an action. Acting in the past of a simulation creates a new branch. @internal */
  perform(action: ManualAction<any>): boolean {
    const { isAtEnd } = this
    const run = isAtEnd || this.run.backend !== 'simulated' ? this.run : this.#runAtPosition()
    if (run === null || !run.perform(action)) return false
    const isBranch = run !== this.run
    inheritWalkthrough(this.run, run, this.#position)
    if (isBranch) this.#addBranch(run, action)
    if (isAtEnd || isBranch) this.#position = run.history.length
    this.#atMs = Math.max(this.#atMs, run.nowMs)
    this.notifyListeners()
    return true
  }

  /** Calls the listener whenever views need to update. Returns a function that unsubscribes. @internal */
  watch(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => void this.#listeners.delete(listener)
  }

  /** Public because live runs grow without going through the session. @internal */
  notifyListeners(): void {
    for (const listener of this.#listeners) listener()
  }

  /** Returns the run as of the current position, or null for a past position that cannot be re-simulated. */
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

/** The simulated time between calls to `isTimeUp`. */
const playSliceMs = 100
