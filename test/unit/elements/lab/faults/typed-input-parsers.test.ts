// Text typed by the user is parsed, or rejected with an error that names the field.

import { describe, expect, test } from 'vitest'
import { parsePartitionGroups, twoHalvesText } from '../../../../../src/elements/lab/faults/swarm-faults.ts'
import { InvalidFieldError, parseTypedText } from '../../../../../src/elements/shared/schema-control.ts'
import { peerId } from '../../../../../src/engine/core/ids.ts'
import { intRangeBetween } from '../../../../../src/engine/core/int-range.ts'
import {
  bool,
  intBetween,
  list,
  nullable,
  peer,
  type Schema,
  text,
  uint,
} from '../../../../../src/engine/core/schema.ts'
import { LocalizedFormatter } from '../../../../../src/lab/localized-formatter.ts'
import { createTranslator } from '../../../../../src/locales/translator.ts'
import { spanish } from '../../../../support/translators.ts'

const members = ['n1', 'n2', 'n3', 'n4', 'n5'].map(peerId)

describe('typed values', () => {
  const formatter = new LocalizedFormatter({ count: 'number' }, createTranslator('es', { number: 'número' }))
  const parse = (schema: Schema<any>, typed: string) =>
    parseTypedText(typed, 'count', schema, { formatter, t: spanish })

  test.each([
    [uint, ' 3 ', 3],
    [text, 'three', 'three'],
    [text, '3', '3'],
    [text, ' two words ', ' two words '],
    [peer, 'n2', 'n2'],
    [bool, 'true', true],
    [list(peer), '["n1","n2"]', ['n1', 'n2']],
    [nullable(peer), 'null', null],
    [nullable(text), '9', '9'],
    [nullable(text), 'null', null],
    [nullable(uint), '9', 9],
    [intRangeBetween(1, 9), '[2,3]', [2, 3]],
  ] as [Schema<any>, string, unknown][])('%o: %j is %j', (schema, typed, value) => {
    expect(parse(schema, typed)).toEqual(value)
  })

  test.each([
    [intBetween(1, 2_000), 'many', 'número: hace falta un número entero de 1 a 2000.'],
    [intBetween(1, 2_000), '0', 'número: hace falta un número entero de 1 a 2000.'],
    [intRangeBetween(1, 9), '[3,2]', 'número: el primer número es mayor que el segundo.'],
    [intRangeBetween(1, 9), '[3,]', 'número: hace falta un número entero de 1 a 9.'],
    [peer, '', 'número: este valor no es posible.'],
    [list(peer), '[1]', 'número: este valor no es posible.'],
  ] as [Schema<any>, string, string][])(
    '%o: %j is rejected with the display name of the field',
    (schema, typed, message) => {
      expect(() => parse(schema, typed)).toThrow(new InvalidFieldError(message))
    },
  )
})

describe('partition groups', () => {
  test('are separated by bars', () => {
    expect(parsePartitionGroups('n1 n2|n3,n4  n5', members)).toEqual([
      ['n1', 'n2'],
      ['n3', 'n4', 'n5'],
    ])
    expect(parsePartitionGroups('n1 | ', members)).toEqual([['n1']])
  })

  test.each(['', ' | ', 'n1 n1', 'n1 | n9', '<b>'])('%j is invalid', text =>
    expect(parsePartitionGroups(text, members)).toBeNull(),
  )

  test('default to two halves', () => {
    expect(twoHalvesText(members)).toBe('n1 n2 n3 | n4 n5')
    expect(parsePartitionGroups(twoHalvesText(members), members)).toEqual([members.slice(0, 3), members.slice(3)])
  })
})
