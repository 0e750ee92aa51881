// What the lecturer's tab keeps over a reload, for the seat map and the report: the lesson, and seats and predictions by peer id.
// It has no names, as a browser may write the storage of a tab to its disk.

import type { PeerId } from '../../engine/core/ids.ts'
import { type Infer, list, nullable, peer, record, text, uint } from '../../engine/core/schema.ts'
import {
  contentOf,
  emptyLesson,
  type Lesson,
  type LessonContent,
  lessonContent,
} from '../../services/classroom/lesson.ts'
import { Attendance, seatsMax } from './attendance.ts'
import { remember, remembered } from './tab-storage.ts'

export interface ClassRecords {
  readonly attendance: Attendance
  /** By question: the option of each student. */
  readonly predictions: Map<string, Map<PeerId, number>>
  /** As the previous page of this tab left it. */
  readonly storedLesson: LessonContent & Pick<Lesson, 'revision'>
}

const storedRecords = record({
  classCode: text,
  lesson: lessonContent,
  revision: uint,
  seats: list(record({ student: peer, joinedMs: uint, leftMs: nullable(uint) }), seatsMax),
  questions: list(record({ id: text, predictions: list(record({ student: peer, option: uint })) })),
})
type StoredRecords = Infer<typeof storedRecords>

export function storeRecords(classCode: string, records: ClassRecords, latest: Lesson): void {
  const { attendance, predictions, storedLesson } = records
  const stored: StoredRecords = {
    classCode,
    lesson: contentOf(latest),
    // A restored lesson is one revision lower: each reload would let a student replay an older one.
    revision: Math.max(latest.revision, storedLesson.revision),
    seats: attendance.all.slice(0, seatsMax).map(({ student, joinedMs, leftMs }) => ({ student, joinedMs, leftMs })),
    questions: [...predictions].map(([id, options]) => ({
      id,
      predictions: [...options].map(([student, option]) => ({ student, option })),
    })),
  }
  remember('records', JSON.stringify(stored))
}

/** Empty unless an earlier page of this tab has led the same class. */
export function loadRecords(classCode: string): ClassRecords {
  const stored = parseRecords(remembered('records'))
  const {
    seats = [],
    questions = [],
    lesson = emptyLesson,
    revision = 0,
  } = stored?.classCode === classCode ? stored : {}
  return {
    storedLesson: { ...lesson, revision },
    attendance: new Attendance(seats),
    predictions: new Map(
      questions.map(({ id, predictions }) => [
        id,
        new Map(predictions.map(({ student, option }) => [student, option])),
      ]),
    ),
  }
}

function parseRecords(json: string | null): StoredRecords | null {
  try {
    return json === null ? null : storedRecords.check(JSON.parse(json), 'records')
  } catch {
    return null // of another version
  }
}
