// Checks that each mistake in a question's markup gets a message that names it.

import { expect, test } from 'vitest'
import { findMistake, type QuestionMarkup } from '../../../../src/elements/question/find-mistake.ts'
import { english } from '../../../../src/locales/translator.ts'

const blank = { answer: '', tolerance: '', for: '', event: '', field: '', command: '' }
const mistakeIn = (markup: Partial<QuestionMarkup>) =>
  findMistake({ ...blank, name: 'hops', isNameTaken: false, choices: [], widget: null, ...markup }, english)

const choice = (value = '', correct = false) => ({ value, correct })
const widget = { events: { lookup: { detail: { key: true, hops: true } } } }
const prediction = { for: 'dht', event: 'lookup', field: 'hops', widget }

test.each<Partial<QuestionMarkup>>([
  { choices: [choice(), choice('', true)] },
  { answer: '0', tolerance: '0,5' },
  { ...prediction, tolerance: '1' },
  { ...prediction, choices: [choice('1'), choice('null')] },
  { ...prediction, event: 'anything', widget: {} },
])('accepts %j', markup => expect(mistakeIn(markup)).toBeNull())

test.each<[Partial<QuestionMarkup>, string]>([
  [{ name: '', answer: '3' }, 'needs a name'],
  [{ isNameTaken: true, answer: '3' }, 'already named “hops”'],
  [{}, 'needs swarm-choice elements'],
  [{ choices: [choice(), choice()] }, 'No choice is correct'],
  [{ choices: [choice('a', true), choice('a')] }, 'Two choices have the value “a”'],
  [{ choices: [choice('', true)], answer: '3' }, 'cannot have an answer'],
  [{ answer: 'three' }, 'answer="three" is not a number'],
  [{ answer: '3', tolerance: '-1' }, 'tolerance="-1" must be'],
  [{ ...prediction, field: '' }, 'needs the attributes for, event and field'],
  [{ ...prediction, choices: [choice('1', true)] }, 'The widget decides'],
  [{ ...prediction, choices: [choice()] }, 'needs a value'],
  [{ ...prediction, widget: null }, 'has the ID “dht”'],
  [{ ...prediction, widget: { events: {} } }, 'has no results to predict'],
  [{ ...prediction, event: 'constructor' }, 'no event named “constructor”. Use lookup.'],
  [{ ...prediction, field: 'hop' }, 'no field named “hop”. Use key or hops.'],
])('rejects %j', (markup, message) => expect(mistakeIn(markup)).toContain(message))
