// Files that the lecturer saves after a class: predictions as CSV, and a report as JSON. Names are in them only on request.

import type { PeerId } from '../../core/ids.ts'
import type { Seat } from './attendance.ts'
import type { Question } from './signed-lesson.ts'

/** A question with the prediction of each student. */
export interface AnsweredQuestion {
  readonly question: Question
  readonly predictions: ReadonlyMap<PeerId, number>
}

export interface ClassReport {
  readonly classCode: string
  readonly questions: readonly AnsweredQuestion[]
  /** Null for a report without names. */
  readonly seats: readonly Seat[] | null
}

/** One line for each option, or with names one for each prediction. */
export function serializePredictions({ questions, seats }: ClassReport): string {
  const rows = questions.flatMap(({ question, predictions }) => {
    const { text, options, counts, outcome } = question
    const happened = (option: number) => (outcome === null ? '' : option === outcome ? 'yes' : 'no')
    if (seats === null) return options.map((option, index) => [text, option, counts[index] ?? 0, happened(index)])
    return [...predictions].map(([student, option]) => [
      text,
      options[option]!,
      nameIn(seats, student),
      happened(option),
    ])
  })
  const header = ['question', 'option', seats === null ? 'predictions' : 'student', 'happened']
  return [header, ...rows].map(row => `${row.map(csvCell).join(',')}\r\n`).join('')
}

export function serializeReport({ classCode, questions, seats }: ClassReport): string {
  const report = {
    class: classCode,
    questions: questions.map(({ question: { text, options, counts, outcome }, predictions }) => ({
      question: text,
      options,
      predictions: counts,
      outcome: outcome === null ? null : (options[outcome] ?? null),
      ...(seats !== null && {
        students: [...predictions].map(([student, option]) => ({
          name: nameIn(seats, student),
          prediction: options[option],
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
 * By RFC 4180. Students choose their names, and a spreadsheet would run a cell that begins like a formula. In languages with a
 * decimal comma, it begins a cell after each semicolon.
 */
function csvCell(value: string | number): string {
  const text = typeof value === 'number' ? `${value}` : value.replace(/(^|[;\r\n])(?=[ "]*[=+\-@\t\r])/g, "$1'")
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
