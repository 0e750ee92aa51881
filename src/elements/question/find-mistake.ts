// Finds the mistakes that an author can make in the markup of a <swarm-question>.

import type { Translator } from '../../locales/translator.ts'
import type { LabStep, ViolatedProperty } from '../lab/events.ts'
import { parseNumber } from './grading.ts'

export interface QuestionMarkup {
  readonly name: string
  readonly isNameTaken: boolean
  readonly choices: readonly { readonly correct: boolean; readonly value: string }[]
  readonly answer: string
  readonly tolerance: string
  readonly for: string
  readonly event: string
  readonly field: string
  readonly command: string
  /** Null if no element has the ID in `for`. */
  readonly widget: Widget | null
}

export interface Widget {
  /** By name, without `swarm-`. Missing while the element loads, and if it is the author's own. */
  readonly events?: Readonly<Record<string, { readonly detail: object }>>
}

/** A lab's events that carry plain data. The types keep the fields up to date. */
export const labEvents = {
  step: {
    detail: { id: true, type: true, title: true, caption: true, atMs: true } satisfies Record<keyof LabStep, true>,
  },
  property: { detail: { id: true, verdict: true, evidence: true } satisfies Record<keyof ViolatedProperty, true> },
}

/** The first mistake, or null. */
export function findMistake(question: QuestionMarkup, t: Translator): string | null {
  const { name, choices, answer, tolerance } = question
  if (name === '') return t('This question needs a name attribute, under which its answer is saved.')
  if (question.isNameTaken) return t('Another question on this page is already named “{name}”.', { name })
  if (answer !== '' && parseNumber(answer) === null)
    return t('{attribute} is not a number.', { attribute: `answer="${answer}"` })
  if (tolerance !== '' && (parseNumber(tolerance) ?? -1) < 0)
    return t('{attribute} must be a number that is zero or greater.', { attribute: `tolerance="${tolerance}"` })
  if (choices.length > 0 && (answer !== '' || tolerance !== ''))
    return t('A question with choices cannot have an answer or tolerance attribute.')
  const keys = choices.map(keyOfChoice)
  const repeated = keys.find((key, index) => keys.indexOf(key) !== index)
  if (repeated !== undefined) return t('Two choices have the value “{value}”.', { value: repeated })
  if (question.for || question.event || question.field || question.command) return findMistakeInPrediction(question, t)
  if (choices.length === 0 && answer === '')
    return t('This question needs swarm-choice elements, an answer attribute or a for attribute.')
  if (choices.length > 0 && !choices.some(({ correct }) => correct))
    return t('No choice is correct. Add the correct attribute to one of them.')
  return null
}

function findMistakeInPrediction(question: QuestionMarkup, t: Translator): string | null {
  const { choices, event, field, widget } = question
  if (!question.for || !event || !field) return t('A prediction needs the attributes for, event and field.')
  if (question.answer !== '' || choices.some(({ correct }) => correct))
    return t('The widget decides whether a prediction is correct. Remove the answer and correct attributes.')
  if (choices.some(({ value }) => value === ''))
    return t('Each choice of a prediction needs a value attribute to compare with the result.')
  if (widget === null) return t('No element on this page has the ID “{id}”.', { id: question.for })
  const { events } = widget
  if (events === undefined) return null
  if (Object.keys(events).length === 0)
    return t('“{id}” has no results to predict. Use an activity or a lab.', { id: question.for })
  const detail = Object.hasOwn(events, event) ? events[event]?.detail : undefined
  if (detail === undefined)
    return t('“{id}” has no event named “{event}”. Use {allowed}.', {
      id: question.for,
      event,
      allowed: either(events, t),
    })
  return findUnknownField(question, detail, t)
}

export function findUnknownField(
  { event, field }: Pick<QuestionMarkup, 'event' | 'field'>,
  detail: object,
  t: Translator,
): string | null {
  if (Object.hasOwn(detail, field)) return null
  if (Object.keys(detail).length === 0) return t('The event “{event}” has no fields to predict.', { event })
  return t('The event “{event}” has no field named “{field}”. Use {allowed}.', {
    event,
    field,
    allowed: either(detail, t),
  })
}

/** Identifies a choice in events and saved answers. */
export const keyOfChoice = ({ value }: { readonly value: string }, index: number): string =>
  `${value === '' ? index + 1 : value}`

const either = (named: object, { language }: Translator): string =>
  new Intl.ListFormat(language, { type: 'disjunction' }).format(Object.keys(named))
