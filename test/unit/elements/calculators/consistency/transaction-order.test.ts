// The orders and cycles that explain transactions must agree with the checkers. These tests try each example with all
// values and many timings.

import { expect, test } from 'vitest'
import { timeMax } from '../../../../../src/elements/calculators/consistency/timed-operation.ts'
import { transactionExamples } from '../../../../../src/elements/calculators/consistency/transaction-examples.ts'
import {
  analyze,
  type Region,
  regionOf,
  type Transaction,
  withNextValues,
} from '../../../../../src/elements/calculators/consistency/transaction-order.ts'
import { linearizable } from '../../../../../src/engine/checkers/consistency/linearizable.ts'
import { casRegister } from '../../../../../src/engine/checkers/models/cas-register.ts'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import { isolated } from '../../../../../src/engine/checkers/transactions/isolation.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { type HistoryEvent, pairHistoryEvents } from '../../../../../src/engine/trace/operation-history/history.ts'

type Transactions = readonly Transaction[]
const examples = Object.entries(transactionExamples) as [Region, Transactions][]
const regionOfAll = (transactions: Transactions) => regionOf(analyze(transactions))

test.each(examples)('the example for “%s” is classified correctly', (region, transactions) => {
  expect(regionOfAll(transactions)).toBe(region)
})

/** Invocations before returns at the same time: whoever ends when another one begins overlaps it. */
function historyOf(transactions: Transactions, model: string, eventOf: (one: Transaction) => Partial<HistoryEvent>) {
  const events = transactions.flatMap(one => [
    { time: one.start, type: 'invoke' as const, one },
    { time: one.end + 0.5, type: 'ok' as const, one },
  ])
  const inOrder = events.sort((left, right) => left.time - right.time)
  return pairHistoryEvents(
    inOrder.map(({ type, one }) => ({ process: one.client, type, f: 'txn', value: null, ...eventOf(one) })),
    { model, initial: model === 'list-append' ? null : 0 },
  )
}

const asLists = (transactions: Transactions) =>
  historyOf(transactions, 'list-append', ({ type, values }) => ({
    value: Object.entries(values).map(([key, value]) =>
      type === 'write' ? ['append', key, value] : ['r', key, value === 1 ? [1] : []],
    ),
  }))
const onlyWith = (transactions: Transactions, key: 'x' | 'y') =>
  historyOf(
    transactions.filter(({ values }) => key in values),
    casRegister.name,
    ({ type, values }) => ({ f: type, value: values[key]! }),
  )

test('verdicts match the checkers after any edit', () => {
  const random = new SeededRandom(1)
  const regions = new Set<Region>()
  for (let round = 0; round < 100; round++) {
    let transactions = examples[round % examples.length]![1].map((one): Transaction => {
      const start = Math.max(0, one.start + random.between(-3, 3))
      return { ...one, start, end: start + random.between(3, timeMax - start) }
    })
    for (const index of transactions.keys())
      for (let clicks = random.between(0, 2); clicks > 0; clicks--)
        transactions = [...withNextValues(transactions, index)]
    const analysis = analyze(transactions)
    const context = JSON.stringify(transactions)
    for (const key of ['x', 'y'] as const) {
      const isLinearizable = verdictOf(linearizable(onlyWith(transactions, key), casRegister)).type === 'holds'
      expect(analysis.linearizable[key].type === 'order', `${key} of ${context}`).toBe(isLinearizable)
    }
    const levels = { serializable: 'serializable', strictlySerializable: 'strict-serializable' } as const
    for (const [name, level] of Object.entries(levels)) {
      const isHeld = verdictOf(isolated(asLists(transactions), level)).type === 'holds'
      expect(analysis[name as keyof typeof levels].type === 'order', `${name}: ${context}`).toBe(isHeld)
    }
    regions.add(regionOf(analysis))
  }
  expect(regions.size).toBe(examples.length)
})

test('each example is minimal: removing any value changes its classification', () => {
  for (const [region, transactions] of examples.filter(([region]) => region !== 'strictlySerializable'))
    for (const [index, one] of transactions.entries())
      for (const removed of Object.keys(one.values)) {
        const values = Object.fromEntries(Object.entries(one.values).filter(([key]) => key !== removed))
        expect(regionOfAll(transactions.with(index, { ...one, values })), `${region} without ${removed}`).not.toBe(
          region,
        )
      }
})

test('an order lists the clients that access a key, and a cycle explains why no order exists', () => {
  const { linearizable, serializable } = analyze(transactionExamples.linearizable)
  expect(linearizable).toEqual({
    x: { type: 'order', clients: ['Ana', 'Ben'] },
    y: { type: 'order', clients: ['Ben', 'Ana'] },
  })
  expect(serializable.type === 'cycle' && serializable.dependencies.map(({ type, on }) => [type, on?.key])).toEqual([
    ['rw', 'y'],
    ['wr', 'x'],
  ])
})
