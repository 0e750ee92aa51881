// Finds a scenario's key moments in a run as it grows. Once the reader intervenes, a moment counts only if it still
// happens as planned.

import type { TraceEvent } from '../engine/trace/event.ts'
import { defaultSeed, type Mutant } from './define-lab.ts'
import { matchesEvent } from './event-patterns.ts'
import { isAsPlanned, isPlannedOccurrence, isTitleTrue, planOf, rememberPlan } from './planned-moments.ts'
import type { Run } from './run-interface.ts'
import type { KeyMoment, Scenario } from './scenario.ts'

export interface FoundMoment {
  readonly moment: KeyMoment
  /** The number of events up to and including this moment's event. */
  readonly position: number
  readonly atMs: number
  /** False if other options have changed what happens here. */
  readonly isTitleTrue: boolean
}

/** Larger clusters are not simulated ahead of the reader, since that takes half a minute with 1,000 nodes. */
const searchedNodesMax = 100
/** Longer than any scenario. The limit is needed because a link can claim that its run lasts for years. */
const searchedMsMax = 60_000
/** Applies when the options or node count have changed, which can make a run arbitrarily busy. */
export const searchedEventsMax = 10_000

export class KeyMoments {
  readonly scenario: Scenario | null
  readonly mutant: Mutant | null
  /** False for a live run, and for a simulation that repeats one. */
  readonly followsScript: boolean
  readonly #run: Run
  readonly #hasOtherOptions: boolean
  /** Whether the run starts from the scenario's own setup. See `describedLength` for actions and changed options. */
  readonly isAsWritten: boolean
  readonly #found: FoundMoment[] = []
  #searchedCount = 0
  #matchCount = 0

  constructor(run: Run) {
    const { header } = run
    this.scenario = run.lab.scenarios.find(({ name }) => name === header.scenario) ?? null
    this.mutant = run.lab.mutants.find(({ name }) => name === header.mutant) ?? null
    this.isAsWritten = this.scenario !== null && isAsWritten(run, this.scenario)
    this.#hasOtherOptions = Object.keys(header.options).length > 0
    this.followsScript = run.backend === 'simulated' && !header.isWithoutScript
    this.#run = run
  }

  /** All of the scenario's moments, found or not. A run that does not follow the script has none. */
  get declared(): readonly KeyMoment[] {
    return (this.followsScript && this.scenario?.keyMoments) || []
  }

  /**
   * The number of events for which the captions are accurate. Captions describe the unmodified scenario, so they hold
   * only until the reader's first action.
   */
  get describedLength(): number {
    if (!this.isAsWritten || this.declared.length === 0 || this.#hasOtherOptions) return 0
    return this.#run.actions[0]?.position ?? Infinity
  }

  isDescribed({ position, keyMoment }: { readonly position: number; readonly keyMoment: KeyMoment }): boolean {
    const isGeneral = keyMoment.isForAllOptions === true && this.isAsWritten && this.#run.actions.length === 0
    return position <= this.describedLength || isGeneral
  }

  /** The moments that have occurred in the run so far, in order. */
  get found(): readonly FoundMoment[] {
    const { events } = this.#run.history
    while (this.#searchedCount < events.length && this.#found.length < this.declared.length) {
      const event = events[this.#searchedCount++]!
      const isChanged = this.isAsWritten && event.index >= this.describedLength
      // Other options keep the scenario's steps, so that the reader can see what each one turns into.
      const isRetold = isChanged && this.#hasOtherOptions && this.#run.actions.length === 0
      const isMatch = isRetold ? isPlannedOccurrence : isAsPlanned
      const moment = isChanged ? this.#notFound.find(one => isMatch(one, event, this.#run)) : this.#nextMomentAt(event)
      if (moment === undefined) continue
      const isTrue = !(isChanged && this.#hasOtherOptions) || isTitleTrue(moment, event, this.#run)
      this.#found.push({ moment, position: event.index + 1, atMs: event.atMs, isTitleTrue: isTrue })
    }
    return this.#found
  }

  /** The moments that have not occurred yet, excluding any with no known planned time. */
  get missing(): readonly KeyMoment[] {
    return this.found.length < this.declared.length ? this.#notFound.filter(moment => planOf(moment) !== undefined) : []
  }

  /** Simulates ahead until every moment has occurred, so that their times are known. Large clusters are skipped. */
  findAll(): readonly FoundMoment[] {
    const run = this.#run
    if (run.header.nodes.length > Math.max(searchedNodesMax, this.scenario?.nodeCount ?? 0)) return this.found
    const isChanged = this.#hasOtherOptions || run.header.nodes.length !== this.scenario?.nodeCount
    while (
      this.found.length < this.declared.length &&
      !(isChanged && run.history.length >= searchedEventsMax) &&
      run.nowMs < Math.min(run.endMs ?? 0, searchedMsMax) &&
      run.advance()
    );
    return this.found
  }

  get #notFound(): readonly KeyMoment[] {
    return this.declared.filter(moment => !this.#found.some(found => found.moment === moment))
  }

  /** Moments are matched in order. With changed options, some may be skipped. */
  #nextMomentAt(event: TraceEvent): KeyMoment | undefined {
    const latest = this.#found.at(-1)
    const [moment, ...later] =
      latest === undefined ? this.declared : this.declared.slice(this.declared.indexOf(latest.moment) + 1)
    const general = later.find(one => this.#hasOtherOptions && one.isForAllOptions && matchesEvent(event, one.when))
    if (general !== undefined || moment === undefined) return general
    if (!matchesEvent(event, moment.when) || ++this.#matchCount < (moment.count ?? 1)) return undefined
    this.#matchCount = 0
    if (this.describedLength > 0) rememberPlan(moment, event, latest?.position ?? 0, this.#run)
    return moment
  }
}

/** Whether the run uses the seed and nodes that its captions were written for, with no mutant or extra faults. */
function isAsWritten({ header, isEnded }: Run, { nodeCount }: Scenario): boolean {
  const { seed, mutant, faultSchedule, faults, nodes, saveMs, isWithoutClients, manualActions } = header
  return (
    seed === defaultSeed &&
    (!isEnded || manualActions.length === 0) &&
    mutant === null &&
    faultSchedule === null &&
    faults.length === 0 &&
    nodes.length === nodeCount &&
    saveMs === null &&
    !isWithoutClients
  )
}

const momentsByRun = new WeakMap<Run, KeyMoments>()

export function keyMomentsOf(run: Run): KeyMoments {
  const known = momentsByRun.get(run) ?? new KeyMoments(run)
  momentsByRun.set(run, known)
  return known
}
