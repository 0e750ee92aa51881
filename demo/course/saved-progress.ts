// Remembers the chapters that the reader has read, and their answers and solved exercises. Translations of a chapter share
// their progress.

import { bool, record, type Schema, uint } from '../../src/engine/core/schema.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { asJson, SavedValues } from '../../src/storage/saved-values.ts'

/** The chosen answer, or `true` for a solved exercise. */
const result: Schema<number | true> = { ...uint, check: (value, path) => value === true || uint.check(value, path) }
/** @public */
export const resultFormat = new SavedFormat('answer', 1, asJson(result))

/** The keys are the positions of the tasks that the reader has done. */
export const openProgress = (chapter: string) => new SavedValues(`course/${chapter}`, resultFormat)

/** A chapter is read once the reader has reached its end. */
const visit = record({ openedAtMs: uint, isRead: bool })
/** @public */
export const visitFormat = new SavedFormat('chapter visit', 1, asJson(visit))

/** The keys are the names of the chapters that the reader has opened. */
export const openReading = () => new SavedValues('course/reading', visitFormat)
