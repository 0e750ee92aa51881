// Tests the request that finds the most frequent words in a user's text.

import { expect, test } from 'vitest'
import { accepts } from '../../../../src/engine/core/codec.ts'
import { record } from '../../../../src/engine/core/schema.ts'
import lab from '../../../../src/protocols/map-reduce/lab.ts'
import { schema } from '../../../../src/protocols/map-reduce/protocol.ts'

test('counts short words too, and breaks ties in favor of longer words', () => {
  const text = 'to be or not to be that is the question'
  expect(lab.requestForms!.countText!.requestFor({ text }, undefined as never)).toMatchObject({
    lines: ['to be', 'or not', 'to be', 'that is', 'the question'],
    words: ['to', 'be', 'question', 'that', 'not'],
  })
})

test.each([
  ['long words at its beginning', `${'internationalization '.repeat(20)}${'a '.repeat(80)}`.trim()],
  ['multibyte characters', 'распределённые системы '.repeat(20).trim()],
  ['a word that is too long to be counted', `${'ñ'.repeat(300)} a`],
])('text with %s produces a valid, complete request', (_, text) => {
  const request = lab.requestForms!.countText!.requestFor({ text }, undefined)
  const { type: __, ...requestFields } = request as { type: 'count'; lines: string[]; words: string[] }
  expect(accepts(record(schema.requests.count.request), requestFields)).toBe(true)
  expect(requestFields.lines.join(' ')).toBe(text)
})
