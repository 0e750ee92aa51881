// Verifies labs that declare independence from insertion order. It reverses every map, set and record in the states of
// random walks, and compares the successors.

// @module-tag full

import { expect, test } from 'vitest'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { SeededRandom } from '../../../src/engine/core/seeded-random.ts'
import { identity } from '../../../src/engine/simulator/exploration/cluster-state.ts'
import { labFolders } from './all-labs.ts'
import { mapState, stateSpaceOf } from './explored-states.ts'

const walkCount = 10
const walkLengthMax = 30

const unorderedLabs = labFolders.filter(({ lab }) => lab.explorationBounds?.ignoresInsertionOrder)

test.each(unorderedLabs)('$folder', ({ lab }) => {
  const { startedState, successors, successorFingerprints } = stateSpaceOf(lab, memberIds(4), { skipsViolations: true })
  const random = new SeededRandom(1)
  let stateCount = 0
  for (let walk = 0; walk < walkCount; walk++) {
    let next = [startedState()] as ReturnType<typeof successors>
    for (let length = 0; length < walkLengthMax && next.length > 0; length++, stateCount++) {
      const state = random.pick(next)
      expect(successorFingerprints(mapState(state, reversed), identity)).toEqual(successorFingerprints(state, identity))
      next = successors(state)
    }
  }
  expect(stateCount).toBeGreaterThan(100)
})

function reversed(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return value.map(reversed)
  if (value instanceof Set) return new Set([...value].map(reversed).reverse())
  const entries = value instanceof Map ? [...value] : Object.entries(value)
  const changed = entries.map(([key, part]) => [key, reversed(part)] as const).reverse()
  return value instanceof Map ? new Map(changed) : Object.fromEntries(changed)
}
