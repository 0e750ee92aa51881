// `tabswarm grade`: runs an assignment's tests against one solution, and reports the score.

import { appendFileSync, mkdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Assignment, allStagesOf, type Stage } from '../../assignments/define-assignment.ts'
import { BadArgument, type ParsedArguments } from '../arguments.ts'
import type { Command } from '../command-definition.ts'
import { loadAssignment } from '../grading/assignment-loader.ts'
import { gradeSubmission, type StageFailure, type StageReport } from '../grading/grade-submission.ts'
import { languageOf, requirePackageFor } from '../grading/languages.ts'
import type { ProcessIo } from '../process-io.ts'
import { readTextFile } from '../read-text-file.ts'

export const grade: Command = {
  name: 'grade',
  description: 'Grades a TypeScript or Python solution to a programming assignment.',
  positionalsUsage: 'ASSIGNMENT FILE',
  options: {
    seed: { valueName: 'S', description: 'Determines every run; default: 1, as in the browser.' },
    'seed-file': { valueName: 'FILE', description: 'Reads a private seed from a file, and never prints it.' },
    stage: {
      valueName: 'STAGE',
      isRepeatable: true,
      description: 'Runs only the stage with this name or number; can be repeated.',
    },
    counterexamples: {
      valueName: 'FOLDER',
      description: "Writes each failed stage's complete counterexample to a file.",
    },
    gradescope: { valueName: 'FILE', description: "Also writes the result as Gradescope's results.json." },
    'time-limit': { valueName: 'TIME', description: 'The real time that each run may take; default: 60s.' },
    'memory-limit': { valueName: 'MB', description: "The size of the solution's process; default: 1024." },
    uid: { valueName: 'N', description: 'Runs the solution with this user and group ID; requires root.' },
  },

  async run(args, io) {
    const resultsFile = args.textOption('gradescope')
    const writeResults = (stages: readonly StageReport[], summary: string) => {
      if (resultsFile !== null)
        writing('--gradescope', resultsFile, () => writeFileSync(resultsFile, gradescopeResults(stages, summary)))
    }
    // Gradescope shows the student nothing useful unless the file exists, so it is valid from the start.
    writeResults([], 'Grading did not finish.')
    try {
      const stages = await gradeAndPrint(args, io)
      writeResults(stages, formatScore(stages))
      return stages.every(({ failure }) => failure === null) ? 0 : 1
    } catch (error) {
      if (error instanceof BadArgument) writeResults([], `The submission could not be graded. ${error.message}`)
      throw error
    }
  },
}

async function gradeAndPrint(args: ParsedArguments, io: ProcessIo): Promise<readonly StageReport[]> {
  const seed = readSeed(args)
  const publicSeed = args.has('seed-file') ? null : seed
  const limits = {
    timeLimitMs: args.durationOptionMs('time-limit') ?? 60_000,
    memoryLimitMb: args.integerOption('memory-limit', 256, 65_536) ?? 1_024,
    uid: args.integerOption('uid', 1, 2 ** 31 - 1),
  }
  const [nameOrPath, file, surplus] = args.positionals
  if (nameOrPath === undefined) throw new BadArgument('ASSIGNMENT', 'expected one, got nothing')
  if (file === undefined) throw new BadArgument('FILE', 'expected one, got nothing')
  if (surplus !== undefined) throw new BadArgument('FILE', `expected one, got '${surplus}' too`)
  const assignment = await loadAssignment(nameOrPath)
  const chosen = chooseStages(assignment, args.repeatedOption('stage'))
  const language = languageOf(file)
  const submission = { assignment, stages: chosen, source: readTextFile('FILE', file), seed }
  requirePackageFor(language)
  const folder = args.textOption('counterexamples')
  if (folder !== null) writing('--counterexamples', folder, () => mkdirSync(folder, { recursive: true }))

  const print = args.has('json') ? () => {} : io.writeOutput
  print(`${assignment.title}: ${file}, ${publicSeed === null ? 'private seed' : `seed ${publicSeed}`}\n`)
  const stages: StageReport[] = []
  for await (const stage of gradeSubmission(submission, { assignment: nameOrPath, language, ...limits })) {
    stages.push(stage)
    print(formatStage(stage))
    const { name, failure } = stage
    if (failure?.completeCounterexample === undefined) continue
    if (folder === null) {
      print('    This is an excerpt. Add --counterexamples FOLDER to write the complete counterexample to a file.\n')
      continue
    }
    const path = join(folder, `${name}.txt`)
    const heading = `${formatFailure({ ...failure, counterexample: [] })}\n\n`
    const lines = failure.completeCounterexample()
    writing('--counterexamples', path, () => {
      writeFileSync(path, heading)
      for (const line of lines) appendFileSync(path, `${line}\n`)
    })
    print(`    The complete counterexample is in ${path}.\n`)
  }
  print(`${stages.at(-1)!.failure === null ? '\n' : ''}${formatScore(stages)}`)
  if (args.has('json'))
    io.writeOutput(JSON.stringify({ assignment: assignment.name, seed: publicSeed, ...totalOf(stages), stages }))
  return stages
}

/** Students see these errors in Gradescope, so they must not quote a private seed. */
function readSeed(args: ParsedArguments): number {
  const path = args.textOption('seed-file')
  if (path === null) {
    if (args.has('seed') && args.has('uid'))
      throw new BadArgument('--seed', 'a solution can read the command line, even with --uid. Use --seed-file.')
    return args.integerOption('seed', 0, Number.MAX_SAFE_INTEGER) ?? 1
  }
  if (args.has('seed')) throw new BadArgument('--seed-file', 'expected either this option or --seed, not both')
  const text = readTextFile('--seed-file', path).trim()
  const { uid, mode } = statSync(path)
  if (args.has('uid') && (uid !== 0 || (mode & 0o077) !== 0))
    throw new BadArgument('--seed-file', `only root may have access to '${path}'. Run chown root and chmod 600 on it.`)
  if (/^\d+$/.test(text) && Number.isSafeInteger(Number(text))) return Number(text)
  throw new BadArgument(
    '--seed-file',
    `expected '${path}' to contain a whole number from 0 to ${Number.MAX_SAFE_INTEGER}`,
  )
}

function chooseStages(assignment: Assignment, chosen: readonly string[]): readonly Stage[] {
  const stages = allStagesOf(assignment)
  const found = chosen.map(text => {
    const stage = stages.find(({ name }) => name === text) ?? stages.find((_, index) => String(index + 1) === text)
    if (stage !== undefined) return stage
    const names = stages.map(({ name }) => name).join(', ')
    throw new BadArgument('--stage', `expected a number from 1 to ${stages.length} or one of ${names}, got '${text}'`)
  })
  return chosen.length === 0 ? assignment.stages : stages.filter(stage => found.includes(stage))
}

function formatScore(stages: readonly StageReport[]): string {
  const { score, maxScore } = totalOf(stages)
  return `Score: ${score}/${maxScore}`
}

/** Reports a failure to write as a problem with the option that named the path. */
function writing(option: string, path: string, write: () => void): void {
  try {
    write()
  } catch (error) {
    throw new BadArgument(option, `cannot write '${path}': ${(error as NodeJS.ErrnoException).code}`)
  }
}

const totalOf = (stages: readonly StageReport[]) => ({
  score: stages.reduce((sum, { score }) => sum + score, 0),
  maxScore: stages.reduce((sum, { maxScore }) => sum + maxScore, 0),
})

function formatStage({ name, title, score, maxScore, failure }: StageReport): string {
  const heading = `${failure === null ? 'PASS' : 'FAIL'}  ${`${score}/${maxScore}`.padStart(7)}  ${title} (${name})`
  return failure === null ? heading : `${heading}\n\n${formatFailure(failure).replace(/^(?=.)/gm, '    ')}\n`
}

const formatFailure = ({ property, explanation, counterexample }: StageFailure): string =>
  [
    ...(property === null ? [] : [`Violated property ${property.id}: ${property.description}`]),
    explanation,
    ...(counterexample.length === 0 ? [] : ['', 'Counterexample (event, time in ms, node):', ...counterexample]),
  ].join('\n')

/** Students see this file's contents, so it omits the seed. Plain text keeps a solution's logs from being rendered as HTML. */
function gradescopeResults(stages: readonly StageReport[], output: string): string {
  const tests = stages.map(({ title, score, maxScore, failure }, index) => ({
    number: String(index + 1),
    name: title,
    score,
    max_score: maxScore,
    status: failure === null ? 'passed' : 'failed',
    output: failure === null ? '' : formatFailure(failure),
    output_format: 'text',
  }))
  const results = { score: totalOf(stages).score, output, output_format: 'text', stdout_visibility: 'hidden', tests }
  return `${JSON.stringify(results, null, 2)}\n`
}
