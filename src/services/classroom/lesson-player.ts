// Plays a lesson's plan. Its position is part of the lesson, so it survives a reload, and every step can be entered from any other.

import { utf8Encode } from '../../engine/core/bytes.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { hashOf } from '../../network/room/records/store.ts'
import type { ActivityDirector } from './activity-director.ts'
import type { ChallengeDirector, GameMove } from './challenges/challenge-director.ts'
import type { ClassChallenge } from './challenges/class-challenge.ts'
import { groupSizeMaxOf } from './class-activity.ts'
import type { ClassRecords } from './class-records.ts'
import { countPredictions } from './class-report.ts'
import type { ClassSession } from './class-session.ts'
import type { LabSynchronizer } from './lab-synchronizer.ts'
import {
  currentQuestionOf,
  isAwaitingCode,
  type LessonContent,
  type LiveRuns,
  type Question,
  questionsMax,
  type ShownRun,
} from './lesson.ts'
import {
  type ActivitySubject,
  type ChallengeSubject,
  type DevicesSubject,
  type LabSubject,
  type LessonPlan,
  type PlanStep,
  parseLessonPlan,
  stepNumberOf,
} from './lesson-plan.ts'
import type { RunControls } from './run-controls.ts'

type Subject = PlanStep['subject']

export interface LessonPlayerOptions {
  readonly session: ClassSession
  readonly records: Pick<ClassRecords, 'planSource'>
  readonly director: ActivityDirector
  readonly challenges: Pick<ChallengeDirector, 'create' | 'finishedIn' | 'next' | 'nextMove' | 'change'>
  readonly synchronizer: Pick<LabSynchronizer, 'returnToLesson'>
  readonly runs: Pick<RunControls, 'startStep'>
  /** Simulates the lab up to the step's moment. Rejects if the step is invalid. */
  simulate(subject: LabSubject): Promise<ShownRun>
  onError(error: unknown): void
}

/** What the Next button is going to do. */
export type NextMove =
  | { readonly type: 'reveal' | 'answer' | 'closeQuestion' | 'startClusters' | 'return' | 'end' }
  | { readonly type: 'game'; readonly move: GameMove }
  | { readonly type: 'step'; readonly step: PlanStep }

export class LessonPlayer {
  readonly #options: LessonPlayerOptions
  #plan: LessonPlan | null
  /** A lab takes a moment to load, so moves take turns. */
  #moves = Promise.resolve()
  /** Aborts when the class leaves the current step. */
  #visit = new AbortController()

  constructor(options: LessonPlayerOptions) {
    this.#options = options
    const { planSource } = options.records
    this.#plan = planSource === '' ? null : parseLessonPlan(planSource)
  }

  get plan(): LessonPlan | null {
    return this.#plan
  }

  get stepCount(): number {
    return 1 + (this.#plan?.steps.length ?? 0)
  }

  /** Null in the first step, and while the instructor improvises. */
  get step(): PlanStep | null {
    const { number, isAside } = this.#lesson.step
    return isAside ? null : this.#stepAt(number)
  }

  get nextMove(): NextMove {
    const [question, { number, isAside }] = [currentQuestionOf(this.#lesson), this.#lesson.step]
    const next = this.#stepAt(number + 1)
    if (question?.phase === 'open') return { type: 'reveal' }
    if (question !== null && !isQuestionOf(this.step, question)) return { type: 'closeQuestion' }
    if (question?.outcome === null && this.step!.question!.answer !== null) return { type: 'answer' }
    if (isAwaitingCode(this.#lesson)) return { type: 'startClusters' }
    const gameMove = this.#options.challenges.nextMove
    if (gameMove !== null) return { type: 'game', move: gameMove }
    if (isAside) return { type: this.#plan === null ? 'end' : 'return' }
    return next === null ? { type: 'end' } : { type: 'step', step: next }
  }

  /** Whether the next activity is for the whole class. A live run before it would undo any preparation. */
  get isOverlayNeeded(): boolean {
    const { number } = this.#lesson.step
    const upcoming = this.#plan?.steps
      .slice(number - 1)
      .find(({ subject }) => subject && subject.type !== 'lab')?.subject
    return number > 1 && upcoming?.type === 'activity' && groupSizeMaxOf(upcoming.settings) === null
  }

  /** Begins another plan at its first step. */
  start(plan: LessonPlan | null): Promise<void> {
    this.#setPlan(plan)
    return this.#move(() => this.#enter(1, false))
  }

  /** Replaces the plan with an edited one, and stays at the same step number. The class notices only if that step has changed. */
  revise(plan: LessonPlan): Promise<void> {
    const shown = ({ title, text, question, subject }: Partial<PlanStep>) => ({ title, text, question, subject })
    const before = this.step
    this.#setPlan(plan)
    return this.#move(async () => {
      const { step } = this.#lesson
      const number = Math.min(step.number, this.stepCount)
      const isSame = step.isAside || before === null || deepEqual(shown(before), shown(this.step ?? {}))
      if (isSame) this.#options.session.change({ step: { ...step, number, lesson: plan.title } })
      else await this.#enter(number, false)
    })
  }

  /** Takes the current view to be this step of the plan, after the instructor has added it. */
  adoptView(plan: LessonPlan, number: number): void {
    this.#setPlan(plan)
    const { title, text } = this.#stepAt(number)!
    const step = { lesson: plan.title, number, isAside: false, title, text, explanation: '' }
    this.#options.session.change({ step })
  }

  next(): Promise<void> {
    return this.#move(async () => {
      const [move, { number }] = [this.nextMove, this.#lesson.step]
      if (move.type === 'reveal') this.#reveal()
      if (move.type === 'answer') this.#revealAnswer()
      if (move.type === 'closeQuestion') this.#options.session.change({ questions: this.#withQuestionOf(this.step) })
      if (move.type === 'startClusters') this.#leaveLobby()
      if (move.type === 'game') await this.#options.challenges.next()
      if (move.type === 'return' || move.type === 'step') await this.#enter(number + Number(move.type === 'step'))
    })
  }

  back(): Promise<void> {
    return this.#move(async () => {
      const { step, challenge } = this.#lesson
      const { number, isAside } = step
      // A slip on the clicker must not discard a game.
      if (challenge?.phase === 'playing' && !challenge.isPaused) this.#options.challenges.change({ isPaused: true })
      else if (isAside || number > 1) await this.#enter(isAside ? number : number - 1)
    })
  }

  goTo(number: number): Promise<void> {
    return this.#move(() => this.#enter(number))
  }

  /** Shows something that is not in the plan. */
  improvise(subject: NonNullable<Subject>): Promise<void> {
    return this.#move(() => {
      const step = { ...this.#lesson.step, isAside: true, title: '', text: '', explanation: '' }
      return this.#show(subject, null, () => ({ step, questions: this.#withQuestionOf(null) }))
    })
  }

  /** Asks a question next to whatever the class is looking at. */
  ask(question: Pick<Question, 'id' | 'text' | 'options'>): void {
    const asked = { ...question, phase: 'open', counts: [], outcome: null } as const
    this.#options.session.change({ questions: [...this.#withQuestionOf(null), asked].slice(-questionsMax) })
  }

  changeQuestion(change: Partial<Question>): void {
    const current = currentQuestionOf(this.#lesson)
    const questions = this.#lesson.questions.map(one => (one === current ? { ...one, ...change } : one))
    this.#options.session.change({ questions })
  }

  close(): void {
    this.#visit.abort()
  }

  get #lesson() {
    return this.#options.session.lesson
  }

  #setPlan(plan: LessonPlan | null): void {
    this.#plan = plan
    this.#options.records.planSource = plan?.source ?? ''
  }

  #stepAt(number: number): PlanStep | null {
    return this.#plan?.steps[number - stepNumberOf(0)] ?? null
  }

  #move(move: () => Promise<void>): Promise<void> {
    this.#moves = this.#moves.then(move).catch(this.#options.onError)
    return this.#moves
  }

  /** The predictions are counted only now, because some may have arrived since the page was drawn. */
  #reveal(): void {
    const question = currentQuestionOf(this.#lesson)!
    this.changeQuestion({ phase: 'counted', counts: countPredictions(question, this.#options.session.predictions) })
    if (isQuestionOf(this.step, question) && this.step!.question!.answer === null) this.#revealAnswer()
  }

  /** This is a move of its own, so that the class can discuss a split vote first. */
  #revealAnswer(): void {
    const { answer, explanation } = this.step!.question!
    this.changeQuestion({ outcome: answer })
    this.#options.session.change({ step: { ...this.#lesson.step, explanation } })
  }

  #enter(number: number, mayContinue = true): Promise<void> {
    const step = this.#stepAt(number)
    return this.#show(step?.subject ?? null, mayContinue ? (this.step?.subject ?? null) : null, () => {
      const questions = this.#withQuestionOf(step)
      const [asked, planned] = [questions.at(-1), step?.question]
      const isAnswered = asked?.phase === 'counted' && (asked.outcome !== null || planned!.answer === null)
      const explanation = isAnswered ? planned!.explanation : ''
      const { title = '', text = '' } = step ?? {}
      return { questions, step: { lesson: this.#plan?.title ?? '', number, isAside: false, title, text, explanation } }
    })
  }

  /** Closes the current question and asks the step's. One that the class has seen the answer to stays revealed. */
  #withQuestionOf(step: PlanStep | null): readonly Question[] {
    const id = questionIdOf(step)
    const { questions } = this.#lesson
    const others = questions.filter(one => one.id !== id).map(one => ({ ...one, phase: 'closed' as const }))
    if (id === null) return others
    const { counts = [], outcome = null } = questions.find(one => one.id === id) ?? {}
    const phase = counts.length > 0 ? 'counted' : 'open'
    const asked = { id, text: step!.title, options: step!.question!.options, phase, counts, outcome } as const
    return [...others, asked].slice(-questionsMax)
  }

  /** Every screen changes at once, because the step and its subject are published together. */
  async #show(subject: Subject, previous: Subject, position: () => Partial<LessonContent>): Promise<void> {
    const { session, synchronizer, simulate } = this.#options
    const shown = subject?.type === 'lab' ? await simulate(subject) : null
    const challenge = subject?.type === 'challenge' ? await this.#gameFor(subject, position().step?.title ?? '') : null
    this.#visit.abort()
    this.#visit = new AbortController()
    const isContinued = isSameRun(previous, subject)
    if (subject?.type === 'devices' && isContinued && this.#lesson.shown?.type === 'live') {
      session.change(position())
      return
    }
    const running =
      subject?.type === 'activity'
        ? this.#activityFor(subject, isContinued ? (previous as ActivitySubject) : null)
        : { activity: null, sides: [] }
    session.change({ ...position(), shown, challenge, ...running })
    synchronizer.returnToLesson()
    if (subject?.type === 'devices') this.#startOnDevices(subject)
  }

  async #gameFor(subject: ChallengeSubject, title: string): Promise<ClassChallenge> {
    const { challenges } = this.#options
    const { kind, game, texts } = subject
    return (
      challenges.finishedIn(title, subject) ??
      (await challenges.create({ kind, game: game ?? 1, hasSequel: game === null }, texts))
    )
  }

  /**
   * Continues the activity of the `previous` step, or starts a new one if that is null. If both steps have the same fault,
   * it affects the same students, even if others have joined or left in between.
   */
  #activityFor({ settings, fault, actions }: ActivitySubject, previous: ActivitySubject | null) {
    const [{ director }, { sides, activity: running }] = [this.#options, this.#lesson]
    const current = (previous && running) || director.create(settings)
    const activity = { ...current, settings }
    for (const action of actions) Object.assign(activity, director.effectOf(action, activity))
    const isInEffect = fault === 'partition' ? sides.length > 0 : fault === 'crash' && current.crashed.length > 0
    return previous?.fault === fault && isInEffect ? { activity, sides } : director.withFault(activity, fault)
  }

  /** An improvised step has no plan to take its setup from. */
  #leaveLobby(): void {
    if (this.#options.session.studentsWithCode.length === 0) return
    const [planned, { attributes }] = [this.step?.subject, this.#lesson.shown as LiveRuns]
    const subject = planned?.type === 'devices' ? planned : ownCodeSubjectOf(attributes.protocol)
    this.#visit.abort()
    this.#visit = new AbortController()
    this.#startOnDevices(subject)
  }

  #startOnDevices(subject: DevicesSubject): void {
    this.#options.runs.startStep(subject, this.#visit.signal).catch(this.#options.onError)
  }
}

/** Runs each student's solution of an assignment, in groups of five. */
export const ownCodeSubjectOf = (protocol: string): DevicesSubject => ({
  type: 'devices',
  attributes: { protocol, scenario: null, mutant: null, options: null, isPlayed: false },
  nodes: null,
  groupSize: 5,
  fault: null,
  firstStep: 0,
})

const isSameRun = (previous: Subject, subject: Subject): boolean =>
  subject !== null &&
  'firstStep' in subject &&
  previous?.type === subject.type &&
  previous.firstStep === subject.firstStep

/** An improvised question keeps its random ID when it is added as a step. */
const isQuestionOf = (step: PlanStep | null, { text }: Question): boolean =>
  Boolean(step?.question) && text === step!.title

/** A step's question keeps its predictions when the instructor comes back to it, unless it has been edited. */
const questionIdOf = (step: PlanStep | null): string | null =>
  step?.question ? hashOf(utf8Encode(JSON.stringify([step.title, step.question.options]))).slice(0, 16) : null
