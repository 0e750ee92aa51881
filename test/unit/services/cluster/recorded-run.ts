// A recording of a live cluster, loaded the way a lab loads an exported trace.

import type { PropertyVerdict } from '../../../../src/engine/checkers/properties/property-monitor.ts'
import type { Lab } from '../../../../src/lab/define-lab.ts'
import { gapReason } from '../../../../src/lab/live-property-verdicts.ts'
import { liveTraceHeader } from '../../../../src/lab/live-run.ts'
import { RecordedRun } from '../../../../src/lab/recorded-run.ts'
import type { Recording } from '../../../../src/services/cluster/recording/recording.ts'

/** `scenario` determines the options with which the cluster runs; by default those of the protocol. */
export function recordedRunOf(recording: Recording, lab: Lab, scenario = scenarioWithoutOptions(lab)): RecordedRun {
  const choice = { scenario, mutant: null, options: {} }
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
