// Compares the transaction checker with Elle's test cases, and with brute force on small random histories.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { verdictOf } from '../../../../../src/engine/checkers/time-slicing.ts'
import type { IsolationLevel } from '../../../../../src/engine/checkers/transactions/anomaly.ts'
import { isolated } from '../../../../../src/engine/checkers/transactions/isolation.ts'
import { SeededRandom } from '../../../../../src/engine/core/seeded-random.ts'
import { pairHistoryEvents } from '../../../../../src/engine/trace/operation-history/history.ts'
import { MalformedHistoryError } from '../../../../../src/engine/trace/operation-history/malformed-error.ts'
import { parseHistory } from '../../../../../src/engine/trace/operation-history/serialization.ts'
import { transactions } from '../../../../conformance/transactions.ts'
import { testGroundTruth } from '../../../../support/ground-truth.ts'
import { readsAs } from '../../../../support/reads-as.ts'
import { isExplained, randomTransactions } from './random-transactions.ts'
import { transactionHistory } from './transaction-notation.ts'

const judge = (level: IsolationLevel, ...lines: readonly string[]) =>
  verdictOf(isolated(transactionHistory(...lines), level))
const verdict = (level: IsolationLevel, ...lines: readonly string[]) => judge(level, ...lines).type

/** Strict serializability forbids all anomalies. */
function anomaliesIn(...lines: readonly string[]): readonly string[] {
  const found = judge('strict-serializable', ...lines)
  return found.type === 'violated' ? found.evidence.anomalies.map(({ name }) => name) : []
}

testGroundTruth('the cases of Elle', transactions)

describe('agreement with brute force', () => {
  const seeds = Array.from({ length: 1000 }, (_, seed) => seed)
  /** Violations that the checker cannot detect, by level (see the README). */
  const undetected: Partial<Record<IsolationLevel, readonly number[]>> = {
    'snapshot-isolation': [609],
    'strong-session-snapshot-isolation': [602],
  }
  test.each([
    'snapshot-isolation',
    'strong-session-snapshot-isolation',
    'strong-snapshot-isolation',
    'serializable',
    'strong-session-serializable',
    'strict-serializable',
  ] as const)('%s', level => {
    const holding = seeds.filter(seed => {
      const history = randomTransactions(new SeededRandom(seed))
      const isHeld = isExplained(history, level)
      expect(verdictOf(isolated(history, level)).type, `seed ${seed}`).toBe(
        isHeld || undetected[level]?.includes(seed) ? 'holds' : 'violated',
      )
      return isHeld
    })
    expect(holding.length).toBeGreaterThan(seeds.length / 6)
    expect(holding.length).toBeLessThan((seeds.length * 5) / 6)
  })
})

test('under read committed, every read creates a dependency, not just the first', () => {
  expect(verdict('read-committed', 'ok rxrx1ay1', 'ok ax1ry1')).toBe('violated')
  expect(verdict('read-committed', 'ok ax1rx12', 'ok ax2')).toBe('violated')
})

describe('anomalies of single reads', () => {
  test.each([
    ['internal', ['ok ax1rx']],
    ['internal', ['ok ax1', 'ok rx1rx']],
    ['future-read', ['ok ax1rx12ax2']],
    ['duplicate-elements', ['ok ax1', 'ok rx11']],
    ['incompatible-order', ['ok ax1', 'ok ax2', 'ok rx12', 'ok rx21']],
    ['incompatible-order', ['ok ax1ax2', 'ok rx21']],
    ['incompatible-order', ['ok ax1ax2', 'ok rx2']],
    ['G1a', ['fail ax1', 'ok rx1']],
    ['G1b', ['ok ax1ax2', 'ok rx1']],
    ['dirty-update', ['fail ax1', 'ok ax2', 'ok rx12']],
  ] as const)('%s: %j', (name, lines) => {
    expect(anomaliesIn(...lines)).toContain(name)
    expect(verdict('serializable', ...lines)).toBe('violated')
  })

  test('a transaction that reads its own later append is a future read, which read committed forbids', () => {
    expect(anomaliesIn('ok rx1ax1')).toEqual(['future-read'])
    expect(judge('read-committed', 'ok rx1ax1')).toMatchObject({
      explanation: readsAs('future-read: line 2 read [1] from "x" before the same transaction appended 1'),
    })
    expect(verdict('read-uncommitted', 'ok rx1ax1')).toBe('holds')
    expect(anomaliesIn('ok ax1rx1ay1')).toEqual([])
  })

  test('the explanation shows the beginning of a long list', () => {
    expect(judge('serializable', 'ok rx12345678901234')).toMatchObject({
      explanation: readsAs(
        'duplicate-elements: line 2 read [1, 2, 3, 4, 5, 6, 7, 8, 9, 0, 1, 2, … 2 more] from "x", which contains a duplicate element',
      ),
    })
  })
})

describe('cycles', () => {
  test('a lost update: two transactions read the same version, and both append', () => {
    const lost = ['ok rxax1', 'ok rxax2', 'ok rx12']
    expect(anomaliesIn(...lost)).toEqual(['lost-update', 'G-single-item'])
    expect(verdict('read-committed', ...lost)).toBe('holds')
    expect(verdict('snapshot-isolation', ...lost)).toBe('violated')
  })

  test('detects a lost update even if the result is never read', () => {
    const lost = ['ok rxax1', 'ok rxax2']
    expect(anomaliesIn(...lost)).toEqual(['lost-update', 'G2-item'])
    expect(verdict('read-committed', ...lost)).toBe('holds')
    expect(judge('snapshot-isolation', ...lost)).toMatchObject({
      type: 'violated',
      explanation: readsAs('lost-update: lines 1 and 2 read [] from "x", and then each appended to it'),
    })
  })

  test('a long fork: two transactions see two appends in different orders', () => {
    const fork = ['ok ax1', 'ok ay1', 'ok rx1ry', 'ok rxry1']
    expect(anomaliesIn(...fork)).toEqual(['G-nonadjacent-item'])
    expect(verdict('snapshot-isolation', ...fork)).toBe('violated')
  })

  test('snapshot isolation permits write skew', () => {
    expect(verdict('snapshot-isolation', 'ok rxryax1', 'ok rxryay1')).toBe('holds')
  })

  test('a transaction of unknown outcome happened if any of its appends was read', () => {
    expect(verdict('serializable', 'info ax1ay1', 'ok rx1ry')).toBe('violated')
    expect(verdict('serializable', 'info ax1ay1', 'ok rxry')).toBe('holds')
  })

  test('reports the cycle and explains each dependency', () => {
    const found = judge('strict-serializable', 'p0 ok ax1', 'p1 ok ax2', 'p2 ok rx1', 'p3 ok rx12')
    expect(found).toMatchObject({
      type: 'violated',
      evidence: {
        anomalies: [{ name: 'G-single-item-realtime', transactions: [{ process: 'p2' }, { process: 'p1' }] }],
      },
      explanation: readsAs(
        'G-single-item-realtime: line 5 did not see the 2 that line 3 appended to "x"; line 3 returned before line 5 began',
      ),
    })
  })
})

test('an element with no known append makes the verdict unknown, unless it could be initial state', () => {
  const reason = 'no known transaction appended 3 to "x"'
  expect(judge('strict-serializable', 'ok ax1', 'ok rx13')).toEqual({ type: 'unknown', reason })
  expect(verdict('strict-serializable', 'ok ax1', 'ok rx31')).toBe('holds')
})

test('an element with no known append cannot be initial state if a read lacks it', () => {
  expect(verdict('strict-serializable', 'ok rx7', 'ok rx7')).toBe('holds')
  expect(verdict('strict-serializable', 'ok rx7', 'ok rx')).toBe('unknown')
  expect(verdict('strict-serializable', 'ok rx', 'ok rx7')).toBe('unknown')
})

test('yields several times per transaction while checking a long history', () => {
  const lines = Array.from({ length: 1000 }, (_, index) => `p0 ok ax${index}`)
  const slices = [...isolated(transactionHistory(...lines), 'strict-serializable')]
  expect(slices.length).toBeGreaterThan(2 * lines.length)
})

test('handles hundreds of clients without exceeding the function argument limit', () => {
  const events = Array.from({ length: 4 }, (_, round) =>
    (['invoke', 'ok'] as const).flatMap(type =>
      Array.from({ length: 400 }, (_, process) => ({
        process,
        type,
        f: 'txn',
        value: [['append', process, round]],
      })),
    ),
  ).flat()
  const history = pairHistoryEvents(events, { model: 'list-append' })
  expect(verdictOf(isolated(history, 'strict-serializable')).type).toBe('holds')
})

// Quadratic time would be two minutes, and linear time is two seconds.
test('a long chain of write skew is checked in linear time', { timeout: 60_000 }, () => {
  const transaction = (index: number, elements: readonly number[] | null) => ({
    process: index % 2,
    f: 'txn',
    value: [
      ['r', index - 1, elements],
      ['r', index + 1, elements],
      ['append', index, 0],
    ],
  })
  // Each transaction overlaps the next one, and neither sees what the other appends.
  const events = Array.from({ length: 8_000 }, (_, index) => [
    { ...transaction(index, null), type: 'invoke' as const },
    ...(index === 0 ? [] : [{ ...transaction(index - 1, []), type: 'ok' as const }]),
  ]).flat()
  const history = pairHistoryEvents(events, { model: 'list-append' })
  expect(verdictOf(isolated(history, 'snapshot-isolation')).type).toBe('holds')
})

describe('reports the line and field of a malformed transaction history', () => {
  const invocation = (value: unknown, f = 'txn') => ({ process: 0, type: 'invoke', f, value })
  test.each([
    [[invocation(1, 'read')], 'line 1: f: expected txn for list-append, got "read"'],
    [[invocation(3)], 'line 1: value: expected a list, got 3'],
    [[invocation([3])], 'line 1: value[0]: expected a list, got 3'],
    [
      [invocation([['w', 'x', 1]])],
      'line 1: value[0]: expected ["append", key, element] or ["r", key, elements], got ["w","x",1]',
    ],
    [[invocation([['append', null, 1]])], 'line 1: key: expected a whole number or text, got null'],
    [[invocation([['append', 'x', null]])], 'line 1: value[0]: expected an element that is a number or text, got null'],
    [
      [
        invocation([
          ['append', 'x', 1],
          ['append', 'x', 1],
        ]),
      ],
      'line 1: value[1]: expected an element that is appended once, got 1',
    ],
    [
      [invocation([['r', 'x', null]]), { ...invocation([]), type: 'ok' }],
      'line 2: value: expected 1 steps, as invoked, got 0',
    ],
    [[invocation([['r', 'x', null]]), { ...invocation(null), type: 'ok' }], 'line 2: value: expected a list, got null'],
    [
      [invocation([['r', 'x', null]]), { ...invocation([['r', 'y', [1]]]), type: 'ok' }],
      'line 2: value[0]: expected ["r","x",null], as invoked, got ["r","y",[1]]',
    ],
  ])('%#', (events, message) => {
    const history = parseHistory(events.map(event => JSON.stringify(event)).join('\n'))
    expect(() => verdictOf(isolated(history, 'serializable'))).toThrow(MalformedHistoryError)
    expect(() => verdictOf(isolated(history, 'serializable'))).toThrow(message)
  })
})
