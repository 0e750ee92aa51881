// Parses a lesson's source file, which is Markdown with one `##` heading per step. The guide "Writing a lesson" describes the
// format. The same plan is played in a class and printed in the course.

import { utf8Length } from '../../engine/core/bytes.ts'
import { bool, enumOf, intBetween, type Schema, textOf } from '../../engine/core/schema.ts'
import { deepEqual } from '../../engine/core/state-value.ts'
import { msg, type Text } from '../../engine/core/text.ts'
import { assignmentLabPrefix, classAssignments } from '../../lab/catalog.ts'
import { type ActivityKind, activityKinds } from '../activities/catalog.ts'
import { formatSetting, parseSetting, parseValue, SettingError } from '../activities/definition.ts'
import type { GameNumber } from '../challenges/challenge.ts'
import { gameNumber } from './challenges/class-challenge.ts'
import {
  type ActivitySettings,
  type ClassActionName,
  type ClassActivityKind,
  classActionsOf,
  classSettingsOf,
  defaultClassSettings,
} from './class-activity.ts'
import { groupSizeMax, groupSizeMin } from './groups.ts'
import {
  besideBytesMax,
  type LiveRuns,
  linkBytesMax,
  optionBytesMax,
  optionsMax,
  questionBytesMax,
  stepTextBytesMax,
} from './lesson.ts'
import { VoteSteps } from './vote-steps.ts'

export const planBytesMax = 200_000
const stepsMax = 50

export interface LessonPlan {
  readonly source: string
  readonly title: string
  /** The Markdown before the first step. Only the printed plan shows it. */
  readonly introduction: string
  readonly steps: readonly PlanStep[]
}

export interface PlanStep {
  readonly title: string
  /** Zero if the author has not estimated it. */
  readonly minutes: number
  /** Markdown that every screen shows. */
  readonly text: string
  /** Markdown that only the instructor sees. */
  readonly notes: string
  /** The step's title is the question. */
  readonly question: StepQuestion | null
  readonly subject: LabSubject | DevicesSubject | ActivitySubject | ChallengeSubject | null
}

interface StepQuestion {
  readonly options: readonly string[]
  /** Null if the question has no right answer. */
  readonly answer: number | null
  /** Markdown that appears together with the answer. */
  readonly explanation: string
}

/** A simulation, either at a named moment or in the `state` that "Add this view" saved. */
export interface LabSubject {
  readonly type: 'lab'
  readonly protocol: string
  readonly attributes: Readonly<Record<'scenario' | 'seed' | 'nodes' | 'mutant' | 'options', string | null>>
  readonly moment: string | null
  readonly state: string | null
  readonly beside: string | null
}

interface Running {
  /** The index of the step that starts the run. The steps after it keep that run going. */
  readonly firstStep: number
}

export interface DevicesSetup {
  readonly attributes: LiveRuns['attributes']
  readonly nodes: number | null
  /** Null for one run with the whole class. */
  readonly groupSize: number | null
}

export interface DevicesSubject extends DevicesSetup, Running {
  readonly type: 'devices'
  readonly fault: 'partition' | 'crash' | 'crash-leader' | null
}

export interface ActivitySubject extends Running {
  readonly type: 'activity'
  readonly settings: ActivitySettings
  readonly fault: 'partition' | 'crash' | null
  /** What the instructor does at the start of the step. */
  readonly actions: readonly ClassActionName[]
}

export interface ChallengeSubject {
  readonly type: 'challenge'
  readonly kind: ActivityKind
  /** Null for both games, one after the other. */
  readonly game: GameNumber | null
  /** Texts of the author's own, for the challenge's `textsIn`. */
  readonly texts?: readonly string[]
}

export class LessonPlanError extends Error {
  override readonly name = 'LessonPlanError'
  /** What is wrong, and in which step. */
  readonly text: Text

  /** `index` is the step's position in `steps`. */
  constructor(problem: Text, step?: { readonly index: number; readonly title: string }) {
    super(`${step === undefined ? 'lesson' : step.title}: ${problem.message} ${JSON.stringify(problem.values ?? {})}`)
    this.text =
      step === undefined
        ? problem
        : msg('Step {number}, “{title}”: {problem}', {
            number: stepNumberOf(step.index),
            title: step.title.slice(0, 80),
            problem,
          })
  }
}

/** Every lesson begins with the class code, which is step 1. */
export const stepNumberOf = (index: number): number => index + 2

export const durationOf = ({ steps }: LessonPlan): number => steps.reduce((sum, { minutes }) => sum + minutes, 0)

/** Throws `LessonPlanError`. It does not check that the labs exist, because that would load them. */
export function parseLessonPlan(source: string): LessonPlan {
  if (utf8Length(source) > planBytesMax)
    throw new LessonPlanError(msg('A lesson can have {kilobytes} kB at most.', { kilobytes: planBytesMax / 1000 }))
  const [head, ...sections] = splitAtSteps(source)
  const [, title, introduction = ''] = /^\s*# +(\S.*)\n?([\s\S]*)$/.exec(head!.join('\n')) ?? []
  if (title === undefined || utf8Length(title) > questionBytesMax)
    throw new LessonPlanError(msg('A lesson starts with a short title, such as “# Gossip”.'))
  if (sections.length === 0 || sections.length > stepsMax)
    throw new LessonPlanError(
      msg('A lesson needs 1 to {max} steps. Each starts with a heading such as “## Warm-up”.', { max: stepsMax }),
    )
  const steps: PlanStep[] = []
  const votes = new VoteSteps()
  for (const [heading, ...lines] of sections) steps.push(parseStep(heading!.slice(2).trim(), lines, steps, votes))
  return { source, title: title.trim(), introduction: introduction.trim(), steps }
}

const isFence = (line: string): boolean => line.startsWith('```')

function splitAtSteps(source: string): string[][] {
  const sections: string[][] = [[]]
  let isInCode = false
  for (const line of source.split(/\r\n?|\n/)) {
    if (isFence(line)) isInCode = !isInCode
    if (!isInCode && /^##( |$)/.test(line)) sections.push([])
    sections.at(-1)!.push(line)
  }
  return sections
}

function parseStep(title: string, lines: readonly string[], earlier: readonly PlanStep[], votes: VoteSteps): PlanStep {
  const fail = (problem: Text): never => {
    throw new LessonPlanError(problem, { index: earlier.length, title })
  }
  const { settings, text, options, explanation, notes } = sortLines(lines, fail)
  if (title === '' || utf8Length(title) > questionBytesMax) fail(msg('Give the step a short title.'))
  if (utf8Length(`${text}\n\n${explanation}`) > stepTextBytesMax) fail(msg('Its text is too long for one screen.'))
  const fields = new Fields(settings, fail)
  const minutes = fields.number('minutes', 0, 180) ?? 0
  const subject = subjectOf(fields, earlier, votes)
  fields.expectNoOthers()
  return { title, minutes, text, notes, subject, question: questionOf(options, explanation, fail) }
}

type Fail = (problem: Text) => never

/** Quoted lines are notes, a task list holds a question's options, and the text after it explains the answer. */
function sortLines(lines: readonly string[], fail: Fail) {
  const parts = { settings: [''], text: [''], options: [] as string[], explanation: [''], notes: [''] }
  let fence: 'step' | 'code' | null = null
  for (const line of lines) {
    const prose = parts.options.length === 0 ? parts.text : parts.explanation
    if (fence === 'step' || (fence === null && line.trim() === '```step')) {
      if (!isFence(line)) parts.settings.push(line)
      else fence = fence === null ? 'step' : null
    } else if (fence === 'code' || isFence(line)) {
      prose.push(line)
      if (isFence(line)) fence = fence === null ? 'code' : null
    } else if (line.startsWith('>')) parts.notes.push(line.replace(/^> ?/, ''))
    else if (/^[-*] \[[ xX]\]/.test(line)) parts.options.push(line)
    else {
      prose.push(line)
      if (line.trim() === '' && parts.notes.at(-1) !== '') parts.notes.push('')
    }
  }
  if (fence !== null) fail(msg('A block that starts with ``` does not end.'))
  const join = (lines: readonly string[]) => lines.join('\n').trim()
  return { ...parts, text: join(parts.text), explanation: join(parts.explanation), notes: join(parts.notes) }
}

function questionOf(lines: readonly string[], explanation: string, fail: Fail): StepQuestion | null {
  if (lines.length === 0) return null
  const options = lines.map(line => line.slice('- [ ]'.length).trim())
  const answers = lines.flatMap((line, index) => (line[3] === ' ' ? [] : index))
  if (options.length < 2 || options.length > optionsMax || options.includes(''))
    fail(msg('A question needs 2 to {max} options.', { max: optionsMax }))
  const tooLong = options.find(option => utf8Length(option) > optionBytesMax)
  if (tooLong !== undefined) fail(msg('Shorten this option: “{option}”', { option: tooLong.slice(0, 200) }))
  if (answers.length > 1) fail(msg('Mark only one option with [x].'))
  return { options, answer: answers[0] ?? null, explanation }
}

function subjectOf(fields: Fields, earlier: readonly PlanStep[], votes: VoteSteps): PlanStep['subject'] {
  const lab = fields.text('lab', 64)
  if (lab !== null) {
    const [scenario, seed, nodes, mutant] = ['scenario', 'seed', 'nodes', 'mutant'].map(name => fields.text(name, 64))
    const options = fields.text('options', 10_000)
    return {
      type: 'lab',
      protocol: lab,
      attributes: { scenario: scenario!, seed: seed!, nodes: nodes!, mutant: mutant!, options },
      moment: fields.text('moment', 64),
      state: fields.text('state', linkBytesMax),
      beside: fields.text('beside', besideBytesMax),
    }
  }
  const challenge = fields.word('challenge', activityKinds)
  if (challenge !== null)
    return {
      type: 'challenge',
      kind: challenge,
      game: fields.parse('game', text => parseValue('game', gameNumber, text)),
    }
  const assignment = fields.word('assignment', classAssignments)
  const protocol = assignment === null ? fields.text('devices', 64) : assignmentLabPrefix + assignment
  const isRestart = fields.isYes('restart') ?? false
  const previous = isRestart ? null : earlier.at(-1)?.subject
  if (protocol !== null) {
    const isSame = previous?.type === 'devices' && previous.attributes.protocol === protocol
    return devicesOf(protocol, fields, isSame ? previous : null, earlier.length)
  }
  const kind = fields.word('activity', activityKinds)
  if (kind === null) return null
  if (kind === 'vote') {
    const game = votes.read(fields, earlier.length, isRestart)
    return game && { type: 'challenge', kind, ...game }
  }
  const isSame = previous?.type === 'activity' && previous.settings.kind === kind
  return activityOf(kind, fields, isSame ? previous : null, earlier.length)
}

/** A step inherits the setup of the step before it, and keeps its run going unless it changes that setup. */
function devicesOf(protocol: string, fields: Fields, previous: DevicesSubject | null, index: number): DevicesSubject {
  const setup = {
    attributes: {
      protocol,
      scenario: fields.text('scenario', 64) ?? previous?.attributes.scenario ?? null,
      mutant: fields.text('mutant', 64) ?? previous?.attributes.mutant ?? null,
      options: fields.text('options', 10_000) ?? previous?.attributes.options ?? null,
      isPlayed: fields.isYes('play') ?? previous?.attributes.isPlayed ?? false,
    },
    nodes: fields.number('nodes', 1, 128) ?? previous?.nodes ?? null,
    groupSize: fields.number('groups', groupSizeMin, groupSizeMax) ?? previous?.groupSize ?? null,
  }
  const isKept = previous !== null && JSON.stringify({ ...previous, ...setup }) === JSON.stringify(previous)
  const fault = fields.word('fault', ['partition', 'crash', 'crash-leader'])
  return { type: 'devices', ...setup, fault, firstStep: isKept ? previous.firstStep : index }
}

/** A step inherits the settings of the step before it, and keeps its run going unless it changes one that is not live. */
function activityOf(
  kind: ClassActivityKind,
  fields: Fields,
  previous: ActivitySubject | null,
  index: number,
): ActivitySubject {
  const settings: Record<string, unknown> = { ...(previous?.settings ?? defaultClassSettings(kind)) }
  let firstStep = previous?.firstStep ?? index
  for (const [name, setting] of classSettingsOf(kind)) {
    const value = fields.parse(name, text => parseSetting(name, setting, text)) ?? settings[name]
    if (!setting.isLive && !deepEqual(value, settings[name])) firstStep = index
    settings[name] = value
  }
  return {
    type: 'activity',
    settings: settings as ActivitySettings,
    fault: fields.word('fault', ['partition', 'crash']),
    actions: classActionsOf(kind).flatMap(([name]) => (fields.isYes(name) ? name : [])),
    firstStep,
  }
}

/** The `name: value` lines of a step. Each getter returns null if the line is missing. */
class Fields {
  readonly #unread = new Map<string, string>()
  readonly #fail: Fail

  constructor(lines: readonly string[], fail: Fail) {
    this.#fail = fail
    for (const line of lines.filter(line => line.trim() !== '')) {
      const [, name, value] = /^\s*([\w-]+):\s*(\S.*)$/.exec(line) ?? []
      if (name === undefined || this.#unread.has(name))
        fail(msg('Write each setting once, as “name: value”. Check “{line}”.', { line: line.slice(0, 80) }))
      this.#unread.set(name!, value!.trim())
    }
  }

  parse<Value>(name: string, parse: (text: string) => Value): Value | null {
    const text = this.#unread.get(name)
    this.#unread.delete(name)
    try {
      return text === undefined ? null : parse(text)
    } catch (error) {
      if (!(error instanceof SettingError)) throw error
      return this.#fail(error.text)
    }
  }

  text(name: string, bytesMax: number): string | null {
    return this.#value(name, textOf(bytesMax))
  }

  word<const Word extends string>(name: string, words: readonly Word[]): Word | null {
    return this.#value(name, enumOf(...words))
  }

  isYes(name: string): boolean | null {
    return this.#value(name, bool)
  }

  number(name: string, min: number, max: number): number | null {
    return this.#value(name, intBetween(min, max))
  }

  #value<Value>(name: string, schema: Schema<Value>): Value | null {
    return this.parse(name, text => parseValue(name, schema, text))
  }

  expectNoOthers(): void {
    const [name] = this.#unread.keys()
    if (name !== undefined) this.#fail(msg('This step has no setting “{name}”.', { name: name.slice(0, 80) }))
  }
}

/** The source of a step that shows this subject. It is the inverse of parsing one. */
export function stepSourceOf(
  title: string,
  subject: PlanStep['subject'],
  options: readonly string[] = [],
  answer: number | null = null,
): string {
  const lines = Object.entries(subject === null ? {} : settingsOf(subject))
    .filter(([, value]) => value !== null && value !== '')
    .map(([name, value]) => `${name}: ${`${value}`.replace(/\s*\n\s*/g, ' ')}`)
  const settings = lines.length === 0 ? '' : ['```step', ...lines, '```'].join('\n')
  const blocks = [
    `## ${title}`,
    settings,
    options.map((option, index) => `- [${index === answer ? 'x' : ' '}] ${option}`).join('\n'),
  ]
  return `${blocks.filter(block => block !== '').join('\n\n')}\n`
}

/** Inserts a step's source into a lesson's, so that it gets this number. */
export function withStep(source: string, number: number, step: string): string {
  const sections = splitAtSteps(source).map(lines => `${lines.join('\n').trimEnd()}\n`)
  return sections.toSpliced(number - stepNumberOf(0) + 1, 0, step).join('\n')
}

function settingsOf(subject: NonNullable<PlanStep['subject']>): Record<string, string | number | null> {
  if (subject.type === 'lab') {
    const { protocol, attributes, moment, state, beside } = subject
    return { lab: protocol, ...attributes, moment, state, beside }
  }
  if (subject.type === 'devices') {
    const { protocol, isPlayed, ...attributes } = subject.attributes
    const { nodes, groupSize, fault } = subject
    return {
      ...(protocol.startsWith(assignmentLabPrefix)
        ? { assignment: protocol.slice(assignmentLabPrefix.length) }
        : { devices: protocol }),
      restart: 'yes',
      ...attributes,
      nodes,
      groups: groupSize,
      play: isPlayed ? 'yes' : null,
      fault,
    }
  }
  if (subject.type === 'challenge') return { challenge: subject.kind, game: subject.game }
  const { kind, ...settings } = subject.settings
  return {
    activity: kind,
    restart: 'yes',
    ...Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, formatSetting(value)])),
    fault: subject.fault,
    ...Object.fromEntries(subject.actions.map(action => [action, 'yes'])),
  }
}
