// Shrinks a run that violates a property by removing faults, manual actions and nodes, and by shortening it.

import { memberIds, type PeerId } from '../engine/core/ids.ts'
import type { Fault, TimedFault } from '../engine/faults/fault.ts'
import { restrictToMembers } from '../engine/faults/target-peers.ts'
import { minimizeList } from '../engine/simulator/delta-debugging.ts'
import {
  type Experiment,
  type ExperimentReport,
  prepareExperiment,
  runExperiment,
  withListedFaults,
} from './experiment.ts'

export interface MinimizerOptions {
  /** Polled before every event. Once it returns true, the minimizer returns its best result so far. */
  readonly isCancelled?: () => boolean
  readonly onProgress?: (found: { readonly runs: number; readonly faults: number; readonly nodes: number }) => void
}

export interface MinimizedExperiment {
  /** Lists the necessary faults explicitly, instead of using a random schedule. */
  readonly experiment: Experiment
  /** Null if the search was canceled before the first run finished. */
  readonly report: ExperimentReport | null
  /** How many runs the search took. */
  readonly runs: number
}

/** Throws `NotViolated` if the run does not violate the property. */
export function minimizeCounterexample(
  experiment: Experiment,
  propertyId: string,
  options: MinimizerOptions = {},
): MinimizedExperiment {
  return new CounterexampleMinimizer(experiment, propertyId, options).minimize()
}

export class NotViolated extends Error {
  override readonly name = 'NotViolated'
}

class CounterexampleMinimizer {
  readonly #propertyId: string
  readonly #options: MinimizerOptions
  /** When the fault schedule repairs the cluster. Null without a schedule, or if this is not a liveness property. */
  readonly #repairMs: number | null
  #experiment: Experiment
  #report: ExperimentReport | null
  #runs = 0

  constructor(experiment: Experiment, property: string, options: MinimizerOptions) {
    this.#propertyId = property
    this.#options = options
    const isLiveness = experiment.lab.properties.some(({ id, type }) => id === property && type === 'liveness')
    this.#repairMs = isLiveness ? (experiment.faultSchedule?.untilMs ?? null) : null
    this.#experiment = experiment
    this.#report = this.#run(experiment)
    if (this.#report !== null && !isPropertyViolated(this.#report, property))
      throw new NotViolated(`property: expected a property that this run violates, got '${property}'`)
  }

  minimize(): MinimizedExperiment {
    if (this.#report !== null && this.#experiment.faultSchedule != null)
      this.#tryExperiment(withListedFaults(this.#experiment, this.#report))
    for (let before: Experiment | null = null; before !== this.#experiment && !this.#isCancelled(); ) {
      before = this.#experiment
      this.#shortenDuration()
      this.#dropFaults()
      this.#dropManualActions()
      this.#dropNodes()
      this.#trySimplerInputs()
    }
    return { experiment: this.#experiment, report: this.#report, runs: this.#runs }
  }

  /** Ends the run at the violation. This does not apply to liveness properties, which are decided at the end. */
  #shortenDuration(): void {
    const report = this.#report
    const at = report === null ? null : verdictOf(report, this.#propertyId).at
    if (report === null || at === null) return
    let atMs = Infinity
    this.#run(this.#experiment, event => void (event.index === at && (atMs = event.atMs)))
    const durationMs = Math.ceil(atMs)
    if (durationMs >= report.counts.simulatedMs) return
    const faults = this.#experiment.faults?.filter(fault => fault.atMs <= durationMs) ?? []
    const manualActions = this.#experiment.manualActions?.filter(action => action.atMs <= durationMs) ?? []
    this.#tryExperiment({ ...this.#experiment, durationMs, faults, manualActions })
  }

  #dropFaults(): void {
    const faults = this.#experiment.faults ?? []
    minimizeList(
      faults,
      rest => this.#keepsRepair(faults, rest) && this.#tryExperiment({ ...this.#experiment, faults: rest }),
      () => this.#isCancelled(),
    )
  }

  /**
   * Even a correct protocol violates liveness if the network never recovers. A repair may therefore be removed only
   * once the faults that it undoes are gone too.
   */
  #keepsRepair(faults: readonly TimedFault[], rest: readonly TimedFault[]): boolean {
    const repairMs = this.#repairMs
    if (repairMs === null) return true
    const earlier = rest.filter(({ atMs }) => atMs < repairMs).map(({ fault }) => fault)
    return faults.every(timed => timed.atMs !== repairMs || rest.includes(timed) || !isNeeded(timed.fault, earlier))
  }

  /** Removing one action can invalidate later ones. That is fine as long as the property is still violated. */
  #dropManualActions(): void {
    const manualActions = this.#experiment.manualActions ?? []
    minimizeList(
      manualActions,
      rest => this.#tryExperiment({ ...this.#experiment, manualActions: rest }),
      () => this.#isCancelled(),
    )
  }

  #dropNodes(): void {
    if (this.#isCancelled()) return
    const faultsBefore = this.#experiment.faults ?? []
    const joining = faultsBefore.flatMap(({ fault }) => (fault.type === 'join' ? [fault.node] : []))
    for (let { nodes } = this; nodes > 1 && !this.#isCancelled(); nodes--) {
      const members = [...memberIds(nodes - 1), ...joining]
      const faults = faultsBefore.flatMap(timed => restrictFaultTo(timed, members))
      if (!this.#tryExperiment({ ...this.#experiment, nodeCount: nodes - 1, faults })) return
    }
  }

  /** Tries running without clients, with the scenario's own end time, and with instant saves. */
  #trySimplerInputs(): void {
    if (this.#experiment.isWithoutClients !== true) this.#tryExperiment({ ...this.#experiment, isWithoutClients: true })
    for (const field of ['plannedEndMs', 'saveMs'] as const) {
      const { [field]: value, ...rest } = this.#experiment
      if (value !== undefined) this.#tryExperiment(rest)
    }
  }

  get nodes(): number {
    return prepareExperiment(this.#experiment).simulator.members.length
  }

  /** Adopts the smaller experiment if it violates the same property. */
  #tryExperiment(smaller: Experiment): boolean {
    const report = this.#run(smaller)
    if (report === null) return false
    const isViolated = isPropertyViolated(report, this.#propertyId)
    if (isViolated) {
      this.#experiment = smaller
      this.#report = report
    }
    this.#options.onProgress?.({ runs: this.#runs, faults: this.#experiment.faults?.length ?? 0, nodes: this.nodes })
    return isViolated
  }

  /** Returns null if the search is canceled during the run. */
  #run(experiment: Experiment, onTraceEvent = experiment.onTraceEvent): ExperimentReport | null {
    const cancelled = new Error('cancelled')
    const checkCancelled = (): void => {
      if (this.#isCancelled()) throw cancelled
    }
    try {
      checkCancelled()
      this.#runs++
      return runExperiment({
        ...experiment,
        onTraceEvent(event) {
          checkCancelled()
          onTraceEvent?.(event)
        },
      })
    } catch (error) {
      if (error === cancelled) return null
      throw error
    }
  }

  #isCancelled(): boolean {
    return this.#options.isCancelled?.() ?? false
  }
}

function verdictOf(
  { properties }: ExperimentReport,
  id: string,
): { readonly isViolated: boolean; readonly at: number | null } {
  const verdict = properties.find(property => property.id === id)?.verdict
  return verdict?.type === 'violated' ? { isViolated: true, at: verdict.at } : { isViolated: false, at: null }
}

const isPropertyViolated = (report: ExperimentReport, id: string): boolean => verdictOf(report, id).isViolated

/** Whether a repair from `recoverMajority` undoes any of the earlier faults. */
export function isNeeded(repair: Fault, earlier: readonly Fault[]): boolean {
  if (!('node' in repair)) return repair.type === 'heal' && earlier.some(fault => !('node' in fault))
  const undone = undoneBy[repair.type] ?? [repair.type]
  return earlier.some(fault => 'node' in fault && fault.node === repair.node && undone.includes(fault.type))
}

/** The fault types that each repair undoes. Unlisted repairs undo faults of their own type. */
const undoneBy: Readonly<Partial<Record<Fault['type'], readonly Fault['type'][]>>> = {
  crash: ['disk'],
  restart: ['crash', 'disk'],
  resume: ['pause'],
  leave: ['crash', 'disk', 'pause', 'slow', 'drift'],
}

function restrictFaultTo({ atMs, fault }: TimedFault, members: readonly PeerId[]): readonly TimedFault[] {
  const rest = restrictToMembers(members, fault)
  return rest === null ? [] : [{ atMs, fault: rest }]
}
