// Aggregated verdicts: one result per property over the runs of many seeds.

import type { PropertyVerdict } from '../engine/checkers/properties/property-monitor.ts'
import { RunningDigest } from '../engine/core/state-digest.ts'
import type { Lab } from '../lab/define-lab.ts'
import type { ExperimentCounts, ExperimentReport } from '../lab/experiment.ts'
import { english } from '../locales/translator.ts'
import type { ExitCode } from './command-definition.ts'
import type { RunTaskResult } from './parallel/task.ts'

export interface PropertySummary {
  readonly id: string
  readonly description: string
  readonly type: 'safety' | 'liveness' | 'reachability'
  verdict: PropertyVerdict['type']
  /** The first explanation, with the seed that produced it. */
  reason: string | null
  seed: number | null
  /** Why the lab expects this property to be violated. Null if a violation is a failure. */
  readonly expectedBecause: string | null
}

export const isFailure = ({ verdict, expectedBecause }: PropertySummary): boolean =>
  verdict === 'violated' && expectedBecause === null

export class AggregatedVerdicts {
  readonly properties: readonly PropertySummary[]
  readonly counts: Record<keyof ExperimentCounts, number> = {
    simulatedMs: 0,
    events: 0,
    steps: 0,
    messages: 0,
    messagesLost: 0,
    faults: 0,
    operations: 0,
  }
  runs = 0
  /** The first run that ended with an exception in the protocol. */
  stopped: { readonly seed: number; readonly reason: string } | null = null
  readonly #digest = new RunningDigest()
  #lastDigest: string | null = null

  constructor(lab: Lab, expectedViolations: ReadonlyMap<string, string> = new Map()) {
    this.properties = lab.properties.map(({ id, description, type }) => ({
      id,
      description,
      type,
      verdict: type === 'reachability' ? 'unknown' : 'holds',
      reason: null,
      seed: null,
      expectedBecause: expectedViolations.get(id) ?? null,
    }))
  }

  /** Must be called in the order of the seeds. */
  add(seed: number, result: RunTaskResult): void {
    this.runs++
    if (result.type === 'stopped') {
      this.stopped ??= { seed, reason: result.reason }
      return
    }
    const { report } = result
    this.#lastDigest = report.digest
    this.#digest.add(report.digest)
    for (const name of Object.keys(this.counts) as (keyof ExperimentCounts)[]) this.counts[name] += report.counts[name]
    for (const [index, property] of this.properties.entries()) mergeVerdict(property, seed, report.properties[index]!)
  }

  /** For several runs, the digest of their digests in the order of the seeds. */
  get digest(): string {
    return this.runs === 1 ? (this.#lastDigest ?? '') : this.#digest.value
  }

  /** The lowest seed that violated a property unexpectedly or threw. */
  get violatingSeed(): number | null {
    const seeds = this.properties.filter(isFailure).map(({ seed }) => seed!)
    if (this.stopped !== null) seeds.push(this.stopped.seed)
    return seeds.length === 0 ? null : Math.min(...seeds)
  }

  /** A reachability property that was not reached is no failure; a check that ran out of time is undecided. */
  get exitCode(): ExitCode {
    if (this.violatingSeed !== null) return 1
    return this.properties.some(({ type, verdict }) => type !== 'reachability' && verdict === 'unknown') ? 3 : 0
  }
}

function mergeVerdict(
  property: PropertySummary,
  seed: number,
  { verdict }: ExperimentReport['properties'][number],
): void {
  if (property.verdict === 'violated') return
  if (verdict.type === 'violated')
    Object.assign(property, { verdict: 'violated', reason: english(verdict.explanation), seed })
  else if (property.type === 'reachability') {
    if (verdict.type === 'holds' && property.verdict === 'unknown')
      Object.assign(property, { verdict: 'holds', seed, reason: null })
    else if (verdict.type === 'unknown' && property.verdict === 'unknown') property.reason ??= verdict.reason
  } else if (verdict.type === 'unknown') Object.assign(property, { verdict: 'unknown', reason: verdict.reason, seed })
}
