// Checks that each mutant breaks the property that it names.

import { assert } from '../../../src/engine/core/assert.ts'
import {
  defaultSeed,
  demonstrationOf,
  type Lab,
  type Mutant,
  worstFaultScheduleOf,
} from '../../../src/lab/define-lab.ts'
import { type Experiment, runExperiment } from '../../../src/lab/experiment.ts'
import { withFaultSchedule } from '../../../src/lab/find-counterexample.ts'

export const killingSeedsMax = 200

/** In the run that shows the bug to readers. A change of the protocol can make its seed miss it: then choose another. */
export function isMutantDetected(lab: Lab, mutantName: string): boolean {
  const mutant = findMutant(lab, mutantName)
  const { scenario, seed = defaultSeed, hasRandomFaults } = demonstrationOf(lab, mutant)
  const faultSchedule = hasRandomFaults ? worstFaultScheduleOf(lab) : null
  return breaksItsProperty(mutant, { lab, seed, scenario, faultSchedule })
}

/** The first seed of random faults that detects it, or null: then the property checks nothing, or the mutant is correct. */
export function findKillingSeed(lab: Lab, mutantName: string, seedsMax = killingSeedsMax): number | null {
  const mutant = findMutant(lab, mutantName)
  const { scenario } = mutant
  const faultSchedule = worstFaultScheduleOf(lab)
  for (let seed = 1; seed <= seedsMax; seed++) {
    const experiment = scenario === undefined ? withFaultSchedule(lab, faultSchedule, seed) : { lab, seed, scenario }
    if (breaksItsProperty(mutant, experiment)) return seed
  }
  return null
}

const findMutant = ({ mutants }: Lab, mutantName: string): Mutant => mutants.find(({ name }) => name === mutantName)!

/** Throws if the mutant also breaks a property that it must not break. */
function breaksItsProperty(mutant: Mutant, experiment: Experiment): boolean {
  const options = { ...experiment.options, ...mutant.options }
  const { lab } = experiment
  // If it may break any other property, only its own has to be checked, and only until it is violated.
  const shortcut = mutant.mayBreak === undefined && {
    lab: { ...lab, properties: lab.properties.filter(({ id }) => id === mutant.breaks) },
    stopsAtFirstViolation: true,
  }
  const { properties } = runExperiment({ ...experiment, ...shortcut, options, mutant: mutant.name })
  const violated = properties.flatMap(({ id, verdict }) => (verdict.type === 'violated' ? [id] : []))
  const { name, breaks, mayBreak = violated } = mutant
  if (!violated.includes(breaks)) return false
  const unexpected = violated.filter(id => id !== breaks && !mayBreak.includes(id))
  assert(
    unexpected.length === 0,
    `${name} must not break ${unexpected.join(', ')}, but does with seed ${experiment.seed}`,
  )
  return true
}
