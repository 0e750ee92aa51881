// Runs one lab with many seeds, in every scenario and with random faults, and collects violated properties and names that occurred.

import { assert } from '../../../src/engine/core/assert.ts'
import type { Digest } from '../../../src/engine/core/ids.ts'
import type { ProtocolSchema } from '../../../src/engine/core/protocol.ts'
import { type StepFunction, step } from '../../../src/engine/core/step.ts'
import { strictStep } from '../../../src/engine/core/strict-step.ts'
import type { TraceEvent } from '../../../src/engine/trace/event.ts'
import { baseScenarioOf, type Lab, worstFaultScheduleOf } from '../../../src/lab/define-lab.ts'
import { type Experiment, type ExperimentReport, runExperiment } from '../../../src/lab/experiment.ts'
import { withFaultSchedule } from '../../../src/lab/find-counterexample.ts'
import { english } from '../../../src/locales/translator.ts'

/** More seeds, more certainty: `TABSWARM_SEEDS=200 npx vitest run test/unit/protocols`. */
export const seedCountOf = ({ name }: Lab): number =>
  Number(process.env.TABSWARM_SEEDS ?? (slowLabs.includes(name) ? 1 : 3))
/** Their nodes sign and verify nearly every message. */
const slowLabs = ['hotstuff', 'pbft']
/** They compare the whole state, which grows, twice in each step. */
const strictStepsMax = 2_000
/** Strict steps take several times longer: for one run of the base scenario, and one with random faults. */
export function stepFor({ lab, seed, scenario = lab.baseScenario }: Experiment): StepFunction {
  if (seed !== 1 || scenario !== lab.baseScenario) return step
  let count = 0
  return (...args) => (count++ < strictStepsMax ? strictStep : step)(...args)
}
/** A cluster of thousands says as much in one run as a small one in many. */
const smallNodesMax = 100

export interface SeedSweepResult {
  /** A sentence for each property that broke or run that stopped, with the seed that shows it. */
  readonly failures: readonly string[]
  /** Ids of the reachability properties that were reached. */
  readonly reached: ReadonlySet<string>
  /** `message ping`, `timer round`, `event trusted`: all names that occurred. */
  readonly words: ReadonlySet<string>
  /** Of each run that did not stop, by `experimentName`. */
  readonly digests: ReadonlyMap<string, Digest>
}

export function sweepSeeds(lab: Lab): SeedSweepResult {
  const failures: string[] = []
  const reached = new Set<string>()
  const words = new Set<string>()
  const digests = new Map<string, Digest>()
  for (const experiment of experimentsOf(lab)) {
    const report = runAndCollectFailures({ ...experiment, onTraceEvent: event => collectNames(event, words) }, failures)
    if (report === null) continue
    digests.set(experimentName(experiment), report.digest)
    for (const { id, type, verdict } of report.properties)
      if (type === 'reachability' && verdict.type === 'holds') reached.add(id)
  }
  return { failures, reached, words, digests }
}

/** Runs, and notes what it broke. */
export function runAndCollectFailures(experiment: Experiment, failures: string[]): ExperimentReport | null {
  try {
    const report = runExperiment(experiment)
    const meant = experiment.lab.scenarios.find(({ name }) => name === experiment.scenario)?.breaks ?? []
    for (const { id, description, verdict } of report.properties) {
      const isViolated = verdict.type === 'violated'
      const isMeant = meant.includes(id)
      if (isMeant && !isViolated)
        failures.push(`${experimentName(experiment)}: [${id}] ${description} It was meant to fall, and did not`)
      if (isViolated && !isMeant)
        failures.push(
          `${experimentName(experiment)}: [${id}] ${description} Violation: ${english(verdict.explanation)}`,
        )
    }
    return report
  } catch (error) {
    failures.push(`${experimentName(experiment)}: ${(error as Error).stack}`)
    return null
  }
}

export function seedsFor(lab: Lab, { nodeCount } = baseScenarioOf(lab)): number[] {
  return Array.from({ length: nodeCount > smallNodesMax ? 1 : seedCountOf(lab) }, (_, index) => index + 1)
}

export function experimentName({ scenario, faultSchedule, seed, mutant, options = {} }: Experiment): string {
  const given = Object.keys(options).length === 0 ? null : `options ${JSON.stringify(options)}`
  return [mutant, scenario, faultSchedule == null ? null : 'random faults', `seed ${seed}`, given]
    .filter(part => part != null)
    .join(', ')
}

/** Every word of a schema, in the writing of `SeedSweepResult.words`. */
export function schemaNamesOf(schema: ProtocolSchema): string[] {
  return Object.entries({
    message: schema.messages,
    timer: schema.timers,
    request: schema.requests,
    event: schema.events,
    job: schema.jobs ?? {},
  }).flatMap(([kind, names]) => Object.keys(names).map(name => `${kind} ${name}`))
}

function experimentsOf(lab: Lab): Experiment[] {
  const faultSchedule = worstFaultScheduleOf(lab)
  const scripted = lab.scenarios.flatMap(scenario =>
    seedsFor(lab, scenario)
      .slice(0, Math.ceil(seedCountOf(lab) / 5)) // a script leaves less to chance than random faults
      .map(seed => ({ lab, seed, scenario: scenario.name })),
  )
  const withFaults = seedsFor(lab).map(seed => withFaultSchedule(lab, faultSchedule, seed))
  return [...scripted, ...withFaults].map(experiment => ({ ...experiment, step: stepFor(experiment) }))
}

function collectNames(event: TraceEvent, words: Set<string>): void {
  if (event.type !== 'step') return
  const { input, effects } = event
  if (input.type === 'message') words.add(`message ${input.message.type}`)
  else if (input.type === 'timer') words.add(`timer ${input.timer.type}`)
  else if (input.type === 'request') words.add(`request ${input.request.type}`)
  else if (input.type === 'done') words.add(`job ${(input.job as { readonly type: string }).type}`)
  for (const effect of effects) if (effect.type === 'emit') words.add(`event ${effect.event.type}`)
}

/** In one run with random faults. It is faster without the other properties. */
export function failuresOfProperty(lab: Lab, property: string, seed: number): string[] {
  const properties = lab.properties.filter(({ id }) => id === property)
  assert(properties.length > 0, `${lab.name} has a property ${property}`)
  const failures: string[] = []
  runAndCollectFailures(withFaultSchedule({ ...lab, properties }, worstFaultScheduleOf(lab), seed), failures)
  return failures
}
