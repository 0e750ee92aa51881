// Parses and validates the attributes of <swarm-lab> into an experiment. They may come from any page or link; an
// invalid one throws an error that names the attribute.

import { MalformedError } from '../engine/core/byte-reader-writer.ts'
import { ellipsize } from '../engine/core/ellipsize.ts'
import { isRecord } from '../engine/core/schema.ts'
import {
  defaultSeed,
  demonstrationOf,
  type Lab,
  type Mutant,
  openingScenarioOf,
  worstFaultScheduleOf,
} from './define-lab.ts'
import type { Experiment } from './experiment.ts'
import { withCurrentNames } from './former-names.ts'
import type { Challenge } from './interactive/challenge.ts'
import type { LabSession } from './interactive/session.ts'
import { InvalidAttributeError } from './invalid-attribute-error.ts'
import { keyMomentsOf } from './key-moments.ts'
import { planOf } from './planned-moments.ts'
import { SimulatedRun } from './simulated-run.ts'

/** Attribute values as written; the lab's defaults replace missing and empty ones. */
export interface LabAttributes {
  readonly scenario?: string | null
  readonly seed?: string | null
  readonly nodes?: string | null
  readonly mutant?: string | null
  readonly hasRandomFaults?: boolean
  /** JSON object of protocol options. */
  readonly options?: string | null
}

/** A session, and the attributes that describe its experiment. */
export interface OpenedSession {
  readonly session: LabSession
  readonly attributes: LabAttributes
}

/** A challenge sets its scenario and mutant, and resets all other attributes. */
export const attributesForChallenge = ({ scenario, mutant }: Challenge): LabAttributes => ({
  scenario,
  mutant: mutant ?? null,
  nodes: null,
  hasRandomFaults: false,
  options: null,
})

/** The attributes of the run that demonstrates a mutant's bug. */
export function attributesForMutant(lab: Lab, mutant: Mutant): Required<LabAttributes> {
  const { scenario, seed, hasRandomFaults = false } = demonstrationOf(lab, mutant)
  const others = { seed: seed?.toString() ?? null, nodes: null, options: null }
  return { ...others, mutant: mutant.name, scenario, hasRandomFaults }
}

export const simulatedNodesMax = 1_000
const optionsLengthMax = 10_000
/** Truncates invalid values in error messages. */
const shownLengthMax = 40

/**
 * Finds the key moments in the unmodified scenario, so that they can be recognized in a run that the user has changed.
 */
export function findPlannedMoments({ lab, scenario }: Experiment): void {
  const planned = keyMomentsOf(new SimulatedRun({ lab, seed: defaultSeed, scenario: scenario ?? lab.baseScenario }))
  if (planned.declared.some(moment => planOf(moment) === undefined)) planned.findAll()
}

/** Throws `InvalidAttributeError`. */
export function experimentFromAttributes(lab: Lab, attributes: LabAttributes): Experiment {
  const mutant = findNamed('mutant', lab.mutants, withCurrentNames(lab.name, { mutant: attributes.mutant }).mutant)
  if (mutant !== null && !attributes.scenario) {
    const demonstration = attributesForMutant(lab, mutant)
    const { seed, nodes = null, options = null, hasRandomFaults } = attributes
    const changed = {
      seed: seed || demonstration.seed,
      nodes,
      options,
      hasRandomFaults: hasRandomFaults || demonstration.hasRandomFaults,
    }
    return experimentFromAttributes(lab, { ...demonstration, ...changed })
  }
  const scenario = findNamed('scenario', lab.scenarios, attributes.scenario) ?? openingScenarioOf(lab)
  const nodes = parseWholeNumber('nodes', attributes.nodes, 1, simulatedNodesMax)
  return {
    lab,
    seed: parseWholeNumber('seed', attributes.seed, 0, Number.MAX_SAFE_INTEGER) ?? defaultSeed,
    scenario: scenario.name,
    ...(mutant === null ? {} : { mutant: mutant.name }),
    ...(nodes === null ? {} : { nodeCount: nodes }),
    faultSchedule: attributes.hasRandomFaults === true ? worstFaultScheduleOf(lab) : null,
    options: parseOptions(lab, attributes.options),
  }
}

function findNamed<T extends { readonly name: string }>(
  attribute: string,
  items: readonly T[],
  text: string | null | undefined,
): T | null {
  if (!text) return null
  const found = items.find(({ name }) => name === text)
  if (found !== undefined) return found
  throw new InvalidAttributeError(
    attribute,
    `expected one of ${items.map(({ name }) => name).join(', ')}, got '${ellipsize(text, shownLengthMax)}'`,
  )
}

function parseWholeNumber(
  attribute: string,
  text: string | null | undefined,
  low: number,
  high: number,
): number | null {
  if (!text) return null
  const number = /^\d{1,16}$/.test(text.trim()) ? Number(text) : Number.NaN
  if (number >= low && number <= high) return number
  throw new InvalidAttributeError(
    attribute,
    `expected a whole number from ${low} to ${high}, got '${ellipsize(text, shownLengthMax)}'`,
  )
}

function parseOptions(lab: Lab, text: string | null | undefined): Readonly<Record<string, unknown>> {
  if (!text) return {}
  if (text.length > optionsLengthMax)
    throw new InvalidAttributeError('options', `expected at most ${optionsLengthMax} characters`)
  const typed = parseJson(text)
  if (!isRecord(typed)) throw new InvalidAttributeError('options', 'expected a record of options in JSON')
  const { options } = withCurrentNames(lab.name, { options: typed })
  return Object.fromEntries(Object.entries(options).map(([name, value]) => [name, parseOption(lab, name, value)]))
}

/** Validates one option against its schema. Throws `InvalidAttributeError`. */
function parseOption(lab: Lab, name: string, value: unknown): unknown {
  if (!Object.hasOwn(lab.optionSchemas, name)) {
    throw new InvalidAttributeError(
      `options.${ellipsize(name, shownLengthMax)}`,
      `expected one of ${Object.keys(lab.optionSchemas).join(', ')}`,
    )
  }
  try {
    return lab.optionSchemas[name]!.check(value, name)
  } catch (error) {
    if (error instanceof MalformedError) throw new InvalidAttributeError('options', error.message)
    throw error
  }
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text) as unknown
  } catch {
    throw new InvalidAttributeError('options', 'expected JSON')
  }
}
