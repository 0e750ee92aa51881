// Remembers each stage's latest verdict, separately for each solution file.

import { bool, type Infer, list, record, text, uint } from '../../src/engine/core/schema.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { asJson, SavedValues } from '../../src/storage/saved-values.ts'

/** The points are saved too, so that the list of assignments can show them without loading any assignment. */
const progress = record({
  verdicts: list(record({ stage: text, isPassed: bool })),
  score: uint,
  maxScore: uint,
})
type Progress = Infer<typeof progress>

interface ScoredStage {
  readonly name: string
  readonly points: number
}

export const progressFormat = new SavedFormat('list of verdicts', 1, asJson(progress))
export const savedProgress = new SavedValues('assignments/progress', progressFormat)

export const loadProgress = (fileName: string): Progress | null => savedProgress.get(fileName) ?? null

export function saveVerdict(fileName: string, stages: readonly ScoredStage[], stage: string, isPassed: boolean): void {
  const others = loadProgress(fileName)?.verdicts.filter(verdict => verdict.stage !== stage) ?? []
  const verdicts = [...others, { stage, isPassed }]
  const passed = stages.filter(({ name }) => verdicts.some(verdict => verdict.stage === name && verdict.isPassed))
  const saved: Progress = { verdicts, score: pointsOf(passed), maxScore: pointsOf(stages) }
  savedProgress.set(fileName, saved)
}

export const pointsOf = (stages: readonly ScoredStage[]): number => stages.reduce((sum, { points }) => sum + points, 0)
