// Builds the files that the instructor can save: predictions as CSV and a report as JSON. They include names only on
// request.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Seat } from './attendance.ts'
import type { Question } from './lesson.ts'

/** A question with the prediction of each student. */
interface AnsweredQuestion {
  readonly question: Question
  readonly predictions: ReadonlyMap<PeerId, number>
}

export interface ClassReport {
  readonly classCode: string
  readonly questions: readonly AnsweredQuestion[]
  /** Null for a report without names. */
  readonly seats: readonly Seat[] | null
}

/**
 * The number of votes for each option. Revealed counts are part of the lesson, so they survive recovery on another
 * device.
 */
export const countPredictions = (
  { options, counts }: Question,
  predictions: ReadonlyMap<PeerId, number>,
): readonly number[] =>
  counts.length === 0
    ? options.map((_, option) => [...predictions.values()].filter(one => one === option).length)
    : counts

/** Writes one row per option, or one row per prediction if names are included. */
export function serializePredictions({ questions, seats }: ClassReport): string {
  const rows = questions.flatMap(({ question, predictions }) => {
    const { text, options, outcome } = question
    const counts = countPredictions(question, predictions)
    const happened = (option: number) => (outcome === null ? '' : option === outcome ? 'yes' : 'no')
    if (seats === null) return options.map((option, index) => [text, option, counts[index] ?? 0, happened(index)])
    return options.flatMap((option, index) => {
      const names = [...predictions].flatMap(([student, chosen]) => (chosen === index ? [nameIn(seats, student)] : []))
      // After recovery on another device, only the counts of earlier predictions are known.
      while (names.length < (counts[index] ?? 0)) names.push('')
      return names.map(name => [text, option, name, happened(index)])
    })
  })
  const header = ['question', 'option', seats === null ? 'predictions' : 'student', 'happened']
  return [header, ...rows].map(row => `${row.map(csvCell).join(',')}\r\n`).join('')
}

export function serializeReport({ classCode, questions, seats }: ClassReport): string {
  const report = {
    class: classCode,
    questions: questions.map(({ question, predictions }) => ({
      question: question.text,
      options: question.options,
      predictions: countPredictions(question, predictions),
      outcome: question.options[question.outcome ?? -1] ?? null,
      ...(seats !== null && {
        students: [...predictions].map(([student, option]) => ({
          name: nameIn(seats, student),
          prediction: question.options[option],
        })),
      }),
    })),
    ...(seats !== null && {
      attendance: seats.map(({ name, joinedMs, leftMs }) => ({
        name,
        joined: timeOf(joinedMs),
        left: leftMs === null ? null : timeOf(leftMs),
      })),
    }),
  }
  return `${JSON.stringify(report, null, 2)}\n`
}

const nameIn = (seats: readonly Seat[], student: PeerId): string =>
  seats.find(seat => seat.student === student)?.name ?? student.slice(-4)

const timeOf = (ms: number): string => new Date(ms).toISOString()

/**
 * Quotes a cell as in RFC 4180 and defuses formula injection, since students choose their own names. Spreadsheets in
 * locales with a decimal comma also split cells at semicolons, and some importers split at tabs.
 */
function csvCell(value: string | number): string {
  const text =
    typeof value === 'number' ? `${value}` : value.replace(/(^|[;\t\r\n])(?=[ "]*[=+\-@＝＋－＠\t\r])/g, "$1'")
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
