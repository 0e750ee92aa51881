// Searches for a run in which a protocol violates a property, first in its scenarios and then under random faults with
// one seed after another. Call it from a protocol's unit tests, in any test framework.

import { assert } from '../engine/core/assert.ts'
import { deriveSeed, SeededRandom } from '../engine/core/seeded-random.ts'
import { strictStep } from '../engine/core/strict-step.ts'
import type { FaultSchedule } from '../engine/faults/fault-schedule.ts'
import { english } from '../locales/translator.ts'
import { formatCounterexample } from './counterexample-formatter.ts'
import { minimizeCounterexample } from './counterexample-minimizer.ts'
import {
  defaultSeed,
  demonstrationOf,
  findByName,
  type Lab,
  type Mutant,
  plannedDurationMs,
  propertiesGivenUpBy,
  withoutProperties,
  worstFaultScheduleOf,
} from './define-lab.ts'
import { type Experiment, type ExperimentReport, findMutant, protocolOptionsOf, runExperiment } from './experiment.ts'

export interface CounterexampleSearch {
  /** The number of runs with random faults. Defaults to 100. */
  readonly seeds?: number
  /** Defaults to the lab's `faultSchedule`, the worst faults that the protocol tolerates. */
  readonly faultSchedule?: FaultSchedule
  /** Runs this mutant instead, and looks only for a violation of the property it is meant to break. */
  readonly mutant?: string
  /** Called after each run with the number of runs so far. Once a violation is found, the remaining runs minimize it. */
  readonly onProgress?: (runs: number, phase: 'searching' | 'minimizing') => void
}

export interface PropertyCounterexample {
  /** The ID of the violated property. */
  readonly property: string
  /** How the property was violated. */
  readonly explanation: string
  /** The smallest failing run found, with one line per event up to the violation. */
  readonly events: readonly string[]
}

/**
 * Returns null if every property holds in every run. Throws if a handler throws or a scenario violates the protocol
 * contract, for example by sending a message that does not match its schema.
 */
export function findCounterexample(lab: Lab, search: CounterexampleSearch = {}): PropertyCounterexample | null {
  if (search.mutant === undefined)
    for (const { name } of lab.scenarios) runExperiment({ lab, seed: defaultSeed, scenario: name, step: strictStep })
  const found = findViolatingRun(lab, search)
  if (found === null) return null
  const { property, explanation, experiment } = found
  const withOneProperty = { ...lab, properties: lab.properties.filter(({ id }) => id === property) } // Others may fail earlier.
  return { property, explanation, events: formatCounterexample({ ...experiment, lab: withOneProperty }) }
}

export interface ViolatingRun {
  readonly property: string
  readonly explanation: string
  /** The smallest failing experiment found. */
  readonly experiment: Experiment
  readonly report: ExperimentReport
}

/** Like `findCounterexample`, but returns the experiment so that the caller can display it. */
export function findViolatingRun(lab: Lab, search: CounterexampleSearch): ViolatingRun | null {
  const mutant = search.mutant === undefined ? null : findMutant(lab, search.mutant)
  let runs = 0
  for (const experiment of experimentsOf(lab, mutant, search)) {
    const allowed = lab.scenarios.find(({ name }) => name === experiment.scenario)?.breaks ?? []
    const violated = runExperiment(experiment).properties.find(
      ({ id, verdict }) =>
        verdict.type === 'violated' && (mutant === null ? !allowed.includes(id) : id === mutant.breaks),
    )
    runs++
    search.onProgress?.(runs, 'searching')
    if (violated !== undefined)
      return minimized(experiment, violated.id, more => search.onProgress?.(runs + more, 'minimizing'))
  }
  return null
}

function* experimentsOf(
  lab: Lab,
  mutant: Mutant | null,
  { seeds = 100, faultSchedule = worstFaultScheduleOf(lab) }: CounterexampleSearch,
): Generator<Experiment> {
  if (mutant === null) {
    for (const { name } of lab.scenarios) yield { lab, seed: defaultSeed, scenario: name }
  } else {
    const { scenario, seed = defaultSeed, hasRandomFaults } = demonstrationOf(lab, mutant)
    yield { lab, seed, scenario, mutant: mutant.name, faultSchedule: hasRandomFaults ? faultSchedule : null }
  }
  for (let seed = 1; seed <= seeds; seed++) {
    const experiment = withFaultSchedule(lab, faultSchedule, seed)
    yield mutant === null
      ? experiment
      : { ...experiment, mutant: mutant.name, options: { ...experiment.options, ...mutant.options } }
  }
}

/** Builds an experiment with random faults and recovery time. The seed picks the scenario, options and size. */
export function withFaultSchedule(lab: Lab, faultSchedule: FaultSchedule, seed: number): Experiment {
  const random = new SeededRandom(deriveSeed(seed, 'options'))
  const varied = Object.entries(lab.variedOptions ?? {}) as [string, readonly unknown[]][]
  const options = Object.fromEntries(varied.map(([name, values]) => [name, random.pick(values)]))
  const name = random.pick(lab.variedScenarios ?? [lab.baseScenario])
  const scenario = findByName(lab.scenarios, 'scenario', name)
  const checked = withoutProperties(lab, propertiesGivenUpBy(lab, protocolOptionsOf(lab, { scenario: name, options })))
  const size = lab.variedNodeCounts && { nodeCount: random.pick(lab.variedNodeCounts) }
  const durationMs = plannedDurationMs(scenario, faultSchedule)
  return { lab: checked, seed, scenario: name, options, ...size, faultSchedule, durationMs }
}

function minimized(longest: Experiment, property: string, onRun: (runs: number) => void): ViolatingRun {
  const { experiment, report } = minimizeCounterexample(longest, property, { onProgress: ({ runs }) => onRun(runs) })
  const { verdict } = report!.properties.find(({ id }) => id === property)!
  assert(verdict.type === 'violated', 'the smallest run breaks the same property')
  return { property, explanation: english(verdict.explanation), experiment, report: report! }
}
