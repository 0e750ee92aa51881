// Declares the tests that every introductory assignment needs: correct solutions pass, and wrong ones fail for the right reason.

import { expect, test } from 'vitest'
import type { Assignment } from '../../../src/assignments/define-assignment.ts'
import { type Extension, edited, failuresOf, grade, referenceOf, starterOf } from './grading.ts'

type Edits = readonly (readonly [before: string, after: string])[]

interface Solutions {
  /** Other correct designs, which show that the tests do not depend on the reference's. */
  readonly alternatives: { readonly [design: string]: string }
  /** Edits of the reference. `failure` matches the first failed stage, as `stage: property: explanation`. */
  readonly mistakes: { readonly [mistake: string]: { readonly edits: Edits; readonly failure: RegExp } }
}

const idleNode = `import { Node } from 'tabswarm/assignment'
export default class Idle extends Node {}`

export const editedReference = (assignment: Assignment, edits: Edits): string =>
  edits.reduce((source, [before, after]) => edited(source, before, after), referenceOf(assignment, 'ts'))

/** Python is slow to start, and every wrong solution passes some stages first, so only the basics run in CI. */
const basic = { timeout: 120_000 }
const slow = { ...basic, tags: ['full'] }

export function testSolutions(assignment: Assignment, { alternatives, mistakes }: Solutions): void {
  const earnsEverything = (source: string, extension: Extension) => async () => {
    const result = await grade(assignment, source, extension)
    expect(failuresOf(result)).toEqual([])
    expect(result.score).toBe(100)
  }
  const earnsNothing = (source: string, extension: Extension) => async () => {
    const result = await grade(assignment, source, extension)
    expect(failuresOf(result).filter(failure => failure.includes('no-errors'))).toEqual([])
    expect(result.score).toBe(0)
  }

  for (const extension of ['ts', 'py'] as const) {
    const options = extension === 'ts' ? basic : slow
    test(
      `reference.${extension} earns 100 points`,
      options,
      earnsEverything(referenceOf(assignment, extension), extension),
    )
    test(
      `starter.${extension} runs but earns nothing`,
      options,
      earnsNothing(starterOf(assignment, extension), extension),
    )
  }
  test('an idle node earns nothing', basic, earnsNothing(idleNode, 'ts'))
  for (const [design, source] of Object.entries(alternatives))
    test(`${design} earns 100 points`, slow, earnsEverything(source, 'ts'))

  for (const [mistake, { edits, failure }] of Object.entries(mistakes))
    test(`catches a solution that ${mistake}`, slow, async () => {
      const source = editedReference(assignment, edits)
      let first: string | undefined
      for (const { name } of assignment.stages)
        first ??= failuresOf(await grade(assignment, source, 'ts', { stages: [name] }))[0]
      expect(first).toMatch(failure)
    })
}
