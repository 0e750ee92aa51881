// Checks that the key-value store is a pure and bounded map, and its values match its schemas. The tests use random
// commands, compared with a Map.

import { describe, expect, test } from 'vitest'
import {
  type KeyValueState,
  keyValue,
  pairsMax,
  valueBytesMax,
} from '../../../../src/algorithms/replicated-state-machines/key-value-store.ts'
import { decode, encode } from '../../../../src/engine/core/codec.ts'
import { SeededRandom } from '../../../../src/engine/core/seeded-random.ts'
import { digest } from '../../../../src/engine/core/state-digest.ts'
import { deepFreeze } from '../../../../src/engine/core/state-value.ts'
import { wireValue, wireValueBytesMax } from '../../../../src/engine/core/wire-value.ts'
import { applyToMachine } from '../../../../src/protocols/shared/replicated-logs/exactly-once.ts'

describe('the key-value store', () => {
  test('does not mutate its input, and returns results and states that match their schemas', () => {
    const random = new SeededRandom(1)
    let state = deepFreeze(keyValue.initialState)
    for (let turn = 0; turn < 500; turn++) {
      const command = deepFreeze(keyValue.command.sample(random))
      const before = digest(state)
      const next = keyValue.apply(state, command)
      expect(digest(state)).toBe(before)
      expect(keyValue.response.check(next.response, 'response')).toEqual(next.response)
      expect(keyValue.state.check(next.state, 'state')).toEqual(next.state)
      expect(digest(decode(wireValue, encode(wireValue, next.state), 'state'))).toBe(digest(next.state))
      state = deepFreeze(next.state)
    }
  })

  test('is not modified by a query', () => {
    const random = new SeededRandom(2)
    let state = keyValue.initialState
    let queries = 0
    for (let turn = 0; turn < 500; turn++) {
      const command = keyValue.command.sample(random)
      const next = keyValue.apply(state, command)
      if (keyValue.isQuery(command)) {
        queries++
        expect(next.state).toBe(state)
      }
      state = next.state
    }
    expect(queries).toBeGreaterThan(50)
  })

  test('behaves like a map, with equal states for equal content', () => {
    const random = new SeededRandom(3)
    const model = new Map<string, string>()
    let state = keyValue.initialState
    for (let turn = 0; turn < 2_000; turn++) {
      const key = `k${random.between(0, 20)}`
      const value = random.pick(['', 'a', 'b', 'ñ', '🐝'])
      const held = model.get(key) ?? ''
      switch (random.between(0, 3)) {
        case 0:
          expect(keyValue.apply(state, { type: 'get', key }).response).toEqual({ type: 'value', value: held })
          break
        case 1:
          state = keyValue.apply(state, { type: 'put', key, value }).state
          model.set(key, value)
          break
        case 2: {
          const { response, state: next } = keyValue.apply(state, { type: 'cas', key, expected: value, next: 'c' })
          expect(response.type).toBe(held === value ? 'done' : 'differs')
          if (held === value) model.set(key, 'c')
          state = next
          break
        }
        default:
          if (held.length > 20) break
          state = keyValue.apply(state, { type: 'append', key, value }).state
          model.set(key, held + value)
      }
    }
    expect(state).toEqual(filled([...model].reverse()))
    expect(filled([...model].map(([key]) => [key, '']))).toEqual(keyValue.initialState)
  })

  test('rejects writes when full, and still fits in a snapshot', () => {
    const many = filled(Array.from({ length: pairsMax }, (_, index) => [`k${index}`, 'v']))
    expect(keyValue.apply(many, { type: 'put', key: 'one more', value: 'v' })).toEqual({
      state: many,
      response: { type: 'full' },
    })
    expect(keyValue.apply(many, { type: 'put', key: 'k1', value: 'w' }).response.type).toBe('done')

    const large = 'x'.repeat(valueBytesMax)
    const heavy = filled(Array.from({ length: 100 }, (_, index) => [`k${index}`, large]))
    expect(keyValue.apply(heavy, { type: 'put', key: 'k99', value: large }).response.type).toBe('full')
    expect(keyValue.apply(heavy, { type: 'append', key: 'k1', value: 'x' }).response.type).toBe('full')
    const heaviest = filled(Array.from({ length: 600 }, (_, index) => [`k${index}`, 'x'.repeat(92)]))
    for (const state of [many, heavy, heaviest]) expect(encode(wireValue, state).length).toBeLessThan(wireValueBytesMax)
  })
})

function filled(pairs: readonly (readonly [key: string, value: string])[]): KeyValueState {
  return pairs.reduce(
    (state, [key, value]) => keyValue.apply(state, { type: 'put', key, value }).state,
    keyValue.initialState,
  )
}

test('ignores an unknown command committed by a Byzantine leader', () => {
  const state = keyValue.initialState
  expect(applyToMachine(state, { type: 'erase' }, keyValue)).toEqual({ state, response: null })
})
