// Checks that the examples in the README of the checkers work.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { linearizable } from '../../../../src/engine/checkers/consistency/linearizable.ts'
import { casRegister } from '../../../../src/engine/checkers/models/cas-register.ts'
import { verdictOf } from '../../../../src/engine/checkers/time-slicing.ts'
import { parseHistory } from '../../../../src/engine/trace/operation-history/serialization.ts'
import { english } from '../../../../src/locales/translator.ts'
import { counterModel } from './counter-model.ts'
import { call, historyOf, info, invoke } from './history-builder.ts'

const readme = readFileSync(join(import.meta.dirname, '../../../../src/engine/checkers/README.md'), 'utf8')

test('the first example prints what the README says', () => {
  const text = /parseHistory\(`([^`]*)`\)/.exec(readme)![1]!
  const verdict = verdictOf(linearizable(parseHistory(text), casRegister))
  expect(verdict).toMatchObject({ type: 'violated' })
  expect(readme).toContain(`// ${verdict.type === 'violated' ? english(verdict.explanation) : ''}\n`)
})

describe('the counter model', () => {
  test('is the one that the README shows', () => {
    const source = readFileSync(join(import.meta.dirname, 'counter-model.ts'), 'utf8')
    expect(readme).toContain(source.slice(source.indexOf('import')))
  })

  test('sums additions and allows one with an unknown outcome', () => {
    const lost = [call('a', 'add', 2), invoke('b', 'add', 3), info('b', 'add')].flat()
    const verdict = (...totals: readonly number[]) =>
      verdictOf(linearizable(historyOf(lost, ...totals.map(total => call('c', 'read', total))), counterModel)).type
    expect(verdict(2, 5)).toBe('holds')
    expect(verdict(5, 2)).toBe('violated')
  })
})
