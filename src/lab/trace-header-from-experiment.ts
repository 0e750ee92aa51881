// Builds the trace header for an experiment.

import type { WireValue } from '../engine/core/wire-value.ts'
import { type TraceHeader, traceFormatVersion } from '../engine/trace/trace.ts'
import { durationMsOf, type Experiment, prepareExperiment } from './experiment.ts'

export function traceHeaderOf(
  experiment: Experiment,
  { simulator, scenario } = prepareExperiment(experiment),
): TraceHeader {
  return {
    trace: traceFormatVersion,
    protocol: experiment.lab.name,
    // The option schemas allow only wire values.
    options: (experiment.options ?? {}) as Readonly<Record<string, WireValue>>,
    nodes: simulator.members,
    seed: experiment.seed,
    scenario: scenario.name,
    mutant: experiment.mutant ?? null,
    faultSchedule: experiment.faultSchedule ?? null,
    faults: experiment.faults ?? [],
    manualActions: experiment.manualActions ?? [],
    saveMs: experiment.saveMs ?? null,
    isWithoutClients: experiment.isWithoutClients ?? false,
    ...(experiment.isWithoutScript ? { isWithoutScript: true } : {}),
    durationMs: durationMsOf(experiment, scenario),
    ...(experiment.plannedEndMs === undefined ? {} : { plannedEndMs: experiment.plannedEndMs }),
    backend: 'simulated',
  }
}
