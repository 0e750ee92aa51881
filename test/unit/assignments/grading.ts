// Helpers that grade solutions in the test process.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Assignment } from '../../../src/assignments/define-assignment.ts'
import { type Grade, type GradingOptions, gradeAssignment, type Runner } from '../../../src/assignments/grade.ts'
import { performTask } from '../../../src/assignments/perform-task.ts'
import type { Program } from '../../../src/assignments/program.ts'
import { loadPython, type Pyodide, pyodideOptions } from '../../../src/assignments/python/runtime.ts'
import { compileTypeScript } from '../../../src/assignments/typescript/compile.ts'
import { loadTypeScript } from '../../../src/assignments/typescript/runtime.ts'
import { english } from '../../../src/locales/translator.ts'

export type Extension = 'ts' | 'py'

export const referenceOf = ({ name }: Assignment, extension: Extension): string =>
  readFileSync(join(import.meta.dirname, `solutions/${name}/reference.${extension}`), 'utf8')

export const starterOf = ({ name }: Assignment, extension: Extension): string =>
  readFileSync(join(import.meta.dirname, `../../../src/assignments/${name}/starter.${extension}`), 'utf8')

/** Introduces a bug. The text to replace must occur exactly once. */
export function edited(source: string, before: string, after: string): string {
  const parts = source.split(before)
  if (parts.length !== 2) throw new Error(`Expected one occurrence of "${before}", found ${parts.length - 1}`)
  return parts.join(after)
}

/** Python takes seconds to start, so the tests in a process share one interpreter. */
let python: Promise<Pyodide> | undefined

export async function loadSolution(source: string, extension: Extension): Promise<Program> {
  if (extension === 'ts') return loadTypeScript(compileTypeScript(source))
  // Pyodide would find its folder in a stack trace, which Playwright rewrites with source maps.
  const indexURL = join(import.meta.dirname, '../../../node_modules/pyodide')
  python ??= import('pyodide').then(({ loadPyodide }) => loadPyodide({ ...pyodideOptions, indexURL }))
  return loadPython(await python, source)
}

/** Runs the solution in this process. */
export const localRunner =
  (assignment: Assignment, program: Program): Runner =>
  async task =>
    performTask(assignment, program, task)

/** Does not minimize counterexamples unless the options say so. */
export const grade = async (
  assignment: Assignment,
  source: string,
  extension: Extension,
  options: GradingOptions = {},
): Promise<Grade> =>
  gradeAssignment(assignment, localRunner(assignment, await loadSolution(source, extension)), {
    minimizes: false,
    ...options,
  })

/** Lists the failed stages as `stage: property: explanation`. */
export const failuresOf = ({ stages }: Grade): string[] =>
  stages.flatMap(({ stage, violation }) =>
    violation === null ? [] : `${stage.name}: ${violation.property}: ${english(violation.explanation)}`,
  )
