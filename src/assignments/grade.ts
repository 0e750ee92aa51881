// The trusted side of the grader. It replays the recordings of a solution's runs, judges them and computes the score.

import { sha256Hex } from '../algorithms/crypto/hash.ts'
import { utf8Encode } from '../engine/core/bytes.ts'
import { findByName } from '../lab/define-lab.ts'
import type { Experiment } from '../lab/experiment.ts'
import { type Assignment, allStagesOf, type Stage } from './define-assignment.ts'
import { type GradingTask, taskResult } from './perform-task.ts'
import { messageTypesIn, type Recording, replayer } from './recording.ts'
import { stageExperiment } from './stage-lab.ts'
import { findViolation, type Violation, withFaults } from './violation.ts'

/** Has `performTask` run wherever the student's code is, and returns its result. */
export type Runner = (task: GradingTask) => Promise<unknown>

const defaultSeed = 1

export interface GradingOptions {
  /** Determines the seed of every run. Defaults to 1. */
  readonly seed?: number
  /** The names of the stages to run. Defaults to the graded ones. */
  readonly stages?: readonly string[]
  /** False skips the minimization of counterexamples, which then lack the nodes' states and logs. */
  readonly minimizes?: boolean
  readonly signal?: AbortSignal
  /** Called before each run. `run` counts from 1. */
  onProgress?(progress: { readonly stage: Stage; readonly run: number; readonly phase: GradingTask['type'] }): void
  onStageResult?(result: StageResult): void
}

export interface StageResult {
  readonly stage: Stage
  readonly score: number
  /** A stage ends at its first failing run, which is the one after these. */
  readonly passedRuns: number
  /** Null if the stage passed. Its experiment replays a recording, and runs none of the student's code. */
  readonly violation: Violation | null
}

export interface Grade {
  readonly stages: readonly StageResult[]
  readonly score: number
  readonly maxScore: number
}

/** Rejects if the runner does, or with `MalformedError` if it returns something other than a recording. */
export async function gradeAssignment(
  assignment: Assignment,
  runner: Runner,
  options: GradingOptions = {},
): Promise<Grade> {
  const chosen = options.stages?.map(name => findByName(allStagesOf(assignment), 'stage', name)) ?? assignment.stages
  const stages: StageResult[] = []
  for (const stage of chosen) {
    const outcome = await gradeStage(assignment, stage, runner, options)
    stages.push({ stage, score: outcome.violation === null ? stage.points : 0, ...outcome })
    options.onStageResult?.(stages.at(-1)!)
  }
  return {
    stages,
    score: stages.reduce((sum, { score }) => sum + score, 0),
    maxScore: chosen.reduce((sum, { points }) => sum + points, 0),
  }
}

async function gradeStage(
  assignment: Assignment,
  stage: Stage,
  runner: Runner,
  { seed: gradingSeed = defaultSeed, minimizes = true, signal, onProgress }: GradingOptions,
): Promise<Pick<StageResult, 'passedRuns' | 'violation'>> {
  for (let run = 1; run <= stage.runs; run++) {
    const seed = runSeed(gradingSeed, assignment, stage, run)
    const replay = (recorded: Recording) => replayOf(assignment, stage, seed, recorded)
    const ask = async (phase: GradingTask['type']) => {
      signal?.throwIfAborted()
      onProgress?.({ stage, run, phase })
      const result = await runner({ type: phase, stage: stage.name, seed })
      signal?.throwIfAborted()
      return taskResult.check(result, 'result')
    }

    const violation = findViolation(replay((await ask('run')).recording))
    if (violation === null) continue
    const passedRuns = run - 1
    if (!minimizes) return { passedRuns, violation }
    const { recording, keptFaults } = await ask('minimize')
    const settings = keptFaults === null ? violation.experiment : withFaults(violation.experiment, keptFaults)
    const smaller = findViolation({ ...settings, lab: replay(recording).lab })
    return { passedRuns, violation: smaller?.property === violation.property ? smaller : violation }
  }
  return { passedRuns: stage.runs, violation: null }
}

/**
 * Repeats one of a stage's runs to record the nodes' states and logs, which grading omits for speed. `run` counts from 1. The
 * experiment replays the recording.
 */
export async function inspectRun(
  assignment: Assignment,
  stage: Stage,
  run: number,
  runner: Runner,
): Promise<Experiment> {
  const seed = runSeed(defaultSeed, assignment, stage, run)
  const { recording } = taskResult.check(await runner({ type: 'inspect', stage: stage.name, seed }), 'result')
  return replayOf(assignment, stage, seed, recording)
}

const replayOf = (assignment: Assignment, stage: Stage, seed: number, recorded: Recording): Experiment =>
  stageExperiment(assignment, stage, seed, replayer(recorded), messageTypesIn(recorded))

/** The untrusted side learns this seed. Unlike `deriveSeed`, a cryptographic hash cannot be reversed to find the private one. */
function runSeed(gradingSeed: number, assignment: Assignment, stage: Stage, run: number): number {
  const input = utf8Encode(JSON.stringify([gradingSeed, assignment.name, stage.name, run]))
  return Number.parseInt(sha256Hex(input).slice(0, 8), 16)
}
