// Checks that text is converted to the type of an option. The tests use every kind of schema, with text as a user would
// type it.

import { expect, test } from 'vitest'
import { parseSetOptions } from '../../../src/cli/set-option.ts'
import { bool, enumOf, list, nullable, record, text, uint } from '../../../src/engine/core/schema.ts'
import { wireValue } from '../../../src/engine/core/wire-value.ts'

const schemas = {
  count: uint,
  isOn: bool,
  word: enumOf('push', 'pull'),
  range: list(uint),
  ends: record({ low: uint, high: uint }),
  perhaps: nullable(uint),
  say: text,
  any: wireValue,
}

test.each([
  ['count=3', 3],
  ['isOn=true', true],
  ['isOn=false', false],
  ['word=pull', 'pull'],
  ['range=300..600', [300, 600]],
  ['ends=300..600', { low: 300, high: 600 }],
  ['perhaps=none', null],
  ['perhaps=4', 4],
  ['say=12', '12'],
  ['say=none', 'none'],
  ['say=a=b', 'a=b'],
  ['say=', ''],
  ['any={"a":[1]}', { a: [1] }],
  ['any={torn', '{torn'],
] as const)('--set %s', (typed, value) => {
  const [name] = typed.split('=')
  expect(parseSetOptions([typed], schemas)).toEqual({ [name!]: value })
})
