// Grades a submission one stage at a time. If the solution hangs or ends its process, only that stage fails.

import type { Assignment, Stage } from '../../assignments/define-assignment.ts'
import { gradeAssignment, type Runner } from '../../assignments/grade.ts'
import { ProgramError } from '../../assignments/program.ts'
import { explainFailure } from '../../assignments/stage-lab.ts'
import { toError } from '../../engine/core/to-error.ts'
import { english } from '../../locales/translator.ts'
import { formatCompleteViolation, formatViolation } from './format-violation.ts'
import { ProcessEnded, type ProcessSettings, SolutionProcess } from './solution-process.ts'

export interface StageReport {
  readonly name: string
  readonly title: string
  readonly score: number
  readonly maxScore: number
  readonly failure: StageFailure | null
}

export interface StageFailure {
  /** Null if no run could be judged, for example because of a syntax error or the time limit. */
  readonly property: { readonly id: string; readonly description: string } | null
  readonly explanation: string
  /** The line of the solution, for an error in its code. */
  readonly line: number | null
  /** An excerpt of the failing run. */
  readonly counterexample: readonly string[]
  /** Formats the whole run, which can be very large. Absent if no run could be judged. */
  readonly completeCounterexample?: () => Iterable<string>
}

export interface Submission {
  readonly assignment: Assignment
  readonly stages: readonly Stage[]
  readonly source: string
  readonly seed: number
}

export async function* gradeSubmission(submission: Submission, settings: ProcessSettings): AsyncGenerator<StageReport> {
  let child: SolutionProcess | undefined
  try {
    for (const stage of submission.stages) {
      if (child === undefined || child.hasEnded) child = await SolutionProcess.start(settings)
      const failure = await findFailure(submission, stage, runnerFor(child, submission.source)).catch(unjudged)
      const { name, title, points } = stage
      yield { name, title, score: failure === null ? points : 0, maxScore: points, failure }
    }
  } finally {
    child?.stop()
  }
}

function runnerFor(child: SolutionProcess, source: string): Runner {
  let lastRun: unknown
  return async task => {
    try {
      lastRun = await child.perform({ source, task })
    } catch (error) {
      // Minimizing takes many runs. If it breaks a limit, the original run is still a counterexample.
      if (task.type !== 'minimize' || !(error instanceof ProcessEnded)) throw error
    }
    return lastRun
  }
}

async function findFailure({ assignment, seed }: Submission, stage: Stage, runner: Runner) {
  const { stages } = await gradeAssignment(assignment, runner, { seed, stages: [stage.name] })
  const { violation } = stages[0]!
  if (violation === null) return null
  const { id, description } = violation.experiment.lab.properties.find(({ id }) => id === violation.property)!
  return {
    property: { id, description },
    explanation: english(violation.explanation),
    line: violation.failure?.line ?? null,
    counterexample: formatViolation(violation),
    completeCounterexample: () => formatCompleteViolation(violation),
  }
}

/** A forged reply can make the replay throw anything, and the student must still get a result. */
function unjudged(error: unknown): StageFailure {
  const failure = { property: null, line: null, counterexample: [] }
  if (error instanceof ProgramError)
    return { ...failure, explanation: english(explainFailure(error.failure)), line: error.failure.line }
  if (error instanceof ProcessEnded) return { ...failure, explanation: error.message }
  return { ...failure, explanation: `The grader could not judge a run: ${toError(error).message}` }
}
