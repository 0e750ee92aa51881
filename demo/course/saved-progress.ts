// Remembers the reader's answers and solved exercises in this browser. Translations of a chapter share their progress.

import { type Schema, uint } from '../../src/engine/core/schema.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { asJson, SavedValues } from '../../src/storage/saved-values.ts'

/** The chosen answer, or `true` for a solved exercise. */
const result: Schema<number | true> = { ...uint, check: (value, path) => value === true || uint.check(value, path) }
/** @public */
export const resultFormat = new SavedFormat('answer', 1, asJson(result))

/** The keys are the positions of the tasks that the reader has done. */
export const openProgress = (chapter: string) => new SavedValues(`course/${chapter}`, resultFormat)
