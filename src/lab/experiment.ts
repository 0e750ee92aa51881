// An experiment is one simulated run of a lab. It produces a verdict for each property.

import { monitorProperties, type PropertyReport } from '../engine/checkers/properties/property-monitor.ts'
import { type Digest, memberIds } from '../engine/core/ids.ts'
import { RunningDigest } from '../engine/core/state-digest.ts'
import { deepEqual } from '../engine/core/state-value.ts'
import type { StepFunction } from '../engine/core/step.ts'
import type { TimedFault } from '../engine/faults/fault.ts'
import type { FaultSchedule } from '../engine/faults/fault-schedule.ts'
import { randomFaults } from '../engine/simulator/nemesis.ts'
import { Simulator } from '../engine/simulator/simulator.ts'
import type { TraceEvent } from '../engine/trace/event.ts'
import type { TimedManualAction } from '../engine/trace/manual-actions.ts'
import { findByName, type Lab, plannedDurationMs, protocolOf } from './define-lab.ts'
import type { Scenario } from './scenario.ts'
import { armTriggers } from './triggered-faults.ts'

/** All of a run's inputs. The same experiment produces the same digest on every JavaScript engine. */
export interface Experiment {
  readonly lab: Lab
  readonly seed: number
  readonly scenario?: string
  readonly mutant?: string
  readonly nodeCount?: number
  /** Defaults to the scenario's duration, plus time to recover from random faults. */
  readonly durationMs?: number
  readonly options?: Readonly<Record<string, unknown>>
  /** Random faults, drawn from the seed. */
  readonly faultSchedule?: FaultSchedule | null
  /** Faults at fixed times, in addition to the scenario's own. */
  readonly faults?: readonly TimedFault[]
  /** Recorded user actions to replay. @internal */
  readonly manualActions?: readonly TimedManualAction[]
  /** The end time given to clients. Defaults to the scenario's duration, plus time to recover from random faults. @internal */
  readonly plannedEndMs?: number
  /** How long a save takes. A fault schedule has its own setting for this. */
  readonly saveMs?: readonly [low: number, high: number]
  /** Disables the scenario's workload. */
  readonly isWithoutClients?: boolean
  /** Disables the scenario's scripted and triggered faults and requests. */
  readonly isWithoutScript?: boolean
  /** Pass `strictStep` to enforce the protocol contract. It is about ten times slower. @internal */
  readonly step?: StepFunction
  readonly stopsAtFirstViolation?: boolean
  readonly onTraceEvent?: (event: TraceEvent) => void
}

export interface ExperimentReport {
  readonly properties: readonly PropertyReport[]
  readonly digest: Digest
  readonly counts: ExperimentCounts
  /** The injected faults, excluding scripted and manual ones. See `withListedFaults`. */
  readonly faults: readonly TimedFault[]
}

export interface ExperimentCounts {
  readonly simulatedMs: number
  readonly events: number
  readonly steps: number
  readonly messages: number
  readonly messagesLost: number
  readonly faults: number
  readonly operations: number
}

export function runExperiment(experiment: Experiment): ExperimentReport {
  const { simulator, scenario, options, triggeredFaults } = prepareExperiment(experiment)
  const monitor = monitorProperties(experiment.lab.properties, simulator, options)
  const digest = new RunningDigest()
  const faults: TimedFault[] = []
  const counts = { events: 0, steps: 0, messages: 0, messagesLost: 0, faults: 0, operations: 0 }
  simulator.watch(event => {
    counts.events++
    if (event.type === 'step') {
      counts.steps++
      if (event.input.type === 'message') counts.messages++
    } else if (event.type === 'lost') counts.messagesLost++
    else if (event.type === 'completed') counts.operations++
    else if (event.type === 'fault') {
      counts.faults++
      if (event.cause === null) faults.push({ atMs: event.atMs, fault: event.fault })
    }
    digest.add(event)
    monitor.observe(event)
    experiment.onTraceEvent?.(event)
  })
  const endMs = durationMsOf(experiment, scenario)
  simulator.runUntil(() => experiment.stopsAtFirstViolation === true && monitor.firstViolatedProperty !== null, endMs)
  const known = [...(scenario.script ?? []), ...triggeredFaults, ...(experiment.manualActions ?? []).flatMap(faultsIn)]
  return {
    properties: monitor.finalReports(),
    digest: digest.value,
    counts: { simulatedMs: simulator.nowMs, ...counts },
    faults: faults.filter(fault => !known.some(line => deepEqual(line, fault))),
  }
}

export const durationMsOf = ({ durationMs, faultSchedule = null }: Experiment, scenario: Scenario): number =>
  durationMs ?? plannedDurationMs(scenario, faultSchedule)

/** Returns an equivalent experiment that lists the report's faults explicitly instead of drawing them at random. */
export function withListedFaults(experiment: Experiment, { faults }: ExperimentReport): Experiment {
  const { faultSchedule } = experiment
  if (faultSchedule == null) return experiment
  const { saveMs = faultSchedule.saveMs } = experiment
  const { simulator, scenario } = prepareExperiment(experiment)
  const durationMs = durationMsOf(experiment, scenario)
  return { ...experiment, faultSchedule: null, faults, saveMs, durationMs, plannedEndMs: simulator.endMs }
}

const faultsIn = ({ atMs, action }: TimedManualAction): readonly TimedFault[] =>
  action.type === 'fault' ? [{ atMs, fault: action.fault }] : []

/** Sets up an experiment's simulator without running any events. */
export function prepareExperiment(experiment: Experiment): {
  readonly simulator: Simulator<any, any>
  readonly scenario: Scenario
  /** The protocol's options, including defaults. */
  readonly options: object
  /** The scenario's triggered faults that have fired so far. */
  readonly triggeredFaults: readonly TimedFault[]
} {
  const { lab, seed } = experiment
  const named = findByName(lab.scenarios, 'scenario', experiment.scenario ?? lab.baseScenario)
  const scenario = experiment.isWithoutScript ? withoutScript(named) : resized(named, experiment.nodeCount)
  const mutant = experiment.mutant === undefined ? undefined : findMutant(lab, experiment.mutant)
  const options = protocolOptionsOf(lab, experiment)
  const { workload, network, saveMs = experiment.saveMs } = scenario
  const simulator = new Simulator({
    protocol: protocolOf(lab, options, mutant),
    members: experiment.nodeCount ?? scenario.nodeCount,
    seed,
    // Independent of `durationMs`, so that shortening or extending a run does not change its earlier events.
    endMs: experiment.plannedEndMs ?? plannedDurationMs(scenario, experiment.faultSchedule ?? null),
    script: [...(scenario.script ?? []), ...(experiment.faults ?? [])],
    manualActions: experiment.manualActions ?? [],
    ...(experiment.faultSchedule == null ? {} : randomFaults(experiment.faultSchedule)),
    ...(experiment.step === undefined ? {} : { step: experiment.step }),
    ...(network === undefined ? {} : { network }),
    ...(saveMs === undefined ? {} : { saveMs }),
    ...(workload === undefined || experiment.isWithoutClients ? {} : { workload }),
  })
  return { simulator, scenario, options, triggeredFaults: armTriggers(scenario, simulator) }
}

const resized = (scenario: Scenario, nodeCount = scenario.nodeCount): Scenario =>
  scenario.resizedScript === undefined || nodeCount === scenario.nodeCount
    ? scenario
    : { ...scenario, script: scenario.resizedScript(memberIds(nodeCount)) }

const withoutScript = ({ script, triggeredFaults, triggeredRequests, adaptiveScript, ...setup }: Scenario): Scenario =>
  setup

/** Resolves a run's protocol options. The scenario overrides the defaults, then the mutant, then the user. */
export function protocolOptionsOf(
  lab: Lab,
  run: { readonly scenario?: string; readonly mutant?: string | null; readonly options?: object },
): object {
  const scenario = lab.scenarios.find(({ name }) => name === (run.scenario ?? lab.baseScenario))
  const mutant = lab.mutants.find(({ name }) => name === run.mutant)
  return { ...lab.defaultOptions, ...scenario?.options, ...mutant?.options, ...run.options }
}

/** Throws `NotInLab` if there is no such mutant. */
export function findMutant(lab: Lab, name: string): Lab['mutants'][number] {
  return findByName(lab.mutants, 'mutant', name)
}
