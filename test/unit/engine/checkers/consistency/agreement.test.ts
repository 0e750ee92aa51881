// Compares the consistency checkers with brute force on small random histories.

import { describe, expect, test } from 'vitest'
import { causal } from '../../../../../src/engine/checkers/consistency/causal-memory.ts'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import { sequential } from '../../../../../src/engine/checkers/consistency/sequential.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { illegal, interpret, type Model } from '../../../../../src/engine/checkers/models/model.ts'
import { models } from '../../../../../src/engine/checkers/models/models.ts'
import { resultOf, verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { isCausal, isLinearizable, isSequential } from '../brute-force.ts'
import { type RandomHistoryKind, randomHistory } from '../random-history.ts'

const seeds = Array.from({ length: 500 }, (_, seed) => seed)
const verdictFor = (holds: boolean) => (holds ? 'holds' : 'violated')

describe.each([...models] as [RandomHistoryKind, Model][])('%s', (kind, model) => {
  test.each([1, 2])('linearizability, %i keys', keys => {
    const holding = seeds.filter(seed => {
      const history = randomHistory(new SeededRandom(seed), kind, { keys })
      const isHeld = isLinearizable(history, model)
      expect(verdictOf(linearizable(history, model)).type, `seed ${seed}`).toBe(verdictFor(isHeld))
      return isHeld
    })
    expect(holding.length).toBeGreaterThan(seeds.length / 10)
    expect(holding.length).toBeLessThan(seeds.length * 0.9)
  })

  test.each([1, 2])('sequential consistency, %i keys', keys => {
    for (const seed of seeds) {
      const history = randomHistory(new SeededRandom(seed), kind, { keys })
      const expected = verdictFor(isSequential(history, model))
      expect(verdictOf(sequential(history, model)).type, `seed ${seed}`).toBe(expected)
    }
  })

  test('a counterexample linearizes everything before the first operation that cannot be linearized', () => {
    for (const seed of seeds) {
      const history = randomHistory(new SeededRandom(seed), kind)
      const verdict = verdictOf(linearizable(history, model))
      if (verdict.type !== 'violated') continue
      const { prefix, inexplicable, state } = verdict.evidence
      const end = inexplicable.completion.at!.position
      const callOf = new Map(resultOf(interpret(history, model)).map(({ operation, call }) => [operation, call]))
      const states = [model.initial(history.initial)]
      for (const operation of prefix) states.push(model.step(states.at(-1), callOf.get(operation)))
      expect(states, `seed ${seed}`).not.toContain(illegal)
      expect(state).toEqual(model.describe.state(states.at(-1)))
      const earlier = [...callOf.keys()].filter(
        ({ completion }) => completion.type === 'ok' && completion.at.position < end,
      )
      expect(prefix, `seed ${seed}`).toEqual(expect.arrayContaining(earlier))
      expect([end, end + 1].map(end => isLinearizable(history, model, end))).toEqual([true, false])
    }
  })
})

test('causal consistency', () => {
  const decided = seeds.filter(seed => {
    const history = randomHistory(new SeededRandom(seed), 'written-once', { keys: 2 })
    const { type } = verdictOf(causal(history, casRegister))
    if (type !== 'unknown') expect(type, `seed ${seed}`).toBe(verdictFor(isCausal(history, casRegister)))
    return type !== 'unknown'
  })
  expect(decided.length).toBeGreaterThan(seeds.length / 2)
})
