// Saves the instructor's lesson, seats and predictions, or a student's own prediction, so that they survive a reload.
// The records are written to disk, so students are stored by peer ID and never by a name that they chose.

import type { PeerId } from '../../engine/core/ids.ts'
import {
  bool,
  enumOf,
  type Fields,
  type Infer,
  intBetween,
  list,
  nullable,
  peer,
  record,
  text,
  textOf,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { fromBase64Url, toBase64Url } from '../../network/base/encoding/base64url.ts'
import { listedMax } from '../../network/room/roster/roster-state.ts'
import { SavedFormat } from '../../storage/format.ts'
import { StorageError } from '../../storage/storage.ts'
import { groupsSetting } from '../activities/groups-setting.ts'
import { Attendance, seatsMax } from './attendance.ts'
import { type ActivitySettings, activityFields, fromVariant, settingsVariants } from './class-activity.ts'
import { type Prediction, prediction } from './class-session.ts'
import {
  contentOf,
  emptyLesson,
  firstLessonFields,
  type Lesson,
  type LessonContent,
  lessonContent,
  secondLessonFields,
} from './lesson.ts'
import { planBytesMax } from './lesson-plan.ts'

type StorageKey = 'records' | 'prediction' | 'admitted class'

/** Text that a tab keeps across reloads. */
export interface ClassStorage {
  get(key: StorageKey): string | null
  set(key: StorageKey, value: string): void
}

export interface ClassRecords {
  readonly attendance: Attendance
  /** Each student's chosen option, keyed by question ID. */
  readonly predictions: Map<string, Map<PeerId, number>>
  /** The lesson as it was before the reload. */
  readonly storedLesson: LessonContent & Pick<Lesson, 'revision'>
  /** A page that reopens on the projector must not show the seats and controls. */
  isProjecting: boolean
  /** The source of the plan that the class follows. Empty without one. */
  planSource: string
}

const firstFields = {
  classCode: text,
  lesson: record(firstLessonFields),
  revision: uint,
  isProjecting: bool,
  seats: list(record({ student: peer, joinedMs: uint, leftMs: nullable(uint) }), seatsMax),
  questions: list(record({ id: text, predictions: list(record({ student: peer, option: uint })) })),
}
const firstRecords = record(firstFields)
const storedFields = { ...firstFields, lesson: lessonContent, planSource: textOf(planBytesMax) }
/** Up to version 3, all activities shared one list of settings. */
const sharedSettings = record({
  kind: enumOf('gossip', 'dht', 'document', 'proof-of-work', 'proof-of-stake', 'vote'),
  fanout: uint,
  paceMs: uint,
  groupSize: uint,
  text,
  choices: list(text),
  traitorCount: uint,
})
/** Up to version 4, the vote was an activity too. */
const fourthSettings = variantOf({
  ...settingsVariants,
  vote: { groups: groupsSetting.schema, question: text, choices: list(text), traitors: intBetween(0, 3) },
})
const { projected, ...leadingFields } = activityFields
const secondActivityFields = {
  ...leadingFields,
  settings: sharedSettings,
  traitors: list(peer, listedMax),
  isRevealed: bool,
  projected,
}
const thirdActivityFields = { ...secondActivityFields, hasVotingEnded: bool }
const recordsWith = <const Activity extends Fields>(activity: Activity) =>
  record({ ...storedFields, lesson: record({ ...secondLessonFields, activity: nullable(record(activity)) }) })
const secondRecords = recordsWith(secondActivityFields)
const thirdRecords = recordsWith(thirdActivityFields)
const fourthRecords = recordsWith({ ...thirdActivityFields, settings: fourthSettings })
const storedRecords = record(storedFields)
type StoredRecords = Infer<typeof storedRecords>

const fromFirstVersion = (saved: Infer<typeof firstRecords>): StoredRecords => ({
  ...saved,
  lesson: contentOf({ ...emptyLesson, ...saved.lesson }),
  planSource: '',
})

/** Version 3 only added a field for the vote. */
const fromSecondVersion = (saved: Infer<typeof secondRecords>): StoredRecords =>
  withActivitySettings(saved, saved.lesson.activity && ownSettingsOf(saved.lesson.activity.settings))

function fromFourthVersion(saved: Infer<typeof fourthRecords>): StoredRecords {
  const settings = saved.lesson.activity?.settings
  return withActivitySettings(saved, settings === undefined || settings.type === 'vote' ? null : fromVariant(settings))
}

/** Without settings, the class was in a vote. It opens without the activity, and without that activity's partition. */
function withActivitySettings(
  saved: Infer<typeof secondRecords> | Infer<typeof fourthRecords>,
  settings: ActivitySettings | null,
): StoredRecords {
  const openedWith = (change: Partial<LessonContent>) => ({
    ...saved,
    lesson: contentOf({ ...emptyLesson, ...saved.lesson, activity: null, ...change }),
  })
  if (saved.lesson.activity === null) return openedWith({})
  if (settings === null) return openedWith({ sides: [] })
  const { runId, groups, crashed, starter, projected } = saved.lesson.activity
  return openedWith({ activity: { runId, settings, groups, crashed, starter, projected } })
}

function ownSettingsOf(shared: Infer<typeof sharedSettings>): ActivitySettings | null {
  const { kind, fanout, paceMs, groupSize: groups, text } = shared
  const pace = (['0', '1', '2'] as const).find(seconds => 1000 * Number(seconds) >= paceMs) ?? '4'
  if (kind === 'gossip') return { kind, fanout, pace }
  if (kind === 'document') return { kind, groups, text }
  return kind === 'vote' ? null : { kind }
}

/** @public */
export const recordsFormat = new SavedFormat('class record', 5, storedRecords, {
  1: from => fromFirstVersion(firstRecords.read(from)),
  2: from => fromSecondVersion(secondRecords.read(from)),
  3: from => fromSecondVersion(thirdRecords.read(from)),
  4: from => fromFourthVersion(fourthRecords.read(from)),
})

export function storeRecords(storage: ClassStorage, classCode: string, records: ClassRecords, latest: Lesson): void {
  const { attendance, predictions, isProjecting, planSource } = records
  const stored: StoredRecords = {
    classCode,
    lesson: contentOf(latest),
    revision: latest.revision,
    isProjecting,
    planSource,
    seats: attendance.all.slice(0, seatsMax).map(({ student, joinedMs, leftMs }) => ({ student, joinedMs, leftMs })),
    questions: [...predictions].map(([id, options]) => ({
      id,
      predictions: [...options].map(([student, option]) => ({ student, option })),
    })),
  }
  storage.set('records', toBase64Url(recordsFormat.encode(stored)))
}

export const emptyRecords = (): ClassRecords => ({
  storedLesson: emptyLesson,
  isProjecting: false,
  planSource: '',
  attendance: new Attendance(),
  predictions: new Map(),
})

/** Returns empty records unless this tab led the same class before a reload. Throws a `StorageError` if they are unreadable. */
export function loadRecords(storage: ClassStorage, classCode: string): ClassRecords {
  const saved = storage.get('records')
  const stored = saved ? decodeRecords(saved) : null
  if (stored?.classCode !== classCode) return emptyRecords()
  const { seats, questions, lesson, revision, isProjecting, planSource } = stored
  return {
    storedLesson: { ...lesson, revision },
    isProjecting,
    planSource,
    attendance: new Attendance(seats),
    predictions: new Map(
      questions.map(({ id, predictions }) => [
        id,
        new Map(predictions.map(({ student, option }) => [student, option])),
      ]),
    ),
  }
}

function decodeRecords(saved: string): StoredRecords {
  try {
    // Earlier releases saved version 1 as JSON.
    if (saved.startsWith('{')) return fromFirstVersion(firstRecords.check(JSON.parse(saved), 'records'))
    return recordsFormat.decode(fromBase64Url(saved))
  } catch (cause) {
    if (cause instanceof StorageError) throw cause
    throw new StorageError('damaged', `The saved ${recordsFormat.name} is damaged.`, { cause })
  }
}

export const storeOwnPrediction = (storage: ClassStorage, own: Prediction): void =>
  storage.set('prediction', JSON.stringify(own))

export function loadOwnPrediction(storage: ClassStorage): Prediction | null {
  try {
    return prediction.check(JSON.parse(storage.get('prediction') ?? ''), 'prediction')
  } catch {
    return null // Nothing is saved, or another version saved it.
  }
}
