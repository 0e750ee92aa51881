// Remembers the last checked answer to each question, by page and name.

import { nullable, record } from '../../engine/core/schema.ts'
import { SavedFormat } from '../../storage/format.ts'
import { anyText, asJson, SavedValues } from '../../storage/saved-values.ts'

export interface SavedAnswer {
  /** A choice's `value` or else its position from 1, or a number with a decimal point. */
  readonly answer: string
  /** What a prediction was checked against, as JSON. The verdict is not saved, because the author may correct the question. */
  readonly outcome: string | null
}

/** @public */
export const answerFormat = new SavedFormat<SavedAnswer>(
  'answer to a question',
  1,
  asJson(record({ answer: anyText, outcome: nullable(anyText) })),
)

const tables = new Map<string, SavedValues<SavedAnswer>>()

/** The keys are the questions' names. */
export function openAnswers(page: string): SavedValues<SavedAnswer> {
  const table = tables.get(page) ?? new SavedValues(`questions/${page}`, answerFormat)
  tables.set(page, table)
  return table
}
