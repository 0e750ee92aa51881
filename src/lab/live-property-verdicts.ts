// Property verdicts for a run on real peers. A violation counts against the protocol only if the recording has no gap
// before it and the run stayed within the protocol's fault model. Otherwise the verdict is unknown, and says why.

import {
  memoryLimitReason,
  monitorProperties,
  type PropertyMonitor,
  type PropertyReport,
} from '../engine/checkers/properties/property-monitor.ts'
import { resultOf } from '../engine/checkers/time-slicing.ts'
import { holds, type Unknown, unknown } from '../engine/checkers/verdict.ts'
import type { PeerId } from '../engine/core/ids.ts'
import { deepEqual } from '../engine/core/state-value.ts'
import type { Text } from '../engine/core/text.ts'
import { clockMsOf, type StepTraceEvent, type TraceEvent } from '../engine/trace/event.ts'
import { english } from '../locales/translator.ts'
import { assumptionsOf } from './fault-model.ts'
import { PropertyVerdicts, type PropertyVerdictsOptions } from './property-verdicts.ts'
import type { RunOutcome } from './run-interface.ts'

export const gapReason = 'earlier events are missing from the recording, or late'
/** Merging shifts an event's time by up to a second, because clocks differ. */
const shiftMsMax = 1000
/** Some properties, such as linearizability, remember the whole run. This limit applies once the window slides. */
const propertyMemoryBytesMax = 2 * 2 ** 20

/** A property failed, but only after the run had left the protocol's fault model. */
interface OutsideFaultModel extends Unknown {
  readonly violation: Text
  readonly brokenAssumption: Text
}

export interface LivePropertyVerdictsOptions extends PropertyVerdictsOptions {
  /** The index from which the recorder knows that history is missing. */
  readonly firstGapIndex?: () => number | null
}

/**
 * Monitors number events from the start of the recording, so they outlive the window that a live run keeps. Callers
 * pass and receive positions within that window.
 */
export class LivePropertyVerdicts extends PropertyVerdicts {
  readonly #gaps: GapDetector
  readonly #assumptions: PropertyMonitor<any, any>
  readonly #tolerantPropertyIds: ReadonlySet<string>
  /** Converts a position in the window to a position in the whole recording. */
  #offset = 0
  readonly #currentOutcome: () => Text | null
  /** Set when a one-shot protocol finishes, with the IDs of the liveness properties that it had fulfilled by then. */
  #finish: (RunOutcome & { readonly fulfilledIds: readonly string[] }) | null = null

  constructor(options: LivePropertyVerdictsOptions) {
    const { lab, cluster, protocolOptions } = options
    const gaps = new GapDetector(options.firstGapIndex)
    const onPropertyError = (error: Error) => {
      if (gaps.firstIndex !== null) return
      if (options.onPropertyError === undefined) throw error
      options.onPropertyError(error)
    }
    super({ ...options, onPropertyError })
    this.#gaps = gaps
    this.#currentOutcome = () => lab.onRealPeers?.outcome?.(cluster) ?? null
    this.#assumptions = monitorProperties(assumptionsOf(lab), cluster, protocolOptions, onPropertyError)
    this.#tolerantPropertyIds = new Set(
      lab.properties.filter(property => property.type === 'safety' && property.toleratesGaps).map(({ id }) => id),
    )
  }

  /** Call when the window slides, which lowers every event's index by `count`. */
  slide(count: number): void {
    this.#offset += count
    this.limitMemory(propertyMemoryBytesMax)
  }

  override observe(event: TraceEvent): void {
    const { index, cause } = event
    const stable = { ...event, index: index + this.#offset, cause: cause === null ? null : cause + this.#offset }
    this.#gaps.observe(stable)
    this.#assumptions.observe(stable)
    super.observe(stable)
    const text = this.#finish === null && event.type === 'step' ? this.#currentOutcome() : null
    if (text === null) return
    const fulfilledIds = resultOf(this.checkAtEnd())
      .filter(({ type, verdict }) => type === 'liveness' && verdict.type === 'holds')
      .map(({ id }) => id)
    this.#finish = { text, position: stable.index + 1, fulfilledIds }
  }

  get outcome(): RunOutcome | null {
    return this.#finish && { text: this.#finish.text, position: Math.max(0, this.#finish.position - this.#offset) }
  }

  override isFinalAt(position: number): boolean {
    return super.isFinalAt(position + this.#offset)
  }

  override reportsAt(position: number): readonly PropertyReport[] {
    const stablePosition = position + this.#offset
    const fulfilledIds = this.#finish && this.#finish.position <= stablePosition ? this.#finish.fulfilledIds : []
    return this.reportsBefore(stablePosition, this.isFinalAt(position)).map(report => {
      const { id, verdict } = report
      if (verdict.type === 'unknown') return fulfilledIds.includes(id) ? { ...report, verdict: holds } : report
      const excuse =
        verdict.type === 'violated' && this.#excuseFor(id, verdict.explanation, verdict.at ?? stablePosition)
      if (excuse) return { ...report, verdict: excuse }
      // A verdict that was decided before the window points at the window's first event.
      return verdict.at == null
        ? report
        : { ...report, verdict: { ...verdict, at: Math.max(0, verdict.at - this.#offset) } }
    })
  }

  /** The earliest reason not to blame the protocol for a violation at this index. */
  #excuseFor(id: string, violation: Text, at: number): Unknown | OutsideFaultModel | null {
    const gapIndex = this.#gaps.firstIndex ?? Infinity
    const [assumption] = this.#assumptions.interimReports
      .flatMap(({ verdict }) => (verdict.type === 'violated' && verdict.at! <= at ? [verdict] : []))
      .toSorted((left, right) => left.at! - right.at!)
    const isAfterGap = gapIndex <= at && !this.#tolerantPropertyIds.has(id)
    if (isAfterGap && gapIndex < (assumption?.at ?? Infinity)) return unknown(gapReason)
    if (assumption === undefined) return null
    const brokenAssumption = assumption.explanation
    return { ...unknown(english(brokenAssumption)), violation, brokenAssumption }
  }
}

/** The IDs of the properties that would be reported as violated if the recording had no gap. */
export const propertiesUndecidedAfterGap = (reports: readonly PropertyReport[]): string[] =>
  undecidedBecause(gapReason, reports)

export const propertiesOverMemoryLimit = (reports: readonly PropertyReport[]): string[] =>
  undecidedBecause(
    memoryLimitReason,
    reports.filter(({ type }) => type !== 'reachability'),
  )

const undecidedBecause = (reason: string, reports: readonly PropertyReport[]): string[] =>
  reports.filter(({ verdict }) => verdict.type === 'unknown' && verdict.reason === reason).map(({ id }) => id)

export const violationsOutsideFaultModel = (
  reports: readonly PropertyReport[],
): (OutsideFaultModel & { readonly id: string })[] =>
  reports.flatMap(({ id, verdict }) =>
    'brokenAssumption' in verdict ? [{ ...(verdict as OutsideFaultModel), id }] : [],
  )

/** Finds the first step that is late, or that depends on something the recording lacks. */
class GapDetector {
  readonly #reportedIndex: () => number | null
  #detectedIndex: number | null = null
  /** The last two contents of each node's disk, since a crash may prevent the latest save. */
  readonly #disks = new Map<PeerId, readonly unknown[]>()
  readonly #nodesWithWrongClock = new Set<PeerId>()
  /** Indexes of the steps whose messages wait for a save. */
  readonly #unsyncedSteps = new Set<number>()

  constructor(reportedIndex: () => number | null = () => null) {
    this.#reportedIndex = reportedIndex
  }

  get firstIndex(): number | null {
    const index = Math.min(this.#detectedIndex ?? Infinity, this.#reportedIndex() ?? Infinity)
    return index === Infinity ? null : index
  }

  observe(event: TraceEvent): void {
    if (this.#detectedIndex !== null) return
    if (event.type === 'fault' && (event.fault.type === 'skew' || event.fault.type === 'drift'))
      this.#nodesWithWrongClock.add(event.fault.node)
    if (event.type === 'synced' && event.cause !== null) this.#unsyncedSteps.delete(event.cause)
    if (event.type !== 'step') return
    if (event.isSaving) this.#unsyncedSteps.add(event.index)
    if (this.#isLate(event) || this.#lacksCause(event)) this.#detectedIndex = event.index
    const { node, input, effects } = event
    if (input.type === 'start') this.#disks.set(node, [input.durable])
    const save = effects.findLast(effect => effect.type === 'save')
    if (save !== undefined) this.#disks.set(node, [this.#disks.get(node)?.at(-1), save.durable])
  }

  #isLate(step: StepTraceEvent<any>): boolean {
    return step.atMs - clockMsOf(step) > shiftMsMax && !this.#nodesWithWrongClock.has(step.node)
  }

  /** No recorded step sent this message or saved this disk, or the step is a checkpoint. An empty disk needs no cause. */
  #lacksCause({ node, input, cause }: StepTraceEvent<any>): boolean {
    if (input.type === 'message') return cause === null || this.#unsyncedSteps.has(cause)
    if (input.type !== 'start') return false
    if (input.state !== undefined) return true
    return input.durable !== undefined && !this.#disks.get(node)?.some(saved => deepEqual(saved, input.durable))
  }
}
