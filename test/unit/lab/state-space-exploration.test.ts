// Checks that the exploration of a lab checks its properties and finds its mutants without a seed. The tests use ping.

import { expect, test } from 'vitest'
import { NotInLab } from '../../../src/lab/define-lab.ts'
import { exploreLab } from '../../../src/lab/state-space-exploration.ts'
import lab from '../../../src/protocols/ping/lab.ts'
import raftLab from '../../../src/protocols/raft/lab.ts'

test.each([
  ['takesOldAnswers', 'fresh-responses', 6, {}],
  ['forgetsItsRound', 'unique-rounds', 7, { crashes: 1 }],
])('%s violates %s within %i events', (mutant, property, events, bounds) => {
  const { verdict } = exploreLab(lab, { nodeCount: 3, depth: 8, mutant, ...bounds })
  expect(verdict).toMatchObject({ type: 'violated', property, trace: { length: events } })
})

test('ping without a mutant violates no property within the bounds', () => {
  const { verdict, depth } = exploreLab(lab, { nodeCount: 2, depth: 5, crashes: 1, drops: 1, duplicates: 1 })
  expect([verdict, depth]).toEqual([{ type: 'unknown', reason: 'depth' }, 5])
})

test('a property that throws is reported by its id', () => {
  const check = () => {
    throw new Error('no such node')
  }
  const properties = [{ ...lab.properties[0]!, check }] as typeof lab.properties
  expect(() => exploreLab({ ...lab, properties }, { nodeCount: 2, depth: 1 })).toThrow(
    'property fresh-responses threw during the exploration: no such node',
  )
})

test('an unknown mutant is named in the error', () => {
  expect(() => exploreLab(lab, { nodeCount: 2, depth: 1, mutant: 'sleeps' })).toThrow(NotInLab)
})

test('the bounds of the lab are the defaults', () => {
  const shy = { ...lab, explorationBounds: { statesMax: 3 } }
  expect(exploreLab(shy, { nodeCount: 2, depth: 5 }).verdict).toEqual({ type: 'unknown', reason: 'states' })
  expect(exploreLab(shy, { nodeCount: 2, depth: 1, statesMax: 1_000 }).verdict).toEqual({
    type: 'unknown',
    reason: 'depth',
  })
})

test('nodes are interchangeable only if the lab declares it and no option makes them different', () => {
  const search = (options: Readonly<Record<string, unknown>>, isSymmetric?: false) =>
    exploreLab(raftLab, { nodeCount: 3, depth: 4, options, ...(isSymmetric === false ? { isSymmetric } : {}) })
  const [reduced, full] = [search({}), search({}, false)]
  expect([reduced.isSymmetric, full.isSymmetric]).toEqual([true, false])
  expect(reduced.states * 4).toBeLessThan(full.states)
  expect(search({ initialVoters: ['n1', 'n2'] }).isSymmetric).toBe(false)
})
