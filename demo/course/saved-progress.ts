// Remembers the chapters that the reader has read, and their answers and solved exercises. Translations of a chapter share
// their progress.

import { openAnswers, type SavedAnswer } from '../../src/elements/question/saved-answers.ts'
import { bool, record, type Schema, uint } from '../../src/engine/core/schema.ts'
import { SavedFormat } from '../../src/storage/format.ts'
import { asJson, SavedValues } from '../../src/storage/saved-values.ts'

/** `true` for a solved exercise. Earlier releases also saved the index of a question's chosen answer. */
const result: Schema<number | true> = { ...uint, check: (value, path) => value === true || uint.check(value, path) }
/** @public */
export const resultFormat = new SavedFormat('answer', 1, asJson(result))

/** The keys are the exercises' `data-key` and the questions' `data-earlier-key`. */
export const openProgress = (chapter: string) => new SavedValues(`course/${chapter}`, resultFormat)

/** What the chapter's questions have saved. The argument is the page's `data-swarm-page`. */
export const openChapterAnswers = (chapter: string) => openAnswers(`course/${chapter}`)

/** Hands the answers that earlier releases saved by position over to the questions, which save them by name. */
export async function moveEarlierAnswers(
  progress: SavedValues<number | true>,
  answers: SavedValues<SavedAnswer>,
  namesByEarlierKey: ReadonlyMap<string, string>,
): Promise<void> {
  await Promise.all([progress.loaded, answers.loaded])
  for (const [key, name] of namesByEarlierKey) {
    const index = progress.get(key)
    if (typeof index !== 'number') continue
    if (answers.get(name) === undefined) answers.set(name, { answer: `${index + 1}`, outcome: null })
    if (await answers.flush()) progress.delete(key)
  }
}

/** A chapter is read once the reader has reached its end. */
const visit = record({ openedAtMs: uint, isRead: bool })
/** @public */
export const visitFormat = new SavedFormat('chapter visit', 1, asJson(visit))

/** The keys are the names of the chapters that the reader has opened. */
export const openReading = () => new SavedValues('course/reading', visitFormat)
