// Checks the epoch rules against their properties, and that a mistake in any rule violates one.

// @module-tag ci

import { describe, expect, it } from 'vitest'
import { epochRules } from '../../../../../src/services/replicated-state/history/epoch-rules.ts'
import {
  contains,
  emptyLineage,
  headOf,
  segmentsMax,
  withCommand,
} from '../../../../../src/services/replicated-state/history/lineage.ts'
import { historySeeds, isEndurance } from '../../../../support/tiers.ts'
import { explore, type Property, properties, type Rules } from './model.ts'

const seeds = historySeeds(isEndurance ? 20_000 : 200)

it('the rules satisfy every property', { timeout: 900_000 }, () => {
  for (const seed of seeds) expect([...explore(epochRules, seed)], `seed ${seed}`).toEqual([])
})

const mutants: readonly [name: string, violates: Property, Partial<Rules>][] = [
  ['the highest epoch always wins', 'noEmptyWinner', { compare: (left, right) => left.epoch - right.epoch }],
  [
    'only commands that are known to be committed count',
    'noEmptyWinner',
    { compare: (left, right) => left.head.count - right.head.count || left.epoch - right.epoch },
  ],
  ['ties are not broken', 'convergence', { compare: (left, right) => left.head.count - right.head.count }],
  ['recovery takes the longest log', 'recoveryKeeps', { compareRecency: (left, right) => left.reach - right.reach }],
  [
    'a recovery has no floor',
    'recoveryHolds',
    { nextEpoch: (...all) => ({ ...epochRules.nextEpoch(...all), floor: 0 }) },
  ],
  [
    'a shorter history is deleted',
    'noSilentLoss',
    { fateOf: (last, best) => (best.count > last.count ? 'delete' : 'keep') },
  ],
  ['every loser is archived', 'noFalseArchive', { fateOf: () => 'archive' }],
  ['forks are not detected', 'convergence', { isForked: () => false }],
  ['only commands can fork', 'convergence', { isForked: ({ lineage }, { head }) => contains(lineage, head) === false }],
  ['the leader wins every fork', 'noEmptyWinner', { winsFork: () => false }],
]

it.each(mutants)('the mutant "%s" violates %s', { timeout: 300_000 }, (_, property, mistake) => {
  const rules = { ...epochRules, ...mistake }
  expect(Array.from({ length: 2000 }).some((_, seed) => explore(rules, seed + 1).has(property))).toBe(true)
})

it('has a mutant for every property and every rule', () => {
  expect(new Set(mutants.map(([, property]) => property))).toEqual(new Set(Object.keys(properties)))
  expect(new Set(mutants.flatMap(([, , mistake]) => Object.keys(mistake)))).toEqual(new Set(Object.keys(epochRules)))
})

describe('a lineage', () => {
  const lineageOf = (segments: readonly number[]) => segments.reduce(withCommand, emptyLineage)

  it.each([
    [[], true],
    [[1, 1], true],
    [[1, 1, 2], true],
    [[1, 1, 1], false],
    [[1, 3], false],
    [[1, 1, 2, 2], false],
  ])('of the segments 1, 1, 2 contains %j: %s', (segments, expected) => {
    expect(contains(lineageOf([1, 1, 2]), headOf(lineageOf(segments)))).toBe(expected)
  })

  it('cannot tell about a head that is older than its segments', () => {
    const [first, segments] = [headOf(lineageOf([1])), Array.from({ length: segmentsMax + 1 }, (_, index) => index + 1)]
    expect([segments.slice(0, -1), segments].map(all => contains(lineageOf(all), first))).toEqual([true, null])
  })
})
