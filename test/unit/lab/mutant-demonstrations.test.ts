// Checks that <swarm-lab> opens each mutant at its first violation. If a change to the simulator or the fault schedules
// breaks a demonstration, the failure suggests another seed.

// @module-tag full

import { describe, expect, test } from 'vitest'
import { goToOpeningPosition } from '../../../src/elements/lab/session/opening-position.ts'
import { toText } from '../../../src/engine/core/text.ts'
import { type Experiment, runExperiment } from '../../../src/lab/experiment.ts'
import { experimentFromAttributes } from '../../../src/lab/experiment-from-attributes.ts'
import { LabSession } from '../../../src/lab/interactive/session.ts'
import { momentsOf, violationsOf } from '../../../src/lab/player-moments.ts'
import { SimulatedRun } from '../../../src/lab/simulated-run.ts'
import { sampleLabFolders } from '../protocols/all-labs.ts'

const seedsMax = 40

describe.each(sampleLabFolders.map(({ lab }) => [lab.name, lab] as const))('%s', (_, lab) => {
  test.each(lab.mutants.map(({ name, breaks }) => [name, breaks] as const))(
    '%s opens at the first violation that it causes, with a translatable explanation, and violates %s',
    async (name, breaks) => {
      const experiment = experimentFromAttributes(lab, { mutant: name })
      const session = new LabSession(new SimulatedRun(experiment))
      goToOpeningPosition(session)
      const shown = momentsOf(session.run).filter(({ position }) => position === session.position)
      const [first] = violationsOf(session.run)
      expect(shown).toContainEqual(first)
      for (const { evidence } of violationsOf(session.run))
        expect(evidence.message, 'use msg() instead of a plain string').not.toBe(toText('').message)
      const { mutant: __, ...withoutMutant } = experiment
      const { properties } = runExperiment({ ...withoutMutant, durationMs: session.atMs })
      expect(properties.find(({ id }) => id === first!.property)!.verdict.type).not.toBe('violated')
      session.playToEnd(() => violationsOf(session.run).some(({ property }) => property === breaks))
      if (!violationsOf(session.run).some(({ property }) => property === breaks))
        expect.fail(`${experiment.scenario} breaks ${breaks} with ${seedThatBreaks(breaks, experiment)}`)
    },
  )
})

function seedThatBreaks(id: string, experiment: Experiment): string {
  const lab = { ...experiment.lab, properties: experiment.lab.properties.filter(property => property.id === id) }
  for (let seed = 1; seed <= seedsMax; seed++)
    if (runExperiment({ ...experiment, lab, seed }).properties[0]!.verdict.type === 'violated') return `seed ${seed}`
  return `no seed up to ${seedsMax}`
}
