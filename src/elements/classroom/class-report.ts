// Files that the lecturer saves after a class: predictions as CSV, and a report as JSON. Names are in them only on request.

import type { PeerId } from '../../engine/core/ids.ts'
import type { Question } from '../../services/classroom/lesson.ts'
import type { Seat } from './attendance.ts'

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

/** How many chose each option. Once they are shown, they are part of the lesson, which a page that recovers it has, too. */
export const countPredictions = (
  { phase, options, counts }: Question,
  predictions: ReadonlyMap<PeerId, number>,
): readonly number[] =>
  phase === 'open' ? options.map((_, option) => [...predictions.values()].filter(one => one === option).length) : counts

/** One line for each option, or with names one for each prediction. */
export function serializePredictions({ questions, seats }: ClassReport): string {
  const rows = questions.flatMap(({ question, predictions }) => {
    const { text, options, outcome } = question
    const counts = countPredictions(question, predictions)
    const happened = (option: number) => (outcome === null ? '' : option === outcome ? 'yes' : 'no')
    if (seats === null) return options.map((option, index) => [text, option, counts[index] ?? 0, happened(index)])
    return options.flatMap((option, index) => {
      const names = [...predictions].flatMap(([student, chosen]) => (chosen === index ? [nameIn(seats, student)] : []))
      // After a recovery on another device, earlier predictions are known only by their number.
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
 * By RFC 4180. Students choose their names, and a spreadsheet would run a cell that begins like a formula. In languages with a
 * decimal comma, it begins a cell after each semicolon, and some imports do after each tab.
 */
function csvCell(value: string | number): string {
  const text =
    typeof value === 'number' ? `${value}` : value.replace(/(^|[;\t\r\n])(?=[ "]*[=+\-@＝＋－＠\t\r])/g, "$1'")
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}
