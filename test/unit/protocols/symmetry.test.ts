// Verifies labs that declare their nodes interchangeable. It renames the nodes in each state of a small search, takes
// every step, and compares the results with the renamed successors.

// @module-tag full

import { describe, expect, test } from 'vitest'
import { memberIds } from '../../../src/engine/core/ids.ts'
import { type NodeRenaming, renameNodes } from '../../../src/engine/core/state-digest.ts'
import type { Renaming } from '../../../src/engine/simulator/exploration/cluster-state.ts'
import { NodeSymmetry } from '../../../src/engine/simulator/exploration/symmetry.ts'
import { labFolders } from './all-labs.ts'
import { fingerprintUnder, mapState, type State, stateSpaceOf, statesMax } from './explored-states.ts'

const members = memberIds(3)

/** All permutations: the new position of each node. */
const permutations = [
  [0, 1, 2],
  [1, 0, 2],
  [1, 2, 0],
  [2, 0, 1],
  [0, 2, 1],
  [2, 1, 0],
]

const symmetricLabs = labFolders.filter(({ lab }) => lab.explorationBounds?.isSymmetric)

describe.each(symmetricLabs)('$folder', ({ lab }) => {
  const { bounds, firstStates, successorFingerprints } = stateSpaceOf(lab, members)
  const renamings = permutations.map(
    (positions, index): Renaming => ({
      index: 1_000 + index,
      positions,
      nodes: {
        names: new Map(members.map((member, place) => [member, members[positions[place]!]!])),
        unorderedFields: new Set(bounds.unorderedFields),
      },
    }),
  )
  /** The other permutations are combinations of a swap and a rotation. */
  const [unchanged, swap, rotation] = renamings as [Renaming, Renaming, Renaming]

  test.each([
    ['swapping two nodes', swap],
    ['rotating all nodes', rotation],
  ])('%s commutes with every step and property', (_, renaming) => {
    const states = firstStates()
    expect(states).toHaveLength(statesMax)
    for (const state of states)
      expect(successorFingerprints(renamed(state, renaming), unchanged)).toEqual(successorFingerprints(state, renaming))
  })

  test('two states share a canonical fingerprint if and only if they are equal up to renaming', () => {
    const symmetry = new NodeSymmetry(members, bounds.unorderedFields)
    const states = firstStates()
    const canonical = new Set(states.map(state => JSON.stringify(symmetry.canonicalFingerprint(state))))
    const orbits = new Set(states.map(state => renamings.map(to => fingerprintUnder(to, state)).sort()[0]))
    expect(canonical.size).toBe(orbits.size)
    for (const state of states)
      expect(symmetry.canonicalFingerprint(renamed(state, rotation))).toEqual(symmetry.canonicalFingerprint(state))
  })
})

/** The same state of a cluster whose nodes have other names. */
const renamed = (state: State, { positions, nodes }: Renaming): State =>
  mapState(
    state,
    value => withNames(value, nodes!),
    index => positions[index]!,
  )

/** Also reverses the lists that are declared to have no order: steps and properties may not depend on it. */
function withNames(value: unknown, renaming: NodeRenaming): unknown {
  const rename = (part: unknown) => withNames(part, renaming)
  if (typeof value === 'string') return renameNodes(value, renaming)
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return value
  if (Array.isArray(value)) return value.map(rename)
  if (value instanceof Map) return new Map([...value].map(([key, item]) => [rename(key), rename(item)]))
  if (value instanceof Set) return new Set([...value].map(rename))
  return Object.fromEntries(
    Object.entries(value).map(([field, part]) => {
      const isUnordered = Array.isArray(part) && renaming.unorderedFields.has(field)
      return [rename(field), rename(isUnordered ? part.toReversed() : part)]
    }),
  )
}
