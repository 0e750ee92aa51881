// Runs every scenario with ten seeds, to check that each conflict resolution strategy has its documented result.

// @module-tag ci

import { describe, expect, test } from 'vitest'
import { prepareExperiment, runExperiment } from '../../../../src/lab/experiment.ts'
import lab from '../../../../src/protocols/lost-writes/lab.ts'
import type { LostWritesNode } from '../../../../src/protocols/lost-writes/protocol.ts'
import { visibleCarts } from '../../../../src/protocols/lost-writes/shopping-cart.ts'

const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10]

/** The carts that all replicas return at the end of a scenario, or at another time. They must be equal. */
function shownIn(scenario: string, seed: number, atMs?: number): readonly (readonly string[])[] {
  const { simulator, scenario: plan } = prepareExperiment({ lab, scenario, seed })
  simulator.runTo(atMs ?? plan.durationMs)
  const [first, ...others] = simulator.members.map(peer =>
    visibleCarts((simulator.node(peer) as LostWritesNode).cartState),
  )
  for (const other of others) expect(other).toEqual(first)
  return first!
}

const violated = (scenario: string, seed: number): readonly string[] =>
  runExperiment({ lab, scenario, seed }).properties.flatMap(({ id, verdict }) =>
    verdict.type === 'violated' ? [id] : [],
  )

describe('concurrent edits during a partition', () => {
  test.each([
    ['last-writer-wins', [['bread', 'milk', 'tea']], ['no-lost-adds', 'no-resurrection']],
    ['siblings', [['bread', 'eggs', 'milk', 'tea']], ['no-resurrection']],
    ['observed-remove-set', [['eggs', 'milk', 'tea']], []],
  ])('%s ends with %j, and violates %j', (scenario, cart, properties) => {
    for (const seed of seeds) {
      expect(shownIn(scenario, seed)).toEqual(cart)
      expect(violated(scenario, seed)).toEqual(properties)
    }
  })

  test('all replicas return the siblings until a client merges them', () => {
    for (const seed of seeds) expect(shownIn('siblings', seed, 4_400)).toEqual([['bread', 'milk'], ['eggs']])
  })
})

describe('a later write while the clock of the earlier writer is ahead', () => {
  test.each([
    ['clock-ahead', [['bread']], ['no-lost-adds']],
    ['clock-ahead-siblings', [['bread', 'milk']], []],
    ['clock-ahead-set', [['bread', 'milk']], []],
  ])('%s ends with %j, and violates %j', (scenario, cart, properties) => {
    for (const seed of seeds) {
      expect(shownIn(scenario, seed)).toEqual(cart)
      expect(violated(scenario, seed)).toEqual(properties)
    }
  })
})

describe('lost edits', () => {
  const lossesIn = (scenario: string, seed: number): number => {
    const { simulator, scenario: plan } = prepareExperiment({ lab, scenario, seed })
    simulator.runTo(plan.durationMs)
    return simulator.members.reduce((sum, peer) => sum + (simulator.node(peer) as LostWritesNode).overwrittenCount, 0)
  }

  test.each([
    ['last-writer-wins', 1],
    ['clock-ahead', 1],
    ['siblings', 0],
    ['observed-remove-set', 0],
  ])('are counted by the replica that acknowledged them: %s loses %i', (scenario, losses) => {
    for (const seed of seeds) expect(lossesIn(scenario, seed)).toBe(losses)
  })
})

describe('random concurrent clients', () => {
  test('break no-lost-adds with last writer wins, no-resurrection with siblings, and no property with an observed-remove set', () => {
    const fallen = (conflictResolution: string): ReadonlySet<string> =>
      new Set(
        seeds.flatMap(seed =>
          runExperiment({ lab, seed, options: { conflictResolution } }).properties.flatMap(({ id, verdict }) =>
            verdict.type === 'violated' ? [id] : [],
          ),
        ),
      )
    expect(fallen('lastWriterWins')).toContain('no-lost-adds')
    expect(fallen('siblings')).toContain('no-resurrection')
    expect(fallen('siblings')).not.toContain('no-lost-adds')
    expect(fallen('orSet')).toEqual(new Set())
  })
})
