// Tracks property verdicts over the course of a run, so that views can show what was known at any position.

import {
  monitorProperties,
  type PropertyMonitor,
  type PropertyReport,
  type PropertyVerdict,
} from '../engine/checkers/properties/property-monitor.ts'
import { resultOf, type Sliced } from '../engine/checkers/time-slicing.ts'
import type { ClusterView } from '../engine/trace/cluster-interface.ts'
import type { TraceEvent } from '../engine/trace/event.ts'
import { english } from '../locales/translator.ts'
import type { Lab } from './define-lab.ts'
import type { RunHistory } from './recording/run-history.ts'

export interface PropertyVerdictsOptions {
  readonly lab: Lab
  readonly cluster: ClusterView<any>
  /** The protocol's options, including defaults. */
  readonly protocolOptions: object
  readonly isSimulated: boolean
  /** Once this returns true, the end-of-run checks are applied to the latest event. */
  isOver(): boolean
  /** If omitted, a property that throws stops the run. */
  readonly onPropertyError?: ((error: Error) => void) | undefined
}

export class PropertyVerdicts {
  readonly #options: PropertyVerdictsOptions
  readonly #monitor: PropertyMonitor<any, any>
  /** The reports before the first event. */
  readonly #initialReports: readonly PropertyReport[]
  #observedCount = 0
  /** Cached because some end-of-run checks are slow. */
  #final: { readonly position: number; readonly reports: readonly PropertyReport[] } | null = null
  #isBeingChecked = false

  constructor(options: PropertyVerdictsOptions) {
    this.#options = options
    const { lab, cluster, protocolOptions, onPropertyError } = options
    this.#monitor = monitorProperties(lab.properties, cluster, protocolOptions, onPropertyError)
    this.#initialReports = this.#monitor.interimReports
  }

  /** Whether any liveness property is still unsatisfied. */
  get isUnfinished(): boolean {
    return this.#monitor.isUnfinished
  }

  observe(event: TraceEvent): void {
    this.#monitor.observe(event)
    this.#observedCount++
  }

  /** As in the simulator, properties must see a fault before it is applied, and a step after it is applied. */
  recordAndObserve(event: TraceEvent, history: RunHistory): void {
    if (event.type === 'fault') this.observe(event)
    history.append(event)
    if (event.type !== 'fault') this.observe(event)
  }

  protected limitMemory(bytesMax: number): void {
    this.#monitor.limitMemory(bytesMax)
  }

  /** Returns the verdicts as they were known at a position. */
  reportsAt(position: number): readonly PropertyReport[] {
    return this.reportsBefore(position, this.isFinalAt(position))
  }

  protected reportsBefore(position: number, isFinal: boolean): readonly PropertyReport[] {
    const reports = isFinal ? resultOf(this.checkAtEnd()) : this.#monitor.interimReports
    return reports.map((report, index) => {
      const at = decidingIndexOf(report.verdict)
      return at === null || at < position ? report : this.#initialReports[index]!
    })
  }

  /** Whether the verdicts at this position include the end-of-run checks. */
  isFinalAt(position: number): boolean {
    return position === this.#observedCount && this.#options.isOver() && !this.#isBeingChecked
  }

  /** Runs the end-of-run checks in slices. Until they finish, `reportsAt` returns the interim verdicts. */
  *checkAtEnd(): Sliced<readonly PropertyReport[]> {
    if (this.#final?.position !== this.#observedCount) {
      this.#isBeingChecked = true
      const reports = yield* this.#monitor.checkAtEnd()
      this.#isBeingChecked = false
      this.#final = {
        position: this.#observedCount,
        reports: this.#options.isSimulated ? reports : reports.map(withoutMissedDeadline),
      }
    }
    return this.#final.reports
  }
}

/** Real devices can miss any deadline, so a live run can never prove a liveness violation. */
function withoutMissedDeadline(report: PropertyReport): PropertyReport {
  const { type, verdict } = report
  if (type !== 'liveness' || verdict.type !== 'violated') return report
  return { ...report, verdict: { type: 'unknown', reason: english(verdict.explanation) } }
}

/** Returns the index of the event that decided the verdict, or null if no single event did. */
function decidingIndexOf(verdict: PropertyVerdict): number | null {
  return verdict.type === 'unknown' ? null : (verdict.at ?? null)
}
