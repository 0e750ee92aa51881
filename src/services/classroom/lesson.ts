// The lesson: what everyone in a class is shown. It is a record signed by the instructor, so students keep it while the
// instructor is away and can hand it back afterward.

import type { PeerId } from '../../engine/core/ids.ts'
import {
  bool,
  enumOf,
  type Infer,
  list,
  nullable,
  peer,
  record,
  textOf,
  uint,
  variantOf,
} from '../../engine/core/schema.ts'
import { nameBytesMax } from '../../network/messaging/messages.ts'
import type { Room } from '../../network/room/room.ts'
import { listedMax } from '../../network/room/roster/roster-state.ts'
import { classChallenge, firstGame } from './challenges/class-challenge.ts'
import { classActivity } from './class-activity.ts'

/** A share link includes the instructor's manual actions, so it can be long. */
export const linkBytesMax = 100_000
export const besideBytesMax = 10_000
export const questionsMax = 50
export const questionBytesMax = 300
export const optionBytesMax = 100
export const optionsMax = 8
export const stepTextBytesMax = 2000
/** Enough for the largest class in groups of seven. */
export const groupsMax = Math.ceil(listedMax / 7)
export const latecomersMax = listedMax
const sideNames = ['A', 'B'] as const

/** Attributes of a live run on student devices. */
const runAttributes = record({
  protocol: textOf(64),
  scenario: nullable(textOf(64)),
  mutant: nullable(textOf(64)),
  options: nullable(textOf(10_000)),
  /** Students make their nodes' decisions by hand, and the lab's `liveOptions` override `options`. */
  isPlayed: bool,
})
export type RunAttributes = Infer<typeof runAttributes> & Pick<LessonGroup, 'nodes'>

/** Students who run one cluster together. */
const group = record({
  runId: textOf(32),
  /** The students chosen to run its first nodes. */
  hosts: list(peer, listedMax),
  /** The other students of this group. A run for the whole class does not list them. */
  latecomers: list(peer, latecomersMax),
  /** The size of its cluster, or null for the lab's default. */
  nodes: nullable(textOf(16)),
})
export type LessonGroup = Infer<typeof group>

/** What the instructor's lab shows, for all others to follow. */
const shownRun = variantOf({
  /** A share link, from which each page simulates the same run, and the lab's attribute that names runs to compare it with. */
  simulated: { link: textOf(linkBytesMax), beside: nullable(textOf(besideBytesMax)), isPlaying: bool, isAtEnd: bool },
  /** One cluster per group, or none yet while students load their code. The instructor's lab shows the group at index `projected`, live or paused at `atMs`. */
  live: { attributes: runAttributes, groups: list(group, groupsMax), projected: uint, atMs: nullable(uint) },
})
export type ShownRun = Infer<typeof shownRun>
export type LiveRuns = Extract<ShownRun, { type: 'live' }>

/**
 * A `client` may send requests, and an `adversary` may also inject network faults. A `traitor`'s node is Byzantine.
 * While a `miner` is present, only miners search for blocks.
 */
export const studentRoles = ['client', 'adversary', 'traitor', 'miner'] as const
export type StudentRole = (typeof studentRoles)[number]

const question = record({
  id: textOf(16),
  text: textOf(questionBytesMax),
  options: list(textOf(optionBytesMax), optionsMax),
  /** `open`: students predict. `counted`: they see the distribution. `closed`: the lesson goes on. */
  phase: enumOf('open', 'counted', 'closed'),
  /** How many chose each option; empty unless the class has been shown that. */
  counts: list(uint, optionsMax),
  /** What happened: the index of an option, once the instructor has marked it. */
  outcome: nullable(uint),
})
export type Question = Infer<typeof question>

/** What every screen may show of the current step. Notes never leave the instructor's page. */
const shownStep = record({
  /** The title of the lesson's plan. Empty without one. */
  lesson: textOf(questionBytesMax),
  /** Step 1 shows the class code. */
  number: uint,
  /** The instructor is improvising, and will return to that step. */
  isAside: bool,
  title: textOf(questionBytesMax),
  text: textOf(stepTextBytesMax),
  /** Empty until the answer to the step's question is revealed. */
  explanation: textOf(stepTextBytesMax),
})

/** Class records of version 1 hold only these. */
export const firstLessonFields = {
  shown: nullable(shownRun),
  questions: list(question, questionsMax),
  /** The two sides of a partition in a live run or an activity. */
  sides: list(list(peer, listedMax), sideNames.length),
  /** Whether students may use the lab on their own. */
  mayExplore: bool,
  /** The names that the instructor has given to students. */
  assignedNames: list(record({ student: peer, name: textOf(nameBytesMax) }), listedMax),
  /** Generated names for the students who chose a name that is taken or reserved. */
  replacedNames: list(record({ student: peer, name: textOf(nameBytesMax) }), listedMax),
  /** In a played run, the students whose nodes the instructor has handed back to the protocol. */
  handedBack: list(record({ runId: textOf(32), student: peer }), listedMax),
  /** The words that generated names start with, in the instructor's language. Empty while students choose their names. */
  generatedNameStems: list(textOf(nameBytesMax), 64),
  /** Every page leaves a class that has ended. */
  hasEnded: bool,
}

/** Class records of versions 2 to 4 hold only these. */
export const secondLessonFields = {
  ...firstLessonFields,
  step: shownStep,
  activity: nullable(classActivity),
  /** If false, an activity offers only preset text. */
  mayType: bool,
}
export const lessonContent = record({
  ...secondLessonFields,
  challenge: nullable(classChallenge),
  firstGame: nullable(firstGame),
  /** If false, a challenge's rounds have no time limit. */
  hasTimers: bool,
})
export type LessonContent = Infer<typeof lessonContent>

/** The lesson's record, together with what the roster says about the class. */
export interface Lesson extends LessonContent {
  readonly revision: number
  /** Every tab that the instructor has used for this class. */
  readonly instructors: readonly PeerId[]
  /** A student in the audience knows only its own role. */
  readonly roles: readonly { readonly student: PeerId; readonly role: StudentRole }[]
}

export const emptyLesson: Lesson = {
  revision: 0,
  instructors: [],
  shown: null,
  questions: [],
  roles: [],
  sides: [],
  mayExplore: false,
  assignedNames: [],
  replacedNames: [],
  handedBack: [],
  generatedNameStems: [],
  hasEnded: false,
  step: { lesson: '', number: 1, isAside: false, title: '', text: '', explanation: '' },
  activity: null,
  mayType: true,
  challenge: null,
  firstGame: null,
  hasTimers: true,
}

export const contentOf = (lesson: LessonContent): LessonContent => ({
  shown: lesson.shown,
  questions: lesson.questions,
  sides: lesson.sides,
  mayExplore: lesson.mayExplore,
  assignedNames: lesson.assignedNames,
  replacedNames: lesson.replacedNames,
  handedBack: lesson.handedBack,
  generatedNameStems: lesson.generatedNameStems,
  hasEnded: lesson.hasEnded,
  step: lesson.step,
  activity: lesson.activity,
  mayType: lesson.mayType,
  challenge: lesson.challenge,
  firstGame: lesson.firstGame,
  hasTimers: lesson.hasTimers,
})

/** The question that is shown now. */
export function currentQuestionOf({ questions }: Lesson): Question | null {
  const latest = questions.at(-1)
  return latest === undefined || latest.phase === 'closed' ? null : latest
}

export const protocolOf = (shown: ShownRun): string =>
  shown.type === 'live' ? shown.attributes.protocol : (new URLSearchParams(shown.link).get('protocol') ?? '')

/** A step's question is its title, and comes with the step's text and an explanation. */
export const isStepQuestion = (lesson: Lesson): boolean => currentQuestionOf(lesson)?.text === lesson.step.title

/** While this is true, views leave out captions and anything else that could give the answer away. */
export function isAsking(lesson: Lesson): boolean {
  const question = currentQuestionOf(lesson)
  return question?.phase === 'open' || (question?.outcome === null && isStepQuestion(lesson))
}

/** Whether the class has nothing to look at yet, so that the projector shows how to join. */
export const isInLobby = (lesson: Lesson): boolean =>
  lesson.step.title === '' &&
  lesson.shown === null &&
  (lesson.activity ?? lesson.challenge) === null &&
  currentQuestionOf(lesson) === null

/** The step runs students' own code, and its clusters start once they have had time to load it. */
export const isAwaitingCode = ({ shown }: Pick<Lesson, 'shown'>): boolean =>
  shown?.type === 'live' && shown.groups.length === 0

/** The instructor has paused or rewound the whole class's recording. Groups do not follow the instructor's player. */
export const isRecordingPaused = ({ shown }: Lesson): boolean =>
  shown?.type === 'live' && shown.groups.length === 1 && shown.atMs !== null

export const isHandedBack = ({ handedBack }: Lesson, runId: string, student: PeerId): boolean =>
  handedBack.some(entry => entry.runId === runId && entry.student === student)

/** `A` or `B`; null while the network is not cut. */
export const sideOf = ({ sides }: Lesson, student: PeerId): string | null =>
  sideNames[sides.findIndex(students => students.includes(student))] ?? null

/** A student who arrives during a partition joins the first side. */
export const sideIndexOf = ({ sides }: Lesson, student: PeerId): number => Number(sides[1]?.includes(student) ?? false)

export const roleOf = ({ roles }: Lesson, student: string): StudentRole | null =>
  roles.find(assigned => assigned.student === student)?.role ?? null

export function mayUseLab(lesson: Lesson, student: string): boolean {
  const role = roleOf(lesson, student)
  return lesson.mayExplore || role === 'client' || role === 'adversary'
}

/** While no miner is reachable everybody mines, or the chain would stop growing. */
export function mayMine({ roles }: Lesson, { self, peers }: Pick<Room, 'self' | 'peers'>): boolean {
  const miners = roles.flatMap(({ student, role }) => (role === 'miner' ? [student] : []))
  return miners.includes(self) || !miners.some(miner => peers.get(miner)?.isReachable)
}
