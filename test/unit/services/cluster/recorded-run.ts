// A recording of a live cluster, loaded the way a lab loads an exported trace.

import type { PropertyVerdict } from '../../../../src/engine/checkers/properties/property-monitor.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { gapReason } from '../../../../src/lab/live-property-verdicts.ts'
import { type LiveRunParameters, liveTraceHeader } from '../../../../src/lab/live-run.ts'
import { RecordedRun } from '../../../../src/lab/recorded-run.ts'
import type { Recording } from '../../../../src/services/cluster/recording/recording.ts'

/** The cluster must have run with the options of `scenario`, overridden by `options`. */
export function recordedRunOf(
  recording: Recording,
  lab: Lab,
  { scenario = scenarioWithoutOptions(lab), options = {} }: Partial<LiveRunParameters> = {},
): RecordedRun {
  const choice = { scenario, mutant: null, options }
  const header = liveTraceHeader({
    lab,
    cluster: recording,
    parameters: choice,
    backend: 'tabs',
    nowMs: recording.nowMs,
  })
  return new RecordedRun(lab, { header, events: [...recording.events] })
}

export const violatedPropertiesOf = ({ propertyVerdicts, history }: RecordedRun): readonly string[] =>
  propertyVerdicts.reportsAt(history.length).flatMap(({ id, verdict }) => (isViolation(verdict) ? [id] : []))

/** Includes violations that a gap would hide, since these recordings should have no gaps. */
export const isViolation = (verdict: PropertyVerdict): boolean =>
  verdict.type === 'violated' || (verdict.type === 'unknown' && verdict.reason === gapReason)

const scenarioWithoutOptions = (lab: Lab): string => lab.scenarios.find(({ options }) => options === undefined)!.name
