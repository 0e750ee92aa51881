// Checks the code that the Code panel shows, by replaying real steps of the built-in labs through their instrumented copies.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { loadInstrumentedLab, loadLabSources } from '../../../../../src/elements/lab/code/built-in-labs.ts'
import {
  type CalledFunction,
  functionsCalledIn,
  inputNameOf,
  type LabCode,
} from '../../../../../src/elements/lab/code/step-code.ts'
import type { Experiment } from '../../../../../src/lab/experiment.ts'
import { SimulatedRun } from '../../../../../src/lab/simulated-run.ts'
import { labNames } from '../../../../../src/tooling/lab-names.ts'
import { isInSample } from '../../../../support/tiers.ts'

const loadCode = async (name: string): Promise<LabCode> => ({
  ...(await loadInstrumentedLab(name))!,
  sources: (await loadLabSources(name))!,
})

/** Simulates the start of a run. A step is replayed only when a test asks for its functions. */
async function stepsOf(name: string, experiment: Partial<Experiment> = {}) {
  const code = await loadCode(name)
  const run = new SimulatedRun({ lab: code.lab, seed: 1, scenario: code.lab.baseScenario, ...experiment })
  while (run.history.length < 100 && run.advance());
  return run.history.events
    .filter(event => event.type === 'step')
    .map(step => ({
      step,
      input: inputNameOf(step.input),
      get functions() {
        return functionsCalledIn(step, run, code)
      },
    }))
}

const executedText = ({ lines }: CalledFunction): string =>
  lines.map(({ tokens }) => tokens.map(({ text, hasRun }) => (hasRun ? text : '')).join('')).join('\n')

describe.each(labNames().filter(isInSample))('%s', name => {
  test('replays steps with their recorded effects, and highlights code for every step that had any', async () => {
    const steps = await stepsOf(name)
    const oneOfEachKind = new Map(steps.map(one => [`${one.input} ${one.step.effects.at(-1)?.type}`, one]))
    expect(steps.filter(({ input }) => input !== 'start').length).toBeGreaterThan(0)
    for (const { step, input, functions } of oneOfEachKind.values()) {
      expect(functions, input).not.toBeNull()
      // The call layer cancels a timeout by itself, even if the protocol has no handler for the reply.
      if (step.effects.some(({ type }) => type !== 'cancel' && type !== 'refuse'))
        expect(executedText(functions![0]!), input).toMatch(/\w/)
    }
  })

  test('has a diff for every decision that a mutant replaces', async () => {
    const { lab, mutantChanges, sources } = await loadCode(name)
    for (const mutant of lab.mutants)
      for (const side of ['removed', 'added'] as const) {
        const hook = side === 'added' && mutant.afterRestart ? ['afterRestart'] : []
        const ranges = (mutantChanges[mutant.name] ?? []).flatMap(change => change[side] ?? [])
        const names = ranges.map(({ path, start, end }) => sources[path]!.slice(start, end).match(/\w+/)![0])
        expect(names, mutant.name).toEqual(Object.keys(mutant.decisions ?? {}).concat(hook))
      }
  })
})

test('highlights a branch in exactly the steps that took it', async () => {
  const steps = await stepsOf('two-phase-commit')
  const votes = steps.filter(({ input, functions }) => input === 'prepareReply' && functions!.length > 0)
  const decided = votes.map(({ step }) => step.effects.some(({ type }) => type === 'respond'))
  expect(new Set(decided)).toEqual(new Set([true, false]))
  expect(votes.map(({ functions }) => executedText(functions![0]!).includes('ctx.respond('))).toEqual(decided)
  expect(votes.map(({ functions }) => !/\breturn\b/.test(executedText(functions![0]!)))).toEqual(decided)
})

test('lists the handler first, even if a wrapper runs before it, and then its helpers in other files', async () => {
  const { functions } = (await stepsOf('pbft')).find(({ input }) => input === 'prepare')!
  expect(functions![0]!.name).toMatch(/prepare$/i)
  expect(new Set(functions!.map(({ path }) => path)).size).toBeGreaterThan(1)
})

test('replays a mutant with its bug, and omits the decision that it replaces', async () => {
  const namesIn = (steps: Awaited<ReturnType<typeof stepsOf>>) =>
    steps.flatMap(({ functions }) => functions!.map(({ name }) => name))
  expect(namesIn(await stepsOf('two-phase-commit'))).toContain('canCommit')
  expect(namesIn(await stepsOf('two-phase-commit', { mutant: 'commitsByMajority' }))).not.toContain('canCommit')
})

test('has no code for an unknown lab', async () => {
  expect([await loadInstrumentedLab('constructor'), await loadLabSources('constructor')]).toEqual([null, null])
})
